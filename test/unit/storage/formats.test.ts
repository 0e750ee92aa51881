// Every saved format has a fixture for each of its versions, which all later releases must open. Fixtures are never rewritten.
// src/storage/README.md explains what to do when this test fails.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { fromHex, toHex } from '../../../src/engine/core/bytes.ts'
import { accepts } from '../../../src/engine/core/codec.ts'
import { isRecord } from '../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../src/engine/core/state-digest.ts'
import { protocolOf } from '../../../src/lab/define-lab.ts'
import { diskFormatOf } from '../../../src/services/cluster/saved-disks.ts'
import { SavedFormat } from '../../../src/storage/format.ts'
import { labFolders } from '../protocols/all-labs.ts'

const root = join(import.meta.dirname, '../../..')
const folder = join(import.meta.dirname, 'fixtures/formats')

interface Fixture {
  /** A digest of many random values and their bytes. Encodings have no field names, so the bytes alone could hide a change. */
  readonly schema: string
  readonly saved: readonly string[]
}

function fixtureOf(format: SavedFormat<unknown>): Fixture {
  const random = new SeededRandom(1)
  const samples = Array.from({ length: 50 }, () => format.schema.sample(random))
  const saved = samples.map(value => toHex(format.encode(value)))
  const valid = saved.filter((_, index) => accepts(format.schema, samples[index])) // A sample text can be too long.
  return { schema: digest([samples, saved]), saved: [...new Set(valid)].slice(0, 5) }
}

/** Finds the formats that are constants. The only other kind is a protocol's disk. */
async function declaredFormats(): Promise<[string, SavedFormat<unknown>][]> {
  const paths = ['src', 'demo']
    .flatMap(top => readdirSync(join(root, top), { recursive: true }).map(path => join(root, top, `${path}`)))
    .filter(path => path.endsWith('.ts'))
  const formats: SavedFormat<unknown>[] = []
  for (const path of paths) {
    const count = readFileSync(path, 'utf8').match(/(?<!return )new SavedFormat\b/g)?.length ?? 0
    if (count === 0) continue
    const exported = Object.values(await import(path))
      .flatMap(value => (isRecord(value) ? [value, ...Object.values(value)] : []))
      .filter(value => value instanceof SavedFormat)
    if (exported.length !== count)
      throw new Error(`${path} must export each of its saved formats as a constant, or in an object`)
    formats.push(...exported)
  }
  return formats.map(format => [format.name.replaceAll(' ', '-'), format])
}

const formats = [
  ...(await declaredFormats()),
  ...labFolders.map(({ folder, lab }): [string, SavedFormat<unknown>] => [
    `disk-of-${folder}`,
    diskFormatOf(protocolOf(lab, lab.defaultOptions).schema),
  ]),
]

describe.each(formats)('%s', (name, format) => {
  const pathOf = (version: number) => join(folder, `${name}.${version}.json`)
  const read = (version: number): Fixture => JSON.parse(readFileSync(pathOf(version), 'utf8'))

  test('has not changed without a new version', () => {
    const path = pathOf(format.version)
    if (process.env.TABSWARM_ADD_FIXTURES && !existsSync(path))
      writeFileSync(path, `${JSON.stringify(fixtureOf(format), null, 2)}\n`)
    expect(existsSync(path), 'Run this test with TABSWARM_ADD_FIXTURES=1 to add the fixture.').toBe(true)
    expect(fixtureOf(format), 'Increase the version, and add a reader for this one.').toEqual(read(format.version))
  })

  test('opens what every version has saved', () => {
    for (let version = 1; version <= format.version; version++)
      for (const hex of existsSync(pathOf(version)) ? read(version).saved : []) {
        const value = format.decode(fromHex(hex))
        expect(format.decode(format.encode(value))).toEqual(value)
      }
  })
})

test('every fixture belongs to exactly one format', () => {
  const expected = formats.flatMap(([name, { version }]) =>
    Array.from({ length: version }, (_, index) => `${name}.${index + 1}.json`),
  )
  expect(readdirSync(folder).filter(file => expected.filter(other => other === file).length !== 1)).toEqual([])
})
