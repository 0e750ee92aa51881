// Runs activities in a class, while the instructor disturbs them and students come and go.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { memberIds } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { ValidatorModel } from '../../../../src/services/activities/chains/validator-model.ts'
import type { DhtModel } from '../../../../src/services/activities/dht/dht-model.ts'
import type { DocumentModel } from '../../../../src/services/activities/document/document-model.ts'
import type { GossipModel } from '../../../../src/services/activities/gossip/gossip-model.ts'
import { openClassSession } from '../../../../src/services/classroom/activities/class-host.ts'
import { Projection } from '../../../../src/services/classroom/activities/projection.ts'
import { chainSizeMax, defaultClassSettings, formGroups } from '../../../../src/services/classroom/class-activity.ts'
import type { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import { lessonOf, modelOf, PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'

usePlayingClasses()

const gossip = 'activity: gossip; pace: 0'
const rumorsOf = (student: JoinedClass) =>
  modelOf<GossipModel>(student)
    .rumors.map(({ text }) => text)
    .join()
const textOf = (student: JoinedClass) => modelOf<DocumentModel>(student).text
const idsOf = (students: readonly JoinedClass[]) => students.map(({ room }) => room.self)
const groupSizesIn = ({ lesson }: PlayingClass) => lesson.activity!.groups.map(({ length }) => length)

async function start(studentCount: number, ...steps: readonly string[]): Promise<PlayingClass> {
  const hall = await PlayingClass.open(studentCount, lessonOf(...steps))
  await hall.next()
  await hall.running()
  return hall
}

describe('the projector', () => {
  /** Runs the projector's session on the stage that the console would send it. */
  async function project(hall: PlayingClass) {
    const { instructor, director } = hall
    const stage = () => ({
      lesson: hall.lesson,
      students: idsOf(hall.students).map(id => ({ id, name: id, isPresent: true, codeStatus: 'missing' as const })),
      reports: director.reports,
    })
    const projection = new Projection(hall.lesson.activity!, stage())
    instructor.subscribe(() => projection.show(stage()))
    const session = await openClassSession(projection, english, instructor.room.signal)
    await until(() => session.snapshot?.scene.silent.length === 0)
    return { session, captionHas: (text: string) => until(() => session.snapshot!.caption.includes(text)) }
  }

  it('follows a rumor and the instructor’s settings, which reach the students’ nodes too', async () => {
    const hall = await start(4, 'activity: gossip; pace: 4; fanout: 1', 'activity: gossip; fanout: 2')
    const { session, captionHas } = await project(hall)
    await captionHas('is about to start a rumor')
    await hall.next()
    await settled(hall.students[0]!.activity!.session!.perform('spread', { text: 'Hello' } as never))
    // The anti-entropy timers start at random, and in about one run in 25 they all beat the first paced push.
    await until(() => /pushes the rumor to 2 neighbors|Anti-entropy reached 3 students/.test(session.snapshot!.caption))
    expect(session.settings).toMatchObject({ fanout: 2 })
    await captionHas('Every running node has it.')
    expect(hall.students.map(student => modelOf<GossipModel>(student).settings.fanout)).toEqual([2, 2, 2, 2])
  })

  it('opens a new step without the rumor of the step before', async () => {
    const hall = await start(4, gossip, `${gossip}; fault: crash`)
    const { session, captionHas } = await project(hall)
    await settled(hall.students[0]!.activity!.session!.perform('spread', { text: 'Hello' } as never))
    await captionHas('Every running node has it.')
    await hall.next()
    await captionHas('is about to start a rumor')
    expect(session.snapshot!.picture.spread).toBeNull()
    await settled(hall.students[0]!.activity!.session!.perform('spread', { text: 'Again' } as never))
    await until(() => session.snapshot!.picture.spread?.text === 'Again')
  })

  it('replays lookups one after the other, and counts them all', async () => {
    const hall = await start(4, 'activity: dht')
    const { session, captionHas } = await project(hall)
    const [first, second, third] = hall.students.map(modelOf<DhtModel>)
    await settled(first!.put('key', 'value'))
    await captionHas('Before “key” can be stored')
    await settled(Promise.all([second!.get('key'), third!.get('other')]))
    await captionHas('“key” is stored on')
    await until(() => /found/.test(session.snapshot!.caption))
    expect(session.snapshot!.picture.totals).toMatchObject({ lookups: 2, found: 1 })
  })
})

describe('faults', () => {
  it('keeps a rumor on one side of a partition until it heals, while both sides still report', async () => {
    const hall = await start(6, gossip, `${gossip}; fault: partition`, gossip)
    await hall.next()
    const [near, far] = hall.lesson.sides.map(side => side.map(id => hall.student(id)))
    await settled(modelOf<GossipModel>(far![0]!).send('Hello'))
    await wait(10_000)
    expect([near!.map(rumorsOf), far!.map(rumorsOf)]).toEqual([Array(3).fill(''), Array(3).fill('Hello')])
    expect(hall.director.reports.get(far![1]!.room.self)).toMatchObject({ newest: { text: 'Hello' } })
    await hall.next()
    await until(() => hall.students.every(student => rumorsOf(student) === 'Hello'))
  })

  it('partitions every group of writers, and merges each group’s edits afterward', async () => {
    const step = 'activity: document; groups: 2; text: start'
    const hall = await start(4, step, `${step}; fault: partition`, step)
    await hall.next()
    for (const student of hall.students) modelOf<DocumentModel>(student).insertWord(student.room.self)
    const wordsOf = (student: JoinedClass) => textOf(student).split(' ').sort().join(' ')
    await wait(5000)
    expect(hall.students.map(wordsOf)).toEqual(['s1 start', 's2 start', 's3 start', 's4 start'])
    await hall.next()
    await wait(5000)
    for (const group of hall.lesson.activity!.groups) {
      const [one, other] = group.map(id => hall.student(id))
      expect([wordsOf(one!), textOf(one!)]).toEqual([`${group.toSorted().join(' ')} start`, textOf(other!)])
    }
  })

  it('stops crashed nodes, which catch up after they restart', async () => {
    const hall = await start(6, gossip, `${gossip}; fault: crash`, gossip)
    await hall.next()
    const [up, down] = [true, false].map(isUp => hall.students.filter(student => (modelOf(student) !== null) === isUp))
    expect([down!.length, idsOf(down!)]).toEqual([2, hall.lesson.activity!.crashed.toSorted()])
    await settled(modelOf<GossipModel>(up![0]!).send('Hello'))
    await until(() => up!.every(student => rumorsOf(student) === 'Hello'))
    expect(modelOf<GossipModel>(up![0]!).neighbors.toSorted()).toEqual(idsOf(up!.slice(1)))
    await hall.next()
    await hall.running()
    await until(() => down!.every(student => rumorsOf(student) === 'Hello'))
  })

  it('passes the turn on when the student who starts the rumor crashes', async () => {
    const hall = await start(2, gossip)
    const { starter } = hall.lesson.activity!
    hall.director.change({ crashed: [starter!] })
    await wait(1000)
    expect([hall.lesson.activity!.starter]).toEqual(idsOf(hall.students).filter(id => id !== starter))
  })
})

it.each<[string, (model: any) => unknown, (model: any) => unknown]>([
  ['gossip', (model: GossipModel) => model.send('rude'), (model: GossipModel) => model.rumors],
  ['dht', (model: DhtModel) => model.put('rude', 'rude'), (model: DhtModel) => model.storedValue('rude')],
  ['document', (model: DocumentModel) => model.insertWord('rude'), (model: DocumentModel) => model.text],
])('clears typed text from every screen by restarting, even from a sleeping phone: %s', async (kind, type, read) => {
  const hall = await start(2, `activity: ${kind}`)
  const screens = () => [...hall.students.map(student => read(modelOf(student))), [...hall.director.reports]]
  const areRude = () => screens().map(screen => JSON.stringify(screen).includes('rude'))
  const author = hall.students[0]!
  type(modelOf(author))
  await until(() => !areRude().includes(false))
  hall.network.setAsleep(author.room.self, true)
  await wait(1000)
  hall.director.restart()
  await wait(3000)
  hall.network.setAsleep(author.room.self, false)
  await hall.running()
  await wait(15_000)
  expect([areRude(), hall.director.reports.size]).toEqual([[false, false, false], 2])
})

describe.each<[string, (model: any) => unknown, (student: JoinedClass) => string]>([
  [gossip, (model: GossipModel) => model.send('Hello'), rumorsOf],
  ['activity: document', (model: DocumentModel) => model.insertWord('Hello'), textOf],
])('%s', (step, type, read) => {
  it.each<[string, (hall: PlayingClass, student: JoinedClass) => Promise<unknown>]>([
    ['arrives late', hall => hall.join('late')],
    ['reloads', (hall, student) => hall.reload(student)],
    [
      'sleeps for a minute',
      async ({ network }, { room }) => {
        network.setAsleep(room.self, true)
        await wait(60_000)
        network.setAsleep(room.self, false)
      },
    ],
  ])('keeps going when a student %s, and that student catches up', async (_, disturb) => {
    const hall = await start(4, step)
    const [first, ...others] = hall.students
    const [{ runId }, models] = [hall.lesson.activity!, others.map(modelOf)]
    const disturbed = disturb(hall, first!)
    type(models[0])
    await disturbed
    await hall.running()
    await until(() => hall.students.every(student => read(student).includes('Hello')))
    expect(hall.lesson.activity!.runId).toBe(runId)
    for (const [index, student] of others.entries()) expect(modelOf(student)).toBe(models[index])
  })
})

describe('groups', () => {
  it('adds a latecomer to the smallest group, and connects them only to that group', async () => {
    const hall = await start(7, 'activity: document; groups: 3')
    const [larger, smaller] = hall.lesson.activity!.groups
    const late = await hall.join('late')
    await hall.running()
    expect(hall.lesson.activity!.groups).toEqual([larger, [...smaller!, 'late']])
    expect([...late.room.peers.keys()].sort()).toEqual(['instructor', ...smaller!].sort())
  })

  it('opens another group once the existing ones are full', async () => {
    const hall = await start(2, 'activity: document; groups: 2')
    await hall.join('third')
    await hall.running()
    expect(groupSizesIn(hall)).toEqual([3])
    await hall.join('fourth')
    await hall.running()
    expect(groupSizesIn(hall)).toEqual([3, 1])
  })

  it('collects reports from the projected group only', async () => {
    const hall = await start(4, 'activity: document; groups: 2')
    for (const projected of [0, 1, 0]) {
      hall.director.change({ projected })
      await wait(2000)
      expect([...hall.director.reports.keys()].sort()).toEqual(hall.lesson.activity!.groups[projected]!.toSorted())
    }
  })

  it.each(['proof-of-work', 'proof-of-stake'] as const)('splits a class that is too large for one chain: %s', kind => {
    const sizesFor = (count: number) =>
      formGroups(defaultClassSettings(kind), memberIds(count)).map(({ length }) => length)
    expect([30, chainSizeMax, chainSizeMax + 1, 100].map(sizesFor)).toEqual([[30], [36], [19, 18], [34, 33, 33]])
  })

  it('puts a class on one chain, which a latecomer joins and can be paid on', async () => {
    const hall = await start(4, 'activity: proof-of-stake')
    const chainIds = () => hall.students.map(student => modelOf<ValidatorModel>(student).report.chain?.id)
    await until(() => !chainIds().includes(undefined))
    const [id] = chainIds()
    const late = await hall.join('late')
    await hall.running()
    const [payer, payee] = [hall.students[0]!, late].map(modelOf<ValidatorModel>)
    await until(() => payee!.balance > 0 && payer!.balance > 0, 60_000)
    expect(chainIds()).toEqual(Array(5).fill(id))
    const { balance } = payee!
    await settled(payer!.pay(late.room.self, 10))
    await until(() => payee!.balance === balance + 10)
  })

  it('tells the projector and the remaining students that a chain has stopped without its validators', async () => {
    const hall = await start(4, 'activity: proof-of-stake')
    const chainOf = (student: JoinedClass) => modelOf<ValidatorModel>(student).report.chain
    await until(() => hall.students.every(student => modelOf<ValidatorModel>(student).balance > 0), 60_000)
    const others = hall.students.filter(student => !chainOf(student)?.isVoter)
    for (const student of hall.students.filter(student => !others.includes(student))) await hall.leave(student)
    await wait(5000)
    const voters = [{ isSilent: true }, { isSilent: true }]
    expect(idsOf(others).map(id => hall.director.reports.get(id))).toMatchObject(Array(2).fill({ chain: { voters } }))
    expect(others.map(student => modelOf<ValidatorModel>(student).isHalted)).toEqual([true, true])
  })
})

describe('promotion', () => {
  /** Every number of peers that the roster has listed from now on. */
  function watchPeerCount({ instructor }: PlayingClass): readonly number[] {
    const { roster } = instructor.session
    const count = () => roster.members.filter(({ id, isAudience }) => !isAudience && id !== 'instructor').length
    const counts = [count()]
    roster.subscribe(() => count() === counts.at(-1) || counts.push(count()))
    return counts
  }

  it('makes peers of the audience in one step, ahead of the activity and only once per lesson', async () => {
    const hall = await PlayingClass.open(
      20,
      lessonOf('minutes: 1', gossip, 'lab: raft', 'activity: document', 'activity: dht'),
    )
    const counts = watchPeerCount(hall)
    await wait(5000)
    expect(counts).toEqual([0])
    await hall.next()
    await wait(1000)
    expect(counts).toEqual([0, 20])
    while (hall.player.nextMove.type !== 'end') {
      await hall.next()
      await (hall.lesson.activity === null ? wait(5000) : hall.running())
    }
    expect(counts).toEqual([0, 20])
  })

  it('keeps the students connected when the instructor reloads between two activities', async () => {
    const hall = await start(4, 'activity: document', 'minutes: 1', 'activity: document')
    await hall.next()
    await hall.reloadInstructor()
    const counts = watchPeerCount(hall)
    await wait(10_000)
    expect(counts).toEqual([4])
  })
})
