// Chain replication: writes enter at the head and commit at the tail, which serves all reads. A master removes servers
// that fail and adds them again at the end. Van Renesse and Schneider, OSDI 2004, §3.

import type { Handlers, PeerId } from '../../protocol.ts'
import { confirm, type LeaderFollowerContext, type LeaderFollowerNode, save } from './node-state.ts'
import { type Chain, chainLengthMax, entriesMax, type LeaderFollower } from './schemas.ts'

type AllHandlers = Handlers<LeaderFollower, LeaderFollowerNode, LeaderFollowerContext>

interface ChainHandlers {
  readonly onMessage: Pick<AllHandlers['onMessage'], 'forward' | 'reachedTail' | 'configure' | 'alive'>
  readonly onTimer: Pick<AllHandlers['onTimer'], 'maintainChain'>
}

export const masterOf = (ctx: LeaderFollowerContext): PeerId | undefined => ctx.initialMembers.at(-1)

export const firstChain = (ctx: LeaderFollowerContext): Chain => ({
  number: 1,
  servers: ctx.initialMembers.slice(0, -1).slice(0, chainLengthMax),
  joining: null,
})

export function startInChain(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  ctx.save(node.saved) // A saved state is how a server tells a restart from its first start.
  ctx.setTimer({ type: 'maintainChain' }, ctx.options.copyIntervalMs)
}

// Servers ignore messages from any other configuration, so a removed server cannot affect those that have moved on.
export const chainHandlers: ChainHandlers = {
  onMessage: {
    forward(node, { number, start, entries }, from, ctx) {
      const { chain, log: own, confirmedCount } = node.saved
      if (chain?.number !== number || from !== neighborOf(chain, -1, ctx)) return
      if (chain.joining === ctx.self && !node.hasCaughtUp) {
        if (start > 0 || entries.length < confirmedCount) return // This message predates our restart.
        // The predecessor's log replaces ours, which may end with writes that never left this server.
        save(node, { log: entries }, ctx)
        node.hasCaughtUp = true
        ctx.emit({ type: 'becomesTail' })
      } else {
        const added = ctx.decisions.entriesToAppend(own.length, start, entries)
        if (added.length > 0) save(node, { log: [...own, ...added].slice(0, entriesMax) }, ctx)
      }
      propagate(node, chain, own.length, ctx)
      // The predecessor may be resending these writes because it missed our ACK.
      if (node.saved.confirmedCount === confirmedCount && confirmedCount > start) acknowledge(node, chain, ctx)
    },

    reachedTail(node, { number, count }, from, ctx) {
      const { chain, log } = node.saved
      if (chain?.number !== number || from !== neighborOf(chain, 1, ctx)) return
      commit(node, chain, Math.min(count, log.length), ctx)
    },

    configure(node, { chain }, from, ctx) {
      const known = node.saved.chain
      if (known === null || from !== masterOf(ctx) || chain.number < known.number) return
      node.knowsChain = true
      if (chain.number > known.number) adopt(node, known, chain, ctx)
      ctx.send(from, { type: 'alive', number: chain.number, hasCaughtUp: node.hasCaughtUp })
    },

    alive(node, { number, hasCaughtUp }, from, ctx) {
      const { chain } = node.saved
      if (chain === null || !node.isMaster || !ctx.peers.includes(from)) return
      node.missedHeartbeats.delete(from)
      if (number !== chain.number) return // A server may rejoin only after it has learned of its removal.
      const { servers, joining } = chain
      if (joining === from && hasCaughtUp) reconfigure(node, { number: number + 1, servers, joining: null }, ctx)
      if (joining !== null || servers.includes(from) || servers.length === 0 || servers.length === chainLengthMax)
        return
      ctx.emit({ type: 'addsServer', peer: from })
      reconfigure(node, { number: number + 1, servers: [...servers, from], joining: from }, ctx)
    },
  },

  onTimer: {
    maintainChain(node, _timer, ctx) {
      ctx.setTimer({ type: 'maintainChain' }, ctx.options.copyIntervalMs)
      const chain = node.saved.chain!
      if (node.isMaster) checkServers(node, chain, ctx)
      else propagate(node, chain, ctx.decisions.firstToResend(node.saved), ctx)
    },
  },
}

// The servers

export const isHead = ({ servers }: Chain, ctx: LeaderFollowerContext): boolean => servers[0] === ctx.self

export const isTail = (node: LeaderFollowerNode, { servers, joining }: Chain, ctx: LeaderFollowerContext): boolean =>
  servers.at(-1) === ctx.self && ctx.decisions.isReadyAsTail(joining === ctx.self, node.hasCaughtUp)

const neighborOf = ({ servers }: Chain, offset: 1 | -1, ctx: LeaderFollowerContext): PeerId | undefined =>
  servers.includes(ctx.self) ? servers[servers.indexOf(ctx.self) + offset] : undefined

/** Commits the log if we are the tail, or else forwards it from `first` on. Returns how many writes it forwarded. */
export function propagate(node: LeaderFollowerNode, chain: Chain, first: number, ctx: LeaderFollowerContext): number {
  if (ctx.decisions.commitsOnArrival(isTail(node, chain, ctx))) commit(node, chain, node.saved.log.length, ctx)
  const successor = neighborOf(chain, 1, ctx)
  if (successor === undefined) return 0
  const isJoining = successor === chain.joining
  const start = isJoining ? 0 : first
  const entries = node.saved.log.slice(start)
  if (isJoining || entries.length > 0) ctx.send(successor, { type: 'forward', number: chain.number, start, entries })
  return entries.length
}

function commit(node: LeaderFollowerNode, chain: Chain, count: number, ctx: LeaderFollowerContext): void {
  if (count <= node.saved.confirmedCount) return
  confirm(node, count, ctx)
  acknowledge(node, chain, ctx)
}

function acknowledge(node: LeaderFollowerNode, chain: Chain, ctx: LeaderFollowerContext): void {
  const predecessor = neighborOf(chain, -1, ctx)
  if (predecessor !== undefined)
    ctx.send(predecessor, { type: 'reachedTail', number: chain.number, count: node.saved.confirmedCount })
}

/** One rule repairs all three failures: a new tail commits what it has, and any other server resends its Sent list. */
function adopt(node: LeaderFollowerNode, old: Chain, chain: Chain, ctx: LeaderFollowerContext): void {
  const wasTail = isTail(node, old, ctx)
  save(node, { chain }, ctx)
  node.hasCaughtUp = false
  if (isHead(chain, ctx) && !isHead(old, ctx)) ctx.emit({ type: 'becomesHead' })
  if (isTail(node, chain, ctx) && !wasTail) ctx.emit({ type: 'becomesTail' })
  if (!isHead(chain, ctx)) {
    for (const requestId of node.writes.values()) ctx.abandon(requestId, 'this is not the head')
    node.writes.clear()
  }
  const count = propagate(node, chain, ctx.decisions.firstToResend(node.saved), ctx)
  const peer = neighborOf(chain, 1, ctx)
  if (peer !== undefined && peer !== neighborOf(old, 1, ctx)) ctx.emit({ type: 'resends', peer, count })
}

// The master

function checkServers(node: LeaderFollowerNode, chain: Chain, ctx: LeaderFollowerContext): void {
  const missed = (server: PeerId) => node.missedHeartbeats.get(server) ?? 0
  const isSilent = (server: PeerId) => missed(server) * ctx.options.copyIntervalMs >= ctx.options.leaderTimeoutMs
  const failed = chain.servers.filter(isSilent)
  const servers = chain.servers.filter(server => !isSilent(server))
  for (const server of chain.servers) node.missedHeartbeats.set(server, missed(server) + 1)
  // At least one server that has every acknowledged write must remain, even if the chain has to wait for it.
  if (failed.length === 0 || servers.every(server => server === chain.joining))
    return ctx.broadcast({ type: 'configure', chain })
  for (const peer of failed) ctx.emit({ type: 'removesServer', peer })
  const joining = servers.at(-1) === chain.joining ? chain.joining : null
  reconfigure(node, { number: chain.number + 1, servers, joining }, ctx)
}

function reconfigure(node: LeaderFollowerNode, chain: Chain, ctx: LeaderFollowerContext): void {
  save(node, { chain }, ctx)
  ctx.broadcast({ type: 'configure', chain })
}
