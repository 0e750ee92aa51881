// The HotStuff lab.

import { defaultFaultSchedule, defineLab } from '../../protocol.ts'
import { replicaDisplayNames } from '../shared/byzantine-replicas/display-names.ts'
import { requestForms } from '../shared/byzantine-replicas/request-forms.ts'
import { diagram, names } from './diagram.ts'
import { mutants } from './mutants.ts'
import { properties } from './properties.ts'
import { hotStuff } from './protocol.ts'
import { adversaries } from './scenarios/adversaries.ts'
import { equivocation } from './scenarios/byzantine-actions.ts'
import { randomLies } from './scenarios/random-lies.ts'
import { scenarios } from './scenarios.ts'

export default defineLab({
  title: 'HotStuff: everybody talks to the leader only',
  description: 'Seven replicas sell the seats of a theatre, with fewer messages than in PBFT, and more patience.',
  protocol: hotStuff,
  scenarios,
  baseScenario: 'busy',
  eventTexts: {
    certified: '{node} has collected enough votes for block {height}.',
    executed: '{node} executes block {sequenceNumber}.',
    leftView: '{node} asks for another leader.',
    enteredView: '{node} follows {primary}.',
    restored: '{node} has taken over the state after block {height}.',
  },
  diagram,
  names,
  properties,
  mutants,
  requestForms,
  adversaries,
  alternatives: { protocols: ['pbft'], scenario: 'one-seat' },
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
  // Impatient replicas replace leaders in the middle of a chain.
  variedOptions: { viewChangeTimeoutMs: [300, 100, 50] },
  explorationBounds: { byzantineActions: () => equivocation },
  displayNames: {
    ...replicaDisplayNames,
    // Messages
    proposal: 'next block',
    newView: '“another leader”',
    status: '“this is how far I am”',
    getChain: 'request for missing blocks',
    chain: 'missing blocks',
    viewChange: 'end of patience',
    // Fields
    blocks: 'blocks',
    certificate: 'proof',
    bytes: 'bytes',
    digests: 'fingerprints of states',
    hash: 'fingerprint',
    isResponse: 'is an answer',
    highest: 'latest proof',
    justify: 'proof for the block before',
    locked: 'goes back no further than',
    newViews: 'who wants another leader',
    proposals: 'latest blocks of each leader',
    snapshot: 'proven state',
    voted: 'last vote',
    done: 'done',
    // Events
    certified: 'proof',
  },
})
