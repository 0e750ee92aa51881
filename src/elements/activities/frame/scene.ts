// What cards, overviews and captions are drawn from. None of it refers to an element, so a class can supply it too.

import type { nothing, TemplateResult } from 'lit'
import { abbreviateName } from '../../../diagrams/model/node-names.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { SwarmMember } from '../../../services/page/swarm-members.ts'

export type Content = TemplateResult | string | typeof nothing

/** An overview names this many peers at most, and aggregates a larger swarm. */
export const namedPeersMax = 12
/** A longer list of names would not fit a caption. */
const listedNamesMax = 3
/** Keeps “Puma42’s tab” about as short as “another tab”. */
const hostLengthMax = 6

/** The peers that take part in an activity, and what to call them. */
export class PeerDirectory {
  /** The visitor comes first. */
  readonly members: readonly SwarmMember[]
  readonly #t: Translator
  readonly #knownNameOf: (id: PeerId) => string | undefined

  /** `knownNameOf` also names peers that have left. */
  constructor(members: readonly SwarmMember[], t: Translator, knownNameOf: (id: PeerId) => string | undefined) {
    this.members = members
    this.#t = t
    this.#knownNameOf = knownNameOf
  }

  /** Undefined once the peer has left. */
  get(id: PeerId): SwarmMember | undefined {
    return this.members.find(member => member.id === id)
  }

  isYou(id: PeerId): boolean {
    return this.get(id)?.place === 'you'
  }

  /** For drawings and controls, where the visitor is "You". */
  labelOf(id: PeerId): string {
    return this.isYou(id) ? this.#t('You') : this.#ownName(id)
  }

  /** For sentences. The visitor is "Elk (you)", which takes the third person in every language. */
  nameOf(id: PeerId): string {
    const name = this.#ownName(id)
    return this.isYou(id) ? this.#t('{name} (you)', { name }) : name
  }

  /** "Fox and Owl", or "Fox, Owl, and 5 others". */
  listOf(ids: readonly PeerId[]): string {
    const t = this.#t
    const named = ids.length <= listedNamesMax ? ids : ids.slice(0, listedNamesMax - 1)
    const count = ids.length - named.length
    const others = count === 0 ? [] : [t('{count, plural, one {# other} other {# others}}', { count })]
    return new Intl.ListFormat(t.language).format([...named.map(id => this.nameOf(id)), ...others])
  }

  /** Where the peer runs, or that it is away. Empty for a peer that is online on this page. */
  noteOf(id: PeerId): string {
    const t = this.#t
    const member = this.get(id)
    if (member === undefined) return t('left', {}, 'peer')
    const { place, isOnline } = member
    if (place === 'you' || place === 'page') return isOnline ? '' : t('offline')
    // A page that is offline itself cannot tell whether the others are.
    if (!isOnline) return this.members.some(other => other.isOnline) ? t('offline') : t('unreachable')
    const host = abbreviateName(member.host, hostLengthMax)
    if (place === 'tab') return host === '' ? t('another tab') : t('{host}’s tab', { host })
    return place === 'device' ? t('another device') : ''
  }

  /** The class that sets `--hue` and `--on-hue` to the peer's color. A peer that has left is gray. */
  hueOf(id: PeerId): string {
    return `hue-${this.get(id)?.color ?? 'none'}`
  }

  #ownName(id: PeerId): string {
    return this.#knownNameOf(id) || this.#t('Guest')
  }
}

export interface CardContext {
  readonly t: Translator
  readonly peers: PeerDirectory
}

export interface Scene<Report> extends CardContext {
  /** Includes the last reports of peers that have left. A newcomer's may still be missing. */
  readonly reports: ReadonlyMap<PeerId, Report>
}

/** What one participant sees and does. */
export interface Card {
  /** The one obvious action. On a phone it comes before the caption, so keep it short and its height constant. */
  readonly main: Content
  readonly details: Content
}

/** The space for an overview, in pixels at normal scale. */
export interface Size {
  readonly width: number
  readonly height: number
}
