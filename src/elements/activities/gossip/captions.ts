// The captions of `<swarm-gossip>`: what to try, what the animation shows, and how far a message got.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { GossipSettings } from '../../../services/gossip/status.ts'
import type { SwarmMember } from '../../../services/page/swarm-members.ts'
import type { Arrival, Spread } from './spread.ts'

export interface CaptionContext {
  readonly t: Translator
  readonly settings: GossipSettings
  readonly members: readonly SwarmMember[]
  listOf(peers: readonly PeerId[]): string
  departuresText(peers: Iterable<PeerId>): string
}

export function introCaption({ t, settings: { router, fanout } }: CaptionContext): string {
  return router === 'gossipsub'
    ? t(
        'This is libp2p’s gossipsub. Each peer keeps about {fanout, plural, one {# mesh link} other {# mesh links}}, drawn in bold, and forwards messages along them. Press Spread to send one.',
        { fanout },
      )
    : t(
        'Press Spread to start a rumor. Each peer that hears it pushes it to {fanout, plural, one {# random peer} other {# random peers}}, whether or not they already have it.',
        { fanout },
      )
}

export function hopCaption(arrivals: readonly Arrival[], { t, listOf }: CaptionContext): string {
  const { via, hop } = arrivals[0]!
  const reached = arrivals.filter(({ index }) => index === 0).map(({ to }) => to)
  const [names, duplicates] = [listOf(reached), arrivals.length - reached.length]
  if (reached.length === 0)
    return t(
      'Hop {hop} reaches nobody new: {duplicates, plural, one {its # copy is a duplicate} other {all # copies are duplicates}}.',
      { hop, duplicates },
    )
  if (via === 'anti-entropy')
    return t('Anti-entropy: two peers compare what they have, and the missing message goes to {names}.', { names })
  return t(
    'Hop {hop} reaches {names}{duplicates, plural, =0 {} one {, and # copy is a duplicate} other {, and # copies are duplicates}}.',
    { hop, names, duplicates },
  )
}

export function resultCaption(text: string, spread: Spread, context: CaptionContext): string {
  const { t, members, settings, listOf } = context
  const repaired = spread.arrivals.filter(({ index, via }) => index === 0 && via === 'anti-entropy').map(({ to }) => to)
  const missing = members.filter(({ id }) => !spread.holders.has(id)).map(({ id }) => id)
  const sentences = [initialSpreadText(text, spread, context)]
  if (repaired.length > 0) sentences.push(t('Anti-entropy delivered it to {names} later.', { names: listOf(repaired) }))
  sentences.push(context.departuresText(spread.holders))
  if (missing.length > 0) {
    const names = listOf(missing)
    const isGossipsub = spread.arrivals[0] ? spread.arrivals[0].via === 'gossipsub' : settings.router === 'gossipsub'
    sentences.push(
      isGossipsub
        ? t('It has not reached {names}, and gossipsub repairs losses for only a few seconds.', { names })
        : t('It has not reached {names} yet. Anti-entropy will deliver it to every peer that is online.', { names }),
    )
  } else if (repaired.length === 0) sentences.push(t('Now take a peer offline and spread another message.'))
  return sentences.filter(Boolean).join(' ')
}

function initialSpreadText(text: string, { author, arrivals }: Spread, { t, members }: CaptionContext): string {
  if (author === null) return t('The newest message is “{text}”.', { text })
  const initial = arrivals.filter(({ wave }) => wave === 0)
  const firsts = initial.filter(({ index }) => index === 0)
  if (firsts.length === 0) return t('“{text}” did not spread when it was sent.', { text })
  const counts = { text, peers: firsts.length, hops: firsts.at(-1)!.hop, duplicates: initial.length - firsts.length }
  const result = t(
    '“{text}” reached {peers, plural, one {# peer} other {# peers}} in {hops, plural, one {# hop} other {# hops}}, with {duplicates, plural, one {# duplicate} other {# duplicates}}.',
    counts,
  )
  if (!shareClock([author, ...initial.map(({ to }) => to)], members)) return result
  const duration = Math.max(1, ...firsts.map(({ sinceAuthorMs }) => sinceAuthorMs))
  // The graph's legend times the slowest copy, which is often a duplicate that arrived after every peer had the message.
  const total = Math.max(...initial.map(({ sinceAuthorMs }) => sinceAuthorMs))
  if (total <= duration) return `${result} ${t('That took {duration} ms.', { duration })}`
  return `${result} ${t('Reaching them took {duration} ms, and the last duplicate arrived after {total} ms.', { duration, total })}`
}

/** The clocks of different devices can be seconds apart, which would make a time between them meaningless. */
export const shareClock = (peers: readonly PeerId[], members: readonly SwarmMember[]): boolean =>
  peers.every(peer => members.some(({ id, place }) => id === peer && place !== 'device' && place !== 'unknown'))
