// These properties cover how the detectors raise, spread and withdraw suspicions.

import {
  emitted,
  expiredTimer,
  findMisjudgment,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import type { FailureDetector, FailureDetectorNode, FailureDetectorOptions } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  FailureDetector,
  FailureDetectorNode,
  FailureDetectorOptions
>()

/** Clocks may run at slightly different speeds. */
const clockTolerance = 0.95

const isSwim = ({ detector }: FailureDetectorOptions) => detector === 'swim'

export const properties = [
  liveness({
    id: 'eventually-perfect',
    title: 'Complete and accurate (bounded delays)',
    description: 'Once messages arrive on time, every running node is trusted and every crashed node is suspected.',
    check: (_memory, cluster) => findMisjudgment(cluster, ({ members }, peer) => members.get(peer)?.status === 'alive'),
  }),

  reachabilityAfterStep({
    id: 'false-positive',
    title: 'False positive',
    description: 'A node suspects a peer that has not crashed.',
    check: (_memory, { effects }, cluster) =>
      emitted(effects, 'suspected').some(({ peer }) => cluster.node(peer) !== undefined),
  }),

  safetyAfterStep({
    id: 'incarnation-precedence',
    appliesTo: isSwim,
    title: 'Incarnation precedence',
    description: 'A suspected node is trusted again only with a higher incarnation number.',
    source: 'SWIM §4.2',
    before: ({ members }) => new Map([...members].map(([peer, { incarnation }]) => [peer, incarnation])),
    check(_memory, { peer: by, effects }, _cluster, before) {
      const wrong = emitted(effects, 'trusted').find(
        ({ peer, incarnation }) => incarnation <= (before?.get(peer) ?? -1),
      )
      return (
        wrong === undefined ||
        msg('{by} trusted {peer} again at incarnation {incarnation}, which was already suspected', {
          by,
          incarnation: wrong.incarnation,
          peer: wrong.peer,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'incarnation-ownership',
    appliesTo: isSwim,
    title: 'Incarnation ownership',
    description: 'No node knows a higher incarnation number for a peer than that peer itself does, even after a crash.',
    source: 'SWIM §4.2',
    check(_memory, { peer: by, node }, cluster) {
      for (const [peer, { incarnation }] of node.members) {
        const actual = cluster.node(peer)?.incarnation ?? Infinity
        if (incarnation > actual)
          return msg('{by} had incarnation {incarnation} for {peer}, which had only reached {actual}', {
            by,
            incarnation,
            peer,
            actual,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'suspicion-refuted',
    appliesTo: isSwim,
    title: 'Refutation',
    description: 'A node that learns it is suspected raises its incarnation number.',
    source: 'SWIM §4.2',
    check(_memory, { peer: self, node, input }) {
      if (input.type !== 'message' || !('updates' in input.message)) return true
      const claim = input.message.updates.find(
        ({ peer, status, incarnation }) => peer === self && status !== 'alive' && incarnation >= node.incarnation,
      )
      return (
        claim === undefined ||
        msg('{self} learned that it was suspected but stayed at incarnation {incarnation}', {
          self,
          incarnation: node.incarnation,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'suspicion-timeout',
    appliesTo: isSwim,
    title: 'Suspicion period',
    description: 'A suspect is declared failed only after it has had time to refute the suspicion.',
    source: 'SWIM §4.2',
    memory: ({ suspicionMs }) => ({ suspicionMs, suspectedAtMs: new Map<string, number>() }),
    check({ suspicionMs, suspectedAtMs }, { peer: by, effects }, { nowMs }) {
      const nameOf = (event: { readonly peer: PeerId; readonly incarnation: number }) =>
        `${event.peer} ${event.incarnation}`
      for (const event of emitted(effects, 'suspected'))
        suspectedAtMs.set(nameOf(event), suspectedAtMs.get(nameOf(event)) ?? nowMs)
      const premature = emitted(effects, 'failed').find(
        event => nowMs - (suspectedAtMs.get(nameOf(event)) ?? nowMs) < clockTolerance * suspicionMs,
      )
      return (
        premature === undefined ||
        msg('{by} declared {peer} failed before the suspicion timeout', { by, peer: premature.peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'indirect-probing',
    appliesTo: isSwim,
    title: 'Indirect probing',
    description: 'When a ping times out, the node sends ping-req to k peers, which forward any ack.',
    source: 'SWIM §3.1',
    check({ helperCount }, { peer: by, node: { members, probe }, input, effects }) {
      const origin = received(input, 'ack')?.message.origin ?? by
      if (members.has(origin) && sent(effects, 'ack').every(({ to }) => to !== origin))
        return msg('{by} did not forward an ack to {origin}', { by, origin })
      if (!expiredTimer(input, 'pingTimeout') || probe === null || probe.isAnswered) return true
      const others = [...members].filter(([peer, { status }]) => peer !== probe.target && status === 'alive')
      const asked = sent(effects, 'pingRequest').filter(({ to }) => to !== probe.target).length
      return (
        asked >= Math.min(helperCount, others.length) ||
        msg('{by} got no ack from {peer}, but sent too few ping-reqs ({asked})', { by, peer: probe.target, asked })
      )
    },
  }),

  safetyAfterStep({
    id: 'round-robin-probing',
    appliesTo: isSwim,
    title: 'Round-robin probing',
    description: 'A node probes each of its n peers at least once every 2n − 1 periods.',
    source: 'SWIM §4.3',
    memory: () => ({ periodsWithoutPing: new Map<PeerId, Map<PeerId, number>>() }),
    check({ periodsWithoutPing }, { peer: by, node: { members, probe }, input }) {
      if (input.type === 'start' || input.type === 'peers') periodsWithoutPing.delete(by)
      if (!expiredTimer(input, 'period') || probe === null) return true
      const known = periodsWithoutPing.get(by)
      const counts = new Map([...members.keys()].map(peer => [peer, (known?.get(peer) ?? 0) + 1]))
      const [forgotten] = [...counts].find(([, count]) => count > 2 * members.size - 1) ?? []
      periodsWithoutPing.set(by, counts.set(probe.target, 0))
      return forgotten === undefined || msg('{by} went too many periods without probing {forgotten}', { by, forgotten })
    },
  }),

  safetyAfterStep({
    id: 'suspects-only-unresponsive',
    appliesTo: isSwim,
    title: 'Justified suspicion',
    description: 'At the end of a period, a node suspects its probe target if no ack arrived, and no other peer.',
    source: 'SWIM §3.1',
    memory: () => ({ pings: new Map<PeerId, { target: PeerId; period: number; isAnswered: boolean }>() }),
    check({ pings }, { peer: by, node, input, effects }) {
      if (input.type === 'start') pings.delete(by)
      const ping = pings.get(by)
      const response = received(input, 'ack')?.message
      if (ping !== undefined && response?.origin === by && response.period === ping.period) ping.isAnswered = true
      if (!expiredTimer(input, 'period')) return true
      for (const { to, message } of sent(effects, 'ping'))
        pings.set(by, { target: to, period: message.period, isAnswered: false })
      const silent = ping?.isAnswered === false ? ping.target : null
      const unfounded = emitted(effects, 'suspected').find(({ peer }) => peer !== silent)
      if (unfounded !== undefined)
        return msg('{by} suspected {peer} without a failed probe', { by, peer: unfounded.peer })
      const isTrusted = silent !== null && node.members.get(silent)?.status === 'alive'
      return !isTrusted || msg('{by} kept trusting {silent} after a failed probe', { by, silent })
    },
  }),

  safetyAfterStep({
    id: 'heartbeat-timeout',
    appliesTo: ({ detector }) => detector === 'timeout',
    title: 'Heartbeat timeout',
    description: 'With a fixed timeout, a peer is suspected only after that long without a new heartbeat.',
    memory: ({ detector, timeoutMs }) => ({
      timeoutMs: detector === 'timeout' ? timeoutMs : 0,
      heard: new Map<PeerId, Map<PeerId, { readonly incarnation: number; readonly atMs: number }>>(),
    }),
    check({ timeoutMs, heard }, { peer: by, input, effects }, { nowMs }) {
      const latest = (input.type === 'start' ? undefined : heard.get(by)) ?? new Map()
      heard.set(by, latest)
      const heartbeat = received(input, 'heartbeat')
      if (heartbeat !== undefined) {
        const { from, message } = heartbeat
        if (message.incarnation > (latest.get(from)?.incarnation ?? 0))
          latest.set(from, { incarnation: message.incarnation, atMs: nowMs })
        else if (effects.some(({ type }) => type === 'set'))
          return msg('{by} treated an old heartbeat from {from} as new', { by, from })
      }
      const premature = emitted(effects, 'suspected').find(
        ({ peer }) => nowMs - (latest.get(peer)?.atMs ?? -Infinity) < clockTolerance * timeoutMs,
      )
      return (
        premature === undefined ||
        msg('{by} suspected {peer} before the timeout had expired', { by, peer: premature.peer })
      )
    },
  }),

  reachabilityAfterStep({
    id: 'indirect-ack',
    appliesTo: isSwim,
    title: 'Indirect ack',
    description: 'A probe succeeds through another node after the direct ping goes unanswered.',
    source: 'SWIM §3.1',
    before: ({ probe }) => probe,
    check: (_memory, { node, input }, _cluster, before) =>
      input.type === 'message' &&
      before?.isAnswered === false &&
      node.probe?.isAnswered === true &&
      input.from !== before.target,
  }),

  reachabilityAfterStep({
    id: 'suspicion-spreads',
    appliesTo: isSwim,
    title: 'Suspicion spreads',
    description: 'A node learns of a suspicion through gossip.',
    source: 'SWIM §4.1',
    check: (_memory, { input, effects }) => input.type === 'message' && emitted(effects, 'suspected').length > 0,
  }),
]
