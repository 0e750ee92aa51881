// The migration of old data, with the IndexedDB, localStorage and Web Locks of a real browser.

import { deleteDB } from 'idb'
import { beforeEach } from 'vitest'
import { migrationAcceptance } from './migration.acceptance.ts'

beforeEach(async () => {
  localStorage.clear()
  for (const { name } of await indexedDB.databases()) await deleteDB(name!)
})

migrationAcceptance(name => new Promise(held => void navigator.locks.request(name, () => new Promise<void>(held))))
