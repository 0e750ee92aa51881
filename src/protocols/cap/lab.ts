// The CAP lab.

import { defineLab, type MainAction, type Mutant, msg, quickRestartFaultSchedule, type Text } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  bikesMax,
  type CapDecisions,
  type CapNode,
  type CapOptions,
  cap,
  capDecisions,
  type Renter,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<CapOptions, CapDecisions>[] = [
  {
    name: 'needsOneLess',
    title: 'Quorum too small',
    description: 'A node commits a rental with one vote fewer than a majority.',
    breaks: 'linearizability',
    scenario: 'rather-no-answer',
    decisions: { isEnough: (agreedCount, memberCount) => capDecisions.isEnough(agreedCount + 1, memberCount) },
  },
  {
    name: 'reservesTwice',
    title: 'Double reservation',
    description: 'A node accepts a reservation for a bike that it has already reserved for another rider.',
    breaks: 'linearizability',
    scenario: 'one-in-both',
    decisions: { isReplaced: (known, rental) => rental.isConfirmed || !known.isConfirmed },
  },
  {
    name: 'forgetsReservations',
    title: 'Reservations not durable',
    description: 'A node loses its reservations when it restarts.',
    breaks: 'linearizability',
    scenario: 'one-in-both',
    afterRestart: (saved: CapNode['saved']) => ({
      ...saved,
      rentals: new Map([...saved.rentals].filter(([, rental]) => rental.isConfirmed)),
    }),
  },
  {
    name: 'keepsForever',
    title: 'Reservations never released',
    description: 'A node never checks with the coordinator whether a reservation is still needed.',
    breaks: 'convergence',
    demonstration: { scenario: 'many-riders', seed: 13, hasRandomFaults: true },
    decisions: { needsOwnerCheck: () => false },
  },
  {
    name: 'countsEveryAnswer',
    title: 'Wrong votes counted',
    description: 'A coordinator counts a vote for another reservation as a vote for its own.',
    breaks: 'majority-quorum',
    demonstration: { scenario: 'many-riders', seed: 1, hasRandomFaults: true },
    decisions: { isSame: () => true },
  },
  {
    name: 'takesSilenceForNo',
    title: 'Release on timeout',
    description: 'A node releases a reservation when the reservation’s coordinator does not reply.',
    breaks: 'reservation-kept',
    demonstration: { scenario: 'many-riders', seed: 8, hasRandomFaults: true },
    decisions: { mayRelease: isHeldByOwner => !isHeldByOwner },
  },
]

/**
 * A partition puts the first nodes in the minority, so `direction` 1 picks the last node and -1 the first. Each node
 * offers the first bike that it believes is free, so the two sides of a partition compete for the same one.
 */
const rentAction = (label: Text, direction: 1 | -1, rider?: string): MainAction<CapNode> => ({
  label,
  target: (_node, id) => direction * Number(id.slice(1)),
  request: 'rent',
  values({ node, user }) {
    let bike = 1
    while (node.saved.rentals.has(bike) && bike < bikesMax) bike++
    return { bike, rider: rider ?? user }
  },
  describeResponse: (renter: Renter) => ({ sentence: msg('Bike {bike} is rented to {rider}.', renter) }),
})

export default defineLab({
  title: 'CAP theorem',
  description: 'Partition a replicated service, and see why it must give up either consistency or availability.',
  setup:
    'Five nodes replicate a bike rental service, and each bike may be rented only once. A node can preserve consistency by consulting a majority, or preserve availability by replying on its own. During a partition, it cannot do both.',
  parameters: [
    { name: 'prefers', label: msg('Prefer') },
    { name: 'timeoutMs', label: msg('Timeout (ms)'), values: [20, 50, 150, 500] },
  ],
  fixes: [{ property: 'linearizability', label: msg('require a majority'), options: { prefers: 'consistency' } }],
  paper: { title: 'Gilbert and Lynch (2002)', url: 'https://doi.org/10.1145/564585.564601' },
  usedBy: ['etcd (CP)', 'Spanner (CP)', 'Cassandra (AP)'],
  terms: [
    'partition',
    'consistency',
    'availability',
    'linearizability',
    'pacelc',
    'majority',
    'latency',
    'round-trip-time',
    'replica',
    'converge',
  ],
  protocol: cap,
  scenarios,
  baseScenario: 'many-riders',
  eventTexts: {
    rented: '{node} rents bike {bike} to {rider}.',
    turnedAway: '{node} cannot get a majority for bike {bike}, so it rejects {rider}’s request.',
    overruled: '{node} resolves a conflict over bike {bike}: {rider}’s rental overwrites {before}’s.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { ...rentAction(msg('Rent a bike (majority side)'), 1), onOwnNode: [{ label: msg('Rent a bike') }] },
    { ...rentAction(msg('Rent a bike (minority side)'), -1, 'Max'), onOwnNode: [] },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  onRealPeers: { options: { timeoutMs: 3_000 } },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: { prefers: ['consistency', 'consistency', 'availability'] },
  tradeoffs: [
    {
      appliesTo: ({ prefers }) => prefers === 'availability',
      givesUp: ['linearizability'],
      reason: 'To stay available, nodes respond even when they cannot reach each other.',
    },
  ],
  explorationBounds: { requests: [{ type: 'rent', bike: 1, rider: 'Ana' }] },
  displayNames: {
    // Calls and timers
    tell: 'RESERVE/COMMIT',
    tellReply: 'RESERVE/COMMIT reply',
    requestFromOwner: 'reservation check',
    // Requests and events
    rent: 'rent a bike',
    turnedAway: 'request rejected',
    overruled: 'conflict resolved',
    bike: 'bike',
    'reason.try later': 'no majority agreed, so try again later',
    // State of a node
    saved: 'on disk',
    rentals: 'rentals',
    owner: 'coordinator',
    version: 'version',
    latestVersion: 'latest version',
    isConfirmed: 'committed',
    waiting: 'pending requests',
    requestId: 'request',
    agreedCount: 'votes',
    unansweredCount: 'replies outstanding',
    // Options
    prefers: 'preferred guarantee',
    'prefers.consistency': 'consistency (CP)',
    'prefers.availability': 'availability (AP)',
    timeoutMs: 'timeout (ms)',
  },
})
