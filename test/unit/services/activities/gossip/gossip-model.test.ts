// Gossip models spread rumors among in-memory rooms, by rumor mongering and over the real gossipsub.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { memberIds, peerId } from '../../../../../src/engine/core/ids.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { openGossipNetwork } from '../../../../../src/network/messaging/gossip/gossipsub.ts'
import { GossipModel } from '../../../../../src/services/activities/gossip/gossip-model.ts'
import { traceSpread } from '../../../../../src/services/activities/gossip/spread.ts'
import type { RoomWithServices } from '../../../../../src/services/join-room.ts'
import { gossipOptions } from '../../../../../src/services/node/protocol-options.ts'
import { eventually } from '../../../network/eventually.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'
import { modelOptionsFor } from '../open-model.ts'
import { sceneOf } from '../scenes.ts'

const { antiEntropyIntervalMs, keptKeysMax } = gossipOptions

let network: InMemoryNetwork
beforeEach(() => void (network = new InMemoryNetwork()))
afterEach(leaveRooms)

const openModel = (room: RoomWithServices, group = '') => {
  const closed = new AbortController()
  const model = new GossipModel(modelOptionsFor(new Subroom(room, group), { signal: closed.signal }))
  return Object.assign(model, { id: room.self, close: () => closed.abort() })
}
type Peer = ReturnType<typeof openModel>

const textsOf = ({ rumors }: GossipModel) => rumors.map(({ text }) => text)
function spreadAmong(peers: readonly Peer[]) {
  const spread = traceSpread(sceneOf(new Map(peers.map(({ id, report }) => [id, report]))))!
  return { ...spread, arrivals: spread.steps.flat() }
}

describe('rumor mongering', () => {
  beforeEach(() => void vi.useFakeTimers())

  async function open(count: number): Promise<[Peer, ...Peer[]]> {
    const models = memberIds(count).map(id => openModel(join(network, id)))
    await vi.advanceTimersByTimeAsync(500)
    return models as [Peer]
  }

  async function send(model: GossipModel, text: string, waitMs = 500): Promise<void> {
    void model.send(text)
    await vi.advanceTimersByTimeAsync(waitMs)
  }

  it.each([1, 2, 3])('every peer pushes a message once, to %i peers', async fanout => {
    const models = await open(6)
    models[1]!.configure({ fanout })
    await vi.advanceTimersByTimeAsync(500)
    await send(models[0], 'hello', 20 * antiEntropyIntervalMs)
    expect(models.map(textsOf)).toEqual(models.map(() => ['hello']))
    const { author, arrivals } = spreadAmong(models)
    expect(author).toBe(models[0].id)
    expect(arrivals.filter(({ index }) => index === 0)).toHaveLength(5)
    for (const { id, rumors } of models) {
      const receivers = arrivals.filter(({ from, via }) => from === id && via === 'push').map(({ to }) => to)
      expect(receivers).toHaveLength(fanout)
      expect(rumors[0]!.told.toSorted()).toEqual(receivers.toSorted())
    }
  })

  it('a peer that was offline catches up on every message by anti-entropy', async () => {
    const [first, away, ...others] = await open(4)
    network.partition([away!.id])
    await send(first, 'one', 20 * antiEntropyIntervalMs)
    await send(others[0]!, 'two', 20 * antiEntropyIntervalMs)
    expect(textsOf(away!)).toEqual([])
    network.heal()
    await vi.advanceTimersByTimeAsync(600)
    expect(textsOf(away!)).toEqual(['one', 'two'])
    expect(away!.rumors.map(({ copies }) => copies[0]!.via)).toEqual(['anti-entropy', 'anti-entropy'])
  })

  it('a message written offline spreads after reconnecting', async () => {
    const models = await open(4)
    network.partition([models[0].id])
    await send(models[0], 'late')
    network.heal()
    await vi.advanceTimersByTimeAsync(20 * antiEntropyIntervalMs)
    expect(models.map(textsOf)).toEqual(models.map(() => ['late']))
  })

  it('a peer that reloads gets the settings and the messages back, and can send again', async () => {
    const [first] = await open(1)
    const room = join(network, peerId('bob'))
    const before = openModel(room)
    before.configure({ fanout: 5 })
    await send(before, 'before', 1000)
    await room.leave()
    const after = openModel(join(network, peerId('bob')))
    await vi.advanceTimersByTimeAsync(1000)
    expect([after.settings.fanout, textsOf(after)]).toEqual([5, ['before']])
    await send(after, 'after')
    expect(textsOf(first)).toEqual(['before', 'after'])
  })

  it('a latecomer gets the messages from before a change of fanout', async () => {
    const [first] = await open(1)
    await send(first, 'before')
    first.configure({ fanout: 4 })
    const latecomer = openModel(join(network, peerId('bob')))
    await vi.advanceTimersByTimeAsync(1000)
    expect(textsOf(latecomer)).toEqual(['before'])
  })

  it('never picks a member that has not opened the activity, has closed it or is in another group', async () => {
    const [first, second, third] = await open(3)
    join(network, peerId('bystander'))
    openModel(join(network, peerId('neighbor')), 'table 2')
    third!.close()
    await vi.advanceTimersByTimeAsync(500)
    expect(first.neighbors).toEqual([second!.id])
    await send(first, 'hello')
    expect([textsOf(second!), textsOf(third!)]).toEqual([['hello'], []])
  })

  it('keeps working after more messages than the protocol can store', async () => {
    const [first, second] = await open(2)
    const texts = Array.from({ length: 70 }, (_, index) => `${index}`)
    for (const text of texts) await send(first, text, 50)
    expect(textsOf(second!)).toEqual(texts.slice(-keptKeysMax))
  })

  it('wakes up only a few times a second when idle', async () => {
    const models = await open(4)
    await send(models[0], 'hello', 20 * antiEntropyIntervalMs)
    const timers = vi.spyOn(globalThis, 'setTimeout')
    await vi.advanceTimersByTimeAsync(10_000)
    expect(timers.mock.calls.length / 10 / models.length).toBeLessThan(2)
    timers.mockRestore()
  })
})

describe('gossipsub', () => {
  async function open(): Promise<Peer> {
    const privateKey = await generateKeyPair()
    const room = join(network, peerIdOfKey(privateKey), {
      openGossip: (listener, topic) =>
        openGossipNetwork({ privateKey, listener, topic: topic!.name, meshDegree: topic!.meshDegree }),
    })
    return openModel(room)
  }
  const meshSizes = (models: GossipModel[]) => models.map(({ report }) => report.mesh?.length ?? 0)

  it('forms a mesh among four peers, and reports first copies and duplicates', async () => {
    const models = await Promise.all([open(), open(), open(), open()])
    models[0].configure({ router: 'gossipsub', fanout: 3 })
    await eventually(() => meshSizes(models)).toEqual([3, 3, 3, 3])
    await models[1].send('hello')
    await eventually(() => models.map(textsOf)).toEqual(models.map(() => ['hello']))
    await eventually(() => spreadAmong(models).arrivals.filter(({ index }) => index > 0).length).toBeGreaterThan(0)
    expect(new Set(spreadAmong(models).arrivals.map(({ via }) => via))).toEqual(new Set(['gossipsub']))

    models[3].configure({ router: 'rumors' })
    await eventually(() => meshSizes(models)).toEqual([0, 0, 0, 0])
  })

  it('takes more than one hop among eight peers, including one that joined later', async () => {
    const models = await Promise.all(Array.from({ length: 7 }, open))
    models[0]!.configure({ router: 'gossipsub' })
    await eventually(() => Math.min(...meshSizes(models))).toBeGreaterThan(0)
    const newcomer = await open()
    models.push(newcomer)
    await eventually(() => meshSizes(models).every(size => size >= 1 && size <= 4)).toBe(true)
    await newcomer.send('hello')
    await eventually(() => spreadAmong(models).holders.size).toBe(8)
    expect(Math.max(...spreadAmong(models).arrivals.map(({ hop }) => hop))).toBeGreaterThan(1)
  })

  it('reports that it cannot start', async () => {
    const model = openModel(join(network, peerId('keyless')))
    model.configure({ router: 'gossipsub' })
    await eventually(() => model.error).toMatch(/no key/)
  })
})
