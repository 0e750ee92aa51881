// Checks that every fault has an effect on a host, or is ignored on purpose.

import { expect, test } from 'vitest'
import { applyFault } from '../../../../src/engine/host/apply-fault.ts'
import type { Host } from '../../../../src/engine/host/host.ts'

test('throws on an unknown fault type', () => {
  const host = {} as Host<any, any, any>
  expect(() => applyFault({ type: 'flood' } as never, host, 0, 0)).toThrow('unreachable: {"type":"flood"}')
})
