// The check for waiting clients can be added only to a property that is decided at the end of a run.

import { expect, test } from 'vitest'
import { withNoClientWaiting } from '../../../../../src/engine/checkers/properties/waiting-clients.ts'
import lab from '../../../../../src/protocols/ping/lab.ts'

test('rejects property types for which the check would never run', () => {
  const property = lab.properties.find(({ type }) => type === 'safety')!
  expect(() => withNoClientWaiting(property)).toThrow('must be a liveness property')
})
