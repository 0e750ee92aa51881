// What a tab remembers until it is closed, so that it is in the same class after a reload.

type Key = 'recovery code' | 'class code' | 'generated name' | 'records' | 'public servers'

export function remembered(key: Key): string | null {
  try {
    return sessionStorage.getItem(`tabswarm ${key}`)
  } catch {
    return null // storage may be disabled, for example in a frame
  }
}

/** Null forgets it. */
export function remember(key: Key, value: string | null): void {
  try {
    if (value === null) sessionStorage.removeItem(`tabswarm ${key}`)
    else sessionStorage.setItem(`tabswarm ${key}`, value)
  } catch {
    // storage may be disabled
  }
}
