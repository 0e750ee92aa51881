// Validators are drawn to propose blocks and attest to checkpoints, which two thirds of the stake can finalize. The
// code calls an attestation a vote. See Buterin et al., "Combining GHOST and Casper", 2020.

import { blocksAfter, locatorOf } from '../../algorithms.ts'
import { type CallContext, defineProtocol, digest, type PeerId } from '../../protocol.ts'
import { branchTo } from './block-tree.ts'
import { hashOfBlock, isSignedVote, signVote } from './block-validation.ts'
import {
  activeStakes,
  type ConsensusParameters,
  committeeOf,
  consensusParameters,
  enterSlot,
  epochOf,
  initialState,
  proposerOf,
} from './chain-state.ts'
import { type ProofOfStakeDecisions, proofOfStakeDecisions } from './decision-functions.ts'
import { newestVote } from './fork-choice.ts'
import { addBlock, stateOf, updateChain } from './local-chain.ts'
import { chainFrom, type ProofOfStakeNode } from './node-state.ts'
import { type InternalOptions, internalDefaults, options, type ProofOfStakeOptions } from './options.ts'
import { writeBlock } from './proposal.ts'
import {
  type Block,
  blocksPerMessageMax,
  type ChainState,
  type ProofOfStake,
  schema,
  transactionsPerBlockMax,
  type Vote,
} from './schemas.ts'
import { faucetGrants } from './transactions.ts'
import { addVote, newestVotes, slotOfThird } from './vote-store.ts'
import { keepWaiting, requestTransaction } from './waiting-transactions.ts'

/** Normally the previous epoch is justified, or the one before it if blocks are late. */
const justifiedWithinEpochs = 2

export type NodeContext = CallContext<
  ProofOfStake,
  ProofOfStakeOptions & InternalOptions & { readonly parameters: ConsensusParameters },
  ProofOfStakeDecisions
>

export const proofOfStake = defineProtocol({
  name: 'proof-of-stake',
  schema,
  options,
  decisions: proofOfStakeDecisions,
  internalOptions: (options, decisions) => ({
    ...internalDefaults,
    parameters: consensusParameters(options, decisions),
  }),
  callTimeoutMs: options => options.slotMs,

  /** A Byzantine validator can sign any vote in its own name. */
  signAgain(message, sender, { parameters }) {
    if (message.type !== 'votes') return message
    const votes = message.votes.map(vote => (vote.validator === sender ? signVote(vote, parameters) : vote))
    return { ...message, votes }
  },

  start(ctx, durable): ProofOfStakeNode {
    const node: ProofOfStakeNode = {
      ...chainFrom(durable?.checkpoint ?? initialState(ctx.initialMembers, ctx.options.parameters)),
      slot: 0,
      isStarted: false,
      isGrinding: false,
      votes: { votes: new Map(), evidence: new Map() },
      transactions: [],
      clients: [],
    }
    const blocks = durable?.blocks ?? []
    for (const block of blocks) addBlock(node, block, ctx.options.parameters)
    const votesOfOthers = blocks.flatMap(({ votes }) => votes).filter(({ validator }) => validator !== ctx.self)
    for (const vote of [...(durable?.votes ?? []), ...votesOfOthers])
      node.votes = addVote(node.votes, vote, ctx.decisions) ?? node.votes
    updateChain(node, ctx)
    node.slot = Math.max(newestVote(ownVotes(node, ctx))?.slot ?? 0, stateOf(node).slot)
    ctx.setTimer({ type: 'startSlot' }, ctx.options.slotMs)
    for (const peer of ctx.peers) requestBlocks(node, peer, ctx)
    return node
  },

  /** A node can start before it hears of the members that joined later, who may be the only ones still running. */
  onPeers(node, peers, ctx) {
    if (node.isStarted) return
    const latecomers = [...peers].filter(peer => !ctx.initialMembers.includes(peer))
    if (latecomers.length > 0) requestBlocks(node, ctx.random.pick(latecomers), ctx)
  },

  onMessage: {
    block(node, { block }, from, ctx) {
      receiveBlocks(node, [block], from, ctx)
    },

    votes(node, { votes }, _from, ctx) {
      receiveVotes(node, votes, ctx)
      followOthers(node, ctx)
    },

    transactions(node, { transactions }) {
      keepWaiting(node, transactions)
    },
  },

  onCall: {
    getBlocks(node, { locator }, caller, ctx) {
      if (!node.isStarted) return // We are still catching up ourselves.
      const branch = branchTo(node.tree, node.head)
      const later = blocksAfter(branch, locator)
      if (later === null) return ctx.reply(caller, { type: 'checkpoint', state: branch[0]!.state })
      const blocks = later.flatMap(({ block }) => block ?? []).slice(0, blocksPerMessageMax)
      ctx.reply(caller, { type: 'blocks', blocks })
    },
  },

  onReply: {
    getBlocks(node, response, { peer }, ctx) {
      if (response?.type === 'checkpoint') considerCheckpoint(node, response.state, peer, ctx)
      if (response?.type !== 'blocks') return
      receiveBlocks(node, response.blocks, peer, ctx)
      const isAccepted = response.blocks.some(block => node.tree.has(hashOfBlock(block)))
      if (isAccepted && response.blocks.length === blocksPerMessageMax) requestBlocks(node, peer, ctx)
    },
  },

  onTimer: {
    startSlot(node, _timer, ctx) {
      const wasStarted = node.isStarted
      node.isStarted = true
      if (node.slot < latestSlot(node, ctx)) beginSlot(node, node.slot + 1, ctx)
      // We caught up with a stalled chain without voting, and its next slot may be waiting for our vote.
      else if (!wasStarted) beginSlot(node, node.slot, ctx)
      else ctx.setTimer({ type: 'startSlot' }, ctx.options.slotMs)
      if (ctx.peers.length === 0) return
      const peer = ctx.random.pick(ctx.peers)
      requestBlocks(node, peer, ctx)
      // Justification has stalled, so votes may have been lost. Nodes with different votes could stay on different
      // branches forever.
      if (epochOf(node.slot, ctx.options.parameters) > node.justified.epoch + justifiedWithinEpochs)
        ctx.send(peer, { type: 'votes', votes: newestVotes(node.votes) })
      const oldest = node.transactions.slice(0, transactionsPerBlockMax)
      if (oldest.length > 0) ctx.send(peer, { type: 'transactions', transactions: oldest })
    },

    vote(node, _timer, ctx) {
      if (node.votes.evidence.has(ctx.self)) return // We have equivocated and may have forgotten other votes too.
      updateChain(node, ctx)
      const state = enterSlot(stateOf(node), node.slot, ctx.options.parameters)
      if (!committeeOf(state, ctx.options.parameters).includes(ctx.self)) return
      const { source, target } = state.currentEpoch
      const content = { validator: ctx.self, slot: node.slot, head: node.head, source, target }
      if (!ctx.decisions.maySign(ownVotes(node, ctx), content)) return
      const vote = signVote(content, ctx.options.parameters)
      receiveVotes(node, [vote], ctx)
      save(node, ctx)
      ctx.emit({ type: 'voted', epoch: target.epoch })
      ctx.broadcast({ type: 'votes', votes: [vote] })
    },
  },

  onRequest: {
    pay(node, { payer, payee, amount }, requestId, ctx) {
      const action = { type: 'pay', payee, amount } as const
      requestTransaction(node, { from: payer, action }, requestId, ctx)
    },
    deposit(node, { amount }, requestId, ctx) {
      requestTransaction(node, { from: ctx.self, action: { type: 'deposit', amount } }, requestId, ctx)
    },
    exit(node, _request, requestId, ctx) {
      requestTransaction(node, { from: ctx.self, action: { type: 'exit' } }, requestId, ctx)
    },
    grind(node, { isGrinding }, requestId, ctx) {
      node.isGrinding = isGrinding
      ctx.respond(requestId, undefined)
    },
    trust(node, { peer }, requestId, ctx) {
      node.trusted = peer
      ctx.call(peer, { type: 'getBlocks', locator: [] })
      ctx.respond(requestId, undefined)
    },
  },
})

/** Advances to a slot and proposes a block if we are its proposer. */
function beginSlot(node: ProofOfStakeNode, slot: number, ctx: NodeContext): void {
  node.slot = slot
  if (!node.isStarted) return
  // If we are behind, shorten this slot so that our votes match the others'. A malicious node can at most halve our slots.
  const isLate = newestVotes(node.votes).some(vote => slot <= vote.slot && vote.slot <= latestSlot(node, ctx))
  ctx.setTimer({ type: 'startSlot' }, isLate ? Math.ceil(ctx.options.slotMs / 2) : ctx.options.slotMs)
  ctx.setTimer({ type: 'vote' }, Math.ceil(ctx.options.slotMs / 3))
  updateChain(node, ctx)
  const isWritten = [...node.tree.values()].some(({ block }) => block?.slot === slot && block.proposer === ctx.self)
  if (isWritten || stateOf(node).slot >= slot) return
  const before = enterSlot(stateOf(node), slot, ctx.options.parameters)
  if (!ctx.decisions.isProposer(ctx.self, proposerOf(before, ctx.options.parameters))) return
  const possible = {
    isGrinding: node.isGrinding,
    transactions: [...faucetGrants(before, [...ctx.peers], ctx.options.parameters), ...node.transactions],
    votes: [...node.votes.votes.values()].flat(),
    evidence: [...node.votes.evidence.values()],
  }
  const block = writeBlock(before, ctx.self, possible, ctx.options.parameters)
  addBlock(node, block, ctx.options.parameters)
  updateChain(node, ctx)
  save(node, ctx)
  ctx.emit({ type: 'proposed', slot })
  ctx.broadcast({ type: 'block', block })
}

/** Limits how far a fast clock or a malicious node can take us beyond the slot that a third of the stake has reached. */
function latestSlot(node: ProofOfStakeNode, ctx: NodeContext): number {
  return slotOfOthers(node, ctx.options.parameters) + ctx.options.aheadEpochsMax * ctx.options.slotsPerEpoch
}

function receiveBlocks(node: ProofOfStakeNode, blocks: readonly Block[], from: PeerId, ctx: NodeContext): void {
  receiveVotes(
    node,
    blocks.flatMap(({ votes }) => votes),
    ctx,
  )
  followOthers(node, ctx)
  const { tree } = node
  for (const block of blocks) {
    if (node.tree.has(hashOfBlock(block))) continue
    if (block.slot > latestSlot(node, ctx)) break
    if (!node.tree.has(block.parent)) {
      requestBlocks(node, from, ctx)
      break
    }
    const problem = addBlock(node, block, ctx.options.parameters)
    if (problem !== null) {
      ctx.emit({ type: 'rejectedBlock', reason: problem })
      break
    }
  }
  updateChain(node, ctx)
  // A node without stake never proposes or votes, and may be the last one left that has these blocks.
  if (node.tree !== tree) save(node, ctx)
  // The head's proposer has already reached a later slot, so catch up.
  if (stateOf(node).slot > node.slot) beginSlot(node, stateOf(node).slot, ctx)
}

function receiveVotes(node: ProofOfStakeNode, votes: readonly Vote[], ctx: NodeContext): void {
  for (const vote of votes) {
    if (!stateOf(node).validators.has(vote.validator)) continue
    const before = node.votes
    const after = addVote(before, vote, ctx.decisions)
    if (after === null || !isSignedVote(vote, ctx.options.parameters)) continue
    node.votes = after
    if (after.evidence === before.evidence) continue
    const { first, second } = after.evidence.get(vote.validator)!
    ctx.emit({ type: 'caught', validator: vote.validator })
    ctx.broadcast({ type: 'votes', votes: [first, second] })
  }
}

function followOthers(node: ProofOfStakeNode, ctx: NodeContext): void {
  const slot = slotOfOthers(node, ctx.options.parameters)
  if (slot > node.slot) beginSlot(node, slot, ctx)
}

/**
 * Weak subjectivity: after a long absence we cannot rely on votes, because their signers may have withdrawn their
 * stake.
 */
function considerCheckpoint(node: ProofOfStakeNode, state: ChainState, peer: PeerId, ctx: NodeContext): void {
  const said = digest(state)
  node.checkpoints = new Map(node.checkpoints).set(peer, said)
  const agreeing = [...node.checkpoints.values()].filter(other => other === said).length
  const isAway = epochOf(state.slot, ctx.options.parameters) > node.finalized.epoch
  const isBelieved = isAway && 3 * agreeing >= ctx.peers.length + 1
  if (node.trusted !== peer && !isBelieved) return
  Object.assign(node, chainFrom(state))
  node.slot = Math.max(node.slot, state.slot)
  save(node, ctx)
  requestBlocks(node, peer, ctx)
}

const ownVotes = ({ votes }: ProofOfStakeNode, { self }: NodeContext): readonly Vote[] => votes.votes.get(self) ?? []

/** Caps the slot that others can pull us to, so that slot numbers never overflow. */
const slotMax = 2 ** 32

const slotOfOthers = (node: ProofOfStakeNode, parameters: ConsensusParameters): number =>
  Math.min(slotMax, slotOfThird(node.votes, activeStakes(stateOf(node), parameters)))

/** The locator includes the tips of our other branches, so that the peer does not resend them. */
function requestBlocks({ tree, head }: ProofOfStakeNode, peer: PeerId, ctx: NodeContext): void {
  const parents = new Set([...tree.values()].map(({ block }) => block?.parent))
  const tips = [...tree.keys()].filter(hash => !parents.has(hash)).slice(-otherTipsMax)
  ctx.call(peer, { type: 'getBlocks', locator: [...new Set([...tips, ...locatorOf(branchTo(tree, head))])] })
}
const otherTipsMax = 20

function save(node: ProofOfStakeNode, ctx: NodeContext): void {
  const stored = [...node.tree.values()]
  const blocks = stored.flatMap(({ block }) => block ?? [])
  ctx.save({ checkpoint: stored[0]!.state, blocks, votes: ownVotes(node, ctx) })
}
