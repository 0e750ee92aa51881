// The quorum replication lab, with its request forms and display names.

import { emptyVersionVector } from '../../algorithms.ts'
import {
  type AnswerDescription,
  accepts,
  defineLab,
  msg,
  quickRestartFaultSchedule,
  type RequestForm,
  type RequestForms,
  type Text,
} from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { type Content, conflictResolutions, content, valuesOf } from './dotted-version-vectors.ts'
import { mutants } from './mutants.ts'
import { properties } from './properties.ts'
import { type QuorumStoreNode, quorumStore } from './protocol.ts'
import { n1, scenarios } from './scenarios.ts'
import { type QuorumStore, schema } from './schemas.ts'
import { isTrain, train } from './train.ts'

const { context: _, ...fields } = schema.requests.put.request

const put: RequestForm<QuorumStore, QuorumStoreNode, typeof fields> = {
  fields,
  defaults: { key: train, value: '9' },
  nameField: 'client',
  requiredFields: ['client', 'key', 'value'],
  requestFor: (values, node) => ({
    type: 'put',
    ...values,
    context: node?.saved.entries.get(values.key)?.context ?? emptyVersionVector,
  }),
  describeResponse: () => ({
    sentence: msg('A write quorum has acknowledged the write.'),
  }),
}

const get: RequestForm<QuorumStore, QuorumStoreNode, typeof schema.requests.get.request> = {
  fields: schema.requests.get.request,
  defaults: { key: train },
  nameField: 'client',
  requiredFields: ['client', 'key'],
  requestFor: values => ({ type: 'get', ...values }),
  describeResponse: (response, { key }) =>
    accepts(content, response) ? describeRead(key, valuesOf(response as Content)) : null,
}

const requestForms: RequestForms = { put, get }

function describeRead(key: string, values: readonly string[]): AnswerDescription {
  if (values.length === 0)
    return {
      sentence: isTrain(key)
        ? msg('The read quorum has no platform for the {key}.', { key })
        : msg('The read quorum has no value for “{key}”.', { key }),
      isNegative: true,
    }
  const value = values
    .slice(1)
    .reduce<string | Text>((first, second) => msg('{first} or {second}', { first, second }), values[0]!)
  return {
    sentence: isTrain(key)
      ? msg('The {key} leaves from platform {platform}.', { key, platform: value })
      : msg('The value of “{key}” is {value}.', { key, value }),
  }
}

/** Differs from every value that the node has, so that each write is visible. */
function nextPlatform({ saved }: QuorumStoreNode): string {
  const held = saved.entries.get(train)
  const highest = Math.max(0, ...(held === undefined ? [] : valuesOf(held)).map(value => Number(value) || 0))
  return `${(highest % 99) + 1}`
}

const quorumSizes = [1, 2, 3, 4, 5]

export default defineLab({
  title: 'Quorum replication',
  description: 'Choose N, R and W in a Dynamo-style store, and see when a read can miss the latest write.',
  setup:
    'A train’s platform number is stored on N replicas. A write waits for W of them, and a read waits for R. Unlike in Dynamo, quorums are strict and the last writer wins, unless a scenario says otherwise.',
  parameters: [
    { name: 'replicas', label: msg('N'), values: quorumSizes, atMost: 'nodes' },
    { name: 'writeQuorum', label: msg('W'), values: quorumSizes, atMost: 'replicas' },
    { name: 'readQuorum', label: msg('R'), values: quorumSizes, atMost: 'replicas' },
  ],
  fixes: [
    {
      property: 'no-stale-reads',
      label: msg('set N = 3, W = 2 and R = 2'),
      options: { replicas: 3, writeQuorum: 2, readQuorum: 2 },
    },
    { property: 'no-stale-reads', label: msg('turn off sloppy quorums'), options: { doHintsCount: false } },
    {
      property: 'no-stale-reads',
      label: msg('keep tombstones for a minute'),
      options: { tombstoneLifetimeMs: 60_000 },
    },
    {
      property: 'no-new-old-inversion',
      label: msg('run read repair before replying'),
      options: { readRepair: 'beforeResponse' },
    },
  ],
  paper: { title: 'Dynamo (2007)', url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf' },
  usedBy: ['Cassandra', 'Riak', 'ScyllaDB'],
  terms: [
    'quorum',
    'replica',
    'stale-read',
    'eventual-consistency',
    'linearizability',
    'read-repair',
    'sloppy-quorum',
    'hinted-handoff',
    'tombstone',
    'anti-entropy',
    'merkle-tree',
    'version-vector',
    'sibling',
    'concurrent',
    'partition',
  ],
  protocol: quorumStore,
  scenarios,
  baseScenario: 'timetable',
  eventTexts: {
    confirmed: '{node} has a write quorum for key {key}: enough replicas have stored the new version.',
    found: '{node} has a read quorum for key {key} and keeps the newest of the versions in the replies.',
    missedQuorum: '{node} could not reach a write quorum for key {key}. The write may still take effect.',
    refusedRead: '{node} could not reach a read quorum for key {key}, so the read fails.',
    repaired: 'Read repair: {node} sends the latest version of key {key} to {replica}.',
    handedOver: 'Hinted handoff: {node} has delivered key {key} to {owner}.',
    hintExpired: '{node} discards its expired hint for {owner}, without delivering key {key}.',
    differed: 'Anti-entropy: {node} and {replica} exchange a Merkle tree leaf that differs.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    {
      label: msg('Write a value'),
      request: 'put',
      values: ({ node, user }) => ({ client: user, value: nextPlatform(node), consistency: 'asConfigured' }),
    },
    {
      label: msg('Read the value'),
      // A stale read needs a coordinator other than the writer's, which is n1 unless the reader has another node.
      target: (_node, id) => Number(id !== n1),
      request: 'get',
      values: ({ user }) => ({ client: user, consistency: 'asConfigured' }),
    },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  onRealPeers: {
    options: { timeoutMs: 2_000, repairIntervalMs: 1_000 },
    quorum: (nodeCount, { writeQuorum, readQuorum }) => Math.min(nodeCount, Math.max(writeQuorum, readQuorum)),
  },
  faultSchedule: quickRestartFaultSchedule,
  requestForms,
  variedOptions: {
    conflictResolution: conflictResolutions,
    hintLifetimeMs: [500, 60_000],
    doHintsCount: [false, false, false, true],
    readRepair: ['beforeResponse', 'beforeResponse', 'background'],
    timeoutMs: [50, 200],
  },
  tradeoffs: [
    {
      appliesTo: ({ doHintsCount }) => doHintsCount,
      givesUp: ['no-stale-reads', 'no-new-old-inversion'],
      reason: 'A sloppy write quorum need not overlap with a read quorum.',
    },
    {
      appliesTo: ({ readRepair }) => readRepair !== 'beforeResponse',
      givesUp: ['no-new-old-inversion'],
      reason: 'A read does not write its value back before it responds, so a later read can return an older value.',
    },
  ],
  displayNames: {
    // Calls and timers
    write: 'WRITE',
    writeReply: 'WRITE reply',
    store: 'STORE',
    storeReply: 'STORE reply',
    fetch: 'FETCH',
    fetchReply: 'FETCH reply',
    getHash: 'GET_HASH',
    getHashReply: 'GET_HASH reply',
    exchange: 'EXCHANGE',
    exchangeReply: 'EXCHANGE reply',
    // Requests and events
    put: 'write (PUT)',
    get: 'read (GET)',
    key: 'key (train)',
    value: 'value (platform)',
    consistency: 'consistency level',
    'consistency.asConfigured': 'default (W or R)',
    'consistency.one': 'one replica',
    'consistency.quorum': 'majority',
    'consistency.all': 'all replicas',
    context: 'version vector',
    confirmed: 'write quorum reached',
    found: 'read quorum reached',
    missedQuorum: 'no write quorum',
    refusedRead: 'no read quorum',
    hintExpired: 'hint expired',
    differed: 'leaf differs',
    leaf: 'leaf',
    start: 'first leaf',
    size: 'leaf count',
    // State of a node
    saved: 'on disk',
    entries: 'entries',
    hints: 'hints',
    siblings: 'siblings',
    atMs: 'timestamp (ms)',
    dot: 'dot (version ID)',
    actor: 'node',
    sinceMs: 'stored at (ms)',
    versionCount: 'version counter',
    writes: 'pending writes',
    reads: 'pending reads',
    needed: 'quorum size',
    responses: 'replies',
    standIns: 'fallback nodes',
    isAnswered: 'replied to client',
    round: 'anti-entropy round',
    'reason.too many versions': 'the key has too many siblings',
    'reason.too few servers answer': 'too few replicas replied',
    // Options
    replicas: 'replicas (N)',
    writeQuorum: 'write quorum (W)',
    readQuorum: 'read quorum (R)',
    doHintsCount: 'sloppy quorum',
    readRepair: 'read repair',
    'readRepair.none': 'off',
    'readRepair.background': 'in the background',
    'readRepair.beforeResponse': 'before replying',
    conflictResolution: 'conflict resolution',
    'conflictResolution.lastWriterWins': 'last writer wins',
    'conflictResolution.siblings': 'keep siblings',
    'conflictResolution.orSet': 'merge as an OR-Set',
    repairIntervalMs: 'repair interval (ms)',
    hasAntiEntropy: 'anti-entropy',
    treeDepth: 'Merkle tree depth',
    hintLifetimeMs: 'hint lifetime (ms)',
    tombstoneLifetimeMs: 'tombstone lifetime (ms)',
  },
})
