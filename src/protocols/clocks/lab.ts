// The logical and physical clocks lab, with its display names.

import { defineLab, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { mainActions, trueTimeIsKnown, workload } from './main-actions.ts'
import { mutants } from './mutants.ts'
import { properties } from './properties.ts'
import { clocks } from './protocol.ts'
import { scenarios } from './scenarios.ts'

export default defineLab({
  title: 'Logical and physical clocks',
  description:
    'Order events with Lamport, vector, hybrid and physical clocks, and see what each timestamp can tell you.',
  setup:
    'Nodes timestamp their messages and sort the ones they receive by timestamp. Physical clocks suffer from skew and must be synchronized. Logical clocks, such as Lamport clocks and vector clocks, track happens-before instead.',
  parameters: [
    { name: 'clock', label: msg('Clock') },
    { name: 'offsetMaxMs', label: msg('HLC max offset (ms)'), values: [0, 500, 2_000, 5_000] },
  ],
  fixes: [
    {
      property: 'clock-condition',
      label: msg('use a hybrid logical clock'),
      options: { clock: 'hybrid', offsetMaxMs: 5_000 },
    },
  ],
  paper: { title: 'Lamport (1978)', url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf' },
  usedBy: ['Spanner', 'CockroachDB', 'MongoDB', 'NTP'],
  terms: [
    'lamport-clock',
    'timestamp',
    'happens-before',
    'vector-clock',
    'hybrid-logical-clock',
    'skew',
    'drift',
    'concurrent',
    'round-trip-time',
  ],
  protocol: clocks,
  scenarios,
  baseScenario: 'many-notes',
  eventTexts: {
    wrote: '{node} timestamps the message “{text}”.',
    published: '{node} finishes its commit wait and publishes “{text}”.',
    heard: '{node} receives “{text}”.',
    worked: 'A local event advances {node}’s clock.',
    comparedClocks: '{node} reads its clock for a synchronization round.',
    setClock: '{node} adjusts its clock.',
    refusedTime: '{node} rejects a message from {peer} because its timestamp is too far in the future.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  onRealPeers: { workload, assumptions: [trueTimeIsKnown], quorum: () => 1 },
  variedOptions: {
    clock: ['lamport', 'vector', 'hybrid', 'interval'],
    countMax: [3, 65_535],
    offsetMaxMs: [500, 5_000],
    uncertaintyMs: [7, 200],
    assumedDriftPerMillion: [0, 25_000],
    setBy: ['nobody', 'server', 'average', 'majority'],
  },
  variedNodeCounts: [3, 4],
  explorationBounds: {
    requests: [
      { type: 'write', text: 'me' },
      { type: 'write', text: 'requestId' },
    ],
  },
  displayNames: {
    // Messages and timers
    publish: 'commit wait',
    repeat: 'retransmit',
    synchronize: 'synchronize clocks',
    sentMs: 'sent at (ms)',
    clockMs: 'clock (ms)',
    byMs: 'adjustment (ms)',
    comparedClocks: 'clock read',
    setClock: 'clock adjusted',
    errorMaxMs: 'error bound (ms)',
    correctionMs: 'total correction (ms)',
    lastSet: 'last synchronization',
    askedMs: 'request sent at (ms)',
    offsets: 'peer offsets',
    number: 'event number',
    author: 'author',
    // Requests and events
    work: 'local event',
    wrote: 'timestamped',
    published: 'published',
    heard: 'received',
    worked: 'local event',
    refusedTime: 'timestamp rejected',
    // State of a node
    saved: 'on disk',
    unpublished: 'in commit wait',
    message: 'message',
    time: 'time',
    vector: 'vector clock',
    'reason.too many are waiting': 'too many messages are in commit wait',
    // Options
    'clock.physical': 'physical',
    'clock.lamport': 'Lamport',
    'clock.vector': 'vector',
    'clock.hybrid': 'hybrid (HLC)',
    'clock.interval': 'TrueTime',
    offsetMaxMs: 'maximum clock offset (ms)',
    uncertaintyMs: 'clock uncertainty ε (ms)',
    assumedDriftPerMillion: 'assumed drift (ppm)',
    countMax: 'counter limit',
    setBy: 'clock synchronization',
    'setBy.server': 'time server (Cristian)',
    'setBy.average': 'average (Berkeley)',
    'setBy.majority': 'majority of servers (Marzullo)',
    synchronizeMs: 'synchronization interval (ms)',
    repeatMs: 'retransmission interval (ms)',
    messages: 'messages',
    write: 'broadcast a message',
    'setBy.nobody': 'none',
  },
})
