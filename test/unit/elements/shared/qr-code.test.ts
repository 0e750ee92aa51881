// QR codes: the longest text that the standard allows, and one byte more.

import { nothing } from 'lit'
import { encode } from 'uqr'
import { expect, test } from 'vitest'
import { qrCode } from '../../../../src/elements/shared/qr-code.ts'

test('encodes text of the maximum length, but nothing longer', () => {
  expect(qrCode('é'.repeat(1476), 'code')).not.toBe(nothing)
  expect(encode('é'.repeat(1476)).version).toBe(40) // `qrCode` encodes only when it is rendered
  expect(qrCode('é'.repeat(1477), 'code')).toBe(nothing)
})
