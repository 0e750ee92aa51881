// Stores per-tab state, so that a tab rejoins the same class after a reload.

type Key = 'recovery code' | 'class code' | 'followed class' | 'admitted class' | 'prediction' | 'records' | 'rehearsal'

export function remembered(key: Key): string | null {
  try {
    return sessionStorage.getItem(storageKeyOf(key))
  } catch {
    return null // storage may be disabled, for example in a frame
  }
}

/** Pass null to remove the value. */
export function remember(key: Key, value: string | null): void {
  try {
    if (value === null) sessionStorage.removeItem(storageKeyOf(key))
    else sessionStorage.setItem(storageKeyOf(key), value)
  } catch {
    // storage may be disabled
  }
}

/**
 * A frame gets separate entries for each embedding origin. Browsers partition storage only by site, so a page on
 * another subdomain or port could otherwise frame the instructor's controls (clickjacking). Some browsers lack
 * `ancestorOrigins`.
 */
export function storageKeyOf(key: Key | 'saved class'): string {
  const isFramed = globalThis.parent !== globalThis.window
  return isFramed ? `tabswarm ${key} in ${Array.from(location.ancestorOrigins ?? [])}` : `tabswarm ${key}`
}
