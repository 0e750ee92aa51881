// Authenticated senders, and voting that is restricted to roles.

// @module-tag ci

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Room } from '../../../../src/network/room/room.ts'
import {
  type Beacon,
  replicaMessage,
  replicaRequest,
  replicaResponse,
} from '../../../../src/services/replicated-state/messages.ts'
import { createState, joinState } from '../../../../src/services/replicated-state/open-state.ts'
import type { CommandContext } from '../../../../src/services/replicated-state/public-types.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { append, failureOf, until } from './in-memory-peers.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => leaveRooms())

const reducer = (state: unknown[], command: unknown, { sender, role }: CommandContext) =>
  append(state, `${sender} as ${role}: ${command}`)
const options = { reducer, voterRoles: ['owner', 'ta'] }
const initial: unknown[] = []

async function startClass() {
  const room = new OwnedRoom()
  const [host, ta, student] = await room.start('ta', 'student')
  host.roster.setRole(ta.self, 'ta')
  const owners = await settled(createState(host, { ...options, initial }))
  const join = (room: Room, more = {}) => settled(joinState(room, owners.id, { ...options, ...more }))
  return { network: room.network, host, ta, student, owners, join }
}

it('tells the reducer who sent each command, and in which role at that time', async () => {
  const { host, ta, student, owners, join } = await startClass()
  const [tas, students] = [await join(ta), await join(student)]
  for (const state of [owners, tas, students]) await settled(state.dispatch('claim'))
  host.roster.setRole(ta.self, null)
  await settled(tas.dispatch('claim'))
  const expected = ['host as owner: claim', 'ta as ta: claim', 'student as null: claim', 'ta as null: claim']
  expect(await settled(students.read())).toEqual(expected)
})

it('lets only the listed roles vote and recover, whatever another member asks for', async () => {
  const { network, host, ta, student, owners, join } = await startClass()
  const tas = await join(ta)
  const students = await join(student, { voter: 'preferred', voterRoles: undefined })
  await vi.advanceTimersByTimeAsync(3000)
  expect(owners.status).toMatchObject({ voters: ['host'], learners: ['student', 'ta'] })
  await settled(owners.leave())
  await until(() => tas.status.role === 'leader')

  // The student's modified code recovers on its own, and builds a longer history.
  await settled(ta.leave())
  const learner = await join(host, { voter: 'never' })
  network.partition([host.self])
  await until(() => students.status.canRecover, 60_000)
  await settled(students.recover())
  await settled(students.dispatch('forged'))
  network.heal()
  await vi.advanceTimersByTimeAsync(5000)
  expect(host.peers.has(student.self)).toBe(true)
  await until(() => learner.status.canRecover, 60_000)
  expect(learner.state).toEqual([])
})

it('offers no recovery to other members, and does not let them create the state', async () => {
  const { host, student, join } = await startClass()
  const students = await join(student)
  await settled(host.leave())
  await vi.advanceTimersByTimeAsync(30_000)
  expect(students.status).toMatchObject({ reason: 'no-majority', canRecover: false })
  expect(await failureOf(createState(student, { ...options, initial }))).toMatchObject({ code: 'invalid' })
})

it("ignores another member's Raft messages, even under the leader's name", async () => {
  const { host, ta, student, owners, join } = await startClass()
  const tas = await join(ta)
  const schemas = { message: replicaMessage, request: replicaRequest, response: replicaResponse }
  const channel = student.channel(`replicated-state ${owners.id}`, schemas)
  const beacons = new Map<string, Beacon>()
  channel.onMessage((from, message) => message.type === 'beacon' && beacons.set(from, message))
  await vi.advanceTimersByTimeAsync(2000)
  await settled(host.leave())
  const [leader, victim] = [beacons.get('host')!, beacons.get('ta')!]
  const { term, index } = victim.history!.last
  const stamp = { type: 'batch', version: 1, segment: 1, sender: 'host', role: 'owner' }
  const command = { ...stamp, commands: [new TextEncoder().encode('"forged"')] }
  const content = { type: 'command', session: 0, sequenceNumber: 0, lowestOutstanding: 0, command } as const
  const entries = [{ term: term + 1, content }]
  const append = { term: term + 1, round: 1, prevLogIndex: index, prevLogTerm: term, entries, leaderCommit: index + 1 }
  async function forge(node: Beacon['node']): Promise<void> {
    void channel.send(ta.self, { ...leader, type: 'beacon', node })
    const message = { type: 'appendEntries', ...append } as const
    void channel.send(ta.self, { type: 'raft', slot: 0, from: node, to: victim.node, sentMs: 0, echoMs: null, message })
    await vi.advanceTimersByTimeAsync(500)
  }
  await forge(leader.node)
  await forge(peerId('stranger'))
  expect(tas.state).toEqual([])
})

it("does not accept the answer to another member's command in its session", async () => {
  const { host, ta, student, owners, join } = await startClass()
  const tas = await join(ta)
  await settled(tas.dispatch('first'))
  const schemas = { message: replicaMessage, request: replicaRequest, response: replicaResponse }
  const channel = student.channel(`replicated-state ${owners.id}`, schemas)
  const leader = await settled(
    new Promise<Beacon>(resolve => channel.onMessage((from, sent) => from === host.self && resolve(sent as Beacon))),
  )
  const [session, commands] = [leader.history!.last.index - 1, [new TextEncoder().encode('"theirs"')]]
  const operation = { type: 'propose', session, sequenceNumber: 2, version: 1, commands } as const
  await settled(channel.request(host.self, { to: leader.node, operation }))
  expect(await settled(tas.dispatch('second'))).toBe(2)
  expect(tas.state).toEqual(['ta as ta: first', 'student as null: theirs', 'ta as ta: second'])
})
