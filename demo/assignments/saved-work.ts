// Saves a student's code in this browser, separately for each assignment and programming language. Code that is replaced rather
// than edited, such as by a reset or an import, is kept as an earlier version.

import { bool, type Infer, record } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { anyText, asJson, SavedValues } from '../../src/storage/saved-values.ts'
import type { KeyValueStorage } from '../../src/storage/storage.ts'

const version = record({ code: anyText, isImported: bool })
/** @public */
export const codeFormat = new SavedFormat('solution', 1, asJson(version))

/** `isImported` means that the code came from a file and has not been edited since, so someone else may have written it. */
export type Version = Infer<typeof version>

export class SavedWork {
  readonly fileName: string
  readonly starter: Version
  readonly saved: SavedValues<Version>
  #current: Version

  static async open(
    fileName: string,
    starter: string,
    openStorage?: () => Promise<KeyValueStorage>,
  ): Promise<SavedWork> {
    const saved = new SavedValues(`assignments/code/${fileName}`, codeFormat, openStorage)
    await saved.loaded
    return new SavedWork(fileName, starter, saved)
  }

  private constructor(fileName: string, starter: string, saved: SavedValues<Version>) {
    this.fileName = fileName
    this.starter = { code: starter, isImported: false }
    this.saved = saved
    this.#current = saved.get('code') ?? this.starter
  }

  get current(): Version {
    return this.#current
  }

  /** The most recent one comes first. */
  get earlierVersions(): readonly { readonly version: Version; readonly replacedAtMs: number }[] {
    return this.saved.replacedValues('code').map(({ value, replacedAtMs }) => ({ version: value, replacedAtMs }))
  }

  edit(code: string): void {
    this.#save({ code, isImported: false })
  }

  replace(replacement: Version): void {
    this.#keep(this.#current)
    this.#save(replacement)
  }

  /** Adopts what another tab has saved. Returns whether the code changed. */
  followOtherTabs(): boolean {
    const changed = this.#changedElsewhere()
    this.#current = changed ?? this.#current
    return changed !== undefined
  }

  #save(next: Version): void {
    const missed = this.#changedElsewhere()
    if (missed !== undefined) this.#keep(missed)
    this.#current = next
    this.saved.set('code', next)
  }

  #changedElsewhere(): Version | undefined {
    const saved = this.saved.get('code')
    return saved?.code === this.#current.code ? undefined : saved
  }

  #keep(version: Version): void {
    if (version.code !== this.starter.code)
      this.saved.keepReplaced('code', version, other => other.code === version.code)
  }
}
