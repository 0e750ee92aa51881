// Checks that the delay suggested by a snapshot scenario has the outcome that its caption describes.

import { expect, test } from 'vitest'
import { appliedDelayOf, applyDelay, offeredDelayOf } from '../../../../src/lab/interactive/offered-delay.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { violationsOf } from '../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { english } from '../../../../src/locales/translator.ts'
import lab from '../../../../src/protocols/snapshot/lab.ts'

const open = (scenario: string, options = {}) => new LabSession(new SimulatedRun({ lab, seed: 1, scenario, options }))

test.each([
  ['call-goes-the-way-of-coins', ['consistent-cut', 'consistent-state'], 34],
  ['coins-overtake-the-call', ['consistent-state'], 27],
])(
  '%s: the delay violates %j, from the start of the run or its end, and can be undone',
  (scenario, properties, sum) => {
    const session = open(scenario)
    for (const _ of ['start', 'end']) {
      const delay = offeredDelayOf(session.run)!
      applyDelay(session, delay)
      const violations = violationsOf(session.run)
      expect(violations.map(({ property }) => property)).toEqual(properties)
      expect(english(violations.at(-1)!.evidence)).toBe(`the snapshot recorded ${sum} coins instead of 30`)
      expect([offeredDelayOf(session.run), appliedDelayOf(session.run)]).toEqual([undefined, delay])
      session.undo()
      session.playToEnd(() => false)
    }
  },
)

test('offers no delay once the scenario’s options are changed', () => {
  expect(offeredDelayOf(open('call-goes-the-way-of-coins', { method: 'laiYang' }).run)).toBeUndefined()
})

test('does not mistake another message’s delay for the offered one', () => {
  const session = open('call-goes-the-way-of-coins')
  applyDelay(session, { ...offeredDelayOf(session.run)!, message: 'payment' })
  expect([session.run.actions.length, appliedDelayOf(session.run)]).toEqual([1, undefined])
})
