// The user's name and color, which are the same in every room. If a browser has several peers in one room, the first is the
// person, and the others get distinct generated names. A tab keeps its name from one demo or lab to the next. Without storage,
// all of this lasts as long as the page.

import { type Infer, record, textOf, uint } from '../../engine/core/schema.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { browserLocks } from '../../network/base/identity/cross-tab-lock.ts'
import { randomElement, randomId, randomInteger } from '../../network/base/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { load, loadText, save, saveText } from './web-storage.ts'

export const colorCount = 8
/** How long a page waits for its predecessor in the tab to release the name. */
const takeOverMs = 500

export interface Profile {
  readonly name: string
  /** Below `colorCount`. */
  readonly color: number
}

/** The name that the user has chosen is plain text, as earlier releases saved it. */
const chosenNameKey = 'tabswarm name'
const tabNameKey = 'tabswarm tab name'
const tabNameIndexKey = 'tabswarm tab name index'
const generatedKey = 'tabswarm person'
const idKey = 'tabswarm person id'
const generated = record({ name: textOf(64), number: uint })

const events = new EventEmitter<{ change: undefined }>()
const unsaved: {
  person?: Infer<typeof generated>
  id?: string
  name?: string | undefined
  tabName?: string | undefined
} = {}
let clientAlias: string | null = null
/** This tab's index for `generatedProfile`, or 0 for the person. A lock keeps the browser's other tabs from using it too. */
let heldName: { readonly index: number; release(): void } | null = null
let claimingName = Promise.resolve()

const personName = (): string => unsaved.name ?? loadText('localStorage', chosenNameKey)
const tabName = (): string => unsaved.tabName ?? loadText('sessionStorage', tabNameKey)

/** The name that the user has typed for this tab or for themselves. Otherwise empty. */
export const chosenName = (): string => tabName() || personName()

/** A name such as "Owl42" saves the user from typing one. It has no space, or its number would read as an amount. */
function generatedPerson(animals: readonly string[]): Infer<typeof generated> {
  const saved = load('localStorage', generatedKey, generated) ?? unsaved.person
  if (saved !== undefined) return { ...saved, name: saved.name.replace(/ (?=\d+$)/, '') } // Earlier releases saved one.
  const number = 10 + (randomInteger(16) % 90)
  const person = { name: `${randomElement(animals)}${number}`, number }
  if (!save('localStorage', generatedKey, person)) unsaved.person = person
  return person
}

/**
 * The profile of one of this browser's further peers, which is different for every index from 1 up. The name has a number
 * to set it apart from the peers of other browsers, unless it `isShort`.
 */
export function generatedProfile(index: number, animals: readonly string[], { isShort = false } = {}): Profile {
  const { name, number } = generatedPerson(animals)
  const taken = [name, personName()].map(own => own.split(/[ \d]/)[0])
  const free = animals.filter(animal => !taken.includes(animal))
  const round = Math.floor(Math.max(0, index - 1) / free.length)
  const suffix = !isShort ? number + round : round > 0 ? round + 1 : ''
  return { name: `${free.at((index - 1) % free.length)}${suffix}`, color: (number + index) % colorCount }
}

/** The profile of a peer that an author's text may refer to. It does not depend on who the user is. */
export function fixedProfile(index: number, names: readonly string[], animals: readonly string[]): Profile {
  const free = animals.filter(animal => names.every(name => name.toLowerCase() !== animal.toLowerCase()))
  const round = Math.floor((index - names.length) / free.length)
  const name = names[index] ?? `${free[(index - names.length) % free.length]}${round > 0 ? round + 1 : ''}`
  return { name, color: index % colorCount }
}

export function personProfile(animals: readonly string[]): Profile {
  const { name, number } = generatedPerson(animals)
  return { name: personName() || name, color: number % colorCount }
}

/** The profile that belongs to a tab's identity in a room. An additional tab gets `fallback`, by default a generated profile. */
export function profileIn(
  { tabIndex }: Pick<Room, 'tabIndex'>,
  animals: readonly string[],
  fallback?: Profile,
): Profile {
  const { name, color } = tabIndex === 0 ? personProfile(animals) : (fallback ?? generatedProfile(tabIndex, animals))
  return { name: tabName() || name, color }
}

export const tabNameIndex = (): number => heldName?.index ?? load('sessionStorage', tabNameIndexKey, uint) ?? 0

/** A tab has the same number on every page. It is 0 for the person, whose tab is called Tab 1. */
export interface TabProfile extends Profile {
  readonly number: number
}

/** The profile of this tab in a lab, once it has claimed a name. A name that the person has chosen goes to the room's first tab. */
export function profileOfTabIn(
  { tabIndex }: Pick<Room, 'tabIndex'>,
  animals: readonly string[],
  isShort: boolean,
): TabProfile {
  const number = tabNameIndex()
  const generated = generatedProfile(number, animals, { isShort })
  const generatedName = number === 0 ? generatedPerson(animals).name : generated.name
  return { name: (tabIndex === 0 ? chosenName() : tabName()) || generatedName, color: generated.color, number }
}

/** Reserves a generated name for this tab: the one that it prefers or had last, unless another tab has that. */
export function claimTabName(preferredIndex?: number): Promise<void> {
  claimingName = claimingName.then(async () => {
    const wanted = preferredIndex ?? heldName?.index ?? load('sessionStorage', tabNameIndexKey, uint)
    if (wanted === heldName?.index) return
    releaseTabName()
    await lockTabName(wanted ?? 0, wanted === null ? 0 : takeOverMs)
    for (let index = 1; heldName === null; index++) await lockTabName(index, 0)
    save('sessionStorage', tabNameIndexKey, heldName.index)
    notify()
  })
  return claimingName
}

async function lockTabName(index: number, waitMs: number): Promise<void> {
  const release = await browserLocks()
    .acquire(`tabswarm tab name ${index}`, waitMs)
    .catch(() => () => {}) // Browsers that block storage refuse locks as well.
  if (release === null) return
  heldName = { index, release }
  globalThis.addEventListener?.('pagehide', releaseTabName)
  globalThis.addEventListener?.('pageshow', reclaimTabName)
}

function releaseTabName(): void {
  heldName?.release()
  heldName = null
}

const reclaimTabName = (): void => void claimTabName()

/**
 * Who writes a document in this tab. Authorship outlasts a tab, so every tab counts as the person, unless it has a name of its own.
 * The ID is random, and lets a later change of name apply to earlier edits.
 */
export function authorIn(animals: readonly string[], ownName = ''): Profile & { readonly id: string } {
  unsaved.id = loadText('localStorage', idKey) || unsaved.id || randomId()
  saveText('localStorage', idKey, unsaved.id)
  const { name, color } = profileIn({ tabIndex: 0 }, animals)
  return { id: `${unsaved.id} ${ownName || tabName()}`.trim(), name: ownName || name, color }
}

/** Renames the person, or only this tab if it is an additional one. An empty name restores the generated one. */
export function rename({ tabIndex }: Pick<Room, 'tabIndex'>, name: string): void {
  const ofTab = tabIndex === 0 ? '' : name
  unsaved.tabName = saveText('sessionStorage', tabNameKey, ofTab) ? undefined : ofTab
  if (tabIndex === 0) unsaved.name = saveText('localStorage', chosenNameKey, name) ? undefined : name
  notify()
}

/** Keeps the name that the room's other members see up to date, until the room is left. */
export function showNameIn(room: Room, nameNow: () => string): void {
  const update = () => nameNow() !== room.name && room.setName(nameNow())
  room.signal.addEventListener('abort', onProfileChange(update))
  update()
}

/** The name that a lab puts into the user's requests. */
export const clientName = (): string => clientAlias ?? chosenName()

/** For a student without a node, because the instructor cannot moderate a name once a protocol has replicated it. */
export function setClientAlias(alias: string | null): void {
  if (alias === clientAlias) return
  clientAlias = alias
  notify()
}

/** Also reports changes that another tab makes. Returns a function that unsubscribes. */
export function onProfileChange(listener: () => void): () => void {
  const onStorage = ({ key }: StorageEvent) => (key === chosenNameKey || key === generatedKey) && listener()
  const unsubscribe = events.on('change', listener)
  globalThis.addEventListener?.('storage', onStorage)
  return () => {
    unsubscribe()
    globalThis.removeEventListener?.('storage', onStorage)
  }
}

function notify(): void {
  events.emit('change', undefined)
}
