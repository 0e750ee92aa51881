// The recorded wire formats of the current wire version, and the rules for comparing and replacing them.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export interface WireSnapshot {
  readonly version: number
  readonly formats: Readonly<Record<string, string>>
}

export const snapshotPath = join(import.meta.dirname, 'snapshot.json')

export const readSnapshot = (): WireSnapshot => JSON.parse(readFileSync(snapshotPath, 'utf8'))

/** Only fingerprints count, so a schema can be renamed or moved. A new protocol changes nothing that peers already run. */
export function changedFormats(recorded: WireSnapshot, current: WireSnapshot): string[] {
  const onlyIn = ({ formats }: WireSnapshot, other: WireSnapshot) =>
    Object.keys(formats).filter(name => !Object.values(other.formats).includes(formats[name]!))
  const added = onlyIn(current, recorded).filter(name => !name.startsWith('protocols/'))
  return [...new Set([...onlyIn(recorded, current), ...added])]
}

/** Returns why `current` must not replace `recorded`, or null if it may. */
export function reasonNotToRecord(recorded: WireSnapshot, current: WireSnapshot): string | null {
  if (current.version < recorded.version) return `wireVersion must not go back from ${recorded.version}.`
  const changed = changedFormats(recorded, current)
  if (current.version > recorded.version || changed.length === 0) return null
  return [
    `These wire formats have changed, but wireVersion is still ${current.version}:`,
    ...changed.map(name => `- ${name}`),
    'Raise wireVersion in src/network/base/versions/greeting.ts, then run `npm run wire-format`.',
    'See "Changing the wire format" in CONTRIBUTING.md.',
  ].join('\n')
}
