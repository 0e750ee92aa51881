// Guarantee: input never runs as code. A student's name cannot inject a formula into the instructor's spreadsheet.

import { expect, it } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { Seat } from '../../../src/services/classroom/attendance.ts'
import { serializePredictions } from '../../../src/services/classroom/class-report.ts'

it.each([
  ['Eve;=1+1', "Eve;'=1+1"],
  ['Eve;＝1+1', "Eve;'＝1+1"],
  ['Eve\t=1+1', "Eve\t'=1+1"],
  ['Eve\n=1+1', `"Eve\n'=1+1"`],
  ['Eve;"=1+1"', `"Eve;'""=1+1"""`],
])('a formula within the name %j is saved as text', (name, cell) => {
  const student = peerId('eve')
  const question = { id: '1', text: 'Who?', options: ['n1'], phase: 'closed', counts: [1], outcome: null } as const
  const questions = [{ question, predictions: new Map([[student, 0]]) }]
  const csv = serializePredictions({ classCode: '', questions, seats: [{ student, name } as Seat] })
  expect(csv).toContain(`Who?,n1,${cell},`)
})
