// Feeds a cook one message at a time, to check what each supervision directive keeps and discards.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { supervisor, waiter } from '../../../../src/protocols/actors/node-state.ts'
import { actors } from '../../../../src/protocols/actors/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const n3 = peerId('n3')

/** A cook that has failed with order 1, and in whose mailbox order 2 waits. */
function failedCook() {
  const cook = new SteppedNode(actors(), n3, [waiter, supervisor])
  cook.receiveMessage(waiter, { type: 'cook', id: 1, dish: 'souffle' })
  cook.receiveMessage(waiter, { type: 'cook', id: 2, dish: 'soup' })
  cook.reachTimer({ type: 'handled', number: 1 })
  expect(cook.calls).toEqual([{ type: 'send', to: supervisor, message: { type: 'failed' } }])
  return cook
}

const sentBy = (cook: ReturnType<typeof failedCook>) => cook.calls.map(({ message }) => message)

test.each([
  ['resume', ['souffle', 'soup']],
  ['restart', ['soup']],
] as const)('after %s the next dish is %s', (directive, plate) => {
  const cook = failedCook()
  cook.receiveMessage(supervisor, { type: 'decide', directive })
  expect(sentBy(cook)).toEqual([{ type: 'cannotCook', id: 1 }])
  cook.reachTimer({ type: 'handled', number: 2 })
  expect(sentBy(cook)).toEqual([{ type: 'ready', id: 2, plate }])
})

test('a stopped actor returns its queued orders and any later ones', () => {
  const cook = failedCook()
  cook.receiveMessage(supervisor, { type: 'decide', directive: 'stop' })
  expect(sentBy(cook)).toEqual([1, 2].map(id => ({ type: 'cannotCook', id })))
  cook.receiveMessage(waiter, { type: 'cook', id: 3, dish: 'pizza' })
  expect(sentBy(cook)).toEqual([{ type: 'cannotCook', id: 3 }])
})

test('directives apply only to a failed actor, and only from its supervisor', () => {
  const cook = failedCook()
  cook.receiveMessage(waiter, { type: 'decide', directive: 'stop' })
  expect(cook.events).toEqual([])
  cook.receiveMessage(supervisor, { type: 'decide', directive: 'restart' })
  cook.receiveMessage(supervisor, { type: 'decide', directive: 'stop' }) // the answer to an earlier report
  expect(cook.events).toEqual([])
})

test('a duplicate order is processed only once', () => {
  const cook = new SteppedNode(actors(), n3, [waiter, supervisor])
  cook.receiveMessage(waiter, { type: 'cook', id: 1, dish: 'steak' })
  expect(sentBy(cook)).toEqual([{ type: 'question', id: 1 }])
  cook.receiveMessage(waiter, { type: 'cook', id: 1, dish: 'steak' })
  expect(sentBy(cook)).toEqual([])
})
