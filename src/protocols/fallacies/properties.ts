// Each fallacy violates one of these properties. The last three cover reordering and restarts.

import {
  type CompletedStep,
  completedStep,
  expiredTimer,
  type Finding,
  msg,
  type PeerId,
  propertiesFor,
  received,
  sent,
} from '../../protocol.ts'
import { type Fallacies, type FallaciesNode, type FallaciesOptions, roles } from './protocol.ts'

const { safety, safetyAfterStep, reachabilityAfterStep } = propertiesFor<Fallacies, FallaciesNode, FallaciesOptions>()

/** Wasted bytes are harmless until the bandwidth is limited, so the check applies only from then on. */
const withLimitedBandwidth = (
  id: string,
  title: string,
  description: string,
  check: (step: CompletedStep<Fallacies, FallaciesNode>) => Finding,
) =>
  safety({
    id,
    title,
    description,
    memory: () => ({ isLimited: false }),
    check(memory, event, cluster) {
      if (event.type === 'fault' && event.fault.type === 'bandwidth') memory.isLimited = event.fault.bytesPerMs > 0
      const step = completedStep(event, cluster)
      return step === null || !memory.isLimited || check(step)
    },
  })

export const properties = [
  safetyAfterStep({
    id: 'retries',
    title: 'Retries',
    description: 'The server keeps polling every current laptop until it has that laptop’s photo or a refusal.',
    check(_options, { node, input, effects }, cluster) {
      if (node.role !== 'server' || !expiredTimer(input, 'poll')) return true
      const asked = new Set([...sent(effects, 'getPhoto').map(({ to }) => to), ...node.unasked, ...node.forbidden])
      const forgotten = roles.in('owner', cluster.members).find(peer => !node.photos.has(peer) && !asked.has(peer))
      return (
        forgotten === undefined ||
        msg('the server did not poll {forgotten}, although its photo was missing', { forgotten })
      )
    },
  }),

  safetyAfterStep({
    id: 'parallel-requests',
    title: 'Parallel requests',
    description: 'The server sends all of a round’s requests within 100 ms, so their latencies do not add up.',
    /** When the current backlog of unpolled laptops began. */
    memory: () => ({ sinceMs: null as number | null }),
    check(memory, { node, input }, { nowMs }) {
      if (node.role !== 'server') return true
      const sinceMs = input.type === 'start' ? nowMs : (memory.sinceMs ?? nowMs)
      memory.sinceMs = node.unasked.length === 0 ? null : sinceMs
      return nowMs - sinceMs <= 100 || msg('the server polled the laptops one at a time')
    },
  }),

  withLimitedBandwidth(
    'bandwidth-limit',
    'Thumbnails only',
    'On a slow or metered link, the server requests only thumbnails.',
    ({ effects }) =>
      sent(effects, 'getPhoto').every(({ message }) => message.isSmall) || msg('the server requested full-size photos'),
  ),

  safetyAfterStep({
    id: 'authenticity',
    title: 'Authenticity',
    description: 'A photo shown under a laptop’s name was taken by that laptop.',
    memory: () => new Map<string, string>(),
    check(taken, { peer, node }, cluster) {
      if (node.role === 'owner') {
        taken.set(`${peer} ${node.saved.version}`, node.saved.subject)
        return true
      }
      const forged = [...node.photos].find(
        ([owner, { version, subject }]) => cluster.isHonest(owner) && taken.get(`${owner} ${version}`) !== subject,
      )
      return forged === undefined || msg('the wall showed a photo that {forged} never took', { forged: forged[0] })
    },
  }),

  safetyAfterStep({
    id: 'no-retry-after-refusal',
    title: 'No retry after refusal',
    description: 'The server never polls a laptop again after receiving its FORBIDDEN.',
    memory: () => new Set<PeerId>(),
    check(refused, step) {
      if (step.node.role !== 'server') return true
      const again = sent(step.effects, 'getPhoto').find(({ to }) => refused.has(to))
      updateRefusals(refused, step)
      return (
        again === undefined || msg('the server polled {again} again after that laptop had refused', { again: again.to })
      )
    },
  }),

  withLimitedBandwidth(
    'no-redundant-transfer',
    'No redundant transfers',
    'On a slow or metered link, the server never requests a version that it already has.',
    ({ node, effects }) => {
      if (node.role !== 'server') return true
      const again = sent(effects, 'getPhoto').find(
        ({ to, message }) => message.knownVersion < (node.photos.get(to)?.version ?? 0),
      )
      return (
        again === undefined ||
        msg('the server asked {again} for a photo that was already on the wall', { again: again.to })
      )
    },
  ),

  safetyAfterStep({
    id: 'bounded-wait',
    title: 'Bounded wait',
    description: 'A viewer waits no longer than the timeout, even if a laptop is slow.',
    check(_options, { node, input, effects }) {
      if (node.role !== 'server' || input.type !== 'request' || node.pendingReads.size === 0) return true
      return effects.some(({ type }) => type === 'set') || msg('a viewer was left waiting with no timeout')
    },
  }),

  reachabilityAfterStep({
    id: 'partial-result',
    title: 'Partial result',
    description: 'The server shows the wall even though a photo is missing.',
    check: (_options, { effects }) =>
      effects.some(effect => effect.type === 'emit' && effect.event.type === 'shown' && effect.event.missing > 0),
  }),

  safetyAfterStep({
    id: 'monotonic-versions',
    title: 'Monotonic versions',
    description: 'A photo on the wall is never replaced by an older version.',
    /** The versions after the server's previous step. */
    memory: () => ({ versions: new Map<PeerId, number>() }),
    check(memory, { node }) {
      if (node.role !== 'server') return true
      const older = [...node.photos].find(([owner, { version }]) => version < (memory.versions.get(owner) ?? 0))
      memory.versions = new Map([...node.photos].map(([owner, { version }]) => [owner, version]))
      return older === undefined || msg('an older photo from {older} replaced a newer one', { older: older[0] })
    },
  }),

  safetyAfterStep({
    id: 'refusal-respected',
    title: 'Refusal respected',
    description: 'After receiving FORBIDDEN from a laptop, the server shows none of that laptop’s photos.',
    memory: () => new Set<PeerId>(),
    check(refused, step) {
      const { node } = step
      if (node.role !== 'server') return true
      updateRefusals(refused, step)
      const shown = [...refused].find(owner => node.photos.has(owner))
      return shown === undefined || msg('the wall showed {shown}’s photo after that laptop had refused', { shown })
    },
  }),

  safetyAfterStep({
    id: 'durable-refusal',
    title: 'Durable refusal',
    description: 'A laptop that has stopped sharing sends no more photos, even after a restart.',
    memory: () => new Set<PeerId>(),
    check(forbidden, { peer, input, effects }) {
      if (input.type === 'request' && input.request.type === 'forbid') forbidden.add(peer)
      return (
        !forbidden.has(peer) ||
        sent(effects, 'photo').length === 0 ||
        msg('{peer} sent its photo after it had stopped sharing', { peer })
      )
    },
  }),
]

/** Tracks the laptops that have refused since the server last started. The server does not save them. */
function updateRefusals(refused: Set<PeerId>, { input }: CompletedStep<Fallacies, FallaciesNode>): void {
  if (input.type === 'start') refused.clear()
  const response = received(input, 'forbidden')
  if (response !== undefined) refused.add(response.from)
}
