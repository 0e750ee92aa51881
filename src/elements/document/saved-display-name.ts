// The user's display name, saved for all documents of this origin. Without storage, it lasts as long as the page.

const storageKey = 'tabswarm name'
const listeners = new Set<() => void>()
let nameOfThisPage: string | null = null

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
  setDisplayNameOfPage(name)
}

/** Without saving it, as for a generated name. Notifies all open documents and forms of the page. */
export function setDisplayNameOfPage(name: string): void {
  nameOfThisPage = name
  for (const listener of [...listeners]) listener()
}

/** Returns a function that unsubscribes. */
export function onDisplayNameChange(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}
