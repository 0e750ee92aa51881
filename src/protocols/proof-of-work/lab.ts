// The proof-of-work lab, with its actions, attacks and display names.

import type { BlockHash } from '../../algorithms.ts'
import { defaultFaultSchedule, defineLab, msg, type Text } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { workAtOnceMax } from './mining.ts'
import { mutants } from './mutants.ts'
import { blockProperties } from './properties/blocks.ts'
import { paymentProperties } from './properties/payments.ts'
import { type ProofOfWorkNode, proofOfWork } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { wallet } from './wallet.ts'

/** Redirects a payment to the attacker. */
const thief = { type: 'claim', to: null, value: 'Mallory' } as const
/** Inflates an amount. The forged message still has a valid signature and proof of work. */
const forger = { type: 'claim', to: null, value: 1_000 } as const
const forgedReward = { ...forger, message: 'blocks', field: 'blocks.0.coinbase.amount' } as const

/** Each of the owner's payments in the mempool has already spent a coin. */
function canPay(node: ProofOfWorkNode, id: string): boolean {
  if (node.role !== 'fullNode') return false
  const balance = wallet.accountsIn(node).find(({ owner }) => owner === id)?.amount ?? 0
  return balance > node.mempool.filter(({ payer }) => payer === id).length
}

function describePayment(id: BlockHash, node: ProofOfWorkNode | undefined): Text {
  const confirmations = node === undefined ? null : wallet.confirmationsOf(node, id)
  // The node may have crashed, dropped the payment or pruned its block, so we cannot tell what became of it.
  if (confirmations === null) return msg('The payment was broadcast.')
  return confirmations === 0
    ? msg('The payment is in the mempool, waiting for a block.')
    : msg('The payment has been included in a block.')
}

export default defineLab({
  title: 'Proof of work',
  description:
    'Miners extend a hash-linked chain as in Bitcoin, and the branch with the most work decides which payments count.',
  setup:
    'Miners race to find a nonce that makes a block’s hash small enough for the current difficulty. Each block includes the previous block’s hash. When the chain forks, nodes follow the branch with the most work.',
  parameters: [
    { name: 'initialWork', label: msg('Difficulty'), values: [16, 24, 200, 2_000] },
    { name: 'confirmations', label: msg('Confirmations'), values: [1, 2, 3, 4, 5, 6] },
  ],
  paper: { title: 'Bitcoin (2008)', url: 'https://bitcoin.org/bitcoin.pdf' },
  usedBy: ['Bitcoin', 'Litecoin', 'Monero'],
  terms: ['hash', 'nonce', 'difficulty', 'block', 'fork', 'reorganization', 'double-spend', 'merkle-tree', 'partition'],
  protocol: proofOfWork,
  scenarios,
  baseScenario: 'five-miners',
  papers: () => import('./paper-reproductions.ts'),
  eventTexts: {
    paid: '{payer} broadcasts a payment to {payee} (amount: {amount}).',
    confirmed: 'The payment to {payee} has enough confirmations.',
    foundBlock: '{node} finds a valid nonce for block {height}.',
    reorganised:
      '{node} switches to a branch with more work, abandoning {undoneBlocks, plural, one {# block} other {# blocks}}.',
    paymentUndone: 'A double spend reverses the payment from {payer} to {payee} (amount: {amount}).',
    rejectedBlock: '{node} rejects a block: {reason}.',
    rejectedProof: '{node} rejects an invalid Merkle proof of a payment to {payee}.',
  },
  hasMiners: true,
  diagram,
  names,
  properties: [...blockProperties, ...paymentProperties],
  mutants,
  mainActions: [
    {
      label: msg('Mine a block'),
      // A live run's difficulty is too high for one step. Its miners search continuously instead.
      appliesTo: ({ initialWork }) => initialWork <= workAtOnceMax,
      target: ({ role }) => role === 'fullNode',
      request: 'mine',
      describeResponse: () => ({ sentence: msg('The miner found a nonce that meets the target.') }),
    },
    {
      label: msg('Send a payment'),
      target: canPay,
      request: 'pay',
      isPersonal: true,
      // A student pays with the wallet.
      onOwnNode: [],
      values: ({ id, classmate }) => ({ payer: id, payee: classmate?.id ?? 'Max', amount: 1, fee: 0 }),
      describeResponse: (id, _values, node) => ({ sentence: describePayment(id, node) }),
    },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  /**
   * A single laptop mines the first blocks in about two seconds each. Retargeting soon brings a class to one every ten.
   */
  onRealPeers: {
    options: { hashesPerSecond: 1, blockIntervalMs: 10_000, initialWork: 2 ** 22, adjustmentBlocks: 10 },
    hasNodePerParticipant: true,
    wallet,
  },
  /** The traitor announces blocks with an inflated reward, and never serves the valid originals. */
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
    getHeaders: 'getheaders',
    getHeadersReply: 'getheaders reply',
    getBlocks: 'getdata',
    getBlocksReply: 'getdata reply',
    getProofs: 'Merkle proof request',
    getProofsReply: 'Merkle proofs',
    locator: 'block locator',
    findNonce: 'nonce search',
    synchronize: 'chain sync',
    awaitPayment: 'wait for a payment',
    confirmed: 'payment confirmed',
    isSelfish: 'withholds blocks',
    mine: 'mine a block',
    submitNonce: 'submit a nonce',
    foundBlock: 'block mined',
    reorganised: 'reorganization',
    rejectedBlock: 'block rejected',
    rejectedProof: 'proof rejected',
    amount: 'coins',
    'reason.wrong-difficulty': 'wrong difficulty',
    'reason.too-little-work': 'its hash is above the target',
    'reason.wrong-time': 'invalid timestamp',
    'reason.wrong-merkle-root': 'the payments do not match the Merkle root',
    'reason.too-much-money': 'it creates coins out of nothing',
    'reason.spent-coin': 'a coin is already spent',
    'reason.wrong-signature': 'invalid signature',
    'reason.forks-too-early': 'it forks below the oldest stored block',
    'reason.the payer has too little': 'insufficient funds',
    'reason.others offer a higher fee': 'the mempool is full of payments with higher fees',
    'reason.it takes too much work': 'the difficulty is too high to mine a block in one step',
    'reason.too many are waiting': 'too many pending requests',
    // State of a node
    fullNode: 'full node',
    lightClient: 'light client',
    hash: 'hash',
    payment: 'payment',
    blockHash: 'block hash',
    paymentIds: 'payment IDs',
    merkleBranch: 'Merkle branch',
    blockchain: 'blockchain',
    tip: 'chain tip',
    unspent: 'unspent outputs (UTXOs)',
    mempool: 'mempool',
    secretBranch: 'private branch',
    searchedBlock: 'candidate block',
    publishedCount: 'published blocks',
    payees: 'waiting payees',
    name: 'name',
    orphans: 'orphan blocks',
    block: 'block',
    chainWork: 'cumulative work',
    spent: 'spent outputs',
    previousHash: 'previous block hash',
    merkleRoot: 'Merkle root',
    time: 'timestamp',
    bits: 'compact target',
    nonce: 'nonce',
    coinbase: 'coinbase (reward)',
    owner: 'owner',
    inputs: 'inputs',
    outputs: 'outputs',
    signature: 'signature',
    transactionId: 'transaction',
    index: 'index',
    // Options
    confirmations: 'required confirmations',
    blockIntervalMs: 'target block interval (ms)',
    hashesPerSecond: 'hash rate per node (hashes/s)',
    initialWork: 'initial difficulty (expected hashes)',
    adjustmentBlocks: 'retarget period (blocks)',
    halvingBlocks: 'halving period (blocks)',
    storedBlocksMax: 'stored blocks per node',
    waitingPaymentsMax: 'mempool capacity',
    lightClients: 'light clients',
    signatureScheme: 'signature scheme',
    'signatureScheme.ed25519': 'Ed25519',
    'signatureScheme.modelled': 'simulated',
  },
})
