// Checks that the quiz asks just before an announcement and then shows the actual node. The tests use whole runs of all
// labs.

import { describe, expect, test } from 'vitest'
import { PredictionQuiz, predictionAnswersMax } from '../../../../src/lab/interactive/prediction-quiz.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import { labFolders } from '../../protocols/all-labs.ts'

const sessionOf = () => new LabSession(new SimulatedRun({ lab: raft, seed: 7, scenario: 'split-vote' }))

describe.each(labFolders.filter(({ lab }) => Object.keys(lab.eventTexts ?? {}).length > 0))('$folder', ({ lab }) => {
  test('asks before each announcement, about event types that the lab describes', () => {
    const session = new LabSession(new SimulatedRun({ lab, seed: 1 }))
    const prediction = new PredictionQuiz(session)
    expect(prediction.askNext()).toBe(true)
    const { index, eventType, candidates } = prediction.question!
    expect([session.position, candidates]).toEqual([index, session.members])
    expect(lab.eventTexts).toHaveProperty(eventType)
    prediction.answer(candidates[0]!)
    expect(session.position).toBe(index + 1)
    expect(session.currentEvent).toMatchObject({ type: 'step', node: prediction.answers[0]!.actual })
  })
})

test('scores a correct answer, and records a wrong one with the actual node', () => {
  const prediction = new PredictionQuiz(sessionOf())
  prediction.askNext()
  prediction.answer('nobody' as never)
  const { index, actual } = prediction.answers[0]!
  const again = new PredictionQuiz(sessionOf())
  again.askNext()
  again.answer(actual)
  expect([prediction.correctCount, again.correctCount]).toEqual([0, 1])
  expect(prediction.answers[0]).toEqual({ index, predicted: 'nobody', actual })
})

test('discards the question when the session moves', () => {
  const session = sessionOf()
  const prediction = new PredictionQuiz(session)
  prediction.askNext()
  session.stepBack()
  expect(prediction.question).toBeNull()
  prediction.answer(session.members[0]!)
  expect(prediction.answers).toEqual([])
})

test('asks nothing if no announcements remain', () => {
  const session = sessionOf()
  const prediction = new PredictionQuiz(session)
  expect(prediction.isExhausted).toBe(false)
  let asked = 0
  for (; prediction.askNext(); asked++) prediction.answer(session.members[0]!)
  expect(asked).toBeGreaterThan(0)
  expect(prediction.isExhausted).toBe(true)
  expect(session.run.nowMs).toBeGreaterThanOrEqual(session.run.endMs!)
  expect(prediction.answers.length).toBe(Math.min(asked, predictionAnswersMax))
})
