// Saves the instructor's class in the browser, so that a new tab can resume it after the original one was closed.

import { type Infer, record, text, uint } from '../../engine/core/schema.ts'
import { browserLocks } from '../../network/base/identity/cross-tab-lock.ts'
import { parseCode, recoveryCodeLength } from '../../network/room/roster/owner-key.ts'
import { SavedFormat } from '../../storage/format.ts'
import { anyText, asJson, isUnreadable, SavedValues } from '../../storage/saved-values.ts'
import { remember, remembered, storageKeyOf } from './tab-storage.ts'

/** Long enough for a teaching day. Next week's lesson should start with a new class. */
export const savedClassLifetimeMs = 12 * 60 * 60 * 1000
/** How long a tab that is closing or reloading may take to release its lock. */
const lockWaitMs = 500

const savedClass = record({ recoveryCode: text, records: anyText, path: text, savedMs: uint })
type SavedClass = Infer<typeof savedClass>
/** @public */
export const classFormat = new SavedFormat('class', 1, asJson(savedClass))

let opened: SavedValues<SavedClass> | undefined
const savedClasses = () => (opened ??= new SavedValues('classes', classFormat))

/** Copies this tab's class to the browser, replacing any earlier one. */
export function saveClass(recoveryCode: string): void {
  const records = remembered('records') ?? ''
  const saved: SavedClass = { recoveryCode, records, path: location.pathname, savedMs: Date.now() }
  savedClasses().set(storageKeyOf('saved class'), saved)
}

/** Removes the class from this tab and from the browser. */
export async function forgetClass(recoveryCode: string): Promise<void> {
  for (const key of ['recovery code', 'records', 'rehearsal'] as const) remember(key, null)
  const saved = await loadSavedClass().catch(() => null)
  if (saved?.recoveryCode === recoveryCode) savedClasses().delete(storageKeyOf('saved class'))
}

/**
 * Tells other tabs that the class is open here, so that they do not take it over. Resolves with a function that
 * withdraws the claim, or with null if another tab has it.
 */
export const claimClass = (recoveryCode: string): Promise<(() => void) | null> =>
  // The fallback for plain HTTP writes a lock's name to storage, so the name must not reveal the whole code.
  browserLocks()
    .acquire(`tabswarm class ${recoveryCode.slice(0, 4)}`, lockWaitMs)
    .catch(() => null)

/** Holds the claim until the signal aborts. It keeps trying, because a busy page can miss a lock that is free. */
export async function keepClaim(recoveryCode: string, signal: AbortSignal): Promise<void> {
  const release = await claimClass(recoveryCode)
  if (signal.aborted) release?.()
  else if (release !== null) signal.addEventListener('abort', release)
  else setTimeout(() => signal.aborted || keepClaim(recoveryCode, signal), lockWaitMs)
}

/** False while the class is still open in another tab. Rejects with a `StorageError` if it cannot be read. */
export const hasSavedClass = async (): Promise<boolean> => (await findUnclaimedClass()) !== null

/** Moves the saved class into this tab and returns its recovery code, unless the class is still open in another tab. */
export async function restoreSavedClass(): Promise<string | null> {
  const saved = await findUnclaimedClass()
  if (saved === null) return null
  remember('records', saved.records)
  return saved.recoveryCode
}

async function findUnclaimedClass(): Promise<SavedClass | null> {
  const saved = await loadSavedClass()
  const release = saved?.path === location.pathname ? await claimClass(saved.recoveryCode) : null
  release?.()
  return release === null ? null : saved
}

async function loadSavedClass(): Promise<SavedClass | null> {
  const [classes, key] = [savedClasses(), storageKeyOf('saved class')]
  await classes.loaded
  const saved = classes.get(key)
  if (saved === undefined && isUnreadable(classes.loadError)) throw classes.loadError
  if (saved === undefined || parseCode(saved.recoveryCode, recoveryCodeLength) === null) return null
  if (Date.now() - saved.savedMs < savedClassLifetimeMs) return saved
  classes.delete(key)
  return null
}
