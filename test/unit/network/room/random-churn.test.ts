// Under any churn among honest members, the delivery guarantee must hold, and the room must work again within one quiet
// minute. These tests apply seeded joins, reloads, departures, crashes, outages, stalls, slow links, address changes and
// relay restarts to the whole network stack. To choose the seeds, set `TABSWARM_SEEDS` and `TABSWARM_FIRST_SEED`.

// @module-tag ci

import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { historySeeds, isEndurance } from '../../../support/tiers.ts'
import { DeliveryChecker } from './delivery-checker.ts'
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
const faults = ['outage', 'stall', 'slow link', 'new address', 'relay restart'] as const
const actions = [
  'join',
  'join',
  'leave',
  'reload',
  'crash',
  'crash and reload',
  'rename',
  ...faults,
  ...faults,
] as const
/** No member may leave over a blackout of this length. */
const blackoutMsMax = 30_000
/** Faults that are closer together than this count as one blackout. */
const recoveryMs = 15_000
const sendIntervalMs = 500

describe.each<MeetingPoint>(['relay', 'nostr'])('members that meet by %s', meetingPoint => {
  const seedCount = meetingPoint === 'relay' ? (isEndurance ? 1000 : 5) : isEndurance ? 50 : 1
  it.each(historySeeds(seedCount))('lose nothing in a small room: seed %i', { timeout: 120_000 }, seed =>
    expectToRecover(meetingPoint, 4, seed),
  )
  it.each(historySeeds(isEndurance ? 5 : 0))('lose nothing in a large room: seed %i', { timeout: 600_000 }, seed =>
    expectToRecover(meetingPoint, 15, seed),
  )
})

async function expectToRecover(meetingPoint: MeetingPoint, memberCount: number, seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const classroom = new SimulatedClass(meetingPoint, random.chance(0.5) ? 'password' : undefined)
  const { clock } = classroom
  const churn = new RandomChurn(classroom, random, meetingPoint === 'relay')
  onTestFinished(async () => {
    await clock.advanceUntilSettled(Promise.all([...churn.documents.values()].map(document => document.close())))
  })
  await churn.run(memberCount)
  await clock.advance(quietMs)
  const story = churn.events.join(', ')
  const rooms = [...classroom.pages].map(({ room }) => room)
  const others = rooms.map(room => rooms.filter(other => other !== room))
  const otherNames = others.map(rooms => rooms.map(({ name }) => name).sort())
  expect([...churn.problems, ...churn.delivery.violations()], story).toEqual([])
  expect(churn.delivery.receivedCount, story).toBeGreaterThan(0)
  expect(
    rooms.map(({ peers }) => [...peers.values()].map(({ name }) => name).sort()),
    story,
  ).toEqual(otherNames)
  const texts = [...classroom.pages].map(page => churn.documents.get(page)!.doc.getText().toString())
  expect(new Set(texts).size, story).toBe(1)

  const heard = rooms.map((): string[] => [])
  for (const [index, room] of rooms.entries())
    room.on('broadcast', ({ message }) => heard[index]!.push(message as string))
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
  readonly delivery = new DeliveryChecker()
  /** Until this time, a long blackout may make members leave. */
  #excusedUntilMs = 0
  #blackout = { startMs: 0, endMs: Number.NEGATIVE_INFINITY }
  readonly #hasRelay: boolean
  readonly #classroom: SimulatedClass
  readonly #random: SeededRandom

  constructor(classroom: SimulatedClass, random: SeededRandom, hasRelay: boolean) {
    this.#hasRelay = hasRelay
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
    const traffic = new SeededRandom(random.between(1, 1_000_000))
    const sending = setInterval(() => this.#sendMessages(traffic), sendIntervalMs)
    for (let step = 0; step < stepCount; step++) {
      const byId = [...pages].sort((left, right) => (left.room.self < right.room.self ? -1 : 1))
      const page = random.chance(0.4) ? byId[0]! : random.pick(byId) // the lowest id has special duties
      this.documents.get(page)!.doc.getText().insert(0, `${step}`)
      await this.#perform(pages.size > membersMin ? random.pick(actions) : 'join', page)
      await clock.advance(random.pick([0, 500, 3000, 16_000, 25_000]))
    }
    clearInterval(sending)
    webRtc.conditions.clear()
  }

  #sendMessages(random: SeededRandom): void {
    for (const { room } of this.#classroom.pages) {
      // A few targets at a time, so that a large room keeps opening and closing connections.
      const peers = [...room.peers.keys()].sort()
      const to = peers[(Math.floor(performance.now() / 30_000) + random.between(0, 2)) % peers.length]
      if (to !== undefined) this.delivery.send(room, to, random.chance(0.01) ? 100_000 : 0)
    }
  }

  async #inject(fault: (typeof faults)[number], page: SimulatedPage): Promise<void> {
    const [classroom, random, { webRtc }] = [this.#classroom, this.#random, this.#classroom]
    if (fault === 'slow link') {
      const conditions = { delayMs: random.pick([50, 220, 500]), bytesPerSecond: random.pick([32_000, 250_000]) }
      return void webRtc.conditions.set(page.computer, conditions)
    }
    const durationMs = fault === 'outage' || fault === 'stall' ? random.pick([3000, 8000, 15_000, 30_000, 60_000]) : 0
    this.#noteBlackout(durationMs)
    if (fault === 'relay restart') return classroom.relay.restart()
    if (fault === 'new address') {
      webRtc.withoutUdp[this.#hasRelay && random.chance(0.5) ? 'add' : 'delete'](page.computer)
      return webRtc.changeAddress(page.computer)
    }
    const setDown = (isDown: boolean) =>
      fault === 'stall' ? classroom.setStalled(page, isDown) : classroom.setOnline(page, !isDown)
    this.events.push(`for ${durationMs} ms`)
    setDown(true)
    await classroom.clock.advance(durationMs)
    setDown(false)
  }

  #noteBlackout(durationMs: number): void {
    const nowMs = performance.now()
    const startMs = nowMs - this.#blackout.endMs < recoveryMs ? this.#blackout.startMs : nowMs
    this.#blackout = { startMs, endMs: nowMs + durationMs }
    if (this.#blackout.endMs - startMs > blackoutMsMax) this.#excusedUntilMs = this.#blackout.endMs + 45_000
  }

  async #perform(action: (typeof actions)[number], page: SimulatedPage): Promise<void> {
    const classroom = this.#classroom
    if (action === 'join') return void (await this.#join())
    this.events.push(`${performance.now()} ms: ${action} ${page.room.name}`)
    if (action === 'rename') return page.room.setName(`${page.room.name}'`)
    const fault = faults.find(fault => fault === action)
    if (fault !== undefined) return await this.#inject(fault, page)
    if (action.startsWith('crash')) classroom.setOnline(page, false)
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
    room.on('peer-leave', ({ name }) => {
      const isPresent = [...this.#classroom.pages].some(other => other.room.name.split("'")[0] === name.split("'")[0])
      if (isPresent && performance.now() > this.#excusedUntilMs)
        this.problems.push(`${room.name} lost ${name} at ${performance.now()} ms`)
    })
    this.delivery.watch(room)
    room.on('peer-ban', ({ reason }) => this.problems.push(reason))
    room.channel('echo').onRequest(value => value)
    return page
  }
}
