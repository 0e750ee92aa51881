// What cards, overviews and captions are drawn from. None of it refers to an element, so a class can supply it too.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { SwarmMember } from '../page/swarm-members.ts'
import { windowTitle } from '../page/windows.ts'

/** An overview names this many peers at most, and aggregates a larger swarm. */
export const namedPeersMax = 12
/** A longer list of names would not fit a caption. */
const listedNamesMax = 3

export interface DirectoryFaults {
  /** The members that are listed as not online only because a partition separates them from the first side. */
  readonly partitioned: readonly PeerId[]
  isCut(one: PeerId, other: PeerId): boolean
}

const noFaults: DirectoryFaults = { partitioned: [], isCut: () => false }

/** The peers that take part in an activity, and what to call them. */
export class PeerDirectory {
  /** In the same order on every page, as far as the pages know the same members. */
  readonly members: readonly SwarmMember[]
  readonly #t: Translator
  readonly #knownNameOf: (id: PeerId) => string | undefined
  readonly #faults: DirectoryFaults

  /** `knownNameOf` also names peers that have left. */
  constructor(
    members: readonly SwarmMember[],
    t: Translator,
    knownNameOf: (id: PeerId) => string | undefined,
    faults = noFaults,
  ) {
    this.members = members
    this.#t = t
    this.#knownNameOf = knownNameOf
    this.#faults = faults
  }

  /** Undefined once the peer has left. */
  get(id: PeerId): SwarmMember | undefined {
    return this.members.find(member => member.id === id)
  }

  isYou(id: PeerId): boolean {
    return this.get(id)?.place === 'you'
  }

  /** Whether the peer runs on this page. */
  isLocal(id: PeerId): boolean {
    return this.isYou(id) || this.get(id)?.place === 'page'
  }

  /** Whether an injected fault stops the messages between two peers. */
  isCut(one: PeerId, other: PeerId): boolean {
    return this.#faults.isCut(one, other)
  }

  /** Whether only a partition keeps the peer from being online. */
  isPartitioned(id: PeerId): boolean {
    return this.#faults.partitioned.includes(id)
  }

  /** A peer has one name, in every sentence and drawing and on every page. */
  nameOf(id: PeerId): string {
    return this.#knownNameOf(id) || this.#t('Guest')
  }

  /** "Fox and Owl", or "Fox, Owl, and 5 others". */
  listOf(ids: readonly PeerId[], namesMax = listedNamesMax): string {
    const t = this.#t
    const named = ids.length <= namesMax ? ids : ids.slice(0, namesMax - 1)
    const count = ids.length - named.length
    const others = count === 0 ? [] : [t('{count, plural, one {# other} other {# others}}', { count })]
    return new Intl.ListFormat(t.language).format([...named.map(id => this.nameOf(id)), ...others])
  }

  /** Where the peer runs, or that it is away. Empty for a stand-in that is online on this page. */
  noteOf(id: PeerId): string {
    const t = this.#t
    const member = this.get(id)
    if (member === undefined) return t('left', {}, 'peer')
    const { place, window, isOnline } = member
    if (member.isMoving) return t('moving')
    if (this.#faults.partitioned.includes(id)) return t('partitioned')
    // A page that is offline itself cannot tell whether the others are.
    if (!isOnline)
      return this.isLocal(id) || this.members.some(other => other.isOnline) ? t('offline') : t('unreachable')
    if (place === 'you') return t('you')
    return window === null || window.place === 'here' ? '' : windowTitle(window, t)
  }

  /** Whether this is the visitor's peer, and a fault has taken the place of its note. A drawing then outlines it. */
  isYouCutOff(id: PeerId): boolean {
    return this.isYou(id) && (!this.get(id)?.isOnline || this.#faults.partitioned.includes(id))
  }

  /** The class that sets `--hue` and `--on-hue` to the peer's color. A peer that has left is gray. */
  hueOf(id: PeerId): string {
    return `hue-${this.get(id)?.color ?? 'none'}`
  }
}

export interface CardContext {
  readonly t: Translator
  readonly peers: PeerDirectory
}

export interface Scene<Report> extends CardContext {
  /** Includes the last reports of peers that have left. A newcomer's may still be missing. */
  readonly reports: ReadonlyMap<PeerId, Report>
  /** The first report that this page saw from each peer. Whatever it contains happened before the page was watching. */
  readonly firstReports: ReadonlyMap<PeerId, Report>
  /** The members that have sent no report yet. A caption must not claim anything about them. */
  readonly silent: readonly PeerId[]
  /** The reader sees only the diagram and the caption, so neither may mention a control. */
  readonly isFigure?: boolean
}

/** Whether something that a peer did is news, because its first report did not show it yet. This needs no common clock. */
export function hasWitnessed<Report>(scene: Scene<Report>, peer: PeerId, shows: (report: Report) => boolean): boolean {
  const first = scene.firstReports.get(peer)
  return first !== undefined && !shows(first)
}

export const silenceCaption = ({ t, peers, silent }: Scene<unknown>): string =>
  t('Waiting to hear from {names}.', { names: peers.listOf(silent) })
