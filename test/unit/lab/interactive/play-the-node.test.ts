// These tests play every exercise of "Play the node", with correct answers and with specific mistakes.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { resultOf } from '../../../../src/engine/checkers/time-slicing.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { findDifference } from '../../../../src/engine/core/state-value.ts'
import { traceEventValidator } from '../../../../src/engine/trace/event-validator.ts'
import { fromJson, toJson } from '../../../../src/engine/trace/extended-json.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { emittedBy } from '../../../../src/lab/event-patterns.ts'
import type { Answer } from '../../../../src/lab/exercise.ts'
import {
  currentQuestion,
  type PosedQuestion,
  playOn,
  retry,
  submitAnswer,
  takeOver,
  turnsOf,
} from '../../../../src/lab/interactive/play-the-node.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { parseShareLink, serializeShareLink, sessionFromShareLink } from '../../../../src/lab/interactive/share-link.ts'
import { isOver, violationsOf } from '../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { english } from '../../../../src/locales/translator.ts'
import generals from '../../../../src/protocols/byzantine-generals/lab.ts'
import paxos from '../../../../src/protocols/paxos/lab.ts'
import raft from '../../../../src/protocols/raft/lab.ts'
import twoPhaseCommit from '../../../../src/protocols/two-phase-commit/lab.ts'

async function start(lab: Lab, index: number) {
  const all = (await lab.exercises!()).default
  const exercise = all.exercises[index]!
  const experiment = { lab, seed: 1, scenario: exercise.scenario, options: exercise.options ?? {} }
  const session = new LabSession(new SimulatedRun({ ...experiment, manualActions: [takeOver(all, exercise)] }))
  playOn(session)
  const play = (pick: (question: PosedQuestion) => Answer) => {
    while (!(session.isAtEnd && isOver(session.run))) {
      const question = currentQuestion(session, all)
      if (question !== null) expect(submitAnswer(session, question, pick(question))).toBe(true)
      playOn(session)
    }
  }
  const violated = () => violationsOf(session.run).map(({ property }) => property)
  return { all, experiment, session, play, violated }
}

const correctly = ({ correctAnswers }: PosedQuestion) => correctAnswers[0]!

/** Gives this answer the first time that it is wrong, and is otherwise correct. */
function withMistake(label: RegExp) {
  let isMade = false
  return (question: PosedQuestion) => {
    const wrong = question.answers.find(one => label.test(english(one.label)) && !question.correctAnswers.includes(one))
    if (isMade || wrong === undefined) return correctly(question)
    isMade = true
    return wrong
  }
}

const cases: [name: string, index: number, lab: Lab, mistake: RegExp, property: string][] = [
  ['raft', 0, raft, /Grant/, 'one-vote-per-term'],
  ['raft', 1, raft, /Become the leader/, 'election-safety'],
  ['raft', 2, raft, /Grant/, 'leader-completeness'],
  ['paxos', 0, paxos, /Accept the value/, 'promises-kept'],
  ['paxos', 1, paxos, /my own value/, 'agreement'],
  ['two-phase-commit', 0, twoPhaseCommit, /Abort/, 'agreement'],
  ['two-phase-commit', 1, twoPhaseCommit, /Commit/, 'commit-validity'],
  ['two-phase-commit', 2, twoPhaseCommit, /Keep waiting/, 'termination'],
  ['byzantine-generals', 0, generals, /Attack/, 'agreement'],
  ['byzantine-generals', 1, generals, /Retreat/, 'validity'],
  ['byzantine-generals', 2, generals, /Accept/, 'validity'],
]

describe.each(cases)('%s, exercise %i', (_name, index, lab, mistake, property) => {
  test('correct answers keep every property, and give the same run as the protocol itself', async () => {
    const { all, experiment, session, play, violated } = await start(lab, index)
    play(correctly)
    const turns = turnsOf(session, all)
    expect(turns.length).toBeGreaterThan(0)
    expect(turns.every(({ isCorrect }) => isCorrect)).toBe(true)
    expect(violated()).toEqual([])

    const unplayed = new SimulatedRun(experiment)
    unplayed.advanceTo(session.run.nowMs)
    const effectsOf = ({ history }: Pick<SimulatedRun, 'history'>) =>
      history.events.map(event => (event.type === 'step' ? [event.atMs, event.node, event.effects] : event))
    expect(findDifference(effectsOf(session.run), effectsOf(unplayed))).toBeNull()
  })

  test(`one mistake violates ${property}, is preserved in links and traces, and can be undone`, async () => {
    const { all, experiment, session, play, violated } = await start(lab, index)
    play(withMistake(mistake))
    const mistakes = turnsOf(session, all).filter(({ isCorrect }) => !isCorrect)
    expect(mistakes).toHaveLength(1)
    expect(violated()).toContain(property)
    expect(session.history.divergence).toBeNull()

    const link = parseShareLink(serializeShareLink(session.run as SimulatedRun, session.position))
    const reopened = resultOf(sessionFromShareLink(experiment, link))
    expect(findDifference(reopened.history.events, session.history.events)).toBeNull()
    const step = session.history.events[mistakes[0]!.position]
    const validate = traceEventValidator(session.history.protocol.schema)
    expect(validate(fromJson(JSON.parse(JSON.stringify(toJson(step)))))).toStrictEqual(step)

    retry(session, mistakes[0]!)
    expect(currentQuestion(session, all)?.prompt).toEqual(mistakes[0]!.question.prompt)
    play(correctly)
    expect(violated()).toEqual([])
  })
})

test('a participant in two-phase commit casts its own vote, and a no vote aborts the transaction', async () => {
  const { all, session, play, violated } = await start(twoPhaseCommit, 0)
  expect(english(currentQuestion(session, all)!.prompt)).toBe('PREPARE from n1. Vote yes or no?')
  play(withMistake(/Vote no/))
  const emitted = session.history.events.flatMap(emittedBy).map(({ type }) => type)
  expect(emitted).toContain('aborted')
  expect(emitted).not.toContain('committed')
  expect(violated()).toEqual([])
})

test('time stands still until the question is answered', async () => {
  const { session } = await start(raft, 0)
  const { nowMs } = session.run
  expect(session.step()).toBe(false)
  expect(session.play(1_000)).toBe(false)
  expect(session.run.nowMs).toBe(nowMs)
})

test('pausing the node postpones its question, and crashing it drops the question', async () => {
  const { all, session } = await start(paxos, 0)
  const question = currentQuestion(session, all)!
  const { node } = question
  session.perform({ type: 'fault', fault: { type: 'pause', node } })
  expect(submitAnswer(session, question, correctly(question))).toBe(false)
  session.perform({ type: 'fault', fault: { type: 'resume', node } })
  expect(currentQuestion(session, all)?.prompt).toEqual(question.prompt)
  session.perform({ type: 'fault', fault: { type: 'crash', node, disk: 'synced' } })
  expect(currentQuestion(session, all)).toBeNull()
  expect(session.perform({ type: 'choose', node: peerId('n9'), choice: {} })).toBe(false)
})
