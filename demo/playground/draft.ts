// Holds the reader's edits to one project, and decides when they are saved. Saved code runs automatically on the next visit, so
// code from a link is saved only after the reader edits it, and replaces saved edits only when the reader says so.

import type { SavedValues } from '../../src/storage/saved-values.ts'
import { areEqual, type Files, isEmpty } from './edits.ts'
import { loadEdits, saveEdits } from './saved-edits.ts'

export class Draft {
  readonly #saved: SavedValues<Files>
  readonly #projectId: string
  #edits: Files
  /** The edits came from a link and the reader has not touched them, so they are not run or type-checked automatically. */
  isUntrusted: boolean
  /** The edits came from a link while the reader has saved edits of their own. They are kept only in the URL. */
  hasConflict: boolean

  /** `linked` are the edits in the link, if it has any. */
  static async open(saved: SavedValues<Files>, projectId: string, linked: Files | null): Promise<Draft> {
    return new Draft(saved, projectId, await loadEdits(saved, projectId), linked)
  }

  private constructor(saved: SavedValues<Files>, projectId: string, own: Files, linked: Files | null) {
    this.#saved = saved
    this.#projectId = projectId
    this.#edits = linked ?? own
    this.isUntrusted = !areEqual(this.#edits, own)
    this.hasConflict = this.isUntrusted && !isEmpty(own)
  }

  get edits(): Files {
    return this.#edits
  }

  get hasSaveFailed(): boolean {
    return this.#saved.saveError !== null
  }

  get isSaved(): boolean {
    return !this.isUntrusted && !this.hasConflict && !this.hasSaveFailed
  }

  update(edits: Files): void {
    this.#edits = edits
    this.isUntrusted = false
    if (!this.hasConflict) saveEdits(this.#saved, this.#projectId, edits)
  }

  /** Resolves a conflict in favor of the current edits. */
  replaceSaved(): void {
    this.hasConflict = false
    this.update(this.#edits)
  }
}
