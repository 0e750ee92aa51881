// The unstructured search lab, with its mutants, actions and display names.

import { churnFaultSchedule, defineLab, type Mutant, msg } from '../../protocol.ts'
import { phoneBookActions } from '../shared/distributed-hash-tables/main-actions.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { indexServer, type SearchDecisions, type SearchOptions, search } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<SearchOptions, SearchDecisions>[] = [
  {
    name: 'answersAnything',
    title: 'Key ignored',
    description: 'A peer answers a query with any value that it has.',
    breaks: 'integrity',
    demonstration: { scenario: 'busy-phone-book', seed: 9 },
    decisions: { valueFor: values => [...values.values()][0] },
  },
  {
    name: 'keepsLimit',
    title: 'TTL not decremented',
    description: 'A peer forwards a query without decrementing the TTL.',
    breaks: 'ttl-decreases',
    demonstration: { scenario: 'phone-book' },
    decisions: { nextHopsLeft: hopsLeft => hopsLeft },
  },
  {
    name: 'repeatsQuestions',
    title: 'No duplicate check',
    description: 'A peer forwards a query every time the query arrives.',
    breaks: 'forward-once',
    demonstration: { scenario: 'phone-book' },
    decisions: { mayPassOn: () => true },
  },
  {
    name: 'announcesNothing',
    title: 'No announcements',
    description: 'A peer never tells the index server which keys it has.',
    breaks: 'index-complete',
    options: { method: 'central-index' },
    decisions: { keysToAnnounce: () => [] },
  },
  {
    name: 'keepsNeighbors',
    title: 'Stale neighbors',
    description: 'A peer keeps neighbors that have left the network.',
    breaks: 'dead-neighbors-removed',
    demonstration: { scenario: 'busy-phone-book', seed: 4, hasRandomFaults: true },
    decisions: { hasLeft: () => false },
  },
  {
    name: 'neverGivesUp',
    title: 'No timeout',
    description: 'A peer waits forever for a reply to its query.',
    breaks: 'termination',
    decisions: { setDeadline: () => {} },
  },
]

export default defineLab({
  title: 'Unstructured peer-to-peer search',
  description:
    'Compare three ways to find a key that could be on any peer: flooding, random walks and a central index.',
  setup:
    'Each peer keeps its own keys and knows a few random neighbors. To find a key, a peer can flood a query to everyone, send it on random walks, or ask a central index. Each method trades messages against reliability.',
  parameters: [
    { name: 'method', label: msg('Method') },
    { name: 'hopLimit', label: msg('TTL'), values: [1, 2, 3, 4, 7, 12] },
  ],
  paper: { title: 'Lv et al. (2002)', url: 'https://doi.org/10.1145/514191.514206' },
  usedBy: ['Gnutella', 'Napster'],
  terms: ['flooding', 'random-walk', 'ttl', 'hop'],
  protocol: search,
  scenarios,
  baseScenario: 'busy-phone-book',
  eventTexts: {
    found: '{node} finds {key}.',
    gaveUp: '{node} times out without finding {key}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    ...phoneBookActions(),
    {
      label: msg('Pause the index server'),
      appliesTo: ({ method }) => method === 'central-index',
      target: (_node, id, { members }) => id === indexServer(members),
      fault: 'pause',
    },
    {
      label: msg('Crash the best-connected peer'),
      appliesTo: ({ method }) => method !== 'central-index',
      target: ({ neighbors }) => neighbors.size,
      fault: 'crash',
      isToggle: true,
    },
  ],
  onRealPeers: {
    options: { refreshMs: 1_000, searchMs: 4_000, indexTimeoutMs: 1_500 },
    initialNodes: 12,
    quorum: () => 1,
  },
  alternatives: { protocols: ['kademlia', 'chord'], scenario: 'phone-book' },
  faultSchedule: churnFaultSchedule,
  variedOptions: { method: ['flooding', 'random-walks', 'central-index'] },
  displayNames: {
    // Messages
    connect: 'Connect',
    query: 'Query',
    found: 'QueryHit',
    announce: 'Announce',
    searcher: 'origin',
    searchId: 'query ID',
    hopsLeft: 'TTL',
    // Timers, requests and events
    indexTimeout: 'index timeout',
    giveUp: 'search timeout',
    gaveUp: 'search failed',
    // State of a node
    neighbors: 'neighbors',
    index: 'central index',
    searches: 'pending searches',
    nextSearchId: 'next query ID',
    seenQueries: 'forwarded queries',
    'reason.nobody who was asked has it': 'no peer that received the query has the key',
    'reason.no room': 'the peer’s storage is full',
    // Options
    'method.random-walks': 'random walks',
    'method.central-index': 'central index',
    walkerCount: 'walkers',
    neighborCount: 'minimum neighbors',
    indexTimeoutMs: 'index timeout (ms)',
    searchMs: 'search timeout (ms)',
    hopLimit: 'hop limit (TTL)',
  },
})
