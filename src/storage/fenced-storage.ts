// Fencing tokens. Without Web Locks, a blocked tab can lose its lock and go on writing, so the storage itself must refuse it.

import { type KeyValueStorage, keysWithPrefix, numberKey, onlyKey, StorageError } from './storage.ts'

const table = 'fences'
/** A blocked tab stays fenced until the name has had this many more holders. */
const fencesMax = 64

/**
 * Takes the next fencing token for `name`. From then on, every write of an earlier holder rejects with the code `blocked`, and
 * the first such write calls that holder's `onSuperseded`. The new holder reads everything that an earlier one has saved.
 *
 * Each holder adds the next number to a list, and writes only on the condition that the number after its own is absent.
 */
export async function fencedStorage(
  storage: KeyValueStorage,
  name: string,
  onSuperseded: () => void,
): Promise<KeyValueStorage> {
  const prefix = `${name} `
  const keyOf = (token: number) => prefix + numberKey(token)
  /** A write can also be blocked by its caller's own condition, or by a migration. */
  const isBlockedBy = async (token: number, error: unknown) =>
    error instanceof StorageError &&
    error.code === 'blocked' &&
    (await storage.read(table, onlyKey(keyOf(token)))).length > 0

  async function takeToken(): Promise<number> {
    // Another name may start with this one.
    const taken = (await storage.read(table, keysWithPrefix(prefix))).map(({ key }) => key.slice(prefix.length))
    const token = Number(taken.findLast(rest => /^\d+$/.test(rest)) ?? -1) + 1
    const changes = [{ key: keyOf(token), value: new Uint8Array() }, { delete: onlyKey(keyOf(token - fencesMax)) }]
    try {
      await storage.write(table, changes, { unless: [[table, keyOf(token)]] })
      return token
    } catch (error) {
      if (!(await isBlockedBy(token, error))) throw error
      return await takeToken()
    }
  }

  const next = (await takeToken()) + 1
  let refusal: unknown = null
  return {
    isPersistent: storage.isPersistent,
    read: (...all) => storage.read(...all),
    tables: prefix => storage.tables(prefix),
    async write(into, changes, options) {
      if (refusal !== null) throw refusal
      try {
        await storage.write(into, changes, { ...options, unless: [...(options?.unless ?? []), [table, keyOf(next)]] })
      } catch (error) {
        if ((await isBlockedBy(next, error)) && refusal === null) {
          refusal = error
          onSuperseded()
        }
        throw error
      }
    },
  }
}
