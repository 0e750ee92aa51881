// Adapts the gossip protocol to a chat-like stream of messages among real peers. Each peer pushes a new message once, to
// `fanout` random peers, and anti-entropy delivers it to those that the pushes missed. Only the newest messages are kept.

import { schemasOf } from '../../engine/core/codec.ts'
import type { Context, Protocol } from '../../engine/core/protocol.ts'
import { type GossipNode, gossip } from '../../protocols/gossip/protocol.ts'
import type { Gossip } from '../../protocols/gossip/schemas.ts'

export const keptMessagesMax = 16
export const antiEntropyIntervalMs = 2000
const cycleMs = 10
/** Gives a returning peer time to reconnect to several others before it picks one to compare with. */
const catchUpDelayMs = 300

/** Blind, with a counter of one: a node loses interest after its first cycle (Demers et al. 1987, §1.4). */
const inner = gossip({ variant: 'push-blind-counter', k: 1, cycleMs, antiEntropyIntervalMs })

export const messageSchema = schemasOf(inner.schema).message

/** Keys must sort from oldest to newest. */
export function roomProtocol(fanout: () => number): Protocol<Gossip, GossipNode> {
  return {
    ...inner,
    get options() {
      return { ...inner.options, fanout: fanout() }
    },
    onMessage: withHousekeeping(inner.onMessage),
    onRequest: withHousekeeping(inner.onRequest),
    onTimer: {
      ...inner.onTimer,
      cycle(node, timer, ctx) {
        inner.onTimer.cycle(node, timer, ctx)
        if (isIdle(node) || ctx.peers.length === 0) ctx.cancelTimer(timer) // This makes an idle node nearly free.
      },
    },
    onPeers: (_node, _peers, ctx) => ctx.setTimer({ type: 'antiEntropy' }, catchUpDelayMs),
  }
}

type Handler = (node: GossipNode, ...rest: any[]) => void

/** After each handler, drops the oldest messages and restarts the cycles if there is something to push. */
function withHousekeeping<Handlers extends Record<string, Handler>>(handlers: Handlers): Handlers {
  const wrap =
    (handle: Handler): Handler =>
    (node, ...rest) => {
      handle(node, ...rest)
      const ctx: Context<Gossip> = rest.at(-1)
      for (const key of [...node.rumors.keys()].sort().slice(0, -keptMessagesMax)) node.rumors.delete(key)
      if (!isIdle(node)) ctx.setTimer({ type: 'cycle' }, cycleMs)
    }
  return Object.fromEntries(Object.entries(handlers).map(([name, handle]) => [name, wrap(handle)])) as Handlers
}

const isIdle = (node: GossipNode): boolean => [...node.rumors.values()].every(({ state }) => state.type === 'cold')
