// Reads and writes small preferences in web storage, which a browser may block or another script may have overwritten.

import type { Schema } from '../../engine/core/schema.ts'

type Area = 'localStorage' | 'sessionStorage'

/** Empty if there is no such text. */
export function loadText(area: Area, key: string): string {
  try {
    return globalThis[area].getItem(key) ?? ''
  } catch {
    return ''
  }
}

/** Returns false if the storage is blocked or full. */
export function saveText(area: Area, key: string, text: string): boolean {
  try {
    globalThis[area].setItem(key, text)
    return true
  } catch {
    return false
  }
}

export function load<Value>(area: Area, key: string, schema: Schema<Value>): Value | null {
  try {
    return schema.check(JSON.parse(loadText(area, key)), key)
  } catch {
    return null
  }
}

export const save = (area: Area, key: string, value: unknown): boolean => saveText(area, key, JSON.stringify(value))
