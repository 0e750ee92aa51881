// The gossip lab.

import { churnFaultSchedule, defineLab, type Mutant, msg, type RequestForm, type RequestForms } from '../../protocol.ts'
import type { GossipDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type GossipOptions, gossip } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { type Gossip, schema } from './schemas.ts'

const mutants: readonly Mutant<GossipOptions, GossipDecisions>[] = [
  {
    name: 'losesUpdatesInCrash',
    description: 'Starts without any updates after a crash.',
    breaks: 'monotonic-versions',
    demonstration: { scenario: 'crashed-nodes' },
    decisions: { updatesAfterRestart: () => [] },
  },
  {
    name: 'claimsReceivedUpdates',
    description: 'Stores received updates as if it had written them itself.',
    breaks: 'integrity',
    demonstration: { scenario: 'fifty-people' },
    decisions: { copyOf: (received, self) => ({ ...received, version: { ...received.version, by: self } }) },
  },
  {
    name: 'spreadsRemovedRumors',
    description: 'Spreads every rumor that it knows, also those in which it lost interest.',
    breaks: 'removed-nodes-silent',
    demonstration: { scenario: 'residue' },
    decisions: { isSpread: () => true },
  },
  {
    name: 'countsMessagesAsTraffic',
    description: 'Counts messages instead of the updates that they carry.',
    breaks: 'traffic-accounting',
    demonstration: { scenario: 'partition' },
    decisions: { trafficOf: () => 1 },
  },
  {
    name: 'reportsNewRumorsAsKnown',
    description: 'Answers every rumor with "useless", also if it was new.',
    breaks: 'accurate-feedback',
    demonstration: { scenario: 'fifty-people' },
    decisions: { isUsefulContact: () => false },
  },
  {
    name: 'skipsRepair',
    description: 'Compares versions with other nodes and does not exchange the missing updates.',
    breaks: 'eventual-delivery',
    demonstration: { scenario: 'partition' },
    decisions: { needsRepair: () => false },
  },
  {
    name: 'keepsFirstValue',
    description: 'Keeps the first value received for a key and ignores newer ones.',
    breaks: 'convergence',
    demonstration: { scenario: 'partition' },
    decisions: { replaces: (_version, known) => known === undefined },
  },
  {
    name: 'neverLosesInterest',
    description: 'Spreads a rumor for ever, however many contacts were useless.',
    breaks: 'rumors-die',
    demonstration: { scenario: 'fifty-people' },
    decisions: { hasLostInterest: () => false },
  },
]

const write: RequestForm<Gossip, unknown, Gossip['requests']['write']['request']> = {
  fields: schema.requests.write.request,
  requiredFields: ['key'],
  requestFor: ({ key, value }) => ({ type: 'write', key, value }),
  describeResponse: () => ({
    sentence: msg('This node knows the news now, and spreads it.'),
  }),
}

const read: RequestForm<Gossip, unknown, Gossip['requests']['read']['request']> = {
  fields: schema.requests.read.request,
  requiredFields: ['key'],
  requestFor: ({ key }) => ({ type: 'read', key }),
  describeResponse(response, { key }) {
    if (typeof response !== 'string')
      return {
        sentence: msg('This node has not heard of “{key}”.', { key }),
        isNegative: true,
      }
    const news = response === '' ? key : `${key}: ${response}`
    return { sentence: msg('This node has heard “{news}”.', { news }) }
  },
}

const requestForms: RequestForms = { write, read }

export default defineLab({
  title: 'Gossip: have you heard?',
  description: 'Updates spread from node to node like an epidemic, and the last few nodes are the hardest to reach.',
  protocol: gossip,
  scenarios,
  baseScenario: 'concurrent-updates',
  papers: () => import('./paper-reproductions.ts'),
  eventTexts: {
    infected: '{node} hears the news: {key}.',
    lostInterest: '{node} stops spreading the news: {key}.',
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
  /** A class can watch each round. With rounds of 100 ms, thirty nodes fill the recording in six minutes. */
  onRealPeers: { options: { cycleMs: 1_000 }, initialNodes: 8, quorum: () => 1 },
  faultSchedule: churnFaultSchedule,
  variedOptions: { variant: ['push-pull-feedback-counter', 'push-blind-coin', 'pull-feedback-coin'] },
  displayNames: {
    versionSummary: 'summary of versions',
    reconcile: 'missing updates',
    cycle: 'round',
    antiEntropy: 'comparing everything (anti-entropy)',
    key: 'news',
    infected: 'heard',
    'variant.push-feedback-counter': 'push, feedback, counter',
    'variant.push-feedback-coin': 'push, feedback, coin',
    'variant.push-blind-counter': 'push, blind, counter',
    'variant.push-blind-coin': 'push, blind, coin',
    'variant.pull-feedback-counter': 'pull, feedback, counter',
    'variant.pull-feedback-coin': 'pull, feedback, coin',
    'variant.pull-blind-counter': 'pull, blind, counter',
    'variant.pull-blind-coin': 'pull, blind, coin',
    'variant.push-pull-feedback-counter': 'push and pull, feedback, counter',
    'variant.push-pull-feedback-coin': 'push and pull, feedback, coin',
    'variant.push-pull-blind-counter': 'push and pull, blind, counter',
    'variant.push-pull-blind-coin': 'push and pull, blind, coin',
    k: 'useless contacts before a node stops',
    fanout: 'contacts in each round',
    cycleMs: 'length of a round (ms)',
    antiEntropyIntervalMs: 'time until nodes compare everything again (ms, 0: never)',
    count: 'number',
    by: 'by',
    isUseful: 'was news',
    update: 'update',
    state: 'state',
    fresh: 'just heard',
    hot: 'spreads it',
    cold: 'silent',
    uselessCycles: 'useless rounds',
    bestContact: 'best contact',
    'bestContact.none': 'none',
    'bestContact.useless': 'useless',
    'bestContact.useful': 'useful',
    traffic: 'updates sent',
  },
})
