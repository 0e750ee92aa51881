// After any churn among honest members, a room must work again within one quiet minute. These tests apply seeded joins,
// reloads, departures, crashes and outages to the whole network stack. For more seeds, set `TABSWARM_SEEDS=20`.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { historySeeds, isEndurance } from '../../../support/tiers.ts'
import { type MeetingPoint, SimulatedClass, type SimulatedPage } from './simulated-class.ts'

// At its real cost, stretching the password for each join takes half of the time.
vi.mock('@noble/hashes/scrypt.js', async original => {
  const { scrypt } = await original<typeof import('@noble/hashes/scrypt.js')>()
  return {
    scryptAsync: async (...[password, salt, cost]: Parameters<typeof scrypt>) =>
      scrypt(password, salt, { ...cost, N: 2 }),
  }
})

const stepCount = 10
const quietMs = 60_000
const membersMin = 3
const actions = ['join', 'join', 'leave', 'reload', 'crash', 'crash and reload', 'outage', 'outage', 'rename'] as const

describe.each<MeetingPoint>(['relay', 'nostr'])('members that meet by %s', meetingPoint => {
  it.each(historySeeds(isEndurance ? 10 : 1))('recover in a small room: seed %i', { timeout: 120_000 }, seed =>
    expectToRecover(meetingPoint, 4, seed),
  )
  it.each(historySeeds(isEndurance ? 2 : 0))('recover in a large room: seed %i', { timeout: 600_000 }, seed =>
    expectToRecover(meetingPoint, 15, seed),
  )
})

async function expectToRecover(meetingPoint: MeetingPoint, memberCount: number, seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const classroom = new SimulatedClass(meetingPoint, random.chance(0.5) ? 'password' : undefined)
  const { clock } = classroom
  const churn = new RandomChurn(classroom, random)
  await churn.run(memberCount)
  await clock.advance(quietMs)
  const story = churn.events.join(', ')
  const rooms = [...classroom.pages].map(({ room }) => room)
  const others = rooms.map(room => rooms.filter(other => other !== room))
  const otherNames = others.map(rooms => rooms.map(({ name }) => name).sort())
  expect(churn.problems, story).toEqual([])
  expect(
    rooms.map(({ peers }) => [...peers.values()].map(({ name }) => name).sort()),
    story,
  ).toEqual(otherNames)
  const texts = [...classroom.pages].map(page => churn.documents.get(page)!.doc.getText().toString())
  expect(new Set(texts).size, story).toBe(1)

  const heard = rooms.map((): string[] => [])
  for (const [index, room] of rooms.entries()) room.on('broadcast', ({ message }) => heard[index]!.push(message))
  for (const room of rooms) void room.broadcast(room.name)
  await clock.advance(3000)
  expect(
    heard.map(names => names.sort()),
    story,
  ).toEqual(otherNames)

  const responses = rooms.map((room, index) =>
    room.channel('echo').request(random.pick(others[index]!).self, 'hello').catch(String),
  )
  expect(await clock.advanceUntilSettled(Promise.all(responses)), story).toEqual(rooms.map(() => 'hello'))
}

class RandomChurn {
  readonly events: string[] = []
  /** What no honest page may see. */
  readonly problems: string[] = []
  readonly documents = new Map<SimulatedPage, SharedDocument>()
  readonly #classroom: SimulatedClass
  readonly #random: SeededRandom

  constructor(classroom: SimulatedClass, random: SeededRandom) {
    this.#classroom = classroom
    this.#random = random
  }

  async run(memberCount: number): Promise<void> {
    const [{ clock, pages, webRtc }, random] = [this.#classroom, this.#random]
    while (pages.size < memberCount) {
      const { computer } = await this.#join()
      if (pages.size > memberCount - 2) webRtc.behindSymmetricNat.add(computer)
      await clock.advance(random.pick([0, 300, 2000]))
    }
    for (let step = 0; step < stepCount; step++) {
      const byId = [...pages].sort((left, right) => (left.room.self < right.room.self ? -1 : 1))
      const page = random.chance(0.4) ? byId[0]! : random.pick(byId) // the lowest id has special duties
      this.documents.get(page)!.doc.getText().insert(0, `${step}`)
      await this.#perform(pages.size > membersMin ? random.pick(actions) : 'join', page)
      await clock.advance(random.pick([0, 500, 3000, 25_000]))
    }
  }

  async #perform(action: (typeof actions)[number], page: SimulatedPage): Promise<void> {
    const classroom = this.#classroom
    if (action === 'join') return void (await this.#join())
    this.events.push(`${performance.now()} ms: ${action} ${page.room.name}`)
    if (action === 'rename') return page.room.setName(`${page.room.name}'`)
    if (action !== 'leave' && action !== 'reload') classroom.setOnline(page, false)
    if (action === 'outage') {
      await classroom.clock.advance(this.#random.pick([3000, 7000, 9000, 15_000, 40_000]))
      return classroom.setOnline(page, true)
    }
    await classroom.leave(page)
    if (action.endsWith('reload')) await this.#join(page.seed)
  }

  async #join(
    seed: Uint8Array = Uint8Array.from({ length: 32 }, () => this.#random.between(0, 255)),
  ): Promise<SimulatedPage> {
    const page = await this.#classroom.join(seed, `page ${this.documents.size}`)
    const { room } = page
    this.events.push(`${performance.now()} ms: join ${room.name}`)
    this.documents.set(page, openDocument(room, 'notes', { storage: 'memory' }))
    const listed = new Set(room.peers.keys())
    room.on('peer-join', ({ id, name }) =>
      listed.has(id) ? this.problems.push(`${name} joined twice`) : listed.add(id),
    )
    room.on('peer-leave', ({ id, name }) => listed.delete(id) || this.problems.push(`${name} left twice`))
    room.on('peer-ban', ({ reason }) => this.problems.push(reason))
    room.channel('echo').onRequest(value => value)
    return page
  }
}
