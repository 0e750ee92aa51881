// The captions of the gossip activity: what to try, what the replay shows, and how far a rumor got.

import type { GossipSettings } from '../../../services/activities/gossip/report.ts'
import type { CardContext } from '../frame/scene.ts'
import type { Arrival, Spread } from './spread.ts'

export interface CaptionContext extends CardContext {
  readonly settings: GossipSettings
}

export function introCaption({ t, settings: { router, fanout } }: CaptionContext): string {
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

/** `step` is zero while the rumor is still with its author. */
export function replayCaption({ author, steps }: Spread, step: number, { t, peers }: CaptionContext): string {
  if (step === 0 || steps[step - 1] === undefined) {
    if (author === null) return t('A rumor is spreading.')
    return peers.isYou(author) ? t('You start a rumor.') : t('{name} starts a rumor.', { name: peers.nameOf(author) })
  }
  const arrivals = steps[step - 1]!
  const { wave, hop } = arrivals[0]!
  if (wave > 0)
    return repairCaption(steps.flat().findLast(arrival => arrival.wave === wave && arrival.via === 'anti-entropy')!, {
      t,
      peers,
    })
  const reached = arrivals.filter(({ index }) => index === 0).map(({ to }) => to)
  const [names, duplicates] = [peers.listOf(reached), arrivals.length - reached.length]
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

export function resultCaption(spread: Spread, context: CaptionContext): string {
  const { t, peers, settings } = context
  const arrivals = spread.steps.flat()
  const isGossipsub = arrivals[0] ? arrivals[0].via === 'gossipsub' : settings.router === 'gossipsub'
  const missing = peers.members.filter(({ id }) => !spread.holders.has(id))
  if (missing.length > 0) {
    const values = { names: peers.listOf(missing.map(({ id }) => id)), count: missing.length }
    if (spread.author !== null && peers.get(spread.author)?.isOnline === false && arrivals.length === 0)
      return t('{name} is offline, so the rumor cannot spread yet.', { name: peers.nameOf(spread.author) })
    if (isGossipsub)
      return t('The rumor has not reached {names}. Gossipsub repairs such losses for only a few seconds.', values)
    return missing.some(({ isOnline }) => isOnline)
      ? t(
          'No push has reached {names}. Anti-entropy will fill the gap: peers regularly compare what they know.',
          values,
        )
      : t(
          '{names} {count, plural, one {is} other {are}} offline and missed the rumor. Each peer pushes it only once, so no more pushes will come.',
          values,
        )
  }
  const repair = arrivals.findLast(({ index, via }) => index === 0 && via === 'anti-entropy')
  if (repair !== undefined) return repairCaption(repair, context)
  const firsts = arrivals.filter(({ index }) => index === 0)
  if (firsts.length === 0) return t('Every peer knows the newest rumor.')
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

const repairCaption = ({ from, to }: Arrival, { t, peers }: CardContext): string =>
  t(
    '{name} missed the pushes, and got the rumor from {source} by anti-entropy: peers regularly compare what they know.',
    {
      name: peers.nameOf(to),
      source: peers.nameOf(from),
    },
  )
