// A full node stores whole blocks, validates everything itself, and mines (§5).

import {
  type BlockHash,
  type BlockHeader,
  blocksAfter,
  hashOfHeader,
  type Payment,
  paymentId,
  signedPayment,
} from '../../algorithms.ts'
import { deepEqual, type HandlersOfRole, type Message, type PeerId, type RequestId } from '../../protocol.ts'
import { validPayments } from './block-validation.ts'
import {
  addBlock,
  branchFrom,
  changeOfBranch,
  headersTo,
  initialBlockchain,
  nextHeaders,
  paymentsOf,
  restoredBlockchain,
} from './blockchain.ts'
import { compactBlock, completeBlocks } from './compact-block.ts'
import { type NodeContext, requestBlocks, requestHeaders, requestNextHeaders } from './downloads.ts'
import { lostPayments, waitingPayments } from './mempool.ts'
import { hasEnoughWork, nextBlock, workAtOnceMax, workOf } from './mining.ts'
import { proofsOfPayments } from './payment-proof.ts'
import { secondsAt } from './scaled-time.ts'
import { type Block, type Blockchain, blocksPerMessageMax, headersPerMessageMax, type ProofOfWork } from './schemas.ts'
import { emptyBranch, publishFrom, type SecretBranch } from './selfish-mining.ts'

// An orphan is a block whose parent we lack. We keep a few while we fetch their ancestors.

const orphansMax = 20

function keepOrphan(orphans: Map<BlockHash, Block>, hash: BlockHash, block: Block): void {
  orphans.set(hash, block)
  for (const oldest of orphans.keys()) if (orphans.size > orphansMax) orphans.delete(oldest)
}

export interface FullNode {
  readonly role: 'fullNode'
  blockchain: Blockchain
  /** Payments that are waiting for a block. */
  mempool: readonly Payment[]
  /** The candidate block that we are mining, if any. */
  searchedBlock: Block | null
  /** Blocks whose parent is missing. */
  readonly orphans: Map<BlockHash, Block>
  /** Null for honest miners. */
  secretBranch: SecretBranch | null
  payees: readonly WaitingPayee[]
}

export interface WaitingPayee {
  readonly name: string
  readonly requestId: RequestId<'awaitPayment'>
}

export const payeesMax = 20

export const fullNodeHandlers: HandlersOfRole<ProofOfWork, FullNode, NodeContext> = {
  start(ctx, durable = { type: 'fullNode', blockchain: initialBlockchain(ctx.options), mempool: [] }) {
    const node: FullNode = {
      role: 'fullNode',
      blockchain: restoredBlockchain(durable.blockchain),
      mempool: durable.mempool,
      searchedBlock: null,
      orphans: new Map(),
      secretBranch: null,
      payees: [],
    }
    startMining(node, ctx)
    ctx.setTimer({ type: 'synchronize' }, ctx.options.blockIntervalMs)
    return node
  },

  onMessage: {
    blocks(node, { blocks: compact }, from, ctx) {
      const hashes = compact.map(({ header }) => hashOfHeader(header))
      const missing = hashes.filter(hash => !node.blockchain.blocks.has(hash))
      if (missing.length === 0) return
      const blocks = completeBlocks(compact, node.mempool)
      if (blocks === null) requestBlocks(from, missing, ctx)
      else receiveBlocksFrom(from, node, blocks, ctx)
    },

    payments(node, { payments }, _from, ctx) {
      const known = new Set(node.mempool.map(paymentId))
      if (payments.every(payment => known.has(paymentId(payment)))) return
      setMempool(node, [...node.mempool, ...payments], ctx)
      startMining(node, ctx)
    },
  },

  onCall: {
    getHeaders(node, { locator }, caller, ctx) {
      const { blocks: own, publishedCount } = node.secretBranch ?? emptyBranch
      const later = blocksAfter(headersTo(node.blockchain, node.blockchain.tip), locator) ?? []
      const known = later.slice(0, Math.max(0, later.length - own.length + publishedCount))
      ctx.reply(
        caller,
        known.slice(0, headersPerMessageMax).map(({ header }) => header),
      )
    },

    getBlocks({ blockchain }, { hashes }, caller, ctx) {
      ctx.reply(caller, ctx.decisions.blocksToSend(blockchain, hashes))
    },

    getProofs({ blockchain }, { payee }, caller, ctx) {
      ctx.reply(caller, proofsOfPayments(blockchain, payee))
    },
  },

  onReply: {
    getHeaders(node, headers, { peer, operation: earlier }, ctx) {
      if (headers === null) return
      const hashes = blocksWorthDownloading(node, [...earlier, ...headers], ctx)
      if (hashes.length > 0) requestBlocks(peer, hashes, ctx)
      else requestNextHeaders(peer, earlier, headers, ctx.options.parameters.storedBlocksMax, ctx)
    },

    getBlocks(node, blocks, { peer, request: { hashes }, operation: later }, ctx) {
      if (blocks === null) return
      receiveBlocksFrom(peer, node, blocks, ctx)
      // Stop downloading from a peer that sent invalid blocks.
      if (!node.blockchain.blocks.has(hashes.at(-1)!)) return
      if (later.length > 0) requestBlocks(peer, later, ctx)
      else if (hashes.length === blocksPerMessageMax) requestHeaders(peer, node.blockchain, ctx)
    },
  },

  onJobDone: {
    findNonce(node, header, ctx) {
      const { searchedBlock: block } = node
      if (block === null || !deepEqual({ ...header, nonce: 0 }, block.header)) return // The result is for a stale candidate.
      if (hasEnoughWork(header, ctx.decisions)) foundBlock(node, { ...block, header }, ctx)
      // If no nonce met the target, try again with a later timestamp.
      if (node.searchedBlock === block) startMining(node, ctx)
    },
  },

  onTimer: {
    synchronize(node, _timer, ctx) {
      ctx.setTimer({ type: 'synchronize' }, ctx.options.blockIntervalMs)
      const others = ctx.options.roles.in('fullNode', ctx.peers)
      if (others.length === 0) return
      const peer = ctx.random.pick(others)
      requestHeaders(peer, node.blockchain, ctx)
      if (node.mempool.length > 0) ctx.send(peer, { type: 'payments', payments: node.mempool })
    },
  },

  onRequest: {
    pay(node, { type: _, ...order }, requestId, ctx) {
      const { unspent } = validPayments(node.mempool, node.blockchain.unspent, ctx.options.parameters)
      const spendable = ctx.decisions.spendableOutputs(unspent, node.blockchain.unspent)
      const payment = signedPayment(order, spendable.values(), ctx.options.parameters.signatures)
      if (payment === null) return ctx.refuse(requestId, 'the payer has too little')
      const mempool = waitingPayments(
        [...node.mempool, payment],
        node.blockchain,
        ctx.options.waitingPaymentsMax,
        ctx.options.parameters,
      )
      if (!mempool.includes(payment)) return ctx.refuse(requestId, 'others offer a higher fee')
      node.mempool = mempool
      save(node, ctx)
      ctx.emit({ type: 'paid', payer: order.payer, payee: order.payee, amount: order.amount })
      sendToAll('fullNode', { type: 'payments', payments: [payment] }, ctx)
      startMining(node, ctx)
      ctx.respond(requestId, paymentId(payment))
    },

    awaitPayment(node, { payee }, requestId, ctx) {
      if (node.payees.length >= payeesMax) return ctx.refuse(requestId, 'too many are waiting')
      node.payees = [...node.payees, { name: payee, requestId }]
      tellPayees(node, ctx)
    },

    mineSelfishly(node, { isSelfish }, requestId, ctx) {
      const { blocks, publishedCount } = node.secretBranch ?? emptyBranch
      if (!isSelfish) publish(blocks.slice(publishedCount), ctx)
      node.secretBranch = isSelfish ? (node.secretBranch ?? emptyBranch) : null
      ctx.respond(requestId, undefined)
    },

    mine(node, _request, requestId, ctx) {
      const block = blockAfterTip(node, ctx)
      if (workOf(block.header) > workAtOnceMax) return ctx.refuse(requestId, 'it takes too much work')
      foundBlock(node, { ...block, header: ctx.options.nonces.run(block) }, ctx)
      ctx.respond(requestId, undefined)
    },

    submitNonce(node, { time, nonce }, requestId, ctx) {
      const template = blockAfterTip(node, ctx)
      const block = { ...template, header: { ...template.header, time, nonce } }
      const nowSeconds = secondsAt(ctx.nowMs, ctx.options.blockIntervalMs)
      // A solution is stale if the tip or the mempool has changed since the miner built its header.
      const added = addBlock(node.blockchain, block, nowSeconds, ctx.options.parameters)
      if (typeof added === 'string') return ctx.refuse(requestId, added)
      foundBlock(node, block, ctx)
      ctx.respond(requestId, undefined)
    },
  },
}

/** Builds a candidate block on the current tip and searches for its nonce, canceling any earlier search. */
function startMining(node: FullNode, ctx: NodeContext): void {
  if (ctx.options.hashesPerSecond === 0) return
  node.searchedBlock = blockAfterTip(node, ctx)
  ctx.startJob({ type: 'findNonce', header: node.searchedBlock.header })
}

function foundBlock(node: FullNode, block: Block, ctx: NodeContext): void {
  ctx.emit({ type: 'foundBlock', height: block.coinbase.height })
  if (node.secretBranch === null) publish([block], ctx)
  else node.secretBranch = { ...node.secretBranch, blocks: [...node.secretBranch.blocks, block] }
  receiveBlocks(node, [block], ctx)
}

function blockAfterTip(node: FullNode, ctx: NodeContext): Block {
  return nextBlock(
    node,
    { finder: ctx.self, nowSeconds: secondsAt(ctx.nowMs, ctx.options.blockIntervalMs) },
    ctx.options.parameters,
  )
}

/** The missing blocks of a branch, provided that its headers prove more work than our chain has. */
function blocksWorthDownloading(node: FullNode, headers: readonly BlockHeader[], ctx: NodeContext): BlockHash[] {
  const { blocks, tip } = node.blockchain
  const unknown = headers.filter(header => !blocks.has(hashOfHeader(header)))
  const parent = unknown[0]?.previousHash
  if (parent === undefined || !blocks.has(parent)) return []
  const nowSeconds = secondsAt(ctx.nowMs, ctx.options.blockIntervalMs)
  const branch = nextHeaders(node.blockchain, unknown, nowSeconds, ctx.options.parameters)
  const chainWork = branch.at(-1)?.chainWork ?? 0
  return ctx.decisions.isWorthDownloading(chainWork, blocks.get(tip)!.chainWork) ? branch.map(({ hash }) => hash) : []
}

function receiveBlocksFrom(peer: PeerId, node: FullNode, blocks: readonly Block[], ctx: NodeContext): void {
  const orphansBefore = new Set(node.orphans.keys())
  receiveBlocks(node, blocks, ctx)
  if ([...node.orphans.keys()].some(hash => !orphansBefore.has(hash))) requestHeaders(peer, node.blockchain, ctx)
}

function receiveBlocks(node: FullNode, blocks: readonly Block[], ctx: NodeContext): void {
  let chain = node.blockchain
  const remaining = [...blocks]
  for (const block of remaining) {
    const hash = hashOfHeader(block.header)
    if (chain.blocks.has(hash)) continue
    if (!chain.blocks.has(block.header.previousHash)) {
      keepOrphan(node.orphans, hash, block)
      continue
    }
    const added = addBlock(chain, block, secondsAt(ctx.nowMs, ctx.options.blockIntervalMs), ctx.options.parameters)
    if (typeof added === 'string') {
      ctx.emit({ type: 'rejectedBlock', reason: added })
      continue
    }
    chain = added
    for (const [id, orphan] of node.orphans)
      if (orphan.header.previousHash === hash && node.orphans.delete(id)) remaining.push(orphan)
  }
  if (chain !== node.blockchain) adopt(node, chain, ctx)
}

function adopt(node: FullNode, chain: Blockchain, ctx: NodeContext): void {
  const change = changeOfBranch({ ...chain, tip: node.blockchain.tip }, chain.tip)
  const undone = change?.undone ?? []
  node.blockchain = chain
  setMempool(node, ctx.decisions.mempoolAfterReorg(paymentsOf(undone), node.mempool), ctx)
  save(node, ctx)
  if (ctx.decisions.isSearchInVain(node.searchedBlock?.header.previousHash, chain.tip)) startMining(node, ctx)
  tellPayees(node, ctx)
  if (node.secretBranch !== null) {
    const { published, branch } = publishFrom(node.secretBranch, chain, ctx.self)
    publish(published, ctx)
    node.secretBranch = branch
  }
  if (undone.length > 0)
    ctx.emit({ type: 'reorganised', height: chain.blocks.get(chain.tip)!.height, undoneBlocks: undone.length })
  for (const payment of lostPayments(paymentsOf(undone), [...node.mempool, ...paymentsOf(change?.applied ?? [])]))
    ctx.emit({ type: 'paymentUndone', ...payment })
}

function tellPayees(node: FullNode, ctx: NodeContext): void {
  if (node.payees.length === 0) return
  const paid = [...branchFrom(node.blockchain, node.blockchain.tip)]
    .filter((_, index) => ctx.decisions.isConfirmed(index + 1, ctx.options.confirmations))
    .flatMap(([, { block }]) => block.payments.map(({ outputs }) => outputs[0]?.owner))
  for (const { name, requestId } of node.payees.filter(({ name }) => paid.includes(name))) {
    ctx.emit({ type: 'confirmed', payee: name })
    ctx.respond(requestId, undefined)
  }
  node.payees = node.payees.filter(({ name }) => !paid.includes(name))
}

function setMempool(node: FullNode, payments: readonly Payment[], ctx: NodeContext): void {
  node.mempool = waitingPayments(payments, node.blockchain, ctx.options.waitingPaymentsMax, ctx.options.parameters)
}

function publish(blocks: readonly Block[], ctx: NodeContext): void {
  for (let at = 0; at < blocks.length; at += blocksPerMessageMax) {
    const some = blocks.slice(at, at + blocksPerMessageMax)
    sendToAll('fullNode', { type: 'blocks', blocks: some.map(compactBlock) }, ctx)
    sendToAll('lightClient', { type: 'headers', headers: some.map(({ header }) => header) }, ctx)
  }
}

function sendToAll(role: 'fullNode' | 'lightClient', message: Message<ProofOfWork>, ctx: NodeContext): void {
  for (const peer of ctx.options.roles.in(role, ctx.peers)) ctx.send(peer, message)
}

function save({ blockchain, mempool }: FullNode, ctx: NodeContext): void {
  ctx.save({ type: 'fullNode', blockchain, mempool })
}
