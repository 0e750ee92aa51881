// The PBFT lab.

import { defaultFaultSchedule, defineLab } from '../../protocol.ts'
import { replicaDisplayNames } from '../shared/byzantine-replicas/display-names.ts'
import { requestForms } from '../shared/byzantine-replicas/request-forms.ts'
import { diagram, names } from './diagram.ts'
import { mutants } from './mutants.ts'
import { properties } from './properties.ts'
import { pbft } from './protocol.ts'
import { adversaries } from './scenarios/adversaries.ts'
import { equivocation } from './scenarios/byzantine-actions.ts'
import { randomLies } from './scenarios/random-lies.ts'
import { scenarios } from './scenarios.ts'

export default defineLab({
  title: 'PBFT: a leader that lies',
  description: 'Four replicas sell the seats of a theatre, and one of them is a traitor.',
  protocol: pbft,
  scenarios,
  baseScenario: 'busy',
  eventTexts: {
    prepared: '{node} has heard enough votes for request {sequenceNumber}.',
    executed: '{node} executes request {sequenceNumber}.',
    checkpointed: '{node} and a quorum agree on the state after request {sequenceNumber}.',
    leftView: '{node} asks for another leader.',
    enteredView: '{node} follows {primary}.',
    restored: '{node} has taken over the state after request {sequenceNumber}.',
  },
  diagram,
  names,
  properties,
  mutants,
  requestForms,
  adversaries,
  alternatives: { protocols: ['hotstuff'], scenario: 'one-seat' },
  onRealPeers: { quorum: nodeCount => Math.ceil((2 * nodeCount) / 3) },
  // Crashes are no Byzantine faults, because replicas save before they send. A quorum usually runs, and one replica lies.
  faultSchedule: {
    ...defaultFaultSchedule,
    weights: { ...defaultFaultSchedule.weights, byzantine: 12, partition: 3, crash: 3, restart: 12, resume: 6 },
    downMax: 1,
    byzantineNodesMax: 1,
    byzantineActions: randomLies,
    sameActionsPerMille: 500,
  },
  // Also with a client that is no replica, with a quorum that is not 2f + 1, and with two traitors.
  variedScenarios: ['busy', 'busy', 'busy', 'lying-answers', 'five-replicas', 'two-of-seven'],
  // Impatient replicas replace leaders while they agree on something, which the next one must keep.
  variedOptions: { checkpointInterval: [1, 2, 4], stateChunkBytes: [64, 16_384], viewChangeTimeoutMs: [300, 100, 50] },
  explorationBounds: { byzantineActions: () => equivocation },
  displayNames: {
    ...replicaDisplayNames,
    // Messages
    prePrepare: 'proposal',
    prepare: '“I heard this”',
    commit: '“do it”',
    checkpoint: 'comparison of states',
    viewChange: '“another leader”',
    newView: 'start of a leader',
    status: 'what did I miss?',
    getState: 'request for the state',
    // Fields
    accepted: 'accepted proposal',
    assignments: 'numbered requests',
    certificate: 'proof',
    checkpoints: 'compared states',
    commits: '“do it”',
    content: 'content',
    digests: 'fingerprints',
    early: 'early proposal',
    incomingStates: 'received parts of the state',
    isBehind: 'knows that it is behind',
    isLast: 'last part',
    isNewViewTimed: 'waits for a new leader',
    isStatusTimerRunning: 'will ask for what it missed',
    lastAssigned: 'last number given',
    lastFinished: 'last number finished',
    lastSignedCheckpoint: 'last signed state',
    lastStable: 'last common state',
    log: 'log',
    low: 'after number',
    offset: 'position',
    own: 'own state',
    prepared: 'proven',
    prepares: '“I heard this”',
    signed: 'signed content',
    stable: 'common state',
    viewChanges: 'who wants another leader',
    viewStart: 'what the leader began with',
    // Events
    checkpointed: 'common state',
    // Options
    statusIntervalMs: 'a replica asks what it missed after (ms)',
    checkpointInterval: 'requests between comparisons',
    stateChunkBytes: 'part of the state in one message (bytes)',
  },
})
