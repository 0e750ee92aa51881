// A whole class over the in-memory network: who becomes a peer, who records, what the audience sees, and what it costs.

import type { LitElement } from 'lit'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { parseDiagram } from '../../../../src/diagrams/parse-diagram.ts'
import { LabSynchronizer } from '../../../../src/elements/classroom/lab-synchronizer.ts'
import {
  type OpenedSession,
  openFromAttributes,
  requireLab,
} from '../../../../src/elements/lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../../../../src/elements/lab/swarm-lab.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { LabSession } from '../../../../src/lab/interactive/session.ts'
import { englishLabTexts } from '../../../../src/lab/texts.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { NetworkAdapter } from '../../../../src/network/network-adapters/network-adapter.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import type { OwnerKey } from '../../../../src/network/roster/owner-key.ts'
import { ClassSession } from '../../../../src/services/classroom/class-session.ts'
import { RoomCluster } from '../../../../src/services/cluster/cluster.ts'
import { Recording } from '../../../../src/services/cluster/recording/recording.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom, peersOf } from '../../network/roster/owned-rooms.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'

/** As much of `<swarm-lab>` as a class needs. */
class FakeLab {
  session: LabSession | null = null
  protocol = ''
  readonly mutant = null
  readonly options = null
  beside = null
  readonly playback = {
    isPlaying: false,
    play: () => this.#setPlaying(true),
    pause: () => this.#setPlaying(false),
  }
  #controller: { hostUpdated(): void } | undefined

  async openSession(opening: Promise<OpenedSession>): Promise<void> {
    this.session = (await opening).session
    this.protocol = this.session.lab.name
    this.playback.pause()
  }

  addEventListener(): void {}

  addController(controller: { hostUpdated(): void }): void {
    this.#controller = controller
    this.#updateSoon()
  }

  #setPlaying(isPlaying: boolean): void {
    this.playback.isPlaying = isPlaying
    this.#updateSoon()
  }

  #updateSoon(): void {
    setTimeout(() => this.#controller?.hostUpdated())
  }
}

/** Updates its synchronizer as `<swarm-classroom>` does. */
class ClassPage {
  readonly room: Room
  readonly session: ClassSession
  readonly synchronizer: LabSynchronizer
  readonly lab = new FakeLab()
  #isUpdatePending = false

  constructor(room: Room) {
    this.room = room
    this.session = new ClassSession({ room, changed: () => this.requestUpdate() })
    this.synchronizer = new LabSynchronizer({
      host: this as unknown as LitElement,
      room,
      session: this.session,
      texts: () => ({ labTexts: englishLabTexts(this.synchronizer.liveLab ?? raft.lab), t: english }),
      showError: error => error === null || errors.push(`${room.self}: ${error}`),
    })
    room.onLeave(() => {
      this.session.close()
      return this.synchronizer.close()
    })
  }

  requestUpdate(): void {
    if (this.#isUpdatePending) return
    this.#isUpdatePending = true
    queueMicrotask(() => {
      this.#isUpdatePending = false
      if (this.room.signal.aborted) return
      this.synchronizer.update(this.synchronizer.showsSummary ? null : (this.lab as unknown as SwarmLab))
    })
  }
}

const raft = await openFromAttributes('raft', {})
// Loaded up front, because fake time would run out during an import.
await Promise.all(['ping', 'all-reduce'].map(requireLab))
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
let place: OwnedRoom
let errors: string[]
/** The bytes sent over each link, in both directions together. */
let traffic: Map<string, number>

beforeEach(() => {
  vi.useFakeTimers()
  errors = []
})
afterEach(async () => {
  await leaveRooms()
  vi.restoreAllMocks()
  expect(errors).toEqual([])
})

async function join(name: string, owner?: OwnerKey): Promise<ClassPage> {
  const inner = place.network.adapter(peerId(name))
  const send: NetworkAdapter['send'] = (to, bytes) => {
    const link = [name, to].sort().join(' ')
    traffic.set(link, (traffic.get(link) ?? 0) + bytes.length)
    return inner.send(to, bytes)
  }
  return new ClassPage(await place.join(name, owner, { adapter: { ...inner, send } }))
}

async function openClass(studentCount: number, protocol = 'raft') {
  place = new OwnedRoom()
  traffic = new Map()
  const instructor = await join('instructor', key)
  instructor.session.setAdmission('open')
  await instructor.lab.openSession(openFromAttributes(protocol, {}).then(session => ({ session, attributes: {} })))
  const students: ClassPage[] = []
  while (students.length < studentCount) students.push(await join(`s${students.length + 1}`))
  await wait(2000)
  const startRun = async (nodes: number | null, order = students) => {
    const ids = order.map(({ room }) => room.self)
    await advanceTimeUntilSettled(instructor.synchronizer.startRun(ids, nodes))
    await wait(5000)
  }
  return { instructor, students: students as [ClassPage, ClassPage, ClassPage, ClassPage, ...ClassPage[]], startRun }
}

const standingsOf = (pages: readonly ClassPage[]) => pages.map(({ session }) => session.roster.standing)
const leadersIn = ({ session }: ClassPage) => session.summary!.nodes.filter(({ role }) => role === 'leader')

async function measureTraffic(durationMs: number) {
  traffic.clear()
  await wait(durationMs)
  const bytes = [...traffic.values()].reduce((sum, count) => sum + count, 0)
  return { links: traffic.size, bytesPerSecond: (1000 * bytes) / durationMs }
}

it('has one link per student and idle traffic that grows linearly', {
  tags: ['extended'],
  timeout: 300_000,
}, async () => {
  const perStudent: number[] = []
  for (const count of [8, 16, 32]) {
    await openClass(count, 'ping')
    const { links, bytesPerSecond } = await measureTraffic(60_000)
    expect(links).toBe(count)
    perStudent.push(bytesPerSecond / count)
    await leaveRooms()
    vi.useFakeTimers()
  }
  expect(Math.max(...perStudent)).toBeLessThan(Math.min(100, 1.1 * perStudent[0]!))
})

it('makes peers of the hosts only, and shows everyone the summary of a single recording', async () => {
  const record = vi.spyOn(RoomCluster.prototype, 'record')
  const { instructor, students, startRun } = await openClass(5)
  await startRun(3)
  expect(standingsOf(students)).toEqual(['member', 'member', 'member', 'audience', 'audience'])
  expect(record.mock.contexts.map(cluster => (cluster as RoomCluster).self)).toEqual(['instructor'])
  const { summary } = students[3].session
  for (const { session } of students) expect(session.summary).toEqual(summary)
  expect(summary!.nodes.map(({ id, name, status }) => `${id} ${name} ${status}`)).toEqual([
    'n1 s1 up',
    'n2 s2 up',
    'n3 s3 up',
  ])
  expect(leadersIn(students[3])).toHaveLength(1)
  expect(summary!.properties.map(({ id }) => id)).toEqual(raft.lab.properties.map(({ id }) => id))
  expect(parseDiagram(summary!.diagram)).not.toBeNull()
  expect((await measureTraffic(5000)).links).toBe(5 + 3)

  instructor.session.change({ sides: [[peerId('s1')], [peerId('s2'), peerId('s3')]] })
  instructor.synchronizer.run!.setAsleep(peerId('s2'), true)
  await wait(2000)
  expect(students[3].session.summary).toMatchObject({
    partitions: [['n1'], ['n2', 'n3']],
    nodes: [{ status: 'up' }, { status: 'paused' }, { status: 'up' }],
  })
  expect(students[1].synchronizer.run!.ownNode).toMatchObject({ id: 'n2', status: 'paused' })

  await advanceTimeUntilSettled(instructor.synchronizer.endRun())
  await wait(2000)
  expect(students.map(({ room, synchronizer }) => [peersOf(room), synchronizer.run])).toEqual(
    students.map(() => [['instructor'], null]),
  )
})

it('shows the past while the instructor has paused the recording', async () => {
  const { instructor, students, startRun } = await openClass(4)
  await startRun(3)
  instructor.lab.session!.goToTime(1)
  instructor.lab.playback.pause()
  await wait(1500)
  expect(leadersIn(students[3])).toEqual([])
  instructor.lab.playback.play()
  await wait(1500)
  expect(leadersIn(students[3])).toHaveLength(1)
})

it('swaps hosts and audience when the next run has other hosts', async () => {
  const { students, startRun } = await openClass(4)
  await startRun(3)
  await startRun(3, students.toReversed())
  expect(standingsOf(students)).toEqual(['audience', 'member', 'member', 'member'])
  expect(students.map(({ synchronizer }) => synchronizer.run?.ownNode?.id)).toEqual([undefined, 'n3', 'n2', 'n1'])
})

it('lets a client into the run and its recording only while it has the role', async () => {
  const { instructor, students, startRun } = await openClass(4)
  const [host, , , client] = students
  await startRun(3)
  for (const { room } of [host, client]) instructor.session.roster.setRole(room.self, 'client')
  await wait(3000)
  for (const { lab } of [host, client]) expect(lab.session!.history.length).toBeGreaterThan(10)
  const request = client.synchronizer.run!.cluster.request(peerId('n2'), { type: 'getLeader' })
  expect(await advanceTimeUntilSettled(request)).toMatchObject({ type: 'answered' })

  const stop = vi.spyOn(Recording.prototype, 'stop')
  for (const { room } of [host, client]) instructor.session.roster.setRole(room.self, null)
  await wait(2000)
  expect([peersOf(client.room), client.synchronizer.run, client.session.lesson.roles]).toEqual([
    ['instructor'],
    null,
    [],
  ])
  expect(stop).toHaveBeenCalled()
  expect(host.synchronizer.run!.ownNode).toMatchObject({ id: 'n1', status: 'up' })
})

it('gives a latecomer a node where the protocol supports joining', async () => {
  const { startRun } = await openClass(2, 'all-reduce')
  await startRun(null)
  const latecomer = await join('late')
  await wait(5000)
  expect(latecomer.synchronizer.run!.ownNode).not.toBeNull()
  expect(latecomer.session.summary!.nodes.at(-1)).toMatchObject({ name: 'late', isBot: false })
})

it('keeps the nodes running and the last summary without the instructor, who can resume on another laptop', async () => {
  const { instructor, students, startRun } = await openClass(4)
  const [host, , , viewer] = students
  await startRun(3)
  const [{ summary }, { run }] = [viewer.session, host.synchronizer]
  await advanceTimeUntilSettled(instructor.room.leave())
  await wait(1000)
  const { received } = run!.ownNode!
  await wait(5000)
  expect(run!.ownNode!.received).toBeGreaterThan(received)
  expect([viewer.session.lecturer, viewer.session.summary]).toEqual([null, summary])

  const laptop = await join('laptop', key)
  await wait(5000)
  laptop.synchronizer.run!.setAsleep(host.room.self, true)
  await wait(2000)
  expect(host.synchronizer.run).toBe(run)
  expect(standingsOf(students)).toEqual(['member', 'member', 'member', 'audience'])
  expect(viewer.session.summary!.nodes[0]).toMatchObject({ name: 's1', status: 'paused' })
})
