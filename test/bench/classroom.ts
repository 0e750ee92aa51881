// A class of thirty members at one relay, on one computer: how soon students are in, how soon they see what the lecturer does, and
// whether everybody has the whole recording of a run at the end. `npm run bench classroom 10` takes ten minutes instead of one.

import { WebSocket } from 'ws'
import { keysFromRecoveryCode, newRecoveryCode } from '../../src/elements/classroom/class-keys.ts'
import { ClassSession } from '../../src/elements/classroom/class-session.ts'
import ping from '../../src/protocols/ping/lab.ts'
import { type Relay, startRelay } from '../../src/relay/server.ts'
import type { RoomCluster } from '../../src/swarm/cluster/cluster.ts'
import { openCluster } from '../../src/swarm/cluster/open-cluster.ts'
import type { ClusterPermissions } from '../../src/swarm/cluster/permissions.ts'
import { joinRoom } from '../../src/swarm/join-room.ts'
import type { WebSocketLike } from '../../src/swarm/message-ports/web-socket.ts'
import type { Room } from '../../src/swarm/room/room.ts'
import { atMost } from './at-most.ts'

const studentCount = 29
const minutes = Number(process.argv[3] ?? 1)
const commandIntervalMs = 2_000
/** What is promised to a class. */
const wanted = { joinSeconds: 5, commandSeconds: 1, missingEvents: 0, megabytes: 60 } as const
/** Every page repeats the steps of all nodes, and here one processor does it for thirty. */
const nodeCount = 5
const pollMs = 10
const patienceMs = 60_000

interface Member {
  readonly room: Room
  readonly session: ClassSession
}

export async function classroomBench(): Promise<boolean> {
  Reflect.deleteProperty(globalThis, 'BroadcastChannel') // the members are on different computers
  const relay = await startRelay({ port: 0, host: '127.0.0.1' })
  const { classCode, secretKey } = keysFromRecoveryCode(newRecoveryCode())
  const lecturer = await join(relay, classCode, secretKey)
  lecturer.session.change({ mayExplore: true })
  const joinTimes: number[] = []
  const students = await Promise.all(
    Array.from({ length: studentCount }, async () => {
      const begunMs = performance.now()
      const student = await join(relay, classCode, null)
      await until(() => student.session.lesson.mayExplore)
      joinTimes.push(performance.now() - begunMs)
      return student
    }),
  )
  const clusters = await openRun([lecturer, ...students])
  const commandTimes: number[] = []
  const endMs = performance.now() + minutes * 60_000
  while (performance.now() < endMs) {
    commandTimes.push(...(await measureCommand(lecturer, students)))
    await new Promise(resolve => setTimeout(resolve, commandIntervalMs))
  }
  const areMet = [
    atMost('students are in, s (95 %)', percentile95(joinTimes) / 1000, wanted.joinSeconds),
    atMost('students see a command, s (95 %)', percentile95(commandTimes) / 1000, wanted.commandSeconds),
    atMost('events that a recording lacks', await missingEvents(clusters), wanted.missingEvents),
    atMost('memory of a member, MB', process.memoryUsage().heapUsed / 1e6 / (studentCount + 1), wanted.megabytes),
  ]
  await Promise.all([lecturer, ...students].map(({ room }) => room.leave()))
  await relay.stop()
  return areMet.every(Boolean)
}

async function join({ port }: Relay, classCode: string, secretKey: Uint8Array | null): Promise<Member> {
  const room = await joinRoom({
    room: `class ${classCode}`,
    relays: [`ws://127.0.0.1:${port}/relay`],
    storage: 'memory',
    openWebSocket: url => new WebSocket(url) as unknown as WebSocketLike,
  })
  return { room, session: new ClassSession({ room, classCode, secretKey, changed: () => {} }) }
}

/** The lecturer founds the run, and the students host its nodes. */
async function openRun([lecturer, ...students]: readonly Member[]): Promise<readonly RoomCluster[]> {
  const epoch = { generation: 0, startedMs: Date.now(), id: 'bench' }
  const injectors = [lecturer!.room.self]
  const open = ({ room }: Member, isFounder: boolean) => {
    const permissions: ClusterPermissions = {
      epoch,
      isFounder,
      trustedParticipant: () => lecturer!.room.self,
      injectorsOf: () => injectors,
    }
    const protocol = () => ping.protocol({})
    const options = { room, protocol, permissions, name: 'run', config: '', nodes: nodeCount, isObserver: isFounder }
    return openCluster({ ...options, discoveryMs: isFounder ? 0 : patienceMs })
  }
  const founded = await open(lecturer!, true)
  return [founded, ...(await Promise.all(students.map(student => open(student, false))))]
}

/** Until each student has it. */
async function measureCommand(lecturer: Member, students: readonly Member[]): Promise<readonly number[]> {
  const begunMs = performance.now()
  lecturer.session.change({})
  const { revision } = lecturer.session.lesson
  return await Promise.all(
    students.map(async ({ session }) => {
      await until(() => session.lesson.revision >= revision)
      return performance.now() - begunMs
    }),
  )
}

/** Of those up to now, once all pages had time to receive them: the most that any member lacks. */
async function missingEvents(clusters: readonly RoomCluster[]): Promise<number> {
  const untilMs = clusters[0]!.nowMs
  const countIn = ({ events }: RoomCluster) => events.filter(({ atMs }) => atMs < untilMs).length
  await until(() => clusters.every(({ events }) => (events.at(-1)?.atMs ?? 0) > untilMs))
  const counts = clusters.map(countIn)
  return Math.max(...counts) - Math.min(...counts)
}

async function until(isTrue: () => boolean): Promise<void> {
  const endMs = performance.now() + patienceMs
  while (!isTrue()) {
    if (performance.now() > endMs) throw new Error(`it took more than ${patienceMs / 1000} s`)
    await new Promise(resolve => setTimeout(resolve, pollMs))
  }
}

const percentile95 = (numbers: readonly number[]): number =>
  numbers.toSorted((one, other) => one - other)[Math.ceil(0.95 * numbers.length) - 1] ?? 0
