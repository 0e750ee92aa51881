// Decides which members of a large room are reachable and which have left. Peer sessions probe the neighbors, and the
// member table spreads the resulting suspicions. Each peer times them on its own clock.
//
// A member can vanish together with all of its neighbors, so every peer also watches its successor on the topology's
// ring. That is normally a neighbor, which costs nothing. Any other successor is suspected, and has to refute.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startInterval } from '../../base/async/unthrottled-timers.ts'
import { ringOf } from '../../connections/topology.ts'
import type { Announcement, MemberEntry } from '../messages.ts'
import { type AnnouncementSigner, MemberTable, type MemberTableOptions } from './member-table.ts'

export const checkIntervalMs = 250
/** The time for a refutation to cross a busy room on a fast network. It may wait a second at its author. */
export const suspicionTimeoutMs = 2500
/** A suspicion and its refutation each travel about this many hops in a full room. */
const diameter = 5
/** Counted from the suspicion, which follows about five seconds of silence. */
export const failureTimeoutMs = 40_000
/** How often a successor that is not a neighbor has to show that it is present. It is longer than a dial takes. */
export const successorProbeIntervalMs = 20_000

export interface FailureDetectorOptions extends MemberTableOptions {
  readonly now: () => number
  readonly roundTripMsTo: (neighbor: PeerId) => number | null
  /** A member has joined, changed its profile or refuted a suspicion. */
  readonly announced: (announcement: Announcement, wasSuspected: boolean) => void
  /** Another member suspects this peer. */
  readonly suspected: () => void
  readonly reachabilityChanged: (member: PeerId) => void
  /** Never called for a neighbor, whose peer session decides. */
  readonly left: (member: PeerId) => void
}

interface Member {
  state: 'reachable' | 'unreachable' | 'left'
  /** When we learned of each mark, or Infinity. */
  suspectedMs: number
  departedMs: number
}

export class FailureDetector {
  readonly table: MemberTable
  readonly #options: FailureDetectorOptions
  readonly #members = new Map<PeerId, Member>()
  readonly #stopChecks = startInterval(checkIntervalMs, () => this.#check())
  /** The other members in ring order, starting after this peer. Null when they have changed. */
  #successors: readonly PeerId[] | null = null
  /** The watched successors, each with the time of its next probe. */
  #probes = new Map<PeerId, { readonly dueMs: number; readonly isFirst: boolean }>()
  /** This clock stands still while the page is suspended, because refutations may be waiting in its queue. */
  #clockMs = 0
  #checkedMs: number
  /** Since when no neighbor has answered, or Infinity. */
  #isolatedMs = Infinity
  #hasAdmissionChanged = false

  constructor(options: FailureDetectorOptions, signer: AnnouncementSigner) {
    this.#options = options
    this.#checkedMs = options.now()
    this.table = new MemberTable(options, signer, entry => this.#entryChanged(entry))
  }

  has(peer: PeerId): boolean {
    return (this.#members.get(peer)?.state ?? 'left') !== 'left'
  }

  isReachable(peer: PeerId): boolean {
    return this.#members.get(peer)?.state !== 'unreachable'
  }

  /** Whether any member can be reached only through others. */
  get hasDistantMembers(): boolean {
    for (const [peer, { state }] of this.#members) if (state !== 'left' && !this.table.isNeighbor(peer)) return true
    return false
  }

  /**
   * Lists a member ahead of its announcement, and treats it as suspected until that arrives. Returns false if this
   * session of the member has left.
   */
  expect(peer: PeerId, session: number): boolean {
    if (this.has(peer)) return true
    if (this.table.get(peer)?.announcement.session === session) return false
    this.#list(peer, this.#clockMs)
    return true
  }

  /** A peer that reaches nobody is probably at fault itself, and would make the whole room refute when it returns. */
  suspect(peer: PeerId): void {
    if (this.table.partners.length > 0) this.table.mark(peer, 'suspected')
  }

  /** Stops listing a member that the room has removed. If it is still present, a refutation or digest restores it. */
  drop(peer: PeerId): void {
    const member = this.#members.get(peer)
    if (member === undefined) return
    member.state = 'left'
    member.suspectedMs = Math.min(member.suspectedMs, this.#clockMs)
    if (this.table.get(peer)?.status === 'alive') this.table.forget(peer)
  }

  /** Call this when `admits` may have changed its answers. */
  admissionChanged(): void {
    this.#hasAdmissionChanged = true
  }

  close(): void {
    this.#stopChecks()
    this.table.close()
  }

  #entryChanged({ announcement, status }: MemberEntry): void {
    const peer = announcement.member
    const member = this.#members.get(peer)
    if (peer === this.#options.self) {
      if (status !== 'alive') this.#options.suspected()
    } else if (status === 'alive') {
      this.#list(peer, Infinity)
      this.#options.announced(announcement, member?.suspectedMs !== Infinity)
      if (member?.state === 'unreachable') this.#options.reachabilityChanged(peer)
    } else if (member !== undefined) {
      member.suspectedMs = Math.min(member.suspectedMs, this.#clockMs)
      member.departedMs = status === 'departed' ? Math.min(member.departedMs, this.#clockMs) : Infinity
    }
  }

  #list(peer: PeerId, suspectedMs: number): void {
    if (!this.#members.has(peer)) this.#successors = null
    this.#members.set(peer, { state: 'reachable', suspectedMs, departedMs: Infinity })
  }

  #check(): void {
    const nowMs = this.#options.now()
    this.#clockMs += Math.min(nowMs - this.#checkedMs, 4 * checkIntervalMs)
    this.#checkedMs = nowMs
    if (this.#hasAdmissionChanged) this.#enforceAdmission()
    const { partners } = this.table
    this.#isolatedMs = partners.length > 0 ? Infinity : Math.min(this.#isolatedMs, this.#clockMs)
    const overdueMs = this.#clockMs - this.#refutationTimeoutMs(partners)
    for (const [peer, member] of this.#members) {
      const silentMs = Math.min(member.suspectedMs, this.#isolatedMs)
      if (silentMs === Infinity && member.state === 'unreachable') this.#setState(peer, member, 'reachable')
      if (silentMs > overdueMs) continue
      if (this.table.isNeighbor(peer)) this.#setState(peer, member, 'unreachable')
      else if (this.#clockMs - silentMs >= failureTimeoutMs) this.#remove(peer, member)
      else this.#setState(peer, member, member.departedMs <= overdueMs ? 'left' : 'unreachable')
    }
    this.#watchSuccessors(partners)
  }

  #refutationTimeoutMs(partners: readonly PeerId[]): number {
    const roundTripsMs = partners.map(peer => this.#options.roundTripMsTo(peer) ?? 0).sort((a, b) => a - b)
    const medianMs = roundTripsMs[roundTripsMs.length >> 1] ?? 0
    const timeoutMs = (this.table.isVerifying ? 2 : 1) * suspicionTimeoutMs + diameter * medianMs
    return Math.min(timeoutMs, failureTimeoutMs)
  }

  #enforceAdmission(): void {
    this.#hasAdmissionChanged = false
    for (const [peer, member] of this.#members) if (!this.#options.admits(peer)) this.#remove(peer, member)
    this.table.admissionChanged()
  }

  #setState(peer: PeerId, member: Member, state: Member['state']): void {
    if (member.state === state || member.state === 'left') return
    member.state = state
    if (state !== 'left') this.#options.reachabilityChanged(peer)
    else if (!this.table.isNeighbor(peer)) this.#options.left(peer)
  }

  #remove(peer: PeerId, member: Member): void {
    this.#members.delete(peer)
    this.#successors = null
    if (this.table.get(peer)?.status === 'alive') this.table.forget(peer)
    this.#setState(peer, member, 'left')
  }

  /** After a run of n failed successors, the next n² are probed at once, which covers a whole room in a few rounds. */
  #watchSuccessors(partners: readonly PeerId[]): void {
    const before = this.#probes
    this.#probes = new Map()
    this.#successors ??= this.#findSuccessors()
    let failedCount = 0
    for (const peer of this.#successors) {
      if (partners.includes(peer) || this.#probes.size >= Math.max(1, failedCount ** 2)) return
      if (this.#members.get(peer)!.state !== 'reachable') {
        if (this.#probes.size === 0) failedCount++
        continue
      }
      const dueMs = this.#clockMs + successorProbeIntervalMs
      const probe = before.get(peer) ?? { dueMs, isFirst: true }
      const isDue = probe.dueMs <= this.#clockMs || (probe.isFirst && failedCount > 0)
      this.#probes.set(peer, isDue ? { dueMs, isFirst: false } : probe)
      if (isDue) this.suspect(peer)
    }
  }

  #findSuccessors(): PeerId[] {
    const ring = ringOf([this.#options.self, ...this.#members.keys()]).map(({ peer }) => peer)
    const at = ring.indexOf(this.#options.self)
    return [...ring.slice(at + 1), ...ring.slice(0, at)]
  }
}
