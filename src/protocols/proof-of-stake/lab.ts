// The proof-of-stake lab, with its challenge, actions and display names.

import { noBlockHash } from '../../algorithms.ts'
import { type Challenge, defaultFaultSchedule, defineLab, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { stateOf } from './local-chain.ts'
import { mutants } from './mutants.ts'
import { blockProperties } from './properties/blocks.ts'
import { finalityProperties } from './properties/finality.ts'
import { livenessProperties } from './properties/liveness.ts'
import { proofOfStake } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const challenges: readonly Challenge[] = [
  {
    name: 'burn-a-third',
    description:
      'Finalize two conflicting branches, so that the validators who attested to both lose all their stake. Partition the network and crash two nodes with disk loss. Eight actions are enough.',
    scenario: 'six-validators',
    goal: { emitted: 'slashed', fields: { stake: 0 } },
    actionsMax: 8,
    timeLimitMs: 30_000,
  },
]

/** Forgeries that redirect a payment, impersonate a validator or claim the wrong source checkpoint. */
const thief = { type: 'claim', to: null, value: 'Mallory' } as const

export default defineLab({
  title: 'Proof of stake',
  description:
    'Validators finalize checkpoints with two thirds of the stake, as in Ethereum, and are slashed for conflicting votes.',
  setup:
    'Validators lock up stake, are drawn at random to propose blocks, and vote for checkpoints in signed attestations. Two thirds of the stake can finalize a checkpoint. A validator that signs conflicting attestations is slashed.',
  parameters: [
    { name: 'lockedEpochs', label: msg('Withdrawal delay'), values: [2, 5, 32] },
    { name: 'proposerSeed', label: msg('Randomness') },
  ],
  fixes: [
    { property: 'no-grinding', label: msg('choose proposers with RANDAO'), options: { proposerSeed: 'reveals' } },
    { property: 'accountable-safety', label: msg('lock stakes for 32 epochs'), options: { lockedEpochs: 32 } },
  ],
  paper: { title: 'Gasper (2020)', url: 'https://arxiv.org/abs/2003.03052' },
  usedBy: ['Ethereum', 'Gnosis Chain'],
  terms: [
    'validator',
    'checkpoint',
    'attestation',
    'finalized',
    'slashing',
    'block',
    'fork',
    'double-spend',
    'partition',
  ],
  protocol: proofOfStake,
  scenarios,
  eventTexts: {
    proposed: '{node} proposes a block for slot {slot}.',
    voted: '{node} attests to the checkpoint of epoch {epoch}.',
    justified: '{node} sees two thirds of the stake justify checkpoint {epoch}.',
    finalized: '{node} finalizes checkpoint {epoch}.',
    confirmed: 'The payment from {payer} to {payee} is finalized.',
    caught: '{node} detects that {validator} signed conflicting attestations.',
    slashed: '{validator} is slashed, leaving a stake of {stake}.',
    changedBranch: '{node} switches to another branch.',
    rejectedBlock: '{node} rejects a block: {reason}.',
  },
  diagram,
  names,
  baseScenario: 'four-validators',
  properties: [...finalityProperties, ...livenessProperties, ...blockProperties],
  mutants,
  mainActions: [
    {
      label: msg('Send a payment'),
      target: (node, id) => (stateOf(node).accounts.get(id)?.balance ?? 0) > node.clients.length,
      request: 'pay',
      isPersonal: true,
      classmateLabel: msg('Pay to'),
      values: ({ id, classmate }) => ({ payer: id, payee: classmate?.id ?? 'Max', amount: 1 }),
      describeResponse: () => ({ sentence: msg('The payment is finalized.') }),
    },
    {
      label: msg('Pause a validator'),
      target: (node, id) => stateOf(node).validators.get(id)?.stake ?? false,
      fault: 'pause',
    },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  onRealPeers: {
    options: { slotMs: 2_000 },
    describeNode: (node, id) =>
      msg('You have {balance, plural, one {# coin} other {# coins}} to spend, and a stake of {stake}.', {
        balance: stateOf(node).accounts.get(id)?.balance ?? 0,
        stake: stateOf(node).validators.get(id)?.stake ?? 0,
      }),
  },
  challenges,
  // Less than a third of the stake is Byzantine.
  faultSchedule: {
    ...defaultFaultSchedule,
    untilMs: 4_000,
    weights: { ...defaultFaultSchedule.weights, byzantine: 1 },
    byzantineNodesMax: 1,
    byzantineActions: [
      [{ ...thief, message: 'transactions', field: 'transactions.0.action.payee' }],
      [{ ...thief, message: 'block', field: 'block.transactions.0.action.payee' }],
      [{ ...thief, message: 'votes', field: 'votes.0.validator', value: 'n1' }],
      [{ ...thief, message: 'votes', field: 'votes.0.source', value: { epoch: 0, hash: noBlockHash } }],
    ],
  },
  displayNames: {
    // Messages, timers, requests and events
    getBlocks: 'block request',
    getBlocksReply: 'requested blocks',
    votes: 'attestations',
    vote: 'attestation',
    voted: 'attested',
    locator: 'block locator',
    checkpoint: 'checkpoint',
    startSlot: 'next slot',
    deposit: 'deposit stake',
    exit: 'voluntary exit',
    grind: 'grind for the next slot',
    isGrinding: 'grinding',
    trust: 'trust a peer’s checkpoint',
    proposed: 'block proposed',
    justified: 'justified checkpoints',
    finalized: 'finalized checkpoint',
    confirmed: 'payment finalized',
    caught: 'conflicting attestations',
    slashed: 'slashed',
    changedBranch: 'reorganization',
    rejectedBlock: 'block rejected',
    amount: 'coins',
    'reason.wrong-slot': 'wrong slot',
    'reason.wrong-proposer': 'wrong proposer for this slot',
    'reason.wrong-signature': 'invalid signature',
    'reason.wrong-vote': 'invalid attestation',
    'reason.wrong-evidence': 'invalid slashing evidence',
    'reason.wrong-transaction': 'invalid transaction',
    'reason.conflicts-with-final': 'it conflicts with a finalized block',
    'reason.the account does not allow it': 'the account’s balance or status does not allow it',
    'reason.the money was spent otherwise': 'a conflicting transaction was finalized',
    'reason.the block is no longer stored': 'the block is no longer stored',
    'reason.too many are waiting': 'too many pending requests',
    // State of a node
    isStarted: 'has started',
    tree: 'block tree',
    state: 'state',
    tip: 'latest block',
    head: 'head',
    hash: 'hash',
    source: 'source checkpoint',
    target: 'target checkpoint',
    validators: 'validators',
    stake: 'stake',
    slashedStake: 'stake before slashing',
    activeFrom: 'activation epoch',
    activeUntil: 'exit epoch',
    accounts: 'accounts',
    balance: 'balance',
    sequenceNumber: 'sequence number',
    randomness: 'RANDAO mix',
    seed: 'current epoch’s seed',
    nextSeed: 'next epoch’s seed',
    previousEpoch: 'previous epoch’s attestations',
    currentEpoch: 'current epoch’s attestations',
    voters: 'attesters',
    evidence: 'slashing evidence',
    first: 'first attestation',
    second: 'second attestation',
    parent: 'parent block',
    proposer: 'proposer',
    reveal: 'RANDAO reveal',
    graffiti: 'graffiti',
    signature: 'signature',
    from: 'sender',
    action: 'action',
    transaction: 'transaction',
    clients: 'waiting clients',
    trusted: 'trusted node',
    checkpoints: 'checkpoints reported by peers',
    // Options
    slotMs: 'slot duration (ms)',
    slotsPerEpoch: 'slots per epoch',
    initialStakes: 'initial stakes',
    initialBalance: 'initial balance',
    faucetGrant: 'faucet grant for newcomers',
    proposerSeed: 'source of randomness',
    'proposerSeed.reveals': 'RANDAO',
    'proposerSeed.lastBlock': 'block hash',
    lockedEpochs: 'withdrawal delay (epochs)',
    leakAfterEpochs: 'epochs before the inactivity leak',
    leakQuotient: 'inactivity penalty quotient',
    signatureScheme: 'signature scheme',
    'signatureScheme.ed25519': 'Ed25519',
    'signatureScheme.modelled': 'simulated',
  },
})
