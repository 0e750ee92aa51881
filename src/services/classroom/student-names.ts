// Decides which name a student goes by. Every page derives it from the lesson, so a student's page cannot override it.

import type { PeerId } from '../../engine/core/ids.ts'
import { nameBytesMax } from '../../network/messaging/messages.ts'
import type { Room } from '../../network/room/room.ts'
import type { LessonContent } from './lesson.ts'

/** For text fields. Most letters take one or two bytes, and a name that needs more is truncated. */
export const nameLengthMax = nameBytesMax / 2

/** The names that a class uses for its own purposes, in the page's language. */
export interface ClassWords {
  readonly removedStudent: string
  /** No student may go by one of these. */
  readonly reserved: readonly string[]
  /** Generated names start with one of these. */
  readonly nameStems: readonly string[]
}

type Naming = Pick<LessonContent, 'assignedNames' | 'replacedNames' | 'generatedNameStems'>

/** The name that the instructor has imposed, or null if the student may choose one. */
export function imposedNameOf({ assignedNames, generatedNameStems: stems }: Naming, student: PeerId): string | null {
  const assigned = assignedNames.find(entry => entry.student === student)
  if (assigned !== undefined) return assigned.name
  return stems.length === 0 ? null : generatedNameOf(stems, student)
}

export function generatedNameOf(stems: readonly string[], student: PeerId): string {
  const hash = [...student].reduce((sum, letter) => (sum * 131 + letter.charCodeAt(0)) % 1_000_000_007, 0)
  return `${stems[hash % stems.length]}${100 + (Math.floor(hash / stems.length) % 900)}`
}

/** What a student goes by while the name that they chose is taken or reserved. Otherwise null. */
export const replacementNameOf = ({ replacedNames }: Naming, student: PeerId): string | null =>
  replacedNames.find(entry => entry.student === student)?.name ?? null

/** Falls back to the end of the peer ID for a student who has no name. */
export const studentNameOf = (naming: Naming, student: PeerId, chosenName = ''): string =>
  imposedNameOf(naming, student) ?? replacementNameOf(naming, student) ?? (chosenName.trim() || student.slice(-4))

interface NameSources {
  readonly room: Room
  readonly session: { readonly lesson: Naming; readonly roster: { readonly removed: readonly PeerId[] } }
  readonly words: () => ClassWords
}

/** Returns a function that says what to call a student on this page, even one who has left. */
export function rememberNames({ room, session, words }: NameSources): (student: PeerId) => string {
  const chosenNames = new Map<PeerId, string>()
  return student => {
    // The name may be the reason for the removal, and it would otherwise stay on the projector.
    if (session.roster.removed.includes(student)) return words().removedStudent
    const chosen = (student === room.self ? room : room.peers.get(student))?.name
    if (chosen) chosenNames.set(student, chosen)
    return studentNameOf(session.lesson, student, chosenNames.get(student))
  }
}

/**
 * The students whose chosen name is reserved or belongs to someone else. `claims` lists the earliest choice first. That
 * order is lost when the instructor reloads, so a student whose name has already been replaced comes last.
 */
export function studentsWithTakenNames(
  naming: Naming,
  claims: readonly (readonly [PeerId, string])[],
  reserved: readonly string[],
): PeerId[] {
  const taken = new Set([...reserved, ...naming.assignedNames.map(({ name }) => name)].map(comparable))
  const rank = (student: PeerId) => Number(replacementNameOf(naming, student) !== null)
  // Bots are numbered.
  const isNumbered = (name: string) => reserved.map(comparable).includes(comparable(name.replace(/\d+\s*$/, '')))
  const refused: PeerId[] = []
  for (const [student, name] of claims.toSorted(([left], [right]) => rank(left) - rank(right))) {
    if (name.trim() === '' || imposedNameOf(naming, student) !== null) continue
    if (taken.has(comparable(name)) || isNumbered(name)) refused.push(student)
    taken.add(comparable(name))
  }
  return refused.sort()
}

/** Ignores case, spaces, punctuation and invisible characters. */
const comparable = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{P}\p{Default_Ignorable_Code_Point}]/gu, '')
