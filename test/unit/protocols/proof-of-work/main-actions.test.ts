// Checks what the lab tells a reader who sends a payment.

import { assert, expect, test } from 'vitest'
import { describeOutcome } from '../../../../src/elements/lab/faults/request-outcomes.ts'
import { performMainAction } from '../../../../src/lab/interactive/perform-main-action.ts'
import { statusOf } from '../../../../src/lab/interactive/send-request.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { LocalizedFormatter } from '../../../../src/lab/localized-formatter.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { english } from '../../../../src/locales/translator.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'

test('follows a payment from the mempool into a block', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'spent-twice' }))
  const perform = (request: string) => {
    const action = lab.mainActions!.find(action => 'request' in action && action.request === request)!
    const result = performMainAction(action, { session, user: 'Zoe', restartLive: () => expect.unreachable() })
    assert(typeof result === 'object')
    session.play(500)
    expect(statusOf(result[0]!, session)?.type).toBe('answered')
    return result[0]!
  }
  session.goToKeyMoment('one-is-longer')
  const payment = perform('pay')
  const context = { session, t: english, formatter: new LocalizedFormatter({}, english) }
  expect(describeOutcome(payment, context)?.sentence).toBe('The payment is in the mempool, waiting for a block.')
  perform('mine')
  expect(describeOutcome(payment, context)?.sentence).toBe('The payment has been included in a block.')
  session.perform({ type: 'fault', fault: { type: 'crash', node: payment.action.node, disk: 'synced' } })
  expect(describeOutcome(payment, context)?.sentence).toBe('The payment was broadcast.')
})
