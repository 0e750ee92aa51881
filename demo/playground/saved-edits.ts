// Saves the reader's edits in the browser, separately for each project. Each tab also keeps its own copy in sessionStorage, and a
// new tab starts from the most recently saved one.

import { failCheck } from '../../src/engine/core/failed-check.ts'
import { text } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { asJson, SavedValues } from '../../src/storage/saved-values.ts'
import type { KeyValueStorage } from '../../src/storage/storage.ts'
import { type Files, parseEdits, starterFile } from './edits.ts'

/** @public */
export const editsFormat = new SavedFormat<Files>(
  'playground project',
  1,
  asJson({
    name: 'files',
    check: (value, path) => parseEdits(JSON.stringify(value)) ?? failCheck(path, 'files', value),
    sample: random => ({ [starterFile]: text.sample(random) }),
  }),
)

export const openSavedEdits = (openStorage?: () => Promise<KeyValueStorage>) =>
  new SavedValues('playground', editsFormat, openStorage)

const tabKeyOf = (projectId: string): string => `tabswarm-playground:${projectId}`

export async function loadEdits(saved: SavedValues<Files>, projectId: string): Promise<Files> {
  await saved.loaded
  return inThisTab(area => parseEdits(area.getItem(tabKeyOf(projectId)) ?? '')) ?? saved.get(projectId) ?? {}
}

export function saveEdits(saved: SavedValues<Files>, projectId: string, edits: Files): void {
  saved.set(projectId, edits)
  inThisTab(area => {
    area.removeItem(tabKeyOf(projectId)) // If there is no room for the new copy, the old one must not hide the saved edits.
    area.setItem(tabKeyOf(projectId), JSON.stringify(edits))
  })
}

function inThisTab<Result>(use: (area: Storage) => Result): Result | null {
  try {
    return use(sessionStorage)
  } catch {
    return null // It is blocked or full.
  }
}
