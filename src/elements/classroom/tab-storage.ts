// What a tab remembers until it is closed, so that it is in the same class after a reload.

type Key = 'recovery code' | 'class code' | 'generated name' | 'records' | 'public servers'

export function remembered(key: Key): string | null {
  try {
    return sessionStorage.getItem(storageKeyOf(key))
  } catch {
    return null // storage may be disabled, for example in a frame
  }
}

/** Null forgets it. */
export function remember(key: Key, value: string | null): void {
  try {
    if (value === null) sessionStorage.removeItem(storageKeyOf(key))
    else sessionStorage.setItem(storageKeyOf(key), value)
  } catch {
    // storage may be disabled
  }
}

/**
 * A frame has its own entries for each embedding origin. Browsers partition storage only by site, so a page on another subdomain
 * or port could frame the controls of the lecturer (clickjacking). Some browsers lack `ancestorOrigins`.
 */
function storageKeyOf(key: Key): string {
  const isFramed = globalThis.parent !== globalThis.window
  return isFramed ? `tabswarm ${key} in ${Array.from(location.ancestorOrigins ?? [])}` : `tabswarm ${key}`
}
