// Tests the fault injector after a listener or the recording of an event has failed.

import { expect, test } from 'vitest'
import { FaultInjector } from '../../../../src/engine/host/fault-injector.ts'

test('a failed report does not block later faults', () => {
  const injector = new FaultInjector()
  const fail = () => {
    throw new Error('not plain data')
  }
  expect(() => injector.report(fail)).toThrow('not plain data')
  const applied: number[] = []
  injector.inject(
    () => 7,
    index => applied.push(index),
  )
  expect(applied).toEqual([7])
})
