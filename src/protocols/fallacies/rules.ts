// Rules of the photo wall: each fallacy breaks one.

import { type CompletedStep, completedStep, expiredTimer, received, sent } from '../../checkers/rules/completed-step.ts'
import { type Finding, rulesFor } from '../../checkers/rules/rule.ts'
import { type PhotoWallNode, type PhotoWallOptions, roles } from './protocol.ts'
import type { PhotoWall } from './schemas.ts'

const { always, alwaysAfterStep, sometimesAfterStep } = rulesFor<PhotoWall, PhotoWallNode, PhotoWallOptions>()

/** Waste does no harm until the bandwidth is limited. From then on each step is checked. */
const withLimitedBandwidth = (
  id: string,
  says: string,
  check: (step: CompletedStep<PhotoWall, PhotoWallNode>) => Finding,
) =>
  always({
    id,
    says,
    memory: () => ({ isLimited: false }),
    check(memory, event, cluster) {
      if (event.type === 'fault' && event.fault.type === 'bandwidth') memory.isLimited = event.fault.bytesPerMs > 0
      const step = completedStep(event, cluster)
      return step === null || !memory.isLimited || check(step)
    },
  })

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'Whoever is there is asked again, until the photo is on the wall.',
    check(_options, { node, input, effects }, cluster) {
      if (node.role !== 'wall' || !expiredTimer(input, 'ask')) return true
      const asked = new Set([...sent(effects, 'getPhoto').map(({ to }) => to), ...node.unasked, ...node.forbidden])
      const forgotten = roles.in('owner', cluster.members).find(peer => !node.photos.has(peer) && !asked.has(peer))
      return forgotten === undefined || `nobody asks ${forgotten} for its photo`
    },
  }),

  alwaysAfterStep({
    id: 'R2',
    says: 'All are asked within a tenth of a second, so that nobody waits for the sum of all delays.',
    /** Since when somebody is still to be asked. */
    memory: () => ({ sinceMs: null as number | null }),
    check(memory, { node, input }, { nowMs }) {
      if (node.role !== 'wall') return true
      const sinceMs = input.type === 'start' ? nowMs : (memory.sinceMs ?? nowMs)
      memory.sinceMs = node.unasked.length === 0 ? null : sinceMs
      return nowMs - sinceMs <= 100 || 'the wall asks one after the other'
    },
  }),

  withLimitedBandwidth(
    'R3',
    'On a slow or metered line, the wall asks for photos that are as small as it shows them.',
    ({ effects }) =>
      sent(effects, 'getPhoto').every(({ message }) => message.isSmall) || 'the wall asks for large photos',
  ),

  alwaysAfterStep({
    id: 'R4',
    says: 'The photo of each laptop is one that it has taken.',
    memory: () => new Map<string, string>(),
    check(taken, { peer, node }, cluster) {
      if (node.role === 'owner') {
        taken.set(`${peer} ${node.saved.version}`, node.saved.subject)
        return true
      }
      const forged = [...node.photos].find(
        ([owner, { version, subject }]) => cluster.isHonest(owner) && taken.get(`${owner} ${version}`) !== subject,
      )
      return forged === undefined || `${forged[0]} has never taken this photo`
    },
  }),

  alwaysAfterStep({
    id: 'R5',
    says: 'Nobody is asked again who has said “no”.',
    memory: () => new Set<string>(),
    check(refused, { node, input, effects }) {
      if (node.role !== 'wall') return true
      if (input.type === 'start') refused.clear() // it has written nothing down
      const again = sent(effects, 'getPhoto').find(({ to }) => refused.has(to))
      const answer = received(input, 'forbidden')
      if (answer !== undefined) refused.add(answer.from)
      return again === undefined || `${again.to} has said “no”, and is asked again`
    },
  }),

  withLimitedBandwidth(
    'R6',
    'On a slow or metered line, no photo is sent again that the wall has.',
    ({ node, effects }) => {
      if (node.role !== 'wall') return true
      const again = sent(effects, 'getPhoto').find(
        ({ to, message }) => message.knownVersion < (node.photos.get(to)?.version ?? 0),
      )
      return again === undefined || `${again.to} has to send the same photo again`
    },
  ),

  alwaysAfterStep({
    id: 'R7',
    says: 'Whoever looks at the wall waits for a limited time, although somebody is slow.',
    check(_options, { node, input, effects }) {
      if (node.role !== 'wall' || input.type !== 'request' || node.visitors.size === 0) return true
      return (
        effects.some(({ type }) => type === 'set') || 'somebody waits in front of an empty wall, and may wait for ever'
      )
    },
  }),

  sometimesAfterStep({
    id: 'R8',
    says: 'Somebody sees the wall although a photo is missing.',
    check: (_options, { effects }) =>
      effects.some(effect => effect.type === 'emit' && effect.event.type === 'shown' && effect.event.missing > 0),
  }),
]
