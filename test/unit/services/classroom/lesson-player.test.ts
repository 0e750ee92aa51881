// Plays a lesson, and checks what reaches the students' devices at each step.

// @module-tag ci

import { expect, it } from 'vitest'
import type { GossipModel } from '../../../../src/services/activities/gossip/gossip-model.ts'
import { defaultClassSettings } from '../../../../src/services/classroom/class-activity.ts'
import { currentQuestionOf, isAsking, isInLobby } from '../../../../src/services/classroom/lesson.ts'
import { parseLessonPlan } from '../../../../src/services/classroom/lesson-plan.ts'
import {
  lessonOf,
  modelOf,
  PlayingClass,
  settled,
  takeErrors,
  until,
  usePlayingClasses,
  wait,
} from './playing-class.ts'

usePlayingClasses()

const source = `# Rumors
## Welcome
Today we study gossip.
> Secret note: start on time.
## How many rounds?
\`\`\`step
lab: gossip
\`\`\`
- [ ] Two
- [x] Five

Each round doubles the informed nodes.
> Secret note: most say two.
## Spread one
\`\`\`step
activity: gossip
pace: 0
\`\`\`
## Tell more people
\`\`\`step
activity: gossip
fanout: 5
\`\`\`
## Start over
\`\`\`step
activity: gossip
restart: yes
\`\`\`
`
const [questionStep, gossipStep, lastStep] = [3, 4, 6]
const aside = {
  type: 'activity',
  settings: defaultClassSettings('dht'),
  fault: null,
  actions: [],
  firstStep: 0,
} as const

async function openAt(number: number, plan = source) {
  const hall = await PlayingClass.open(3, plan)
  await hall.delivered(hall.player.goTo(number))
  return { hall, seen: () => hall.students[0]!.session.lesson }
}

async function predict({ students, instructor }: PlayingClass, ...options: readonly number[]): Promise<void> {
  for (const [index, option] of options.entries()) students[index]!.session.predict(option)
  await until(() => instructor.session.predictions.size === options.length)
}

it('plays every step with Next, stays at the last one, and never sends the notes', async () => {
  const { hall, seen } = await openAt(1)
  expect(isInLobby(seen())).toBe(true)
  const visited: string[] = []
  for (let press = 0; press < 8; press++) {
    await hall.next()
    const { step, shown, activity } = seen()
    visited.push(`${step.number} ${step.title}: ${shown?.type ?? activity?.settings.kind ?? step.text}`)
    expect(JSON.stringify(seen())).not.toContain('Secret')
  }
  expect(visited).toEqual([
    '2 Welcome: Today we study gossip.',
    '3 How many rounds?: simulated',
    '3 How many rounds?: simulated',
    '3 How many rounds?: simulated',
    '4 Spread one: gossip',
    '5 Tell more people: gossip',
    '6 Start over: gossip',
    '6 Start over: gossip',
  ])
  expect(hall.player.nextMove).toEqual({ type: 'end' })
})

it('goes back as far as the class code', async () => {
  const { hall, seen } = await openAt(gossipStep)
  const numbers: number[] = []
  for (let press = 0; press < 4; press++) {
    await hall.delivered(hall.player.back())
    numbers.push(seen().step.number)
  }
  expect([numbers, isInLobby(seen())]).toEqual([[3, 2, 1, 1], true])
})

it('carries out quick presses in order', async () => {
  const { hall, seen } = await openAt(2)
  for (let press = 0; press < 3; press++) void hall.player.next()
  await hall.next()
  expect(seen()).toMatchObject({ step: { number: gossipStep }, questions: [{ phase: 'closed', outcome: 1 }] })
})

it('keeps the answer from students until they have seen the predictions', async () => {
  const { hall, seen } = await openAt(questionStep)
  await predict(hall, 0, 0, 1)
  expect(currentQuestionOf(seen())).toMatchObject({
    options: ['Two', 'Five'],
    phase: 'open',
    counts: [],
    outcome: null,
  })
  expect(JSON.stringify(seen())).not.toContain('doubles')
  await hall.next()
  expect(currentQuestionOf(seen())).toMatchObject({ phase: 'counted', counts: [2, 1], outcome: null })
  expect([isAsking(seen()), seen().step.explanation]).toEqual([true, ''])
  await hall.next()
  expect([isAsking(seen()), currentQuestionOf(seen())?.outcome]).toEqual([false, 1])
  expect(seen().step).toMatchObject({ number: questionStep, explanation: 'Each round doubles the informed nodes.' })
})

it('shows a revealed answer again when the instructor comes back to it', async () => {
  const { hall, seen } = await openAt(questionStep)
  await predict(hall, 1)
  for (let press = 0; press < 3; press++) await hall.next()
  expect([currentQuestionOf(seen()), seen().step.explanation]).toEqual([null, ''])
  await hall.delivered(hall.player.back())
  expect(currentQuestionOf(seen())).toMatchObject({ phase: 'counted', counts: [0, 1], outcome: 1 })
  expect(seen().step.explanation).toContain('doubles')
})

it('keeps the sides of a partition that lasts for two steps, although a student has joined in between', async () => {
  const step = '## Apart\n```step\nactivity: gossip\nfault: partition\n```\n'
  const hall = await PlayingClass.open(4, `# Sides\n${step}${step}`)
  await hall.next()
  const { sides } = hall.instructor.session.lesson
  expect(sides.map(side => side.length)).toEqual([2, 2])
  await hall.join('s5')
  await until(() => hall.instructor.session.students.length === 5)
  await hall.next()
  expect(hall.instructor.session.lesson).toMatchObject({ step: { number: 3 }, sides })
})

it('keeps a skipped question secret, and reopens it with its predictions', async () => {
  const { hall, seen } = await openAt(questionStep)
  await predict(hall, 1)
  await hall.delivered(hall.player.goTo(lastStep))
  expect(seen().questions).toMatchObject([{ phase: 'closed', counts: [], outcome: null }])
  await hall.delivered(hall.player.goTo(questionStep))
  expect([currentQuestionOf(seen())?.phase, seen().step.explanation]).toEqual(['open', ''])
  expect([...hall.instructor.session.predictions]).toEqual([['s1', 1]])
})

it('keeps one activity going over consecutive steps, until a step restarts it', async () => {
  const { hall } = await openAt(gossipStep)
  await hall.running()
  const model = () => modelOf<GossipModel>(hall.students[0]!)
  await settled(model().send('Hello'))
  await hall.next()
  expect(model()).toMatchObject({ settings: { fanout: 5 }, rumors: [{ text: 'Hello' }] })
  await hall.delivered(hall.player.back())
  expect(model()).toMatchObject({ settings: { fanout: 3 }, rumors: [{ text: 'Hello' }] })
  await hall.player.goTo(lastStep)
  await hall.running()
  expect(model().rumors).toEqual([])
})

it.each(['next', 'back'] as const)('returns from an improvised activity to the same step with %s', async move => {
  const { hall, seen } = await openAt(questionStep)
  const before = seen().step
  await hall.delivered(hall.player.improvise(aside))
  expect(seen()).toMatchObject({
    step: { isAside: true, title: '' },
    shown: null,
    activity: { settings: { kind: 'dht' } },
  })
  expect([currentQuestionOf(seen()), hall.player.nextMove]).toEqual([null, { type: 'return' }])
  await hall.delivered(hall.player[move]())
  expect(seen()).toMatchObject({
    step: before,
    shown: { link: expect.stringContaining('protocol=gossip') },
    activity: null,
  })
  expect(currentQuestionOf(seen())?.phase).toBe('open')
})

it('reveals and closes an improvised question without leaving the step', async () => {
  const { hall, seen } = await openAt(gossipStep)
  const { activity, step } = seen()
  await hall.delivered(hall.player.ask({ id: 'q', text: 'Ready?', options: ['Yes', 'No'] }))
  await predict(hall, 0, 0)
  await hall.next()
  expect(currentQuestionOf(seen())).toMatchObject({ phase: 'counted', counts: [2, 0], outcome: null })
  await hall.next()
  expect([currentQuestionOf(seen()), seen().step, seen().activity]).toEqual([null, step, activity])
})

it('does not disturb the class when the instructor edits another step', async () => {
  const { hall, seen } = await openAt(gossipStep)
  const { activity, step } = seen()
  await hall.delivered(hall.player.revise(parseLessonPlan(source.replace('Start over', 'Once more'))))
  expect([seen().step, seen().activity]).toEqual([step, activity])
  await hall.delivered(hall.player.goTo(lastStep))
  expect(seen().step.title).toBe('Once more')
})

it('asks an edited question afresh', async () => {
  const { hall, seen } = await openAt(questionStep)
  await predict(hall, 1)
  await hall.next()
  await hall.delivered(hall.player.revise(parseLessonPlan(source.replace('Five', 'Six'))))
  expect(currentQuestionOf(seen())).toMatchObject({ options: ['Two', 'Six'], phase: 'open', outcome: null })
  expect([seen().step.explanation, hall.instructor.session.predictions.size]).toEqual(['', 0])
})

it('moves to the last step when an edit removes the current one', async () => {
  const { hall, seen } = await openAt(lastStep)
  await hall.delivered(hall.player.revise(parseLessonPlan('# Short\n## Only step')))
  expect(seen()).toMatchObject({ step: { lesson: 'Short', number: 2, title: 'Only step' }, activity: null })
})

it('reports a step that cannot be shown, and stays where it was', async () => {
  const { hall, seen } = await openAt(2, lessonOf('lab: raft', 'lab: missing', 'lab: gossip'))
  await hall.next()
  expect([takeErrors(), seen().step.number]).toEqual([[expect.stringContaining('expected one of')], 2])
  await hall.delivered(hall.player.goTo(4))
  expect(seen().shown).toMatchObject({ link: expect.stringContaining('protocol=gossip') })
})

it('resumes at an open question after a reload, with its predictions and notes', async () => {
  const { hall, seen } = await openAt(questionStep)
  await predict(hall, 0, 1)
  await until(() => hall.students.every(({ session }) => !session.isPredictionPending))
  await hall.reloadInstructor()
  expect([hall.player.step?.notes, hall.instructor.session.predictions.size]).toEqual(['Secret note: most say two.', 2])
  await until(() => !hall.instructor.session.isProvisional)
  await hall.next()
  await hall.next()
  expect(currentQuestionOf(seen())).toMatchObject({ phase: 'counted', counts: [1, 1], outcome: 1 })
})

it('keeps an activity running while the instructor reloads, and continues it in the next step', async () => {
  const { hall } = await openAt(gossipStep)
  await hall.running()
  const models = hall.students.map(modelOf<GossipModel>)
  await settled(models[0]!.send('Hello'))
  await hall.reloadInstructor()
  await until(() => hall.director.reports.size === 3)
  await wait(10_000)
  await hall.next()
  for (const [index, student] of hall.students.entries()) expect(modelOf(student)).toBe(models[index])
  expect(models[2]).toMatchObject({ settings: { fanout: 5 }, rumors: [{ text: 'Hello' }] })
})

it('plays a lab, a live run with a fault and an activity with Next alone, although no page has a view', async () => {
  const live = 'devices: raft; nodes: 3'
  const hall = await PlayingClass.open(
    4,
    lessonOf('lab: raft', live, `${live}; fault: crash-leader`, 'activity: gossip'),
  )
  const hosts = hall.students.slice(0, 3)
  const viewer = hall.students[3]!
  const nodes = () => viewer.session.summary?.nodes ?? []
  expect(viewer.labs).toBeNull()
  await hall.next()
  expect(viewer.session.lesson.shown).toMatchObject({ link: expect.stringContaining('protocol=raft') })

  await hall.next()
  await until(() => nodes().some(({ role }) => role === 'leader'), 60_000)
  expect(hosts.map(({ labs }) => labs?.run?.ownNode?.id)).toEqual(['n1', 'n2', 'n3'])
  expect(viewer.labs?.isHosting).toBe(false)

  await hall.next()
  await until(() => nodes().some(({ status }) => status === 'down'))

  await hall.next()
  await hall.running()
  expect(hosts.map(({ labs }) => labs?.run)).toEqual([null, null, null])
  await until(() => hall.director.reports.size === 4)
})

it('hides the class code with the next press, and stays at the step', async () => {
  const { hall, seen } = await openAt(2)
  await hall.controls.command('toggleLobby')
  expect(hall.controls.isLobbyOpen).toBe(true)
  await hall.next()
  expect([hall.controls.isLobbyOpen, seen().step.number]).toEqual([false, 2])
})

it('finds the lesson by its title when the instructor resumes on another device', async () => {
  const { hall, seen } = await openAt(2)
  hall.plans.push(parseLessonPlan('# Other\n## Step'), parseLessonPlan(source))
  await hall.reloadInstructor({ keepsRecords: false })
  await until(() => hall.player.plan !== null)
  await hall.next()
  expect(seen().step).toMatchObject({ lesson: 'Rumors', title: 'How many rounds?' })
})
