// The user's display name, saved for all documents of this origin. Without storage, it lasts as long as the page.

const storageKey = 'tabswarm name'
const listeners = new Set<() => void>()
let nameOfThisPage: string | null = null
let clientAlias: string | null = null

export function savedDisplayName(): string {
  if (nameOfThisPage !== null) return nameOfThisPage
  try {
    return localStorage.getItem(storageKey) ?? ''
  } catch {
    return '' // storage may be disabled, for example in a frame
  }
}

export function saveDisplayName(name: string): void {
  try {
    localStorage.setItem(storageKey, name)
  } catch {
    // storage may be disabled
  }
  nameOfThisPage = name
  for (const listener of [...listeners]) listener()
}

/** The name that a lab puts into the user's requests. */
export const clientName = (): string => clientAlias ?? savedDisplayName()

/** A class sets an alias, because the instructor cannot moderate a name once a protocol has replicated it. */
export function setClientAlias(alias: string | null): void {
  if (alias === clientAlias) return
  clientAlias = alias
  for (const listener of [...listeners]) listener()
}

/** Returns a function that unsubscribes. */
export function onDisplayNameChange(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}
