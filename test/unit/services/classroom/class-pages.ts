// The pages of a class on the in-memory network.

import { afterEach, beforeEach, expect, vi } from 'vitest'
import { classLabOf } from '../../../../src/elements/classroom/class-lab.ts'
import { classPortsIn } from '../../../../src/elements/classroom/class-ports.ts'
import { labToolsIn } from '../../../../src/elements/classroom/lab-tools.ts'
import { openFromAttributes, requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../../../../src/elements/lab/swarm-lab.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import type { OpenedSession } from '../../../../src/lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../../src/lab/interactive/session.ts'
import { serializeShareLink } from '../../../../src/lab/interactive/share-link.ts'
import type { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import { english } from '../../../../src/locales/translator.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import type { OwnerKey } from '../../../../src/network/room/roster/owner-key.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { emptyRecords } from '../../../../src/services/classroom/class-records.ts'
import type { ClassSession } from '../../../../src/services/classroom/class-session.ts'
import { JoinedClass } from '../../../../src/services/classroom/joined-class.ts'
import type { LabSynchronizer } from '../../../../src/services/classroom/lab-synchronizer.ts'
import { emptyLesson, type Lesson } from '../../../../src/services/classroom/lesson.ts'
import type { RunControls } from '../../../../src/services/classroom/run-controls.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { advanceTimeUntilSettled } from '../../network/simulated-time.ts'
import { DialedLinks } from './dialed-links.ts'

/** As much of `<swarm-lab>` as a class needs. */
class FakeLab {
  session: LabSession | null = null
  protocol = ''
  readonly mutant = null
  options: string | null = null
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

  removeController(): void {
    this.#controller = undefined
  }

  #setPlaying(isPlaying: boolean): void {
    this.playback.isPlaying = isPlaying
    this.#updateSoon()
  }

  #updateSoon(): void {
    setTimeout(() => this.#controller?.hostUpdated())
  }
}

/** A joined class with a lab attached. */
export interface ClassPage {
  readonly joined: JoinedClass
  readonly room: Room
  readonly session: ClassSession
  readonly synchronizer: LabSynchronizer
  readonly lab: FakeLab
  loadLab: (name: string) => Promise<Lab>
}

export const runsOf = (instructor: ClassPage): RunControls => instructor.joined.controls!.runs

async function openPage(room: Room, owner: OwnerKey | undefined, storedLesson: Lesson | null): Promise<ClassPage> {
  const loader = { loadLab: requireLab }
  const joined = new JoinedClass({
    ...classPortsIn(() => english),
    loadLabTools: async () => ({ ...labToolsIn(() => english), loadLab: name => loader.loadLab(name) }),
    room,
    keyHash: key.id,
    recoveryCode: owner?.recoveryCode ?? null,
    records: { ...emptyRecords(), storedLesson: storedLesson ?? emptyLesson },
    start: storedLesson === null ? { plan: null } : undefined,
    storage: { get: () => null, set() {} },
    onSave() {},
  })
  const synchronizer = await joined.loadLabs()
  const lab = new FakeLab()
  const page = Object.assign(loader, { joined, room, session: joined.session, synchronizer, lab })
  synchronizer.attach(classLabOf(lab as unknown as SwarmLab))
  pages.push(page)
  return page
}

export const raft = await openFromAttributes('raft', {})
// Loaded up front, because fake time would run out during an import.
await Promise.all(['ping', 'all-reduce', 'gossip', 'kademlia'].map(requireLab))
await raft.lab.exercises!()
export const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
let place: OwnedRoom
/** Null in a small class, whose full mesh checks that the roster is also enforced on receipt. */
let dialedLinks: DialedLinks | null
let errors: string[]
const pages: ClassPage[] = []
/** The bytes sent over each link, in both directions together. */
let traffic: Map<string, number>

/** Gives each test fake timers. Every test file must call this, because files share a worker and load this module once. */
export function useClassPages(): void {
  beforeEach(() => {
    vi.useFakeTimers()
    // Every page stands for a device of its own.
    vi.stubGlobal('BroadcastChannel', undefined)
    errors = []
    // A run's errors are logged as warnings.
    vi.spyOn(console, 'warn').mockImplementation(warning => errors.push(String(warning)))
  })
  afterEach(async () => {
    await leavePages()
    vi.unstubAllGlobals()
    vi.restoreAllMocks()
    expect(errors).toEqual([])
  })
}

export async function leavePages(): Promise<void> {
  await advanceTimeUntilSettled(Promise.all(pages.splice(0).map(({ joined }) => joined.leave())))
  await leaveRooms()
}

/** A null `storedLesson` starts a new class. */
export async function join(
  name: string,
  owner?: OwnerKey,
  storedLesson: Lesson | null = emptyLesson,
): Promise<ClassPage> {
  const adapter = place.network.adapter(peerId(name))
  const inner = dialedLinks?.wrap(adapter) ?? adapter
  const send: NetworkAdapter['send'] = (to, bytes) => {
    const link = [name, to].sort().join(' ')
    traffic.set(link, (traffic.get(link) ?? 0) + bytes.length)
    return inner.send(to, bytes)
  }
  return await openPage(await place.join(name, owner, { adapter: { ...inner, send } }), owner, storedLesson)
}

export async function openClass(studentCount: number, protocol = 'raft', { isLarge = false } = {}) {
  place = new OwnedRoom()
  traffic = new Map()
  dialedLinks = isLarge ? new DialedLinks() : null
  const instructor = await join('instructor', key, null)
  const showLab = async () => {
    const session = await openFromAttributes(protocol, {})
    await instructor.lab.openSession(Promise.resolve({ session, attributes: {} }))
    const link = serializeShareLink(session.run as SimulatedRun, session.position)
    if (!isLarge)
      instructor.session.change({ shown: { type: 'simulated', link, beside: null, isPlaying: false, isAtEnd: false } })
  }
  if (!isLarge) await showLab()
  const students: ClassPage[] = []
  while (students.length < studentCount) students.push(await join(`s${students.length + 1}`))
  await wait(2000)
  // A run that starts now spares every student's page from simulating the lab first.
  if (isLarge) await showLab()
  const startRun = async (nodes: number | null, order = students) => {
    const ids = order.map(({ room }) => room.self)
    await advanceTimeUntilSettled(runsOf(instructor).startRun(ids, nodes))
    await wait(5000)
  }
  return { instructor, students: students as [ClassPage, ClassPage, ClassPage, ClassPage, ...ClassPage[]], startRun }
}

/** Advances fake time until the check passes. Raft's elections are random, so this allows for many split votes. */
export async function eventually(check: () => void): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < 60_000; elapsedMs += 250) {
    try {
      return check()
    } catch {
      await wait(250)
    }
  }
  check()
}

export async function measureTraffic(durationMs: number) {
  traffic.clear()
  await wait(durationMs)
  const bytes = [...traffic.values()].reduce((sum, count) => sum + count, 0)
  return { links: traffic.size, bytesPerSecond: (1000 * bytes) / durationMs }
}
