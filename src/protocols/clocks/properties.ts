// These properties check that timestamps respect causality, and that synchronized clocks stay within their error
// bounds.

import { dominates, majority, type VersionVector } from '../../algorithms.ts'
import {
  type ClusterView,
  clockMsOf,
  completedStep,
  emitted,
  evictOldest,
  type Fault,
  msg,
  type ObservedEvent,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { type ClocksNode, type ClocksOptions, isLater, timeServer } from './node-state.ts'
import { areConcurrent, isSameMessage, numberOf } from './protocol.ts'
import { type Clocks, messagesMax, type StampedMessage, type Timestamp } from './schemas.ts'

// The synchronization properties compare clocks with true time, which no node knows.

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Clocks, ClocksNode, ClocksOptions>()

type Step = Extract<ObservedEvent<Clocks>, { readonly type: 'step' }>

/** Clocks show whole milliseconds, and an exchange reads them several times. */
const roundingMs = 3

const trueClocks = ({ setBy }: ClocksOptions) => ({
  setBy,
  /** How far each clock was ahead at the latest step of its node. */
  offsets: new Map<PeerId, number>(),
  drifting: new Set<PeerId>(),
  /** When a clock last changed other than by the measurement in progress. */
  changedMs: Number.NEGATIVE_INFINITY,
  /** When each node last asked for the time. */
  askedMs: new Map<PeerId, number>(),
})
type TrueClocks = ReturnType<typeof trueClocks>

const serverProperty = safety({
  id: 'cristian-error-bound',
  appliesTo: ({ setBy }) => setBy === 'server',
  title: 'Cristian’s error bound',
  description: 'After synchronizing with a server, a clock is off by at most half of the round-trip time.',
  source: 'Cristian 1989; RFC 5905, §8',
  memory: trueClocks,
  check(memory, event, cluster) {
    if (memory.setBy !== 'server') return true
    observe(memory, event, cluster)
    if (event.type !== 'step') return true
    const [set] = emitted(event.effects, 'setClock')
    if (set === undefined || !isSteady(memory, event.node)) return true
    const tookMs = Math.round(event.atMs - memory.askedMs.get(event.node)!)
    const errorMs = distanceMs(memory, event.node, timeServer)
    const isRight = errorMs <= Math.min(set.errorMaxMs, tookMs / 2) + roundingMs
    return (
      isRight ||
      msg('{node} was off by {errorMs} ms after a round trip of {tookMs} ms', { node: event.node, errorMs, tookMs })
    )
  },
})

const majorityProperty = safety({
  id: 'marzullo-majority',
  appliesTo: ({ setBy }) => setBy === 'majority',
  title: 'Majority interval',
  description: 'A node that queries several servers adopts only a time that a majority of them agree on.',
  source: 'Marzullo 1984; RFC 5905, §11.2.1',
  memory: options => ({ ...trueClocks(options), tookMs: new Map<PeerId, number>() }),
  check(memory, event, cluster) {
    if (memory.setBy !== 'majority') return true
    observe(memory, event, cluster)
    if (event.type !== 'step') return true
    const { node, input, effects, atMs } = event
    const response = received(input, 'tellTime')
    if (response !== undefined) memory.tookMs.set(response.from, atMs - (memory.askedMs.get(node) ?? 0))
    const [set] = emitted(effects, 'setClock')
    if (set === undefined || !isSteady(memory, node)) return true
    // A reply is uncertain by its round-trip time. The node's whole interval must fit within that.
    const agreeing = [...memory.tookMs].filter(
      ([server, tookMs]) => distanceMs(memory, node, server) + set.errorMaxMs <= tookMs + roundingMs,
    )
    const isAgreed = agreeing.length >= majority(cluster.members.length - 1)
    return isAgreed || msg('{node} adopted a time that most servers disagreed with', { node })
  },
})

const averageProperty = safety({
  id: 'berkeley-error-bound',
  appliesTo: ({ setBy }) => setBy === 'average',
  title: 'Berkeley error bound',
  description: 'After an adjustment, a clock is within one round-trip time of the average.',
  source: 'Gusella and Zatti 1989',
  /** `target` is the latest round's average and the event that computed it, or null if a clock has changed since. */
  memory: options => ({ ...trueClocks(options), target: null as Average | null }),
  check(memory, event, cluster) {
    if (memory.setBy !== 'average') return true
    const sumBeforeMs = cluster.members.reduce((sum, peer) => sum + (memory.offsets.get(peer) ?? 0), 0)
    if (observe(memory, event, cluster)) memory.target = null
    if (event.type !== 'step') return true
    const { node, input, effects, atMs } = event
    const [set] = emitted(effects, 'setClock')
    if (set === undefined) return true
    if (node === timeServer) {
      const tookMs = atMs - memory.askedMs.get(node)!
      const found = { offsetMs: sumBeforeMs / cluster.members.length, tookMs, number: set.vector.get(node)! }
      memory.target = isSteady(memory, node) ? found : null
    } else {
      memory.changedMs = atMs // Invalidates any round that is already under way.
      if (received(input, 'moveClock')?.message.vector.get(timeServer) !== memory.target?.number) memory.target = null
    }
    if (memory.target === null) return true
    const errorMs = Math.round(Math.abs(memory.offsets.get(node)! - memory.target.offsetMs))
    return (
      errorMs <= memory.target.tookMs + roundingMs ||
      msg('{node} ended up {errorMs} ms from the average', { node, errorMs })
    )
  },
})

interface Average {
  readonly offsetMs: number
  readonly tookMs: number
  readonly number: number
}

/** How far the node's corrected clock is ahead of true time. */
const clockOffsetMs = ({ node, clockMs, atMs }: Step, cluster: ClusterView<ClocksNode>): number =>
  (clockMs ?? atMs) - atMs + (cluster.node(node)?.correctionMs ?? 0)

/**
 * Returns whether a fault changed a clock or the membership. A restart counts, because it discards the node's
 * correction.
 */
function observe(memory: TrueClocks, event: ObservedEvent<Clocks>, cluster: ClusterView<ClocksNode>): boolean {
  if (event.type === 'step') {
    memory.offsets.set(event.node, clockOffsetMs(event, cluster))
    if (sent(event.effects, 'askTime').length > 0) memory.askedMs.set(event.node, event.atMs)
  }
  if (event.type !== 'fault') return false
  const { fault, atMs } = event
  if (!['skew', 'drift', 'restart', 'join', 'leave'].includes(fault.type)) return false
  if (fault.type === 'drift') memory.drifting[fault.perMillion === 0 ? 'delete' : 'add'](fault.node)
  memory.changedMs = atMs
  return true
}

/** No clock has changed since this node asked for the time. */
const isSteady = ({ drifting, changedMs, askedMs }: TrueClocks, peer: PeerId): boolean =>
  drifting.size === 0 && (askedMs.get(peer) ?? Number.NEGATIVE_INFINITY) > changedMs

const distanceMs = ({ offsets }: TrueClocks, one: PeerId, other: PeerId): number =>
  Math.round(Math.abs(offsets.get(one)! - offsets.get(other)!))

export const properties = [
  safetyAfterStep({
    id: 'clock-condition',
    title: 'Clock condition',
    description: 'If event a happens before event b, then a has the lower timestamp.',
    source: 'Lamport 1978',
    memory: ({ clock }) => ({ clock, latest: new Map<PeerId, Timestamp>() }),
    check({ clock, latest }, { peer, node, effects }) {
      const before = latest.get(peer)
      latest.set(peer, node.saved.timestamp)
      if (before && clock !== 'physical' && clock !== 'interval' && isLater(before, node.saved.timestamp))
        return msg('{peer}’s clock went backward', { peer })
      const [wrote] = emitted(effects, 'wrote')
      if (wrote === undefined || clock === 'interval') return true // `external-consistency` covers TrueTime.
      const read = node.saved.messages.filter(stamped => !isSameMessage(stamped, { ...wrote, author: peer }))
      const isLatest = read.every(stamped => isLater(wrote.timestamp, stamped.timestamp))
      return isLatest || msg('{peer} gave a message a timestamp no higher than one it had already seen', { peer })
    },
  }),

  safety({
    id: 'strong-clock-condition',
    appliesTo: ({ clock }) => clock === 'vector',
    title: 'Strong clock condition',
    description: 'Event a happens before event b if and only if a’s vector timestamp is less than b’s.',
    source: 'Fidge 1988; Mattern 1989',
    /** For each event, keyed by node and event number, the messages that happened before it. */
    memory: () => ({ pasts: new Map<string, ReadonlySet<string>>(), written: new Map<string, VersionVector>() }),
    check({ pasts, written }, event, cluster) {
      if (event.type !== 'step' || !cluster.isHonest(event.node)) return true
      const [reading] = readingsOf(event)
      if (reading === undefined) return true
      const eventOf = (peer: PeerId, number = 0): string => `${peer} ${number}`
      const number = reading.vector.get(event.node)!
      const [name, message] = [eventOf(event.node, number), event.input.type === 'message' ? event.input : undefined]
      const heardAt = message && eventOf(message.from, message.message.vector.get(message.from))
      const known = [eventOf(event.node, number - 1), heardAt ?? ''].flatMap(at => [...(pasts.get(at) ?? [])])
      const past = new Set(known.filter(stamped => written.has(stamped)))
      written.delete(name) // A crash may have undone an earlier event with this number.
      const [wrote] = emitted(event.effects, 'wrote')
      const wrong =
        wrote && [...written].find(([stamped, vector]) => dominates(wrote.vector, vector) !== past.has(stamped))
      if (wrote) written.set(name, wrote.vector)
      pasts.set(name, wrote ? past.add(name) : past)
      evictOldest(pasts)
      evictOldest(written, messagesMax)
      return (
        wrong === undefined ||
        msg('{node}’s vector misrepresented whether a message from {other} happened before its own', {
          node: event.node,
          other: String(wrong[0].split(' ')[0]),
        })
      )
    },
  }),

  safety({
    id: 'external-consistency',
    appliesTo: ({ clock }) => clock === 'interval',
    title: 'External consistency',
    description:
      'With TrueTime, a new message gets a higher timestamp than every message that has already been published.',
    source: 'Spanner §4.1.2',
    memory: options => ({
      options,
      areClocksRight: true,
      isDriftAsAssumed: options.setBy !== 'average',
      latest: null as StampedMessage | null,
    }),
    check(memory, event, cluster) {
      const { clock, uncertaintyMs } = memory.options
      if (event.type === 'fault') memory.isDriftAsAssumed &&= isAssumed(event.fault, memory.options)
      if (clock !== 'interval' || event.type !== 'step' || !cluster.isHonest(event.node)) return true
      memory.areClocksRight &&= clockErrorMs(event, cluster) <= uncertaintyMs
      const [wrote] = emitted(event.effects, 'wrote')
      const { latest } = memory
      for (const { message } of sent(event.effects, 'messages'))
        for (const stamped of message.messages)
          if (memory.latest === null || isLater(stamped.timestamp, memory.latest.timestamp)) memory.latest = stamped
      if (endsWaitEarly(event, cluster, uncertaintyMs))
        return msg('{node} published a message before its timestamp had passed', { node: event.node })
      if (!memory.areClocksRight && !memory.isDriftAsAssumed) return true
      if (wrote && latest !== null && !isLater(wrote.timestamp, latest.timestamp))
        return msg('{node} gave a message a timestamp no higher than one that was already published', {
          node: event.node,
        })
      if (wrote && wrote.timestamp.time < Math.floor(event.atMs))
        return msg('{node} chose a timestamp in the past', { node: event.node })
      const isEarly = memory.latest !== null && memory.latest.timestamp.time >= event.atMs
      return !isEarly || msg('{node} published a message before its timestamp had passed', { node: event.node })
    },
  }),

  safety({
    id: 'hybrid-clock-bounds',
    appliesTo: ({ clock }) => clock === 'hybrid',
    title: 'HLC bounds',
    description:
      'A hybrid logical clock is never behind its physical clock and never adopts a timestamp beyond the maximum offset.',
    source: 'Kulkarni et al. 2014',
    before: node => node.saved.timestamp.time,
    check({ clock, offsetMaxMs }, event, cluster, before = Number.NEGATIVE_INFINITY) {
      if (clock !== 'hybrid' || event.type !== 'step') return true
      const nowMs = clockMsOf(event) + (cluster.node(event.node)?.correctionMs ?? 0)
      const time = readingsOf(event)[0]?.timestamp.time ?? nowMs
      const latestMs = Math.max(before, nowMs + offsetMaxMs) + 1 // A counter overflow adds 1 ms.
      return (
        (nowMs <= time && time <= latestMs) ||
        msg('{node}’s hybrid clock read {time} when its physical clock read {nowMs}', { nowMs, node: event.node, time })
      )
    },
  }),

  liveness({
    id: 'total-order',
    title: 'Total order',
    description: 'Once the network delivers their retransmissions, all nodes hold the same messages in the same order.',
    source: 'Lamport 1978',
    memory: options => ({
      options,
      areClocksRight: true,
      lists: new Map<PeerId, readonly StampedMessage[]>(),
      loser: null as PeerId | null,
    }),
    observe(memory, event, cluster) {
      const { clock, offsetMaxMs } = memory.options
      if (clock === 'hybrid' && event.type === 'step')
        memory.areClocksRight &&= clockErrorMs(event, cluster) <= offsetMaxMs / 2
      const step = completedStep(event, cluster)
      if (step === null) return
      const { peer, node, effects } = step
      const { messages } = node.saved
      const before = memory.lists.get(peer) ?? []
      const shown = sent(effects, 'messages')
        .slice(0, 1)
        .flatMap(({ message }) => message.messages)
      const mustStay = before === messages ? shown : [...before, ...shown]
      if (mustStay.some(stamped => isLost(stamped, messages))) memory.loser = peer
      memory.lists.set(peer, messages)
    },
    check({ areClocksRight, loser }, cluster) {
      if (loser !== null) return msg('{loser} lost a message', { loser })
      if (!areClocksRight) return true
      const lists = cluster.livenessCore.map(peer => ({ peer, messages: cluster.node(peer)!.saved.messages }))
      const twice = lists.find(({ messages }) =>
        messages.some((stamped, index) => index > 0 && isSameMessage(stamped, messages[index - 1]!)),
      )
      if (twice !== undefined) return msg('{node} stored a message twice', { node: twice.peer })
      const other = lists.find(({ messages }) => namesOf(messages) !== namesOf(lists[0]!.messages))
      return (
        other === undefined ||
        msg('{node} and {other} ended up with different message sequences', { node: lists[0]!.peer, other: other.peer })
      )
    },
  }),

  serverProperty,

  reachabilityAfterStep({
    id: 'concurrent-events',
    title: 'Concurrent events',
    description: 'Two nodes send messages such that neither happens before the other.',
    check(_options, { node, input }) {
      const [heard] = received(input, 'messages')?.message.messages ?? []
      return heard !== undefined && node.saved.messages.some(stamped => areConcurrent(stamped, heard))
    },
  }),

  majorityProperty,
  averageProperty,
]

type Reading = { readonly timestamp: Timestamp; readonly vector: VersionVector }

const readingsOf = (event: Step): readonly Reading[] =>
  event.effects.flatMap(effect => (effect.type === 'emit' && 'vector' in effect.event ? [effect.event] : []))

/** Even with a wrong clock, a node must wait until that clock is past the timestamp by the minimum uncertainty. */
function endsWaitEarly(step: Step, cluster: ClusterView<ClocksNode>, uncertaintyMs: number): boolean {
  if (emitted(step.effects, 'published').length === 0) return false
  const earliestMs = step.atMs + clockOffsetMs(step, cluster) - uncertaintyMs
  return sent(step.effects, 'messages').some(({ message }) =>
    message.messages.some(stamped => stamped.timestamp.time >= earliestMs),
  )
}

/**
 * TrueTime assumes an accurate time server, clocks that never jump, and bounded drift as measured by the node's own
 * clock.
 */
function isAssumed(fault: Fault, { setBy, assumedDriftPerMillion }: ClocksOptions): boolean {
  if (fault.type !== 'drift') return fault.type !== 'skew'
  const isBounded = setBy === 'nobody' || (setBy === 'server' && fault.node !== timeServer)
  const perMillion = Math.abs(fault.perMillion) / (1 + fault.perMillion / 1_000_000)
  return perMillion <= (isBounded ? assumedDriftPerMillion : 0)
}

/** A full list drops its oldest messages. */
const isLost = (stamped: StampedMessage, messages: readonly StampedMessage[]): boolean =>
  !messages.some(other => isSameMessage(other, stamped)) &&
  (messages.length < messagesMax || isLater(stamped.timestamp, messages[0]!.timestamp))

const clockErrorMs = (step: Step, cluster: ClusterView<ClocksNode>): number => Math.abs(clockOffsetMs(step, cluster))

const namesOf = (messages: readonly StampedMessage[]): string =>
  messages.map(stamped => `${stamped.author} ${numberOf(stamped)}`).join()
