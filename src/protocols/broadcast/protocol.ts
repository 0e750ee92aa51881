// A group chat on top of five kinds of broadcast. The lower layer gets each message to every node, and the upper layer
// keeps it in a hold-back queue until it may be delivered. See Cachin, Guerraoui & Rodrigues, "Introduction to Reliable
// and Secure Distributed Programming", 2011, chapter 3.

import { addDot, dominates, emptyVersionVector, type VersionVector, versionVector } from '../../algorithms.ts'
import {
  type Context,
  type Durable,
  defineProtocol,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  record,
  textOf,
} from '../../protocol.ts'

/** Nothing is garbage collected, so we limit the messages per sender and per chat. */
export const broadcastsMax = 200
const messagesMax = 4_000
const messagesPerRead = 20
const retransmissionsPerTimeout = 16

const text = textOf(40)
/** A message is identified by its sender and the sender's sequence number. */
const id = { sender: peer, number: intBetween(1, broadcastsMax) }

const broadcastMessage = record({
  ...id,
  text,
  /** Causal broadcast only: how many messages the sender had delivered from each node. */
  deps: versionVector,
  /** Total order broadcast only: the place that the sequencer assigned, or null until it has. */
  position: nullable(intBetween(1, messagesMax)),
})
export type BroadcastMessage = Infer<typeof broadcastMessage>
type MessageId = Pick<BroadcastMessage, 'sender' | 'number'>

const schema = {
  messages: {
    data: { message: broadcastMessage },
    /** Sent once the message is on disk. */
    ack: id,
  },
  timers: { retransmit: { to: peer } },
  requests: {
    /** Responds with the message's sequence number, without waiting for any other node. */
    post: { request: { text }, response: id.number },
    /** Responds with the latest messages in this node's copy of the chat. */
    read: { request: {}, response: list(record({ ...id, text }), messagesPerRead) },
  },
  events: {
    posted: { number: id.number, text },
    heldBack: { ...id, text },
    delivered: { ...id, text },
  },
  durable: record({
    sent: intBetween(0, broadcastsMax),
    /** The highest sequence number that we have delivered from each sender. */
    delivered: versionVector,
    /** The delivered messages, in order. */
    chat: list(broadcastMessage, messagesMax),
    /** The hold-back queue. */
    queue: list(broadcastMessage, messagesMax),
  }),
} as const satisfies ProtocolSchema

export type Broadcast = typeof schema

export interface BroadcastNode {
  saved: Durable<Broadcast>
  /** For each peer, the messages that it has not acknowledged, oldest first. */
  readonly unacknowledged: Map<PeerId, readonly BroadcastMessage[]>
}

/** From weakest to strongest. Each one includes the guarantees of those before it. */
export const guarantees = ['bestEffort', 'reliable', 'fifo', 'causal', 'total'] as const

const options = protocolOptions({
  guarantee: [enumOf(...guarantees), 'causal'],
  timeoutMs: [intBetween(1, 60_000), 1_000],
})
export type BroadcastOptions = typeof options.defaultOptions

const broadcastDecisions = {
  /** Retransmitting until we get an acknowledgment makes a fair-loss link reliable. */
  shouldRetransmit: (unacknowledgedCount: number): boolean => unacknowledgedCount > 0,

  /** Eager reliable broadcast: the sender may crash before it reaches every node, so each receiver relays. */
  shouldRelay: (guarantee: BroadcastOptions['guarantee']): boolean => guarantee !== 'bestEffort',

  /** Relaying and retransmission both create duplicates, which must not be delivered again. */
  shouldEnqueue: (isDuplicate: boolean): boolean => !isDuplicate,

  /** FIFO order: a sender's message k follows its message k − 1. */
  isNextFromSender: ({ sender, number }: BroadcastMessage, delivered: VersionVector): boolean =>
    number === (delivered.get(sender) ?? 0) + 1,

  /** Causal order: we must have delivered everything that the sender had, including its own earlier messages. */
  hasDependencies: ({ deps }: BroadcastMessage, delivered: VersionVector): boolean => dominates(delivered, deps),

  /** Total order: we follow the sequencer's numbering, even for our own messages. */
  isNextInSequence: ({ position }: BroadcastMessage, deliveredCount: number): boolean =>
    position === deliveredCount + 1,

  /** Reads see only delivered messages. With causal delivery, this makes the chat causally consistent. */
  visibleMessages: ({ chat }: Durable<Broadcast>): readonly BroadcastMessage[] => chat,
}
export type BroadcastDecisions = typeof broadcastDecisions

type BroadcastContext = Context<Broadcast, BroadcastOptions, BroadcastDecisions>

export const broadcast = defineProtocol({
  name: 'broadcast',
  schema,
  options,
  decisions: broadcastDecisions,

  start(ctx, saved = { sent: 0, delivered: emptyVersionVector, chat: [], queue: [] }): BroadcastNode {
    const node: BroadcastNode = { saved, unacknowledged: new Map() }
    updatePeers(node, ctx)
    return node
  },

  onPeers: (node, _peers, ctx) => updatePeers(node, ctx),

  onRequest: {
    post(node, { text }, requestId, ctx) {
      const { sent, delivered } = node.saved
      if (sent === broadcastsMax || isFull(node)) return ctx.refuse(requestId, 'the chat is full')
      const number = sent + 1
      const deps = ctx.options.guarantee === 'causal' ? delivered : emptyVersionVector
      node.saved = { ...node.saved, sent: number }
      ctx.emit({ type: 'posted', number, text })
      receive(node, { sender: ctx.self, number, text, deps, position: null }, ctx.self, ctx)
      ctx.respond(requestId, number)
    },

    read(node, _request, requestId, ctx) {
      const latest = ctx.decisions.visibleMessages(node.saved).slice(-messagesPerRead)
      ctx.respond(requestId, latest.map(contentOf))
    },
  },

  onMessage: {
    data(node, { message }, from, ctx) {
      if (isFull(node)) return
      receive(node, message, from, ctx)
      ctx.send(from, { type: 'ack', sender: message.sender, number: message.number })
    },

    ack(node, acknowledged, from, ctx) {
      const remaining = node.unacknowledged.get(from)?.filter(message => !isSame(message, acknowledged))
      if (remaining === undefined) return // The peer has left.
      node.unacknowledged.set(from, remaining)
      if (remaining.length === 0) ctx.cancelTimer({ type: 'retransmit', to: from })
    },
  },

  onTimer: {
    retransmit: (node, { to }, ctx) => retransmit(node, to, ctx),
  },
})

// Ordering

/** Handles a message from a peer or from ourselves. */
function receive(node: BroadcastNode, message: BroadcastMessage, from: PeerId, ctx: BroadcastContext): void {
  const { chat } = node.saved
  // The sequencer's numbered copy of our own message replaces the one that we queued.
  const queue = node.saved.queue.filter(
    queued => !(isSame(queued, message) && queued.position === null && message.position !== null),
  )
  const isDuplicate = [...chat, ...queue].some(known => isSame(known, message))
  if (!isDuplicate) sendReliably(node, message, from, ctx)
  if (!ctx.decisions.shouldEnqueue(isDuplicate)) return

  node.saved = { ...node.saved, queue: [...queue, message] }
  for (;;) {
    const next = node.saved.queue.find(queued => canDeliver(node, queued, ctx))
    if (next === undefined) break
    deliver(node, next, ctx)
  }
  if (node.saved.queue.includes(message)) ctx.emit({ type: 'heldBack', ...contentOf(message) })
  ctx.save(node.saved)
}

function canDeliver(
  { saved: { chat, delivered } }: BroadcastNode,
  message: BroadcastMessage,
  ctx: BroadcastContext,
): boolean {
  switch (ctx.options.guarantee) {
    case 'bestEffort':
    case 'reliable':
      return true
    case 'fifo':
      return ctx.decisions.isNextFromSender(message, delivered)
    case 'causal':
      return ctx.decisions.hasDependencies(message, delivered)
    case 'total':
      // The sequencer takes each sender's messages in FIFO order, which makes the total order causal as well.
      return isSequencer(ctx)
        ? ctx.decisions.isNextFromSender(message, delivered)
        : ctx.decisions.isNextInSequence(message, chat.length)
  }
}

function deliver(node: BroadcastNode, queued: BroadcastMessage, ctx: BroadcastContext): void {
  const { chat, queue, delivered } = node.saved
  const message = isSequencer(ctx) ? { ...queued, position: chat.length + 1 } : queued
  node.saved = {
    ...node.saved,
    delivered: addDot(delivered, { actor: message.sender, count: message.number }),
    chat: [...chat, message],
    queue: queue.filter(other => other !== queued),
  }
  ctx.emit({ type: 'delivered', ...contentOf(message) })
  if (isSequencer(ctx)) sendReliably(node, message, ctx.self, ctx)
}

const sequencerOf = ({ initialMembers }: BroadcastContext): PeerId => initialMembers[0]!
const isSequencer = (ctx: BroadcastContext): boolean =>
  ctx.options.guarantee === 'total' && ctx.self === sequencerOf(ctx)

// Dissemination

/** Whether it is our job to get this message to the peer. */
function mustSend({ sender, position }: BroadcastMessage, to: PeerId, ctx: BroadcastContext): boolean {
  const { guarantee } = ctx.options
  if (guarantee === 'total' && position === null) return to === sequencerOf(ctx)
  const origin = guarantee === 'total' ? sequencerOf(ctx) : sender
  return to !== origin && (origin === ctx.self || ctx.decisions.shouldRelay(guarantee))
}

/** We skip the peer that sent us the message, because it saved the message first. */
function sendReliably(node: BroadcastNode, message: BroadcastMessage, from: PeerId, ctx: BroadcastContext): void {
  for (const to of ctx.peers) {
    if (to === from || !mustSend(message, to, ctx)) continue
    const waiting = node.unacknowledged.get(to) ?? []
    node.unacknowledged.set(to, [...waiting, message])
    ctx.send(to, { type: 'data', message })
    if (waiting.length === 0) ctx.setTimer({ type: 'retransmit', to }, ctx.options.timeoutMs)
  }
}

/** We send the newest messages first, because after our restart the peer probably has the older ones already. */
function retransmit(node: BroadcastNode, to: PeerId, ctx: BroadcastContext): void {
  const waiting = node.unacknowledged.get(to) ?? []
  if (!ctx.decisions.shouldRetransmit(waiting.length)) return
  for (const message of waiting.slice(-retransmissionsPerTimeout).reverse()) ctx.send(to, { type: 'data', message })
  ctx.setTimer({ type: 'retransmit', to }, ctx.options.timeoutMs)
}

/** A new peer may lack any message. Acknowledgments are not saved, so after a restart every peer counts as new. */
function updatePeers(node: BroadcastNode, ctx: BroadcastContext): void {
  const { chat, queue } = node.saved
  for (const known of [...node.unacknowledged.keys()]) if (!ctx.peers.includes(known)) node.unacknowledged.delete(known)
  for (const to of ctx.peers) {
    if (node.unacknowledged.has(to)) continue
    const missing = [...chat, ...queue].filter(message => mustSend(message, to, ctx))
    node.unacknowledged.set(to, missing)
    retransmit(node, to, ctx)
  }
}

export const isSame = (one: MessageId, other: MessageId): boolean =>
  one.sender === other.sender && one.number === other.number

const contentOf = ({ sender, number, text }: BroadcastMessage) => ({ sender, number, text })

const isFull = ({ saved: { chat, queue } }: BroadcastNode): boolean => chat.length + queue.length >= messagesMax
