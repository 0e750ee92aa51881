// The gossip lab.

import { churnFaultSchedule, defineLab, type Mutant, msg, type RequestForm, type RequestForms } from '../../protocol.ts'
import type { GossipDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type GossipOptions, gossip } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { type Gossip, type GossipUpdate, schema } from './schemas.ts'

const mutants: readonly Mutant<GossipOptions, GossipDecisions>[] = [
  {
    name: 'losesUpdatesInCrash',
    title: 'Updates not durable',
    description: 'A node restarts without any of its updates.',
    breaks: 'monotonic-versions',
    demonstration: { scenario: 'crashed-nodes' },
    afterRestart: () => ({ updates: [] }),
  },
  {
    name: 'claimsReceivedUpdates',
    title: 'Wrong origin',
    description: 'A node does not save who wrote each update. After a restart, it claims to have written them all.',
    breaks: 'integrity',
    demonstration: { scenario: 'crashed-nodes' },
    afterRestart: ({ updates }, self) => ({
      updates: updates.map((update: GossipUpdate) => ({ ...update, version: { ...update.version, by: self } })),
    }),
  },
  {
    name: 'spreadsRemovedRumors',
    title: 'Removed nodes keep pushing',
    description: 'A node keeps spreading rumors after losing interest in them.',
    breaks: 'removed-nodes-silent',
    demonstration: { scenario: 'residue' },
    decisions: { isSpread: () => true },
  },
  {
    name: 'countsMessagesAsTraffic',
    title: 'Traffic miscounted',
    description: 'A node counts messages as traffic, instead of the updates that they carry.',
    breaks: 'traffic-accounting',
    demonstration: { scenario: 'partition' },
    decisions: { trafficOf: () => 1 },
  },
  {
    name: 'reportsNewRumorsAsKnown',
    title: 'Wrong feedback',
    description: 'A node reports that it already knew every rumor, even a new one.',
    breaks: 'accurate-feedback',
    demonstration: { scenario: 'fifty-people' },
    decisions: { isUsefulContact: () => false },
  },
  {
    name: 'skipsRepair',
    title: 'No repair',
    description: 'Anti-entropy compares versions but never sends the missing updates.',
    breaks: 'eventual-delivery',
    demonstration: { scenario: 'partition' },
    decisions: { needsRepair: () => false },
  },
  {
    name: 'keepsFirstValue',
    title: 'First write wins',
    description: 'A node keeps the first value that it receives for a key and ignores newer ones.',
    breaks: 'convergence',
    demonstration: { scenario: 'partition' },
    decisions: { replaces: (_version, known) => known === undefined },
  },
  {
    name: 'neverLosesInterest',
    title: 'No stopping rule',
    description: 'A node spreads a rumor forever, no matter how many peers already know it.',
    breaks: 'rumors-die',
    demonstration: { scenario: 'fifty-people' },
    decisions: { hasLostInterest: () => false },
  },
  {
    name: 'contactsNobody',
    title: 'No contacts',
    description: 'A node contacts no peers, so it gets no feedback and never loses interest in a rumor.',
    breaks: 'rumors-die',
    demonstration: { scenario: 'fifty-people' },
    decisions: { contacts: () => [] },
  },
]

const write: RequestForm<Gossip, unknown, Gossip['requests']['write']['request']> = {
  fields: schema.requests.write.request,
  requiredFields: ['key'],
  requestFor: ({ key, value }) => ({ type: 'write', key, value }),
  describeResponse: () => ({
    sentence: msg('The node has stored the update and will spread it as a rumor.'),
  }),
}

const read: RequestForm<Gossip, unknown, Gossip['requests']['read']['request']> = {
  fields: schema.requests.read.request,
  requiredFields: ['key'],
  requestFor: ({ key }) => ({ type: 'read', key }),
  describeResponse(response, { key }) {
    if (typeof response !== 'string')
      return {
        sentence: msg('The node has no value for “{key}”.', { key }),
        isNegative: true,
      }
    const news = response === '' ? key : `${key}: ${response}`
    return { sentence: msg('The node has “{news}”.', { news }) }
  },
}

const requestForms: RequestForms = { write, read }

export default defineLab({
  title: 'Gossip',
  description: 'Spread an update like an epidemic, and see why the last few nodes are the hardest to reach.',
  setup:
    'In each round, nodes exchange rumors with a few random peers, so an update spreads without a coordinator. A node stops spreading a rumor after a while, and anti-entropy can repair any nodes that were missed.',
  parameters: [
    { name: 'variant', label: msg('Variant') },
    { name: 'fanout', label: msg('Fanout'), values: [1, 2, 3, 4] },
    { name: 'k', label: msg('k'), values: [1, 2, 3, 4, 5] },
  ],
  paper: { title: 'Epidemic Algorithms (1987)', url: 'https://doi.org/10.1145/41840.41841' },
  usedBy: ['Cassandra', 'Consul', 'Redis Cluster'],
  terms: ['gossip', 'rumor', 'push', 'pull', 'fanout', 'anti-entropy', 'partition'],
  protocol: gossip,
  scenarios,
  baseScenario: 'concurrent-updates',
  papers: () => import('./paper-reproductions.ts'),
  eventTexts: {
    infected: '{node} learns a new rumor and becomes infective: {key}.',
    lostInterest: '{node} loses interest in a rumor and stops spreading it: {key}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { label: msg('Start a rumor'), request: 'write', values: () => ({ key: 'exam', value: 'moved to Friday' }) },
    { label: msg('Crash a node'), fault: 'crash' },
    { label: msg('Restart a node'), fault: 'restart' },
  ],
  requestForms,
  /** One-second rounds are slow enough for a class to follow, and keep the recording from filling up. */
  onRealPeers: { options: { cycleMs: 1_000 }, initialNodes: 8, spreadsBots: true, quorum: () => 1 },
  faultSchedule: churnFaultSchedule,
  variedOptions: { variant: ['push-pull-feedback-counter', 'push-blind-coin', 'pull-feedback-coin'] },
  displayNames: {
    rumors: 'RUMORS',
    pull: 'PULL',
    feedback: 'FEEDBACK',
    repair: 'REPAIR',
    versionSummary: 'DIGEST',
    reconcile: 'RECONCILE',
    cycle: 'round',
    antiEntropy: 'anti-entropy round',
    infected: 'infected',
    'variant.push-feedback-counter': 'push, feedback, counter',
    'variant.push-feedback-coin': 'push, feedback, coin',
    'variant.push-blind-counter': 'push, blind, counter',
    'variant.push-blind-coin': 'push, blind, coin',
    'variant.pull-feedback-counter': 'pull, feedback, counter',
    'variant.pull-feedback-coin': 'pull, feedback, coin',
    'variant.pull-blind-counter': 'pull, blind, counter',
    'variant.pull-blind-coin': 'pull, blind, coin',
    'variant.push-pull-feedback-counter': 'push-pull, feedback, counter',
    'variant.push-pull-feedback-coin': 'push-pull, feedback, coin',
    'variant.push-pull-blind-counter': 'push-pull, blind, counter',
    'variant.push-pull-blind-coin': 'push-pull, blind, coin',
    k: 'redundant rounds before stopping (k)',
    fanout: 'fanout',
    cycleMs: 'round length (ms)',
    antiEntropyIntervalMs: 'anti-entropy interval (ms, 0 = off)',
    count: 'counter',
    by: 'writer',
    isUseful: 'was new',
    update: 'update',
    state: 'state',
    fresh: 'newly infected',
    hot: 'infective',
    cold: 'removed',
    uselessCycles: 'redundant rounds',
    bestContact: 'best contact this round',
    'bestContact.none': 'none',
    'bestContact.useless': 'redundant',
    'bestContact.useful': 'useful',
    traffic: 'updates sent',
  },
})
