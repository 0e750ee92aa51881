// Tells a page whether it will reopen without the server, and whether the browser offers to install Notes.

export interface OfflineStatus {
  /** `unavailable` means plain HTTP. `failed` covers browsers that refuse the worker, and downloads that broke off. */
  readonly state: 'preparing' | 'ready' | 'unavailable' | 'failed'
  /** Opens the browser's installation dialog. Call it from a click. */
  readonly install: (() => void) | null
}

let status: OfflineStatus = { state: 'preparing', install: null }
const listeners = new Set<(status: OfflineStatus) => void>()

/** Calls the listener now and after every change. Returns a function that unsubscribes. */
export function watchOfflineStatus(listener: (status: OfflineStatus) => void): () => void {
  listeners.add(listener)
  listener(status)
  return () => void listeners.delete(listener)
}

export function updateOfflineStatus(change: Partial<OfflineStatus>): void {
  status = { ...status, ...change }
  for (const listener of listeners) listener(status)
}
