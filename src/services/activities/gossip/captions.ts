// The captions of the gossip activity: what to try, what the replay shows, and how far a rumor got.

import type { SettingsOf } from '../definition.ts'
import { type CardContext, type Scene, silenceCaption } from '../scene.ts'
import type { gossipActivity } from './definition.ts'
import { type GossipPicture, isOutOfStep, peersThatAre } from './picture.ts'
import type { GossipReport } from './report.ts'
import type { Arrival, Spread } from './spread.ts'

type Settings = Pick<SettingsOf<typeof gossipActivity>, 'router' | 'fanout' | 'repair'>

export function captionOf(picture: GossipPicture, scene: Scene<GossipReport>, settings: Settings): string {
  const { t, peers } = scene
  const { spread, traveling } = picture
  if (spread === null) return introCaption(settings, scene)
  if (traveling !== null) return replayCaption(spread, traveling, scene)
  const offline = peers.members.filter(({ isOnline }) => !isOnline)
  if (offline.length === 0 || offline.some(({ id }) => isOutOfStep(picture, id)))
    return resultCaption(spread, picture, scene, settings)
  return t('{names} {count, plural, one {is} other {are}} offline, and will not hear the next rumor.', {
    names: peers.listOf(offline.map(({ id }) => id)),
    count: offline.length,
  })
}

function introCaption({ router, fanout }: Settings, { t }: CardContext): string {
  return router === 'gossipsub'
    ? t(
        'In libp2p’s gossipsub, each peer keeps about {fanout, plural, one {# mesh link} other {# mesh links}}, drawn in bold, and forwards rumors only along them.',
        { fanout },
      )
    : t(
        'Each peer that hears a rumor pushes it to {fanout, plural, one {# random peer} other {# random peers}}, whether or not they already know it.',
        { fanout },
      )
}

function replayCaption(spread: Spread, arrivals: readonly Arrival[], context: CardContext): string {
  const { author, firsts } = spread
  const { t, peers } = context
  if (arrivals[0] === undefined) {
    if (author === null) return t('A rumor is spreading.')
    return peers.isYou(author) ? t('You start a rumor.') : t('{name} starts a rumor.', { name: peers.nameOf(author) })
  }
  const { wave, hop } = arrivals[0]
  const repair = [...firsts.values()].findLast(first => first.wave === wave && first.via === 'anti-entropy')
  if (repair !== undefined) return repairCaption(repair, spread, context)
  const reached = arrivals.filter(({ index }) => index === 0).map(({ to }) => to)
  const names = peers.listOf(reached)
  const duplicates = arrivals.length - reached.length
  return reached.length === 0
    ? t(
        'Hop {hop} reaches nobody new: {duplicates, plural, one {its # copy is a duplicate} other {all # copies are duplicates}}.',
        { hop, duplicates },
      )
    : t(
        'Hop {hop} reaches {names}{duplicates, plural, =0 {} one {, and # copy is a duplicate} other {, and # copies are duplicates}}.',
        { hop, names, duplicates },
      )
}

function resultCaption(spread: Spread, picture: GossipPicture, scene: Scene<GossipReport>, settings: Settings): string {
  const { t, peers } = scene
  const { shown: arrivals, news } = picture
  const isGossipsub = arrivals[0] ? arrivals[0].via === 'gossipsub' : settings.router === 'gossipsub'
  const missing = peersThatAre(picture, 'waiting')
  if (missing.length > 0) {
    const values = { names: peers.listOf(missing), count: missing.length }
    if (spread.author !== null && peers.get(spread.author)?.isOnline === false && arrivals.length === 0)
      return t('{name} is offline, so the rumor cannot spread yet.', { name: peers.nameOf(spread.author) })
    if (isGossipsub)
      return t('The rumor has not reached {names}. Gossipsub repairs such losses for only a few seconds.', values)
    if (settings.repair === 'none' && missing.some(id => peers.get(id)?.isOnline))
      return t(
        'The rumor has died out, and {informed} of {total} peers know it. Each of them pushed it only once, and no push reached {names}.',
        { ...values, informed: spread.holders.size, total: peers.members.length },
      )
    return missing.some(id => peers.get(id)?.isOnline)
      ? t(
          'No push has reached {names}. Anti-entropy will fill the gap: peers regularly compare what they know.',
          values,
        )
      : t(
          '{names} {count, plural, one {is} other {are}} offline and missed the rumor. Each peer pushes it only once, so no more pushes will come.',
          values,
        )
  }
  if (peersThatAre(picture, 'silent').length > 0) return silenceCaption(scene)
  const repair = news.findLast(({ via }) => via === 'anti-entropy')
  if (repair !== undefined) return repairCaption(repair, spread, scene)
  const firsts = arrivals.filter(({ index }) => index === 0)
  if (firsts.length === 0 || news.length < arrivals.length) return t('Every peer knows the newest rumor.')
  const values = { hops: firsts.at(-1)!.hop, count: peers.members.length, duplicates: arrivals.length - firsts.length }
  return isGossipsub
    ? t(
        'After {hops, plural, one {one hop} other {# hops}}, all {count} peers know. Gossipsub forwards only along the bold mesh links, which cost {duplicates, plural, one {# duplicate} other {# duplicates}}.',
        values,
      )
    : t(
        'After {hops, plural, one {one hop} other {# hops}}, all {count} peers know. Each peer pushes the rumor to random peers, so {duplicates, plural, one {# copy was a duplicate} other {# copies were duplicates}}.',
        values,
      )
}

function repairCaption({ from, to }: Arrival, { steps }: Spread, { t, peers }: CardContext): string {
  const values = { name: peers.nameOf(to), source: peers.nameOf(from) }
  const wasPushedTo = steps.flat().some(arrival => arrival.to === to && arrival.wave === 0)
  return wasPushedTo
    ? t(
        '{name} got the rumor from {source} by anti-entropy just before a push arrived: peers regularly compare what they know.',
        values,
      )
    : t(
        '{name} missed the pushes, and got the rumor from {source} by anti-entropy: peers regularly compare what they know.',
        values,
      )
}
