// The load generator: students that run the real client without a screen. Each has its own key and connection, and can
// reach the others only through the relay.

// Node would otherwise compile these lazily loaded modules while the clock is running.
import '../../../src/network/connections/relay-signaling.ts'
import '../../../src/network/discovery/invitations/invited-connections.ts'
import '../../../src/network/transport/noise/tunnel-handshake.ts'
import '../../../src/network/transport/message-ports/polling-client.ts'
import '../../../src/network/discovery/encrypted.ts'
import '../../../src/network/app/join/ownership.ts'
import '../../../src/network/messaging/gossip/gossipsub.ts'
import '../../../src/services/activities/chains/miner-model.ts'
import '../../../src/services/activities/chains/validator-model.ts'
import '../../../src/services/activities/dht/dht-model.ts'
import '../../../src/services/activities/gossip/gossip-model.ts'
import '../../../src/services/classroom/activities/dht.ts'
import '../../../src/services/classroom/activities/gossip.ts'
import '../../../src/services/classroom/activities/proof-of-stake.ts'
import '../../../src/services/classroom/activities/proof-of-work.ts'
import '../../../src/services/classroom/lab-synchronizer.ts'
import { fail } from 'node:assert'
import { subscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'
import { WebSocket } from 'ws'
import { Semaphore } from '../../../src/network/base/async/semaphore.ts'
import type { Room } from '../../../src/network/room/room.ts'
import type { WebSocketLike } from '../../../src/network/transport/message-ports/web-socket.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import type { ActivityKind } from '../../../src/services/activities/catalog.ts'
import { emptyRecords } from '../../../src/services/classroom/class-records.ts'
import { type ClassSession, classRoomName } from '../../../src/services/classroom/class-session.ts'
import { JoinedClass, type LabTools } from '../../../src/services/classroom/joined-class.ts'
import { currentQuestionOf, type Question } from '../../../src/services/classroom/lesson.ts'
import { joinRoom } from '../../../src/services/join-room.ts'
import { serve } from './child-process.ts'
import { type ActivityStatus, act, type ClassAddress, type Student, statusOf, timeoutMs } from './students.ts'

// Otherwise the students would find each other as the tabs of one browser do.
Reflect.deleteProperty(globalThis, 'BroadcastChannel')

/**
 * One thread stands in for hundreds of devices. If it started all their handshakes at once, each would take as long as
 * all of them together and time out. The time that a student waits for its turn is included in the results.
 */
const connectingMax = 8
const joining = new Semaphore(connectingMax)
/** The students whose WebSocket is open or opening, but who have not reached the instructor through it yet. */
const connecting = new Map<number, WebSocket>()
const students = new Map<number, StudentInNode>()
const sockets: Socket[] = []
let requestCount = 0
subscribe('net.client.socket', message => sockets.push((message as { socket: Socket }).socket))
subscribe('undici:request:create', () => requestCount++)

/** The site's lab loaders need Vite. Only the instructor simulates a step, and summarizes a run of the whole class. */
const labTools: LabTools = { loadLab: async () => ping, simulate: () => fail(), drawSummary: () => fail() }

class StudentInNode implements Student {
  readonly #joined: JoinedClass
  readonly #session: ClassSession

  constructor(room: Room, keyHash: string) {
    this.#joined = new JoinedClass({
      room,
      keyHash,
      recoveryCode: null,
      records: emptyRecords(),
      storage: { get: () => null, set() {} },
      words: () => ({ removedStudent: 'Removed student', reserved: [], nameStems: [] }),
      textsOf: () => [],
      loadLabTools: async () => labTools,
      onSave() {},
    })
    this.#session = this.#joined.session
  }

  get hasInstructor(): boolean {
    return this.#session.instructor !== null
  }

  seeLesson(): Promise<number> {
    return this.#until('the lesson', () => this.#session.lesson.revision > 0)
  }

  see(phase: Question['phase']): Promise<number> {
    return this.#until(`phase ${phase}`, () => (currentQuestionOf(this.#session.lesson)?.phase ?? 'closed') === phase)
  }

  async predict(option: number): Promise<void> {
    this.#session.predict(option)
  }

  async counts(): Promise<readonly number[]> {
    return currentQuestionOf(this.#session.lesson)!.counts
  }

  async joinRun(): Promise<void> {
    await this.#until('the summary', () => this.#session.summary !== null)
  }

  seePause(isPaused: boolean): Promise<number> {
    const hasPausedNode = () => this.#session.summary!.nodes.some(({ status }) => status === 'paused')
    return this.#until('the change in the run', () => hasPausedNode() === isPaused)
  }

  async status(kind: ActivityKind): Promise<ActivityStatus | null> {
    return statusOf(this.#joined, kind)
  }

  act(...call: [string, object]): Promise<void> {
    return act(this.#joined, call)
  }

  leave(): Promise<void> {
    return this.#joined.leave()
  }

  #until(what: string, isTrue: () => boolean): Promise<number> {
    return new Promise((resolve, reject) => {
      const timeout = setTimeout(() => reject(new Error(`a student has not received ${what}`)), timeoutMs)
      const check = () => {
        if (!isTrue()) return
        unsubscribe()
        clearTimeout(timeout)
        resolve(Date.now())
      }
      const unsubscribe = this.#joined.subscribe(check)
      check()
    })
  }
}

/** A student that is refused here tries again after its usual backoff. */
function openWebSocket(number: number, url: string): WebSocketLike {
  for (const [other, { readyState }] of connecting)
    if (readyState === WebSocket.CLOSED || students.get(other)?.hasInstructor) connecting.delete(other)
  if (connecting.size >= connectingMax) throw new Error('the load generator is busy')
  const webSocket = new WebSocket(url)
  connecting.set(number, webSocket)
  return webSocket as unknown as WebSocketLike
}

const functions = {
  /** Resolves once the student has the lesson. */
  join: (number: number, { relayUrl, site, classCode, transport }: ClassAddress) =>
    joining.run(async () => {
      const options = { room: classRoomName, owner: classCode, site, relays: [relayUrl] }
      const student = new StudentInNode(
        await joinRoom({
          ...options,
          name: `Student ${number}`,
          storage: 'memory',
          // Otherwise a student who has to wait for the generator would fall back to polling.
          ...(transport === 'websocket' && { relayTransports: [transport] }),
          openWebSocket: url => openWebSocket(number, url),
        }),
        classCode,
      )
      students.set(number, student)
      await student.seeLesson()
    }),
  perform: (number: number, method: keyof Student, ...args: unknown[]): Promise<any> =>
    Reflect.apply(StudentInNode.prototype[method], students.get(number), args),
  /** The HTTP requests of all students so far, and their TCP payload in both directions, which includes headers. */
  traffic: () => ({
    requestCount,
    byteCount: sockets.reduce((sum, { bytesRead, bytesWritten }) => sum + bytesRead + bytesWritten, 0),
  }),
}
export type StudentFunctions = typeof functions

serve(functions)
