// The replicated member list of a large room, as in SWIM (Das, Gupta and Motivala, 2002, §4.1 and §4.2). Each member
// signs an announcement of itself. Any member may mark that announcement as suspected or departed, and only its author
// can refute the mark, by signing a higher incarnation.
//
// Neighbors pass on changes, send each other a snapshot when they connect, and compare digests to repair the rest. A
// peer forwards every suspicion that it adopts, so a member cannot hide a false one from its victim.
//
// Newcomers are passed on to one neighbor at a time. Most neighbors have heard of one by their turn, or get several in one
// message, so a crowd's arrival costs each member a few messages a second rather than eight per newcomer.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startInterval, startTimeout } from '../../base/async/unthrottled-timers.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import { setAsLatest } from '../../base/limits/least-recently-used.ts'
import { Throttle } from '../../base/limits/throttle.ts'
import { TimeSlice } from '../../base/limits/time-slice.ts'
import { hashOf } from '../../connections/topology.ts'
import { fullMeshNeighborsMax } from '../../transport/network-adapter.ts'
import {
  type Announcement,
  type MemberEntry,
  type MembershipMessage,
  memberEntriesMax,
  memberEntriesPerMessage,
} from '../messages.ts'

export const digestIntervalMs = 5000
/** A suspected member refutes at once, and then at most this often. */
export const refutationIntervalMs = 1000
/** After a quiet period a change is sent at once. Those that follow within this time leave together. */
const batchIntervalMs = 30
/** The neighbors' turns start one batch apart, and slow down while there are newcomers to pass on. */
const turnBackoff = { factor: 1.25, maxMs: 200 } as const

const statusRanks = { alive: 0, suspected: 1, departed: 2 } as const

export interface AnnouncementSigner {
  sign(announcement: Announcement): Uint8Array | Promise<Uint8Array>
  verify(announcement: Announcement, signature: Uint8Array): boolean | Promise<boolean>
}

export interface MemberTableOptions {
  readonly self: PeerId
  readonly ownAnnouncement: () => Omit<Announcement, 'member' | 'incarnation'>
  readonly send: (to: PeerId, message: MembershipMessage) => Promise<void> | undefined
  /** Whether a neighbor answers. */
  readonly isReachable: (neighbor: PeerId) => boolean
  /** Whether the peer may be listed. Anyone can sign with a new key, so other announcements are ignored. */
  readonly admits: (member: PeerId) => boolean
  /** Charges an announcement to its author, and decides whether it is kept and forwarded. */
  readonly accepts: (author: PeerId, length: number) => boolean
}

/** Both queues hold one item per member, so a slow or unreachable neighbor takes bounded memory. */
class Link {
  readonly toSend = new Set<PeerId>()
  readonly toVerify = new Map<PeerId, MemberEntry>()
  /** False until the neighbor has sent us a message. An audience, for one, never does. */
  takesPart = false
  /** Whether `toSend` leaves with the next batch, instead of waiting for this neighbor's turn. */
  isDue = false
  isSending = false
  /** The last member whose entry we ignored, perhaps because it arrived before we discovered that member. */
  ignored: PeerId | null = null
}

export class MemberTable {
  readonly #options: MemberTableOptions
  readonly #signer: AnnouncementSigner
  readonly #changed: (entry: MemberEntry) => void
  /** The entries of former members stay, or a stale copy would bring them back. */
  readonly #entries = new Map<PeerId, MemberEntry & { readonly hash: number }>()
  readonly #links = new Map<PeerId, Link>()
  readonly #linksToVerify = new Set<Link>()
  readonly #timeSlice = new TimeSlice()
  readonly #flushSoon = this.#throttled(batchIntervalMs, () => this.#flush())
  readonly #refute = this.#throttled(refutationIntervalMs, () => this.announce())
  readonly #stopDigests = startInterval(digestIntervalMs, () => this.#sendDigest())
  #cancelNextTurn: (() => void) | null = null
  #digestCount = randomInteger(16)
  #incarnation = 0
  #isClosed = false

  constructor(options: MemberTableOptions, signer: AnnouncementSigner, changed: (entry: MemberEntry) => void) {
    this.#options = options
    this.#signer = signer
    this.#changed = changed
    this.announce()
  }

  get(member: PeerId): MemberEntry | undefined {
    return this.#entries.get(member)
  }

  /** The neighbors that currently exchange changes with us. */
  get partners(): PeerId[] {
    return [...this.#links.keys()].filter(peer => this.#links.get(peer)!.takesPart && this.#options.isReachable(peer))
  }

  get isVerifying(): boolean {
    return this.#linksToVerify.size > 0
  }

  isNeighbor(peer: PeerId): boolean {
    return this.#links.has(peer)
  }

  /** Signs and spreads this peer's current profile. */
  readonly announce = this.#throttled(batchIntervalMs, () => void this.#sign())

  mark(member: PeerId, status: 'suspected' | 'departed'): void {
    const held = this.#entries.get(member)
    if (held !== undefined && compare({ ...held, status }, held) > 0) this.#set({ ...held, status })
    // What a neighbor announced just before it left must not count as a refutation.
    const queue = this.#links.get(member)?.toVerify
    if (queue?.has(member)) queue.set(member, { ...queue.get(member)!, status })
  }

  /** Drops an entry on this peer only. A later snapshot or digest can restore it. */
  forget(member: PeerId): void {
    this.#entries.delete(member)
  }

  /** Call this again when the neighbor has lost its connection state. */
  connected(peer: PeerId): void {
    this.#links.set(peer, new Link())
    this.#sendSummary(peer, true)
  }

  /** Catches up with a neighbor that was unreachable. */
  resumed(peer: PeerId): void {
    if (this.#links.has(peer)) this.#sendSummary(peer, true)
  }

  disconnected(peer: PeerId): void {
    this.#links.delete(peer)
  }

  /** Call this when `admits` may have changed its answers. */
  admissionChanged(): void {
    for (const [peer, link] of this.#links) {
      link.takesPart &&= this.#options.admits(peer)
      if (link.ignored === null || !this.#options.admits(link.ignored)) continue
      link.ignored = null
      this.#sendSummary(peer, false)
    }
  }

  receive(from: PeerId, message: MembershipMessage): void {
    const link = this.#links.get(from)
    if (link === undefined) return
    link.takesPart = true
    switch (message.type) {
      case 'digest':
        if (message.digest !== this.#digest()) this.#sendSummary(from, false)
        return
      case 'summary': {
        if (message.expectsReply) this.#sendSummary(from, false)
        const known = new Set(message.hashes)
        for (const { announcement, hash } of this.#alive()) if (!known.has(hash)) link.toSend.add(announcement.member)
        return this.#sendSoon([link])
      }
      case 'entries':
        for (const entry of message.entries) {
          const { member } = entry.announcement
          if (member === this.#options.self || this.#options.admits(member)) link.toVerify.set(member, entry)
          else link.ignored = member
        }
        return void this.#verifyAll(link)
    }
  }

  close(): void {
    this.#isClosed = true
    this.#stopDigests()
    this.#cancelNextTurn?.()
  }

  #throttled(intervalMs: number, action: () => void): () => void {
    const throttle = new Throttle<null, true>(intervalMs, () => this.#isClosed || action())
    return () => throttle.receive(null, true)
  }

  /** Incarnations follow the clock, so a member that reloads usually starts above its earlier ones. */
  async #sign(): Promise<void> {
    this.#incarnation = Math.max(Date.now(), this.#incarnation + 1)
    const { self: member, ownAnnouncement } = this.#options
    const announcement = { ...ownAnnouncement(), member, incarnation: this.#incarnation }
    const entry = { announcement, signature: await this.#signer.sign(announcement), status: 'alive' } as const
    if (compare(entry, this.#entries.get(member)) > 0) this.#set(entry)
  }

  /** Links take turns, one entry at a time, so that the copies from other neighbors need no second verification. */
  async #verifyAll(added: Link): Promise<void> {
    const isRunning = this.isVerifying
    this.#linksToVerify.add(added)
    if (isRunning) return
    for (const link of this.#linksToVerify) {
      const [entry] = link.toVerify.values()
      if (entry !== undefined) {
        const { member } = entry.announcement
        const isAuthentic = this.#needsVerification(entry) ? await this.#verify(entry) : true
        if (this.#isClosed) return
        const latest = link.toVerify.get(member)!
        const isReplaced = latest.announcement !== entry.announcement
        link.toVerify.delete(member)
        if (isReplaced) link.toVerify.set(member, latest)
        if (isAuthentic) this.#merge(isReplaced ? entry : latest, link)
      }
      this.#linksToVerify.delete(link)
      if (link.toVerify.size > 0) this.#linksToVerify.add(link)
    }
  }

  /** `#merge` keeps an announcement only if its incarnation is new. */
  #needsVerification({ announcement: { member, incarnation } }: MemberEntry): boolean {
    return incarnation > (this.#entries.get(member)?.announcement.incarnation ?? -1)
  }

  async #verify({ announcement, signature }: MemberEntry): Promise<boolean> {
    await this.#timeSlice.pause
    const startMs = performance.now()
    const isAuthentic = await this.#signer.verify(announcement, signature)
    this.#timeSlice.spend(performance.now() - startMs)
    return isAuthentic
  }

  #merge(entry: MemberEntry, from: Link): void {
    const { member, incarnation, presence } = entry.announcement
    const held = this.#entries.get(member)
    const order = compare(entry, held)
    if (order < 0) {
      // Snapshots list only the living, so this is how a neighbor learns of a suspicion that it has missed.
      if (held!.status === 'alive') return
      from.toSend.add(member)
      this.#sendSoon([from])
    } else if (member === this.#options.self) this.#refuteIfNeeded(entry, held)
    else if (order === 0) from.toSend.delete(member)
    else if (incarnation === held?.announcement.incarnation) this.#set({ ...held, status: entry.status }, from)
    else if (this.#options.accepts(member, presence.length)) this.#set(entry, from)
  }

  /** An announcement from before a reload needs a refutation too, if the clock was ahead then. */
  #refuteIfNeeded(entry: MemberEntry, held: MemberEntry | undefined): void {
    const { session, incarnation } = entry.announcement
    if (incarnation < this.#incarnation || (entry.status === 'alive' && session === held?.announcement.session)) return
    this.#incarnation = incarnation
    this.#changed({ ...entry, status: 'suspected' })
    this.#refute()
  }

  #set(entry: MemberEntry, from?: Link): void {
    const { member, session, incarnation } = entry.announcement
    const isNewcomer = from !== undefined && entry.status === 'alive' && !this.#entries.has(member)
    const hashed = { ...entry, hash: hashOf(`${member} ${session} ${incarnation}`) }
    setAsLatest(this.#entries, member, hashed, memberEntriesMax, other => this.#entries.get(other)!.status === 'alive')
    const links = this.partners.map(peer => this.#links.get(peer)!).filter(link => link !== from)
    // A room's owner is connected to everyone, and would otherwise send each change hundreds of times.
    const start = links.length > fullMeshNeighborsMax ? randomInteger(16) % links.length : 0
    const chosen = [...links.slice(start), ...links.slice(0, start)].slice(0, fullMeshNeighborsMax)
    for (const { toSend } of chosen) toSend.add(member)
    if (!isNewcomer) this.#sendSoon(chosen)
    else if (this.#cancelNextTurn === null) this.#takeTurn(batchIntervalMs)
    this.#changed(entry)
  }

  /** Serves the neighbor that lacks the most entries. */
  #takeTurn(intervalMs: number): void {
    this.#cancelNextTurn = null
    const [next] = [...this.#links]
      .filter(([peer, link]) => link.toSend.size > 0 && !link.isDue && this.#options.isReachable(peer))
      .map(([, link]) => link)
      .sort((one, other) => other.toSend.size - one.toSend.size)
    if (next === undefined) return
    const nextIntervalMs = Math.min(turnBackoff.factor * intervalMs, turnBackoff.maxMs)
    this.#cancelNextTurn = startTimeout(intervalMs, () => this.#takeTurn(nextIntervalMs))
    this.#sendSoon([next])
  }

  #sendSoon(links: readonly Link[]): void {
    for (const link of links) link.isDue = true
    this.#flushSoon()
  }

  #flush(): void {
    for (const [peer, link] of this.#links) {
      link.isDue &&= link.toSend.size > 0
      if (!link.isDue || link.isSending || !this.#options.isReachable(peer)) continue
      const members = [...link.toSend].slice(0, memberEntriesPerMessage)
      for (const member of members) link.toSend.delete(member)
      link.isDue = link.toSend.size > 0
      const entries = members.flatMap(member => this.#entries.get(member) ?? [])
      link.isSending = true
      void Promise.resolve(this.#options.send(peer, { type: 'entries', entries })).then(() => {
        link.isSending = false
        if (link.isDue) this.#flushSoon()
      })
    }
  }

  #alive() {
    return [...this.#entries.values()].filter(({ status }) => status === 'alive')
  }

  #digest(): number {
    return this.#alive().reduce((digest, { hash }) => (digest ^ hash) >>> 0, 0)
  }

  #sendDigest(): void {
    const { admits, isReachable, send } = this.#options
    const peers = [...this.#links.keys()].filter(peer => admits(peer) && isReachable(peer))
    const peer = peers[this.#digestCount++ % peers.length]
    if (peer !== undefined) void send(peer, { type: 'digest', digest: this.#digest() })
  }

  #sendSummary(to: PeerId, expectsReply: boolean): void {
    void this.#options.send(to, { type: 'summary', hashes: this.#alive().map(({ hash }) => hash), expectsReply })
  }
}

/** Positive if the first entry supersedes the second. */
function compare(one: MemberEntry, other: MemberEntry | undefined): number {
  if (other === undefined) return 1
  const order = one.announcement.incarnation - other.announcement.incarnation
  return order || statusRanks[one.status] - statusRanks[other.status]
}
