// Guards against accidental changes to message and disk encodings by snapshotting a digest of random values and their
// bytes. Encodings have no field names, so old bytes could decode as different values. After an intentional change, see
// src/engine/core/README.md, and run `npx vitest run --project node test/unit/protocols/encodings --update`.

import { expect, test } from 'vitest'
import { encode, schemasOf } from '../../../src/engine/core/codec.ts'
import type { Schema } from '../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../src/engine/core/state-digest.ts'
import { protocolOf } from '../../../src/lab/define-lab.ts'
import { labFolders } from './all-labs.ts'

function digestOfSamples(schema: Schema<unknown>, count: number): string {
  const random = new SeededRandom(1)
  const samples = Array.from({ length: count }, () => schema.sample(random))
  return digest(samples.map(value => [value, encode(schema, value)]))
}

test.each(labFolders)('$folder', ({ lab }) => {
  const { message, durable } = schemasOf(protocolOf(lab, lab.defaultOptions).schema)
  expect(`messages ${digestOfSamples(message, 200)}, disk ${digestOfSamples(durable, 20)}`).toMatchSnapshot()
})
