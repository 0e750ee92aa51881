// Tests replication cases that random faults rarely reach, by feeding one replica its inputs step by step.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { partitionedLog } from '../../../../src/protocols/partitioned-log/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n1, n2, n3, n4] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]

const newReplica = () => new SteppedNode(partitionedLog({ brokers: 'replicated' }), n2, [n1, n3, n4])
type Replica = ReturnType<typeof newReplica>

function poll(replica: Replica, type: 'heartbeat' | 'fetch', response: object): void {
  replica.reachTimer({ type: 'poll' })
  replica.respond(replica.calls.find(({ message }) => message.type === type)!, response)
}

test('[high-watermark] a leader waits for a follower that it has proposed as in-sync, even after a restart', () => {
  const leader = newReplica()
  poll(leader, 'heartbeat', { version: 2, epoch: 1, leader: n2, inSync: [n2, n3] })
  leader.receiveCall(n4, { type: 'fetch', epoch: 1, offset: 0, lastEpoch: 0 })
  leader.restart()
  leader.request({ type: 'append', name: 'Mia' })
  leader.receiveCall(n3, { type: 'fetch', epoch: 1, offset: 1, lastEpoch: 1 })
  expect(leader.outcome).toBeUndefined()
  leader.receiveCall(n4, { type: 'fetch', epoch: 1, offset: 1, lastEpoch: 1 })
  expect(leader.outcome).toEqual({ response: { offset: 0 } })
})

test('[acknowledgment-levels] a pending write is not acknowledged if only the leader remains in sync', () => {
  const leader = newReplica()
  leader.request({ type: 'append', name: 'Mia' })
  poll(leader, 'heartbeat', { version: 2, epoch: 1, leader: n2, inSync: [n2] })
  expect(leader.outcome).toBe('unknown')
})

test('[high-watermark] a follower truncates an epoch unknown to the leader, even below the reported offset', () => {
  const follower = newReplica()
  const entries = [
    { name: 'Ana', epoch: 1 },
    { name: 'Mia', epoch: 2 },
  ]
  poll(follower, 'heartbeat', { version: 2, epoch: 2, leader: n3, inSync: [n3, n4] })
  poll(follower, 'fetch', { divergence: null, entries, highWatermark: 1 })
  poll(follower, 'heartbeat', { version: 3, epoch: 3, leader: n4, inSync: [n4] })
  poll(follower, 'fetch', { divergence: { epoch: 1, offset: 2 }, entries: [], highWatermark: 0 })
  expect(follower.saved).toMatchObject({ entries: [{ name: 'Ana' }] })
})
