// Reads a document's collaborators from yjs awareness. Names are sanitized, and colors come from a fixed palette.

import type { Awareness } from 'y-protocols/awareness'
import { controlCharacters } from '../../network/base/encoding/control-characters.ts'
import type { DocumentAuthor, SharedDocument } from '../../services/documents/public-types.ts'
import type { Profile } from '../../services/page/person.ts'
import { personColors } from '../shared/person-colors.ts'

export const displayNameLengthMax = 40
/** Further collaborators are ignored. */
export const collaboratorsMax = 64

/** Someone who has written part of the document, whether or not they are here now. */
export interface Author {
  readonly id: string
  readonly name: string
  readonly colorIndex: number
}

/** A tab that has the document open. */
export interface Collaborator {
  readonly clientId: number
  /** The same for all of a person's tabs. */
  readonly personId: string
  /** Empty if none was given. */
  readonly name: string
  readonly colorIndex: number
  /** The tab is synchronizing the document without showing it. */
  readonly isAway: boolean
  readonly isSelf: boolean
  readonly isReachable: boolean
  /** Exactly as the peer sent it, without validation. */
  readonly awarenessState: Readonly<Record<string, unknown>>
}

type CollaboratorSource = Pick<SharedDocument, 'awareness' | 'authors' | 'mayWrite' | 'isReachable'>

export class Collaborators {
  readonly #document: CollaboratorSource
  readonly #awareness: Awareness
  readonly #changed: () => void

  constructor(document: CollaboratorSource, changed: () => void) {
    this.#document = document
    this.#awareness = document.awareness
    this.#changed = changed
    this.#awareness.on('change', changed)
  }

  /** By ID, in the order of their first edits. That order is the same on every device, so the colors are too. */
  get authors(): ReadonlyMap<string, Author> {
    const taken = new Set<number>()
    return new Map(
      this.#document.authors.list.map(({ id, name, color }) => {
        const colorIndex = freeColorFrom(color, taken)
        taken.add(colorIndex)
        return [id, { id, name: sanitizeDisplayName(name), colorIndex }]
      }),
    )
  }

  /** Returns a function that looks up the author of a yjs client, as of now. */
  authorsByClient(): (client: number) => Author | undefined {
    const { authors } = this
    return client => authors.get(this.#document.authors.of(client)?.id ?? '')
  }

  /** Like `list`, with one entry for each person: a tab that shows the document, if they have one. */
  get people(): readonly Collaborator[] {
    const byPerson = new Map<string, Collaborator>()
    for (const one of this.list) {
      const known = byPerson.get(one.personId)
      if (known === undefined || (known.isAway && !known.isSelf)) byPerson.set(one.personId, one)
    }
    return [...byPerson.values()]
  }

  /**
   * Lists the user, then writers, then readers, each group ordered by client ID (which a peer can choose). This is not
   * cached, because a write permission can arrive without an awareness change.
   */
  get list(): readonly Collaborator[] {
    const self = this.#awareness.clientID
    const states = this.#awareness.getStates()
    const present = [...states.keys()].sort((one, other) => one - other)
    const writers = present.filter(client => this.#document.mayWrite(client))
    const shown = [...new Set([self, ...writers, ...present])].slice(0, collaboratorsMax)
    const colors = new Map([...this.authors.values()].map(({ id, colorIndex }) => [id, colorIndex]))
    return shown.map(clientId => {
      const awarenessState = states.get(clientId) ?? {}
      const { id, name, color } = (awarenessState.user ?? {}) as Readonly<Record<string, unknown>>
      const personId = typeof id === 'string' ? id : `${clientId}`
      // Only a color from our palette counts.
      const preferred = personColors.findIndex(({ light }) => light === color)
      const colorIndex =
        colors.get(personId) ?? freeColorFrom(preferred < 0 ? clientId : preferred, new Set(colors.values()))
      colors.set(personId, colorIndex)
      return {
        clientId,
        personId,
        name: typeof name === 'string' ? sanitizeDisplayName(name) : '',
        colorIndex,
        isAway: awarenessState.isAway === true,
        isSelf: clientId === self,
        isReachable: this.#document.isReachable(clientId),
        awarenessState,
      }
    })
  }

  close(): void {
    this.#awareness.off('change', this.#changed)
  }

  /** The `user` field is the convention of yjs bindings. */
  publishProfile({ id, name, color }: Profile & Partial<DocumentAuthor>): void {
    const { light } = personColors[color]!
    const user = { id, name: sanitizeDisplayName(name), color: light, colorLight: `${light}33` }
    this.#awareness.setLocalStateField('user', user)
  }

  /** Publishes what this user is doing, such as the cursor position, in the awareness state. */
  publishField(field: string, value: unknown): void {
    if (this.#awareness.getLocalState() !== null) this.#awareness.setLocalStateField(field, value)
  }
}

/** Cursors are told apart by color, so if two people have the same one, the later in the list gets the next free one. */
function freeColorFrom(preferred: number, taken: ReadonlySet<number>): number {
  const candidates = personColors.map((_, step) => (preferred + step) % personColors.length)
  return candidates.find(index => !taken.has(index)) ?? candidates[0]!
}

/** Removes control characters and text direction marks, which could change the text around the name. */
export function sanitizeDisplayName(name: string): string {
  const shown = name.slice(0, 10 * displayNameLengthMax).replace(controlCharacters, '')
  return [...shown.trim()].slice(0, displayNameLengthMax).join('').trim()
}

/** Collaborators without a name are numbered. */
export const displayNameOf = ({ name, clientId }: Collaborator, unnamed: string): string =>
  name || `${unnamed} ${`${clientId}`.slice(-3)}`

/** Two initials, or two digits of the client id. */
export const avatarTextOf = ({ name, clientId }: Collaborator): string =>
  name === '' ? `${clientId}`.slice(-2) : initialsOf(name)

export function initialsOf(name: string): string {
  // A number is not an initial. Older documents have authors with generated names such as "Owl 42".
  const words = name.split(/[\s._-]+/u).filter((word, index) => word !== '' && (index === 0 || !/^\d+$/.test(word)))
  const first = (word: string | undefined) => [...(word ?? '')].slice(0, 1).join('')
  return `${first(words[0])}${words.length > 1 ? first(words.at(-1)) : ''}`.toUpperCase() || '?'
}
