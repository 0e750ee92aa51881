// The kademlia lab.

import { churnFaultSchedule, defineLab, type Mutant, msg, type RequestForm, type RequestForms } from '../../protocol.ts'
import type { KademliaDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type KademliaOptions, kademlia } from './protocol.ts'
import { attacksOn, scenarios } from './scenarios.ts'
import { type Kademlia, schema } from './schemas.ts'

const mutants: readonly Mutant<KademliaOptions, KademliaDecisions>[] = [
  {
    name: 'subtractsIds',
    description: 'Takes the difference of two ids for their distance.',
    breaks: 'closest-nodes',
    demonstration: { scenario: 'newcomer' },
    decisions: { distance: (left, right) => Math.abs(left - right) },
  },
  {
    name: 'knowsEverybody',
    description: 'Also adds nodes to full buckets.',
    breaks: 'bucket-order',
    demonstration: { scenario: 'newcomer' },
    decisions: { contactsOfFullBucket: (contacts, newcomer) => [...contacts, newcomer] },
  },
  {
    name: 'prefersNewcomers',
    description: 'Replaces the oldest node of a full bucket by every new one.',
    breaks: 'live-contacts-kept',
    demonstration: { scenario: 'newcomer' },
    decisions: { contactsOfFullBucket: (contacts, newcomer) => [...contacts.slice(1), newcomer] },
  },
  {
    name: 'storesOneCopy',
    description: 'Gives a value to the closest node only.',
    breaks: 'replication',
    demonstration: { scenario: 'newcomer' },
    decisions: { holdersOf: closest => closest.slice(0, 1) },
  },
  {
    name: 'asksAgain',
    description: 'A lookup asks a node that does not answer again and again.',
    breaks: 'lookup-termination',
    demonstration: { scenario: 'newcomer' },
    decisions: { statusAfterTimeout: () => 'new' },
  },
  {
    name: 'neverForgets',
    description: 'Keeps nodes that do not answer, also if others wait for their place.',
    breaks: 'dead-contacts-evicted',
    demonstration: { scenario: 'newcomer' },
    decisions: { isReplaceable: () => false },
  },
  {
    name: 'confirmsItsOwnCopy',
    description: 'Confirms a value once the closest node has it, even if that is the node itself.',
    breaks: 'store-acknowledged',
    decisions: { confirmingHolder: holders => holders[0] },
  },
  {
    name: 'endsEarly',
    description: 'Ends a lookup before the closest nodes have answered.',
    breaks: 'values-found',
    decisions: { isComplete: closest => closest.every(({ status }) => status !== 'new') },
  },
  {
    name: 'keepsLatestArrival',
    description: 'Replaces a version of a value by any other one that arrives later.',
    breaks: 'monotonic-versions',
    demonstration: { scenario: 'busy-phone-book', seed: 4, hasRandomFaults: true },
    decisions: { isNewer: () => true },
  },
  {
    name: 'renewsCopies',
    description: 'Gives each copy of a value a whole new lifetime.',
    breaks: 'values-expire',
    demonstration: { scenario: 'busy-phone-book', seed: 3, hasRandomFaults: true },
    decisions: { lifetimeOfCopy: (_leftMs, lifetimeMs) => lifetimeMs },
  },
  {
    name: 'believesSilence',
    description: 'Says that nobody has a value, although nobody has answered.',
    breaks: 'justified-not-found',
    demonstration: { scenario: 'busy-phone-book', seed: 3, hasRandomFaults: true },
    decisions: { isConclusive: () => true },
  },
]

const put: RequestForm<Kademlia, unknown, Kademlia['requests']['put']['request']> = {
  fields: schema.requests.put.request,
  requiredFields: ['key', 'value'],
  requestFor: ({ key, value }) => ({ type: 'put', key, value }),
  describeResponse(_response, { key }) {
    return { sentence: msg('“{key}” is stored.', { key }) }
  },
}

const get: RequestForm<Kademlia, unknown, Kademlia['requests']['get']['request']> = {
  fields: schema.requests.get.request,
  requiredFields: ['key'],
  requestFor: ({ key }) => ({ type: 'get', key }),
  describeResponse(response, { key }) {
    if (typeof response === 'string')
      return {
        sentence: msg('Found for “{key}”: {response}', { key, response }),
      }
    return {
      sentence: msg('Nothing is found for “{key}”. Spelling and capital letters count.', { key }),
      isNegative: true,
    }
  },
}

const requestForms: RequestForms = { put, get }

export default defineLab({
  title: 'Kademlia: who has it?',
  description: 'A distributed hash table: nobody has a list, and yet every value is found in a few hops.',
  protocol: kademlia,
  scenarios,
  baseScenario: 'busy-phone-book',
  eventTexts: {
    stored: '{node} has a copy of {key} now.',
    expired: '{node} deletes {key}, which nobody has renewed.',
    found: '{node} finds {value} for {key}. Hops: {hops}.',
    lostContact: '{node} gets no answers from {peer} any more.',
  },
  papers: () => import('./paper-reproductions.ts'),
  diagram,
  names,
  properties,
  mutants,
  alternatives: { protocols: ['chord', 'search'], scenario: 'phone-book' },
  requestForms,
  hasVisibleRequestForm: true,
  /**
   * Values last for a lesson, and calls may take as long as in a busy wireless network. With two copies, one lookup in fifty misses
   * a stored value. With the intervals of the simulation, thirty nodes with thirty values fill the recording in three minutes.
   */
  onRealPeers: {
    options: { bucketSize: 3, lifetimeMs: 3_600_000, timeoutMs: 1_000, refreshMs: 10_000, republishMs: 10_000 },
  },
  attacksOn,
  faultSchedule: churnFaultSchedule,
  variedOptions: { bucketSize: [2, 3], parallelism: [1, 3], lifetimeMs: [3_000, 60_000] },
  displayNames: {
    // Messages
    store: 'copy',
    storeReply: 'copy received',
    findNode: 'who is closer?',
    findNodeReply: 'closer nodes',
    findValue: 'who has it?',
    findValueReply: 'value or closer nodes',
    lifetimeMs: 'lifetime (ms)',
    closestPeers: 'closest known nodes',
    // Timers, requests and events
    republish: 'publish again',
    expire: 'end of a lifetime',
    stored: 'has a copy',
    expired: 'deletes a copy',
    found: 'finds it',
    lostContact: 'gets no more answers',
    signature: 'signature',
    certificate: 'signature of the name',
    // State of a node
    ownId: 'own id',
    id: 'id',
    buckets: 'known nodes by shared digits',
    contacts: 'known nodes',
    failures: 'unanswered calls in a row',
    replacements: 'nodes that wait for a place',
    expiresAtMs: 'expires at (ms)',
    lookups: 'lookups',
    nextLookupId: 'number of the next lookup',
    goal: 'goal',
    copy: 'copy',
    newest: 'newest version found',
    candidates: 'nodes found',
    path: 'path',
    'reason.no other node has confirmed its copy': 'no other node has confirmed its copy',
    'reason.most of the closest nodes have not answered': 'most of the closest nodes have not answered',
    // Options
    bucketSize: 'nodes in a bucket, and copies (k)',
    pathCount: 'separate paths of a lookup',
    areIdsSigned: 'signed names of nodes',
    areValuesSigned: 'signed values',
    parallelism: 'questions at a time (alpha)',
    republishMs: 'time until published again (ms)',
  },
})
