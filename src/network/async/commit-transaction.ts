// Commits an IndexedDB transaction explicitly. An automatic commit waits for its tab, which may be frozen and would
// then block all other tabs.

import { raceWithSignal } from './deadline.ts'

interface Transaction {
  readonly db: EventTarget
  readonly done: Promise<void>
  commit(): void
}

/** Resolves with the result of `requests` once the transaction is complete. */
export async function commitTransaction<Result>(transaction: Transaction, requests: Promise<Result>): Promise<Result> {
  // Chromium never completes a committed transaction if the site's data is cleared in the meantime.
  const closed = new AbortController()
  const abort = () => closed.abort(new DOMException('the browser has closed the database', 'AbortError'))
  transaction.db.addEventListener('close', abort)
  try {
    transaction.commit()
    const [result] = await raceWithSignal(closed.signal, Promise.all([requests, transaction.done]))
    return result
  } finally {
    transaction.db.removeEventListener('close', abort)
  }
}
