// The captions for a tab or a device that has arrived or gone. They are the same in every activity, apart from what a loss means.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { PageSwarm } from '../page/swarm.ts'
import type { SwarmLink, SwarmMember } from '../page/swarm-members.ts'
import type { SwarmEvent } from '../page/swarm-news.ts'
import { windowTitle } from '../page/windows.ts'
import type { Notice } from './notices.ts'

interface Narrator {
  readonly swarm: PageSwarm
}

/** An arrival is news only in the first activity that shows it. A loss means something else in each. */
const firstNarrators = new WeakMap<SwarmEvent, Narrator>()

export function swarmNotices(narrator: Narrator, t: Translator, explainLoss: (peer: PeerId) => string): Notice[] {
  const { swarm } = narrator
  const event = swarm.latestEvent
  const moving = swarm.view.members.filter(({ isMoving }) => isMoving).map(({ name }) => name)
  if (moving.length > 0 && event?.type !== 'lost') {
    const names = new Intl.ListFormat(t.language).format(moving)
    const text = t('{count, plural, one {{names} is} other {{names} are}} moving to another tab.', {
      names,
      count: moving.length,
    })
    return [{ key: 'moving', text }]
  }
  // The visitors of a public page come and go all the time.
  if (event === null || (event.member.place === 'device' && swarm.pageRoom?.isPublic !== false)) return []
  const { key, type, member } = event
  if (type === 'lost') return [{ key, text: `${lossText(member, t)} ${explainLoss(member.id)}`.trim() }]
  if (!firstNarrators.has(event)) firstNarrators.set(event, narrator)
  if (firstNarrators.get(event) !== narrator) return []
  const own = swarm.peers[0]?.id
  const link = swarm.view.links.find(({ a, b }) => a === own && (member.id === own || b === member.id))
  const text = [arrivalText(event, t), link && routeText(link, member, swarm, t)].filter(Boolean).join(' ')
  return [{ key, text, connection: link?.b }]
}

function lossText({ name, place, isStandIn }: SwarmMember, t: Translator): string {
  if (place === 'device') return t('{name}’s device has left.', { name })
  return isStandIn ? t('{name} has stopped.', { name }) : t('{name}’s tab has left.', { name })
}

function arrivalText({ type, member: { name, place, window, isStandIn } }: SwarmEvent, t: Translator): string {
  if (type === 'returned') return t('{name} is back, with everything that it had saved.', { name })
  if (place === 'device') return t('{name} has joined from another device.', { name })
  if (place === 'you' || window === null || isStandIn)
    return type === 'moved'
      ? t('{name} has moved to this tab, with its identity and its disk.', { name })
      : t('This tab has joined as a new peer, {name}.', { name })
  const tab = windowTitle(window, t)
  return type === 'moved'
    ? t('{name} now runs in {tab}.', { name, tab })
    : t('{tab} has joined as a new peer, {name}.', { name, tab })
}

function routeText(
  { b, route }: SwarmLink,
  member: SwarmMember,
  { pageRoom, peers }: PageSwarm,
  t: Translator,
): string {
  if (route === 'tabs') return t('Its messages go through a BroadcastChannel for now.')
  if (route !== 'direct') return t('Its messages go through a relay, which cannot read them.')
  const report = peers[0]?.room.linkTo(b)
  if (!report?.setup || member.place === 'device' || !pageRoom?.isOwn) return t('It is connected directly over WebRTC.')
  const ms = Math.round(report.verifiedMs - report.setup.foundMs)
  return t('It connected over WebRTC in {ms} ms, and no server was involved.', { ms })
}
