// Reads and writes validated JSON in web storage, which a browser may block or another script may have overwritten.

import type { Schema } from '../../../engine/core/schema.ts'

type Area = 'localStorage' | 'sessionStorage'

export function load<Value>(area: Area, key: string, schema: Schema<Value>): Value | null {
  try {
    return schema.check(JSON.parse(globalThis[area].getItem(key) ?? ''), key)
  } catch {
    return null
  }
}

/** Returns false if the storage is blocked or full. */
export function save(area: Area, key: string, value: unknown): boolean {
  try {
    globalThis[area].setItem(key, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}
