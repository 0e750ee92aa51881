// Steps one server through ZAB's three phases with messages from two peers.

import { beforeEach, describe, expect, test } from 'vitest'
import { memberIds, type PeerId } from '../../../../src/engine/core/ids.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import { zab } from '../../../../src/protocols/zab/protocol.ts'
import type { Zab, Zxid } from '../../../../src/protocols/zab/schemas.ts'
import type { ZabNode, ZabOptions } from '../../../../src/protocols/zab/server/node-state.ts'
import { zookeeperVotes } from '../../../conformance/leader-elections.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'
import { SteppedNode } from '../stepped-node.ts'

const servers = memberIds(3) as [PeerId, PeerId, PeerId]
const [n1, n2, n3] = servers
const noHistory = { currentEpoch: 0, lastZxid: { epoch: 0, counter: 0 } }

const start = (self: PeerId, options: Partial<ZabOptions> = {}) =>
  new SteppedNode<Zab, ZabNode>(
    zab(options),
    self,
    servers.filter(server => server !== self),
  )

testGroundTruth('votes of ZooKeeper', zookeeperVotes)

describe('a leader', () => {
  let leader: SteppedNode<Zab, ZabNode>
  /** Of the messages that the latest step has sent to this server. */
  const typesSentTo = (server: PeerId) =>
    leader.calls.flatMap(({ to, message }) => (to === server ? [message.type] : []))
  const connect = (follower: PeerId, acceptedEpoch = 0) =>
    leader.receiveMessage(follower, { type: 'followerInfo', connection: 1, acceptedEpoch })
  const promise = (follower: PeerId, isPromise = true, history = noHistory) =>
    leader.receiveMessage(follower, { type: 'ackEpoch', connection: 1, isPromise, ...history })
  const acknowledge = (follower: PeerId, zxid: Zxid) =>
    leader.receiveMessage(follower, { type: 'ack', connection: 1, zxid })
  const order = () =>
    leader.request({
      type: 'execute',
      client: 'Ana',
      sequenceNumber: 1,
      lowestOutstanding: 1,
      command: { type: 'put', key: 'soup', value: 'Ana' },
    })

  const elect = (options: Partial<ZabOptions> = {}) => {
    leader = start(n3, options)
    leader.receiveMessage(n1, { type: 'vote', round: 1, leader: n3, ...noHistory })
    leader.reachTimer({ type: 'finalizeVote' })
  }
  const establish = () => {
    connect(n1)
    promise(n1)
    acknowledge(n1, { epoch: 1, counter: 0 })
  }
  beforeEach(() => elect())

  test('chooses an epoch higher than any accepted by its quorum', () => {
    connect(n1, 6)
    expect(leader.calls).toMatchObject([{ to: n1, message: { type: 'newEpoch', epoch: 7 } }])
    expect(leader.saved).toMatchObject({ acceptedEpoch: 7, currentEpoch: 0 })
  })

  test('does not count a follower that promised this epoch to another leader', () => {
    connect(n1)
    promise(n1, false)
    expect(leader.state.role).toMatchObject({ phase: 'discovery' })
    connect(n2)
    promise(n2)
    expect(leader.state.role).toMatchObject({ phase: 'synchronization' })
  })

  test('steps down if a follower has a more recent history', () => {
    connect(n1)
    promise(n1, true, { currentEpoch: 0, lastZxid: { epoch: 0, counter: 1 } })
    expect(leader.state.role.type).toBe('looking')
  })

  test('steps down if a follower has promised a later epoch', () => {
    establish()
    connect(n2, 1)
    expect(leader.calls).toMatchObject([{ to: n2, message: { type: 'newEpoch', epoch: 1 } }])
    leader.receiveMessage(n2, { type: 'followerInfo', connection: 2, acceptedEpoch: 5 })
    expect(leader.state.role.type).toBe('looking')
    expect(leader.saved).toMatchObject({ acceptedEpoch: 5 })
  })

  test('accepts commands only once a majority has its history', () => {
    connect(n1)
    promise(n1)
    order()
    expect(leader.calls).toEqual([])
    acknowledge(n1, { epoch: 1, counter: 0 })
    expect(typesSentTo(n1)).toEqual(['upToDate', 'propose'])
  })

  test('commits what a majority has saved', () => {
    establish()
    order()
    expect(leader.outcome).toBeUndefined()
    acknowledge(n1, { epoch: 1, counter: 1 })
    expect(leader.outcome).toEqual({ response: { type: 'done' } })
  })

  test('sends new proposals to a follower that has not yet acknowledged its history', () => {
    establish()
    connect(n2)
    promise(n2)
    expect(typesSentTo(n2)).toEqual(['newLeader'])
    order()
    expect(typesSentTo(n2)).toEqual(['propose'])
  })

  test('starts a new epoch when its counter is exhausted', () => {
    elect({ proposalsPerEpochMax: 1 })
    establish()
    order()
    expect(leader.state.role.type).toBe('leader')
    order()
    expect(leader.state.role.type).toBe('looking')
  })
})

describe('a follower', () => {
  let follower: SteppedNode<Zab, ZabNode>
  let connection: number
  beforeEach(() => {
    follower = start(n1)
    follower.receiveMessage(n3, { type: 'leading', round: 1 })
    connection = follower.calls[0]!.message.connection
  })
  const receive = (number: number, message: object) =>
    follower.receiveMessage(n3, { ...message, connection, number } as Message<Zab>)

  test('saves its promise and makes it only once', () => {
    receive(1, { type: 'newEpoch', epoch: 1 })
    expect(follower.saved).toMatchObject({ acceptedEpoch: 1, currentEpoch: 0 })
    expect(follower.calls).toMatchObject([{ message: { type: 'ackEpoch', isPromise: true } }])
    receive(2, { type: 'newEpoch', epoch: 1 })
    expect(follower.calls).toMatchObject([{ message: { type: 'ackEpoch', isPromise: false } }])
  })

  test('ignores a duplicate message and reconnects after a gap', () => {
    receive(1, { type: 'ping' })
    receive(1, { type: 'ping' })
    expect(follower.calls).toEqual([])
    receive(3, { type: 'ping' })
    expect(follower.state.role.type).toBe('looking')
  })
})
