// The proof-of-work lab.

import { defaultFaultSchedule, defineLab } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { mutants } from './mutants.ts'
import { properties } from './properties.ts'
import { proofOfWork } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { wallet } from './wallet.ts'

/** What a thief would try: to get the money of others, or to change an old block. */
const thief = { type: 'claim', to: null, value: 'Mallory' } as const
/** Who makes money from nothing, with a valid signature and all the work for the block. */
const forger = { type: 'claim', to: null, value: 1_000 } as const
const forgedReward = { ...forger, message: 'blocks', field: 'blocks.0.coinbase.amount' } as const

export default defineLab({
  title: 'Blockchain with proof of work: paid, and then not',
  description:
    'Laptops search for blocks, as in Bitcoin. Whoever is lucky writes the next one, and the branch with the most work counts.',
  protocol: proofOfWork,
  scenarios,
  baseScenario: 'five-miners',
  papers: () => import('./paper-reproductions.ts'),
  eventTexts: {
    paid: '{payer} pays {payee}: {amount}.',
    confirmed: '{payee} has waited long enough for a payment.',
    foundBlock: '{node} finds block {height}.',
    reorganised: '{node} moves to another branch. Blocks that no longer count: {undoneBlocks}.',
    paymentUndone: 'The payment from {payer} to {payee} no longer counts: {amount}.',
    rejectedBlock: '{node} rejects a block: {reason}.',
    rejectedProof: '{node} is told of a payment to {payee} that is not in its block.',
  },
  hasMiners: true,
  diagram,
  names,
  properties,
  mutants,
  /** One laptop finds the first blocks in about two seconds each, and a whole class soon has one every ten seconds. */
  onRealPeers: {
    options: { hashesPerSecond: 1, blockIntervalMs: 10_000, initialWork: 2 ** 22, adjustmentBlocks: 10 },
    hasNodePerParticipant: true,
    wallet,
  },
  /** The traitor keeps the block to itself that it would have been allowed to write. */
  attacksOn: node => ({
    makeTraitor: [
      { type: 'byzantine', node, actions: [forgedReward, { type: 'silent', message: 'getBlocksReply', to: null }] },
    ],
    surround: [],
  }),
  variedOptions: { lightClients: [0, 1] },
  faultSchedule: {
    ...defaultFaultSchedule,
    untilMs: 4_000,
    weights: { ...defaultFaultSchedule.weights, byzantine: 3 },
    byzantineNodesMax: 1,
    byzantineActions: [
      [
        { ...thief, message: 'payments', field: 'payments.0.outputs.0.owner' },
        { ...thief, message: 'getBlocksReply', field: 'response.0.payments.0.outputs.0.owner' },
      ],
      [{ ...forger, message: 'payments', field: 'payments.0.outputs.0.amount' }],
      [forgedReward],
    ],
  },
  displayNames: {
    // Messages, timers, requests and events
    getHeaders: 'missing headers?',
    getHeadersReply: 'missing headers',
    getBlocks: 'missing blocks?',
    getBlocksReply: 'missing blocks',
    getProofs: 'paid?',
    getProofsReply: 'proofs of payments',
    locator: 'known blocks',
    findNonce: 'search for a nonce',
    synchronize: 'compare blocks',
    awaitPayment: 'wait for a payment',
    confirmed: 'payment is safe enough',
    isSelfish: 'keeps blocks secret',
    mine: 'find a block now',
    submitNonce: 'submit a nonce',
    foundBlock: 'found a block',
    reorganised: 'moved to another branch',
    rejectedBlock: 'rejected a block',
    rejectedProof: 'rejected a proof',
    amount: 'coins',
    'reason.wrong-difficulty': 'wrong difficulty',
    'reason.too-little-work': 'too little work',
    'reason.wrong-time': 'wrong time',
    'reason.wrong-merkle-root': 'the payments do not match the Merkle root',
    'reason.too-much-money': 'money from nowhere',
    'reason.spent-coin': 'a coin is already spent',
    'reason.wrong-signature': 'wrong signature',
    'reason.forks-too-early': 'its branch is too old',
    'reason.the payer has too little': 'the payer has too little',
    'reason.others offer a higher fee': 'others offer a higher fee',
    'reason.it takes too much work': 'a block takes too much work for that',
    'reason.too many are waiting': 'too many are waiting',
    // State of a node
    fullNode: 'full node',
    lightClient: 'light client',
    hash: 'hash',
    payment: 'payment',
    blockHash: 'hash of the block',
    paymentIds: 'ids of the payments',
    merkleBranch: 'hashes up to the Merkle root',
    blockchain: 'blockchain',
    tip: 'newest block',
    unspent: 'unspent coins',
    mempool: 'waiting payments',
    secretBranch: 'secret branch',
    searchedBlock: 'block that it looks for',
    publishedCount: 'published blocks',
    payees: 'waiting payees',
    name: 'name',
    orphans: 'blocks without their parent',
    block: 'block',
    chainWork: 'work of the branch',
    spent: 'spent coins',
    previousHash: 'hash of the previous block',
    merkleRoot: 'Merkle root',
    time: 'time',
    bits: 'compact target',
    nonce: 'nonce',
    coinbase: 'reward',
    owner: 'owner',
    inputs: 'spends',
    outputs: 'pays',
    signature: 'signature',
    transactionId: 'transaction',
    index: 'index',
    // Options
    confirmations: 'blocks that a payee waits for',
    blockIntervalMs: 'planned time for a block (ms)',
    hashesPerSecond: 'hashes per second and node',
    initialWork: 'hashes for the first blocks',
    adjustmentBlocks: 'blocks between two changes of the difficulty',
    halvingBlocks: 'blocks until the reward halves',
    storedBlocksMax: 'blocks that a node stores',
    waitingPaymentsMax: 'payments that can wait for a block',
    lightClients: 'nodes that store only headers',
    signatureScheme: 'signatures',
    'signatureScheme.ed25519': 'Ed25519',
  },
})
