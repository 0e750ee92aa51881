// `npm run wire-format` records the formats of a new wire version. With `unreleased`, it records the current one again.

import { writeFileSync } from 'node:fs'
import { wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { collectWireFormats } from './collect.ts'
import { readSnapshot, reasonNotToRecord, snapshotPath } from './snapshot.ts'

const current = { version: wireVersion, formats: await collectWireFormats() }
const refusal = process.argv[2] === 'unreleased' ? null : reasonNotToRecord(readSnapshot(), current)
if (refusal === null) {
  writeFileSync(snapshotPath, `${JSON.stringify(current, null, 2)}\n`)
  console.log(`Recorded ${Object.keys(current.formats).length} formats for wire version ${wireVersion}.`)
} else {
  console.error(refusal)
  process.exitCode = 1
}
