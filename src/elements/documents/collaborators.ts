// Reads a document's collaborators from yjs awareness. Names are sanitized, and colors come from a fixed palette.

import type { Awareness } from 'y-protocols/awareness'
import { controlCharacters } from '../../network/encoding/control-characters.ts'
import type { SharedDocument } from '../../services/documents/public-types.ts'
import type { Profile } from '../../services/page/person.ts'
import { personColors } from '../shared/person-colors.ts'

export const displayNameLengthMax = 40
/** Further collaborators are ignored. */
export const collaboratorsMax = 64

export interface Collaborator {
  readonly clientId: number
  /** Empty if none was given. */
  readonly name: string
  readonly colourIndex: number
  readonly isSelf: boolean
  readonly isReachable: boolean
  /** Exactly as the peer sent it, without validation. */
  readonly awarenessState: Readonly<Record<string, unknown>>
}

export class Collaborators {
  readonly #awareness: Awareness
  readonly #mayWrite: (client: number) => boolean
  readonly #isReachable: (client: number) => boolean
  readonly #changed: () => void

  constructor(document: Pick<SharedDocument, 'awareness' | 'mayWrite' | 'isReachable'>, changed: () => void) {
    this.#awareness = document.awareness
    this.#mayWrite = client => document.mayWrite(client)
    this.#isReachable = client => document.isReachable(client)
    this.#changed = changed
    this.#awareness.on('change', changed)
  }

  /**
   * Lists the user, then writers, then readers, each group ordered by client ID (which a peer can choose). This is not
   * cached, because a write permission can arrive without an awareness change.
   */
  get list(): readonly Collaborator[] {
    const self = this.#awareness.clientID
    const states = this.#awareness.getStates()
    const present = [...states.keys()].sort((one, other) => one - other)
    const shown = [...new Set([self, ...present.filter(this.#mayWrite), ...present])].slice(0, collaboratorsMax)
    const taken = new Set<number>()
    return shown.map(clientId => {
      const awarenessState = states.get(clientId) ?? {}
      const colourIndex = freeColorFrom(colorInAwareness(awarenessState) ?? clientId, taken)
      taken.add(colourIndex)
      return {
        clientId,
        name: nameInAwareness(awarenessState),
        colourIndex,
        isSelf: clientId === self,
        isReachable: this.#isReachable(clientId),
        awarenessState,
      }
    })
  }

  close(): void {
    this.#awareness.off('change', this.#changed)
  }

  /** The `user` field is the convention of yjs bindings. */
  publishProfile({ name, color }: Profile): void {
    const colour = personColors[color]!
    this.#awareness.setLocalStateField('user', {
      name: sanitizeDisplayName(name),
      color: colour.light,
      colorLight: `${colour.light}33`,
    })
  }

  /** Publishes what this user is doing, such as the cursor position, in the awareness state. */
  publishField(field: string, value: unknown): void {
    if (this.#awareness.getLocalState() !== null) this.#awareness.setLocalStateField(field, value)
  }
}

/** Only a color from our palette counts. */
function colorInAwareness({ user }: Readonly<Record<string, unknown>>): number | null {
  const index = personColors.findIndex(({ light }) => light === (user as { color?: unknown } | null | undefined)?.color)
  return index < 0 ? null : index
}

/** Cursors are told apart by color, so if two people have the same one, the later in the list gets the next free one. */
function freeColorFrom(preferred: number, taken: ReadonlySet<number>): number {
  const candidates = personColors.map((_, step) => (preferred + step) % personColors.length)
  return candidates.find(index => !taken.has(index)) ?? candidates[0]!
}

function nameInAwareness(awarenessState: Readonly<Record<string, unknown>>): string {
  const user = awarenessState.user as { name?: unknown } | null | undefined
  return typeof user?.name === 'string' ? sanitizeDisplayName(user.name) : ''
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
  // The number in a generated name, such as "Owl 42", is not an initial.
  const words = name.split(/[\s._-]+/u).filter((word, index) => word !== '' && (index === 0 || !/^\d+$/.test(word)))
  const first = (word: string | undefined) => [...(word ?? '')].slice(0, 1).join('')
  return `${first(words[0])}${words.length > 1 ? first(words.at(-1)) : ''}`.toUpperCase() || '?'
}
