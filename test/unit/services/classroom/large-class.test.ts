// The two activities for a whole lecture hall, with 300 students as nodes. `npm run bench classroom` measures a class over a
// real relay.

// @module-tag full

import { expect, it } from 'vitest'
import { largeRoomNeighborsMax } from '../../../../src/network/connections/topology.ts'
import type { DhtModel } from '../../../../src/services/activities/dht/dht-model.ts'
import type { GossipModel } from '../../../../src/services/activities/gossip/gossip-model.ts'
import { dhtKeyOf } from '../../../../src/services/classroom/class-activity.ts'
import { lessonOf, modelOf, PlayingClass, settled, until, usePlayingClasses, wait } from './playing-class.ts'

usePlayingClasses()

const size = 300
const options = { timeout: 900_000 }

/** The students connect during an introduction, as they do in a real lesson. */
async function start(activity: string): Promise<PlayingClass> {
  const hall = await PlayingClass.open(size, lessonOf('minutes: 1', activity))
  await hall.next()
  await until(() => hall.students.every(({ room }) => room.peers.size === size), 60_000)
  await hall.next()
  await hall.running()
  return hall
}

it('spreads an unpaced rumor to 95% of 300 students within 3 s', options, async () => {
  const { students, network } = await start('activity: gossip; pace: 0')
  const models = students.map(modelOf<GossipModel>)
  for (const author of [models[0]!, models[size / 2]!, models.at(-1)!]) {
    void author.send('The exam is on Friday')
    const { id } = author.rumors.at(-1)!
    const informedCount = () => models.filter(({ rumors }) => rumors.at(-1)?.id === id).length
    expect(await until(() => informedCount() >= 0.95 * size)).toBeLessThanOrEqual(3000)
    await until(() => informedCount() === size)
  }
  // Each student also has a link to the instructor, and may be a neighbor of a student who is not its own.
  const linkCounts = students.map(({ room }) => network.linkCountOf(room.self))
  expect(Math.max(...linkCounts)).toBeLessThanOrEqual(2 * largeRoomNeighborsMax)
})

it('answers 99% of the lookups of classmates’ keys after a tenth of 300 students have left', options, async () => {
  const hall = await start('activity: dht')
  const everyone = hall.students.map(modelOf<DhtModel>)
  await settled(Promise.all(everyone.map(model => model.put(dhtKeyOf(model.self), `from ${model.self}`))))
  await settled(Promise.all(hall.students.filter((_, index) => index % 10 === 0).map(student => hall.leave(student))))
  await wait(1000)
  const remaining = hall.students.map(modelOf<DhtModel>)
  const isFound = async (model: DhtModel, index: number) => {
    const { self } = remaining[(index + 7) % remaining.length]!
    await model.get(dhtKeyOf(self))
    return model.report.operation!.value === `from ${self}`
  }
  const foundCount = (await settled(Promise.all(remaining.map(isFound)))).filter(Boolean).length
  expect(foundCount / remaining.length).toBeGreaterThanOrEqual(0.99)
})
