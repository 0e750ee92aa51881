// Remembers which programming language the student prefers. Each assignment reopens in the language it was last used in, and an
// untouched one follows the latest choice.

import { enumOf } from '../../src/engine/core/schema.ts'
import { type Extension, extensions } from './programming-languages.ts'

const keysOf = (assignment: string) => [`tabswarm-assignment:${assignment}:language`, 'tabswarm-assignment:language']

export function loadLanguage(assignment: string): Extension {
  try {
    const saved = keysOf(assignment)
      .map(key => localStorage.getItem(key))
      .find(json => json !== null)
    return enumOf(...extensions).check(JSON.parse(saved ?? ''), 'language')
  } catch {
    return 'ts'
  }
}

export function saveLanguage(assignment: string, extension: Extension): void {
  try {
    for (const key of keysOf(assignment)) localStorage.setItem(key, JSON.stringify(extension))
  } catch {} // Storage may be blocked or full.
}
