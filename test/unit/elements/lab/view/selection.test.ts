// Selection: shared by the views of a session, and notifies listeners only of changes.

import { expect, test } from 'vitest'
import { selectionOf } from '../../../../../src/elements/lab/view/selection.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { LabSession } from '../../../../../src/lab/interactive/session.ts'

const [n1, n2] = [peerId('n1'), peerId('n2')]
const someSession = (): LabSession => ({}) as LabSession

test('views of one session share a selection, views of another do not', () => {
  const session = someSession()
  selectionOf(session).select({ peer: n1 })
  expect(selectionOf(session).peer).toBe(n1)
  expect(selectionOf(someSession()).peer).toBe(null)
})

test('a new selection replaces all fields of the last one', () => {
  const selection = selectionOf(someSession())
  selection.select({ peer: n1, eventIndex: 3 })
  selection.select({ eventIndex: 4 })
  expect([selection.peer, selection.message, selection.eventIndex]).toEqual([null, null, 4])
})

test('listeners are notified once per change, and not without one', () => {
  const selection = selectionOf(someSession())
  let notifications = 0
  const stop = selection.watch(() => notifications++)
  selection.hover({ peer: n2 })
  selection.hover({ peer: n2, eventIndex: null })
  expect(notifications).toBe(1)
  selection.hover({})
  expect(notifications).toBe(2)
  stop()
  selection.select({ peer: n1 })
  expect(notifications).toBe(2)
})
