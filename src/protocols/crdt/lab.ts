// The lab on conflict-free replicated data types.

import { visibleCharacters } from '../../algorithms.ts'
import { type Challenge, churnFaultSchedule, defineLab, type MainAction, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { mutants } from './mutants.ts'
import type { CrdtNode } from './node-state.ts'
import { convergenceProperties } from './properties/convergence.ts'
import { deliveryProperties } from './properties/operation-delivery.ts'
import { crdt, replicationModes } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const challenges: readonly Challenge[] = [
  {
    name: 'later-loses',
    description:
      'Make a write to the LWW register lose to an earlier write that its replica has already seen. You have three actions and four seconds.',
    scenario: 'siblings',
    goal: { emitted: 'overwritten' },
    actionsMax: 3,
    timeLimitMs: 4_000,
  },
]

const insertion = {
  target: node => node.isBootstrapped,
  request: 'insertText',
  // Each letter takes a column of the diagram, so long names are cut short.
  values: ({ node, user }) => ({
    at: visibleCharacters(node.replica.objects.sequence).length,
    text: Array.from(user).slice(0, 5).join(''),
  }),
  describeResponse: () => ({
    sentence: msg('The edit was applied locally. The other replicas merge it when it arrives.'),
  }),
} satisfies Partial<MainAction<CrdtNode>>

export default defineLab({
  title: 'CRDTs',
  description: 'Edit text, counters and sets on disconnected replicas, and watch them merge to the same state.',
  setup:
    'Each replica applies edits locally, even during a partition, and merges the other replicas’ edits later. A CRDT defines that merge so that the replicas always converge. The numbers beside a replica are its version vector.',
  parameters: [
    { name: 'replication', label: msg('Send') },
    { name: 'clock', label: msg('Clock') },
    { name: 'areTombstonesCollected', label: msg('GC') },
  ],
  fixes: [
    {
      property: 'garbage-collection',
      label: msg('turn on garbage collection'),
      options: { areTombstonesCollected: true },
    },
  ],
  paper: { title: 'Conflict-free Replicated Data Types (2011)', url: 'https://doi.org/10.1007/978-3-642-24550-3_29' },
  usedBy: ['Automerge', 'Yjs', 'Riak'],
  terms: [
    'crdt',
    'replica',
    'merge',
    'converge',
    'tombstone',
    'strong-eventual-consistency',
    'version-vector',
    'concurrent',
    'sibling',
    'last-writer-wins',
    'timestamp',
    'skew',
    'hybrid-logical-clock',
    'idempotent',
    'delta',
    'partition',
  ],
  protocol: crdt,
  scenarios,
  baseScenario: 'busy',
  eventTexts: {
    edited: '{node} applies an edit locally, without coordination.',
    merged: '{node} merges edits from {peer}.',
    overwritten: '{node} writes {value}, but {winner} has a later timestamp and wins.',
    tombstonesCollected: '{node} discards tombstones, because every replica has seen those deletions.',
  },
  diagram,
  names,
  nodeView: () => import('./view.ts'),
  properties: [...convergenceProperties, ...deliveryProperties],
  mutants,
  mainActions: [
    { ...insertion, label: msg('Type your name') },
    { ...insertion, label: msg('Type at two replicas at once'), nodeCount: 2 },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  onRealPeers: { quorum: () => 1 },
  challenges,
  // A replica that loses its disk returns with a new actor ID. Joins are off, because they break `strong-convergence`
  // in about 1 run in 100 (see "Limitations" in the README).
  faultSchedule: { ...churnFaultSchedule, weights: { ...churnFaultSchedule.weights, join: 0 }, disksLostMax: 2 },
  // With a hybrid clock, clock skew can give concurrent assignments equal timestamps.
  variedOptions: { replication: replicationModes, clock: ['wall', 'hybrid'] },
  displayNames: {
    contextSummary: 'VERSION_VECTOR',
    causalContext: 'version vector',
    'purpose.request': 'request',
    'purpose.reply': 'reply',
    newActor: 'new actor ID',
    antiEntropy: 'anti-entropy round',
    increment: 'increment the G-Counter',
    adjust: 'adjust the PN-Counter',
    assign: 'write the LWW register',
    write: 'write the multi-value register',
    add: 'add to the set',
    remove: 'remove from the set',
    put: 'put into the map',
    deleteKey: 'delete from the map',
    syncWith: 'synchronize',
    at: 'position',
    text: 'text',
    edited: 'edit',
    merged: 'merge',
    tombstonesCollected: 'tombstones collected',
    'change.increment': 'G-Counter increment',
    'change.adjust': 'PN-Counter adjustment',
    'change.assign': 'LWW register write',
    'change.write': 'multi-value register write',
    'change.add': 'set addition',
    'change.remove': 'set removal',
    'change.put': 'map write',
    'change.deleteKey': 'map deletion',
    'change.insertText': 'text insertion',
    'change.deleteText': 'text deletion',
    replication: 'replication mode',
    'replication.state': 'states',
    'replication.delta': 'deltas',
    'replication.operation': 'operations',
    antiEntropyIntervalMs: 'anti-entropy interval (ms)',
    'clock.wall': 'physical',
    'clock.hybrid': 'hybrid',
    areTombstonesCollected: 'tombstone garbage collection',
    sequence: 'text',
    since: 'since',
    changes: 'changes',
    stableContext: 'stable version vector',
    objects: 'objects',
    added: 'increments',
    taken: 'decrements',
    removedDots: 'removed dots',
    actor: 'actor ID',
    dot: 'dot (edit ID)',
    atMs: 'timestamp (ms)',
    id: 'character ID',
    ids: 'character IDs',
    after: 'after',
    codePoint: 'character',
    deletedBy: 'deleted by',
    dependencies: 'depends on',
    isBootstrapped: 'bootstrapped',
    bootstrappedFrom: 'bootstrapped from',
    peerContexts: 'peers’ version vectors',
    nextPeerIndex: 'next peer',
    replicationBuffer: 'replication buffer',
    holdBackQueue: 'hold-back queue',
    intervals: 'delta intervals',
    none: 'none',
    log: 'log',
    'reason.the position is beyond the end of the text': 'the position is beyond the end of the text',
    'reason.the range extends beyond the end of the text': 'the range extends beyond the end of the text',
    'reason.the text to insert is empty': 'the text to insert is empty',
    'reason.the replica is full': 'the replica is full',
    'reason.the replica is new and not synchronized with all peers yet':
      'the replica is new and has not yet synchronized with every peer',
  },
})
