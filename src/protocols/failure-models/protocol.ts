// This file has five broadcast algorithms, each tolerating more failures than the last: send once, retransmit, lazy
// reliable broadcast, eager reliable broadcast, and Bracha's Byzantine reliable broadcast.

import {
  type CallContext,
  type Durable,
  defineProtocol,
  empty,
  enumOf,
  type Infer,
  intBetween,
  mapOf,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  protocolOptions,
  record,
  textOf,
} from '../../protocol.ts'

export const sourcesMax = 50

const reason = textOf(40)
const number = intBetween(0, 1_000_000)
const votes = mapOf(peer, reason)

/** One source's latest broadcast: the value it sent us, the ECHO and READY votes, and the value we delivered. */
const instance = record({ number, send: nullable(reason), echoes: votes, ready: votes, delivered: nullable(reason) })
type Instance = Infer<typeof instance>

const phase = enumOf('send', 'echo', 'ready')
export type Phase = Infer<typeof phase>

const schema = {
  messages: {},
  calls: {
    /** The receiver acknowledges this message after saving it. */
    tell: { request: { phase, source: peer, number, reason }, response: empty },
  },
  timers: {},
  requests: {
    /** Broadcasts an alarm and responds with its sequence number. */
    broadcast: { request: { reason }, response: number },
  },
  events: {
    broadcasts: { number, reason },
    delivers: { source: peer, number, reason },
  },
  durable: record({ instances: mapOf(peer, instance, sourcesMax) }),
} as const satisfies ProtocolSchema

export type FailureModels = typeof schema

export interface BroadcastNode {
  saved: Durable<FailureModels>
  /** For each source, the sequence numbers that peers have reported and that we have not accepted yet. */
  readonly laterNumbers: Map<PeerId, Map<PeerId, number>>
}

export const methods = ['once', 'repeated', 'passedOnIfCrashed', 'passedOn', 'agreed'] as const

const options = protocolOptions({
  method: [enumOf(...methods), 'agreed'],
  timeoutMs: [intBetween(1, 60_000), 200],
})
export type BroadcastOptions = typeof options.defaultOptions

export const broadcastDecisions = {
  /** Any node can vote on a broadcast, but only its source can start it. */
  isGenuine: (phase: Phase, from: PeerId, source: PeerId): boolean => phase !== 'send' || from === source,

  /** More than (n + f)/2. Any two such quorums share an honest node, so they cannot back different values. */
  echoesNeeded: (memberCount: number): number => Math.ceil((memberCount + faultyMax(memberCount) + 1) / 2),

  /** Of 2f + 1 READYs, at least f + 1 are honest. That is enough to make every correct node send READY too. */
  readyNeeded: (memberCount: number): number => 2 * faultyMax(memberCount) + 1,

  /**
   * A newer instance replaces the current one, so we need f + 1 reports to be sure that it was not invented.
   */
  reportsNeeded: (memberCount: number): number => faultyMax(memberCount) + 1,

  /** Retransmitting until we get an acknowledgment masks omission failures. */
  shouldRetransmit: (method: BroadcastOptions['method'], isAcknowledged: boolean): boolean =>
    method !== 'once' && !isAcknowledged,
}
export type BroadcastDecisions = typeof broadcastDecisions

/** The number of Byzantine nodes tolerated, f, such that n > 3f. */
export const faultyMax = (memberCount: number): number => Math.floor((memberCount - 1) / 3)

type BroadcastContext = CallContext<FailureModels, BroadcastOptions, BroadcastDecisions>

export const failureModels = defineProtocol({
  name: 'failure-models',
  schema,
  options,
  decisions: broadcastDecisions,
  callTimeoutMs: options => options.timeoutMs,

  start(ctx, saved = { instances: new Map() }): BroadcastNode {
    const node: BroadcastNode = { saved, laterNumbers: new Map() }
    // We sort because a map's order is not preserved on disk.
    for (const source of [...saved.instances.keys()].sort()) {
      const instance = saved.instances.get(source)!
      const { number, send: sendValue } = instance
      // We may have crashed after saving this but before sending it.
      if (source === ctx.self && sendValue !== null) ctx.emit({ type: 'broadcasts', number, reason: sendValue })
      for (const [phase, reason] of messagesSentFor(source, instance, ctx))
        sendToAll(phase, source, number, reason, ctx)
    }
    return node
  },

  /** In the fail-stop model, a failed node leaves the membership, and every node is notified. */
  onPeers(node, _peers, ctx) {
    if (ctx.options.method !== 'passedOnIfCrashed') return
    for (const [source, { number, delivered }] of node.saved.instances)
      if (delivered !== null && isPassedOn(source, ctx)) sendToAll('send', source, number, delivered, ctx)
  },

  onRequest: {
    broadcast(node, { reason }, requestId, ctx) {
      const number = (node.saved.instances.get(ctx.self)?.number ?? 0) + 1
      ctx.emit({ type: 'broadcasts', number, reason })
      receive(node, 'send', ctx.self, number, reason, ctx.self, ctx)
      sendToAll('send', ctx.self, number, reason, ctx)
      ctx.respond(requestId, number)
    },
  },

  onCall: {
    tell(node, { phase, source, number, reason }, caller, ctx) {
      const isGenuine = ctx.options.method !== 'agreed' || ctx.decisions.isGenuine(phase, caller.peer, source)
      const isRelayed = ctx.options.method === 'agreed' && phase !== 'send' && caller.peer !== source
      if (isRelayed && !isNumberAccepted(node, source, number, caller.peer, ctx)) return // The sender will retransmit.
      const isInventedOwn = source === ctx.self && number > (node.saved.instances.get(source)?.number ?? 0)
      if (isGenuine && !isInventedOwn) receive(node, phase, source, number, reason, caller.peer, ctx)
      ctx.reply(caller, undefined)
    },
  },

  onReply: {
    tell(_node, response, { peer, request }, ctx) {
      if (!ctx.peers.includes(peer)) return // The peer has left.
      if (ctx.decisions.shouldRetransmit(ctx.options.method, response !== null))
        ctx.call(peer, { ...request, type: 'tell' })
    },
  },
})

function receive(
  node: BroadcastNode,
  phase: Phase,
  source: PeerId,
  number: number,
  reason: string,
  from: PeerId,
  ctx: BroadcastContext,
): void {
  if (!node.saved.instances.has(source) && node.saved.instances.size === sourcesMax) return
  const known = node.saved.instances.get(source) ?? emptyInstance(0)
  if (number < known.number) return
  const before = number > known.number ? emptyInstance(number) : known
  let instance = withVote(before, phase, from, reason)
  if (ctx.options.method === 'agreed') instance = withOwnVotes(instance, source, ctx)
  else if (instance.delivered === null) {
    instance = { ...instance, delivered: reason }
    if (isPassedOn(source, ctx)) sendToAll('send', source, number, reason, ctx)
  }
  if (instance === known) return
  node.saved = { instances: new Map(node.saved.instances).set(source, instance) }
  ctx.save(node.saved)
  if (instance.delivered !== null && before.delivered === null)
    ctx.emit({ type: 'delivers', source, number, reason: instance.delivered })
}

/** Accepts a newer sequence number from nodes other than its source only once an honest node must be among them. */
function isNumberAccepted(
  node: BroadcastNode,
  source: PeerId,
  number: number,
  from: PeerId,
  ctx: BroadcastContext,
): boolean {
  if (number <= (node.saved.instances.get(source)?.number ?? 0)) return true
  if (!ctx.initialMembers.includes(source) && !ctx.peers.includes(source)) return false // Unknown source.
  if (source === ctx.self || !ctx.peers.includes(from)) return false
  const numbers = node.laterNumbers.get(source) ?? new Map<PeerId, number>()
  node.laterNumbers.set(source, numbers.set(from, Math.max(number, numbers.get(from) ?? 0)))
  const reports = [...numbers.values()].filter(other => other >= number)
  return reports.length >= ctx.decisions.reportsNeeded(ctx.peers.length + 1)
}

function isPassedOn(source: PeerId, ctx: BroadcastContext): boolean {
  if (source === ctx.self) return false
  return (
    ctx.options.method === 'passedOn' || (ctx.options.method === 'passedOnIfCrashed' && !ctx.peers.includes(source))
  )
}

/**
 * Bracha's rules: echo the source's value, send READY after enough ECHOs or f + 1 READYs, and deliver after 2f + 1
 * READYs.
 */
function withOwnVotes(given: Instance, source: PeerId, ctx: BroadcastContext): Instance {
  const memberCount = ctx.peers.length + 1
  let instance = given
  const vote = (phase: 'echo' | 'ready', reason: string | null | undefined) => {
    if (reason == null || votesOf(instance, phase).has(ctx.self)) return
    instance = withVote(instance, phase, ctx.self, reason)
    sendToAll(phase, source, instance.number, reason, ctx)
  }
  vote('echo', instance.send)
  vote('ready', reasonOf(instance.echoes, ctx.decisions.echoesNeeded(memberCount)))
  vote('ready', reasonOf(instance.ready, faultyMax(memberCount) + 1))
  const delivered = instance.delivered ?? reasonOf(instance.ready, ctx.decisions.readyNeeded(memberCount)) ?? null
  return delivered === instance.delivered ? instance : { ...instance, delivered }
}

/** The messages that we have broadcast for this instance. */
function messagesSentFor(
  source: PeerId,
  { send: sendValue, echoes, ready, delivered }: Instance,
  ctx: BroadcastContext,
): readonly [Phase, string][] {
  const sent: readonly [Phase, string | null | undefined][] = [
    ['send', source === ctx.self ? sendValue : isPassedOn(source, ctx) ? delivered : null],
    ['echo', echoes.get(ctx.self)],
    ['ready', ready.get(ctx.self)],
  ]
  return sent.flatMap(([phase, reason]) => (reason == null ? [] : [[phase, reason]]))
}

const emptyInstance = (number: number): Instance => ({
  number,
  send: null,
  echoes: new Map(),
  ready: new Map(),
  delivered: null,
})

const votesOf = ({ echoes, ready }: Instance, phase: 'echo' | 'ready') => (phase === 'echo' ? echoes : ready)

/** Only each node's first vote counts. */
function withVote(instance: Instance, phase: Phase, from: PeerId, reason: string): Instance {
  if (phase === 'send') return instance.send === null ? { ...instance, send: reason } : instance
  const votes = votesOf(instance, phase)
  if (votes.has(from)) return instance
  return { ...instance, [phase === 'echo' ? 'echoes' : 'ready']: new Map(votes).set(from, reason) }
}

/** The value that has at least `needed` votes, if any. */
const reasonOf = (votes: ReadonlyMap<PeerId, string>, needed: number): string | undefined =>
  [...votes.values()].find(reason => [...votes.values()].filter(other => other === reason).length >= needed)

function sendToAll(phase: Phase, source: PeerId, number: number, reason: string, ctx: BroadcastContext): void {
  for (const peer of ctx.peers) ctx.call(peer, { type: 'tell', phase, source, number, reason })
}
