// `room.roster`: the members of a room that has an owner, and the owner's controls.

import type { PeerId } from '../../../engine/core/ids.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { controlCharacters } from '../../base/encoding/control-characters.ts'
import type { Validator } from '../../base/encoding/validator.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import type { RecordStore } from '../records/store.ts'
import type { AdmissionGate } from './admission-gate.ts'
import { OwnerRecord } from './owner-record.ts'
import {
  type Admission,
  emptyRoster,
  type MemberChange,
  membersIn,
  ownerRole,
  type RosterMember,
  type RosterState,
  removedIn,
  type Standing,
  withMember,
  withRemoval,
  withRemovalsUndone,
} from './roster-state.ts'

/** If the owner has two tabs, the later one acts for it. The other one takes over when that has been unreachable this long. */
export const takeoverMs = 5000
/** Newcomers that arrive within this time are listed in one version of the roster. */
const listingDelayMs = 250
/** Every version is signed, saved and backed up in full, so a long roster is updated less often. */
const listingDelayMsPerMember = 15

/** By this time after its first link opens, a recovered owner has received the roster that members hold. */
const recoveryMs = 1000

type Decision = (list: RosterState, version: number) => RosterState

/** The member list of a room that has an owner, along with the owner's controls. It is available as `room.roster`. */
export class Roster {
  readonly #gate: AdmissionGate
  readonly #store: RecordStore
  /**
   * A tab without a saved roster cannot tell a new room from one that it is recovering. Until it has met someone, its
   * decisions yield to any existing roster, and are then applied again on top of that. Null afterward.
   */
  #provisional: Decision[] | null = null
  #cancelRecovery: (() => void) | null = null
  #cancelListing: (() => void) | null = null
  #cancelTakeover: (() => void) | null = null

  /** @internal */
  constructor(gate: AdmissionGate, store: RecordStore) {
    this.#gate = gate
    this.#store = store
    if (!gate.isOwner) return
    if (gate.list.version === 0) this.#provisional = []
    gate.ownerTab.publish(gate.self)
    this.#listPresent()
    gate.events.on('change', () => this.#maintain())
    gate.events.on('close', () => {
      this.#cancelRecovery?.()
      this.#cancelListing?.()
      this.#cancelTakeover?.()
    })
  }

  /** Whether this peer joined with the owner's key. If it did not, methods that change the roster throw `NotOwnerError`. */
  get isOwner(): boolean {
    return this.#gate.isOwner
  }

  /** The peer that last acted for the owner. It may have left, so check `room.peers`. */
  get owner(): PeerId | null {
    return this.#gate.owner ?? null
  }

  /** This peer's status in the room, or null until it has heard from the owner or a member. */
  get standing(): Standing | null {
    return this.#gate.ownVerdict?.standing ?? null
  }

  /** How the room treats newcomers. It is null for the audience and for peers that have not been admitted. */
  get admission(): Admission | null {
    return this.#gate.list.value?.admission ?? null
  }

  /** All listed members, including those that are offline. */
  get members(): readonly RosterMember[] {
    return membersIn(this.#list)
  }

  /** The peers that the owner has removed. */
  get removed(): readonly PeerId[] {
    return removedIn(this.#list)
  }

  /** The peers that are waiting to be admitted. Only the owner's active tab sees them. */
  get waiting(): readonly { readonly id: PeerId; readonly name: string }[] {
    return this.#gate
      .greetedNames()
      .filter(([id]) => this.owner === this.#gate.self && this.#gate.verdictOn(id)?.standing === 'waiting')
      .map(([id, name]) => ({ id, name: name.replace(controlCharacters, '') }))
  }

  /** Returns a peer's role, or null if it has none. A member of the audience knows only its own role. */
  roleOf(id: PeerId): string | null {
    return (id === this.#gate.self ? this.#gate.ownVerdict : this.#gate.verdictOn(id))?.role ?? null
  }

  /** Calls the listener whenever the roster or this peer's standing may have changed. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    return this.#gate.events.on('change', listener)
  }

  /** Opens a record that only the owner can write. */
  record<Value, Input = Value>(topic: string, schema: Validator<Value, Input>): OwnerRecord<Value, Input> {
    return new OwnerRecord(this.#store, topic, schema, this.isOwner)
  }

  /** Admits a peer, even if it is listed in `removed`. Use `isAudience` to move a member into or out of the audience. */
  admit(id: PeerId, options: { readonly isAudience?: boolean } = {}): void {
    const { isAudience } = options
    const seen = this.#list
    const change = { id, isAdmitted: true, ...(isAudience !== undefined && { isAudience }) }
    this.#change(id, (list, version) => this.#withMember(withRemovalsUndone(list, id, seen), change, version))
  }

  /**
   * Reassigns all members in a single update. Those for which `isAudience` returns true join the audience, and the rest
   * become full members. The owner's tabs are always full members.
   */
  setAudience(isAudience: (id: PeerId) => boolean): void {
    const moves = (member: RosterMember) => member.role !== ownerRole && member.isAudience !== isAudience(member.id)
    const moved = new Map(this.#withPresent().members.flatMap(one => (moves(one) ? [[one.id, !one.isAudience]] : [])))
    if (moved.size === 0) return
    this.#change(null, (list, audienceVersion) => ({
      ...list,
      members: list.members.map(member =>
        moved.has(member.id) ? { ...member, isAudience: moved.get(member.id)!, audienceVersion } : member,
      ),
    }))
  }

  /**
   * Splits the room. Members of different groups do not connect to each other or receive each other's records. A member
   * that is in no group, such as the owner, still connects to everyone. An empty list reunites the room.
   */
  setGroups(groups: readonly (readonly PeerId[])[]): void {
    if (!deepEqual(groups, this.#list.groups))
      this.#change(null, (list, groupsVersion) => ({ ...list, groups, groupsVersion }))
  }

  /** Makes this the owner's active tab, to which the audience connects. Use it when the owner has several tabs open. */
  takeOver(): void {
    this.#gate.ownerTab.publish(this.#gate.self)
  }

  /** Disconnects a peer from everyone and keeps it out. An open room switches to `ask`. */
  remove(id: PeerId): void {
    const removal = { id, version: this.#timestamp(), nonce: randomInteger(32), isUndone: false }
    this.#change(id, list => withRemoval(list, removal))
  }

  /** Sets or clears a member's role. A role is a label of up to 32 bytes whose meaning your app defines. */
  setRole(id: PeerId, role: string | null): void {
    if (role === ownerRole) throw new RangeError(`role: "${ownerRole}" is reserved for tabs that have the owner's key`)
    if (!this.#withPresent().members.some(member => member.id === id))
      throw new RangeError(`${id} is not listed; admit it first`)
    this.#change(id, (list, version) => this.#withMember(list, { id, role }, version))
  }

  /** Sets how the room treats newcomers. Existing members stay in the room and can still reconnect. */
  setAdmission(admission: Admission, { newcomersAreAudience = this.#list.newcomersAreAudience } = {}): void {
    this.#change(null, (list, admissionVersion) => ({ ...list, admission, newcomersAreAudience, admissionVersion }))
  }

  /** Whether the roster calls for a link to this peer, and there is none. @internal */
  isMissing(id: PeerId): boolean {
    return this.#gate.isMissing(id)
  }

  /** @internal */
  nameChanged(name: string): void {
    this.#gate.setName(name)
  }

  get #list(): RosterState {
    return this.#gate.list.value ?? emptyRoster
  }

  #change(subject: PeerId | null, decision: Decision): void {
    if (this.isOwner && subject === this.#gate.self) throw new RangeError("The owner's own entry cannot be changed.")
    const version = this.#provisional === null ? this.#timestamp() : this.#nextVersion
    const list = decision(this.#withPresent(), version)
    this.#provisional?.push(decision)
    this.#gate.list.publish(list, version)
  }

  /** Higher by just one, so that it does not outrank a decision made on another device. */
  get #nextVersion(): number {
    return this.#gate.list.version + 1
  }

  /** Outranks every decision that this tab has seen, even if its clock is behind. */
  #timestamp(): number {
    return Math.max(Date.now(), this.#nextVersion)
  }

  #finishRecovery(): void {
    const decisions = this.#provisional ?? []
    this.#provisional = null
    if (decisions.length > 0)
      this.#change(null, (list, version) => decisions.reduce((next, decision) => decision(next, version), list))
  }

  #withMember(list: RosterState, change: MemberChange, version = this.#nextVersion): RosterState {
    return withMember(list, change, version, id => this.#gate.exposedPeers().includes(id))
  }

  /** Everyone who comes in is listed, so that closing the room does not shut them out. */
  #withPresent(): RosterState {
    const { self } = this.#gate
    let list = this.#list
    const isListedAsOwner = list.members.some(({ id, role }) => id === self && role === ownerRole)
    // A removed tab can become the active one only by signing a new claim, which proves that it is the owner.
    if (!isListedAsOwner && this.owner === self) list = withRemovalsUndone(list, self, list)
    if (!isListedAsOwner) list = this.#withMember(list, { id: self, role: ownerRole, isAudience: false })
    const listed = new Set(list.members.map(({ id }) => id))
    for (const id of this.owner === self ? this.#gate.exposedPeers() : [])
      if (!listed.has(id)) list = this.#withMember(list, { id })
    return list
  }

  #listPresent(): void {
    const list = this.#withPresent()
    if (list !== this.#list) this.#gate.list.publish(list, this.#nextVersion)
  }

  #maintain(): void {
    const delayMs = Math.max(listingDelayMs, listingDelayMsPerMember * this.#list.members.length)
    this.#cancelListing ??= startTimeout(delayMs, () => {
      this.#cancelListing = null
      this.#listPresent()
    })
    if (this.#provisional !== null && this.#gate.exposedPeers().length > 0)
      this.#cancelRecovery ??= startTimeout(recoveryMs, () => this.#finishRecovery())
    const { self, ownerTab } = this.#gate
    if (this.owner === self || this.#gate.isReachable(this.owner!)) {
      this.#cancelTakeover?.()
      this.#cancelTakeover = null
    } else this.#cancelTakeover ??= startTimeout(takeoverMs, () => ownerTab.publish(self))
  }
}
