// `room.roster`: the members of a room that has an owner, and the owner's controls.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { startTimeout } from '../async/unthrottled-timers.ts'
import { controlCharacters } from '../encoding/control-characters.ts'
import type { RecordStore } from '../records/store.ts'
import type { AdmissionGate } from './admission-gate.ts'
import {
  type Admission,
  emptyMemberList,
  type MemberList,
  ownerRole,
  type RosterMember,
  type Standing,
  withMember,
  withoutMember,
} from './member-list.ts'
import { OwnerRecord } from './owner-record.ts'

/** If the owner has two tabs, the later one acts for it. The other one takes over when that has been gone this long. */
export const takeoverMs = 5000
/** Newcomers that arrive within this time are listed in one version of the roster. */
const listingDelayMs = 250

export class Roster {
  readonly #gate: AdmissionGate
  readonly #store: RecordStore
  #cancelListing: (() => void) | null = null
  #cancelTakeover: (() => void) | null = null

  /** @internal */
  constructor(gate: AdmissionGate, store: RecordStore) {
    this.#gate = gate
    this.#store = store
    if (!gate.isOwner) return
    gate.ownerTab.publish(gate.self)
    this.#listPresent()
    gate.events.on('change', () => this.#maintain())
    gate.events.on('close', () => {
      this.#cancelListing?.()
      this.#cancelTakeover?.()
    })
  }

  /** Whether this peer joined with the owner's key. The methods that change the roster throw otherwise. */
  get isOwner(): boolean {
    return this.#gate.isOwner
  }

  /** The peer that last acted for the owner. It may have left, so check `room.peers`. */
  get owner(): PeerId | null {
    return this.#gate.ownerTab.value ?? null
  }

  /** This peer's place in the room; null until it has heard from the owner or a member. */
  get standing(): Standing | null {
    return this.#gate.ownVerdict?.standing ?? null
  }

  /** Null for peers that do not receive the roster: the audience and those not admitted. */
  get admission(): Admission | null {
    return this.#gate.list.value?.admission ?? null
  }

  /** Everyone who is listed, whether present or not. */
  get members(): readonly RosterMember[] {
    return this.#list.members
  }

  get removed(): readonly PeerId[] {
    return this.#list.removed
  }

  /** The peers that are waiting for the owner to admit them. Empty on other peers. */
  get waiting(): readonly { readonly id: PeerId; readonly name: string }[] {
    return this.#gate
      .greetedNames()
      .filter(([id]) => this.owner === this.#gate.self && this.#gate.verdictOn(id)?.standing === 'waiting')
      .map(([id, name]) => ({ id, name: name.replace(controlCharacters, '') }))
  }

  /** A member of the audience knows only its own role. */
  roleOf(id: PeerId): string | null {
    return (id === this.#gate.self ? this.#gate.ownVerdict : this.#gate.verdictOn(id))?.role ?? null
  }

  /** Calls the listener whenever any of the above may have changed. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    return this.#gate.events.on('change', listener)
  }

  /** Opens a record that only the owner can write. */
  record<Value>(topic: string, schema: Schema<Value>): OwnerRecord<Value> {
    return new OwnerRecord(this.#store, topic, schema, this.isOwner)
  }

  /** Lets a peer in, even one that was removed. `isAudience` also moves a member into or out of the audience. */
  admit(id: PeerId, options: { readonly isAudience?: boolean } = {}): void {
    const { isAudience } = options
    this.#change(id, list => this.#withMember(list, { id, ...(isAudience !== undefined && { isAudience }) }))
  }

  /** Disconnects a peer from everyone and keeps it out. An open room switches to `ask`. */
  remove(id: PeerId): void {
    this.#change(id, list => withoutMember(list, id))
  }

  /** A role is a label of up to 32 bytes whose meaning is up to the application. */
  setRole(id: PeerId, role: string | null): void {
    if (role === ownerRole) throw new RangeError(`role: "${ownerRole}" is reserved for tabs that have the owner's key`)
    this.#change(id, list => {
      if (!list.members.some(member => member.id === id)) throw new RangeError(`${id} is not listed; admit it first`)
      return this.#withMember(list, { id, role })
    })
  }

  /** Decides what happens to peers that are not listed. Members stay, and can reconnect. */
  setAdmission(admission: Admission, { newcomersAreAudience = this.#list.newcomersAreAudience } = {}): void {
    this.#change(null, list => ({ ...list, admission, newcomersAreAudience }))
  }

  /** @internal */
  nameChanged(name: string): void {
    this.#gate.setName(name)
  }

  get #list(): MemberList {
    return this.#gate.list.value ?? emptyMemberList
  }

  #change(subject: PeerId | null, change: (list: MemberList) => MemberList): void {
    if (this.isOwner && subject === this.#gate.self) throw new RangeError("The owner's own entry cannot be changed.")
    this.#gate.list.publish(change(this.#withPresent()))
  }

  #withMember(list: MemberList, change: Parameters<typeof withMember>[1]): MemberList {
    return withMember(list, change, id => this.#gate.exposedPeers().includes(id))
  }

  /** Everyone who comes in is listed, so that closing the room does not shut them out. */
  #withPresent(): MemberList {
    const { self } = this.#gate
    let list = this.#list
    const isListedAsOwner = list.members.some(({ id, role }) => id === self && role === ownerRole)
    if (!isListedAsOwner && (this.owner === self || !list.removed.includes(self)))
      list = this.#withMember(list, { id: self, role: ownerRole, isAudience: false })
    const listed = new Set(list.members.map(({ id }) => id))
    for (const id of this.owner === self ? this.#gate.exposedPeers() : [])
      if (!listed.has(id)) list = this.#withMember(list, { id })
    return list
  }

  /**
   * Listing raises the version by just one, whereas the owner's decisions are versioned by the clock. So an owner that
   * recovers on a new device adopts the roster that members hold, instead of replacing it with an open one.
   */
  #listPresent(): void {
    const list = this.#withPresent()
    if (list !== this.#list) this.#gate.list.publish(list, { versionMin: 0 })
  }

  #maintain(): void {
    this.#cancelListing ??= startTimeout(listingDelayMs, () => {
      this.#cancelListing = null
      this.#listPresent()
    })
    const { self, ownerTab } = this.#gate
    if (this.owner === self || this.#gate.exposedPeers().includes(this.owner!)) {
      this.#cancelTakeover?.()
      this.#cancelTakeover = null
    } else this.#cancelTakeover ??= startTimeout(takeoverMs, () => ownerTab.publish(self))
  }
}
