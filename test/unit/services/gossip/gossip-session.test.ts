// Gossip sessions spread messages among in-memory rooms, by rumor mongering and over the real gossipsub.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { traceSpread } from '../../../../src/elements/activities/gossip/spread.ts'
import { memberIds, peerId } from '../../../../src/engine/core/ids.ts'
import { openGossipNetwork } from '../../../../src/network/gossip/gossipsub.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/identity/ed25519-key-pair.ts'
import { InMemoryNetwork } from '../../../../src/network/network-adapters/in-memory.ts'
import { GossipSession } from '../../../../src/services/gossip/gossip-session.ts'
import { gossipOptions } from '../../../../src/services/node/protocol-options.ts'
import { eventually } from '../../network/eventually.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'

const { antiEntropyIntervalMs, keptKeysMax } = gossipOptions

let network: InMemoryNetwork
beforeEach(() => void (network = new InMemoryNetwork()))
afterEach(leaveRooms)

const textsOf = ({ messages }: GossipSession) => messages.map(({ text }) => text)
const spreadSeenBy = (session: GossipSession) => traceSpread(session.messages.at(-1)!.id, session.group.statuses)

describe('rumor mongering', () => {
  beforeEach(() => void vi.useFakeTimers())

  async function open(count: number): Promise<[GossipSession, ...GossipSession[]]> {
    const sessions = memberIds(count).map(id => new GossipSession(join(network, id)))
    await vi.advanceTimersByTimeAsync(500)
    return sessions as [GossipSession]
  }

  async function send(session: GossipSession, text: string, waitMs = 500): Promise<void> {
    void session.send(text)
    await vi.advanceTimersByTimeAsync(waitMs)
  }

  it.each([1, 2, 3])('every peer pushes a message once, to %i peers', async fanout => {
    const sessions = await open(6)
    sessions[1]!.configure({ fanout })
    await vi.advanceTimersByTimeAsync(500)
    await send(sessions[0], 'hello', 20 * antiEntropyIntervalMs)
    expect(sessions.map(textsOf)).toEqual(sessions.map(() => ['hello']))
    const { author, arrivals } = spreadSeenBy(sessions[2]!)
    expect(author).toBe(sessions[0].group.self)
    expect(arrivals.filter(({ index }) => index === 0)).toHaveLength(5)
    for (const { group } of sessions)
      expect(arrivals.filter(({ from, via }) => from === group.self && via === 'push')).toHaveLength(fanout)
  })

  it('a peer that was offline catches up on every message by anti-entropy', async () => {
    const [first, away, ...others] = await open(4)
    network.partition([away!.group.self])
    await send(first, 'one', 20 * antiEntropyIntervalMs)
    await send(others[0]!, 'two', 20 * antiEntropyIntervalMs)
    expect(textsOf(away!)).toEqual([])
    network.heal()
    await vi.advanceTimersByTimeAsync(600)
    expect(textsOf(away!)).toEqual(['one', 'two'])
    expect(away!.messages.map(({ copies }) => copies[0]!.via)).toEqual(['anti-entropy', 'anti-entropy'])
  })

  it('a message written offline spreads after reconnecting', async () => {
    const sessions = await open(4)
    network.partition([sessions[0].group.self])
    await send(sessions[0], 'late')
    network.heal()
    await vi.advanceTimersByTimeAsync(20 * antiEntropyIntervalMs)
    expect(sessions.map(textsOf)).toEqual(sessions.map(() => ['late']))
  })

  it('a peer that reloads gets the settings and the messages back, and can send again', async () => {
    const [first] = await open(1)
    const room = join(network, peerId('bob'))
    const before = new GossipSession(room)
    before.configure({ fanout: 5 })
    await send(before, 'before', 1000)
    await room.leave()
    const after = new GossipSession(join(network, peerId('bob')))
    await vi.advanceTimersByTimeAsync(1000)
    expect([after.settings.fanout, textsOf(after)]).toEqual([5, ['before']])
    await send(after, 'after')
    expect(textsOf(first)).toEqual(['before', 'after'])
  })

  it('a latecomer gets the messages from before a change of fanout', async () => {
    const [first] = await open(1)
    await send(first, 'before')
    first.configure({ fanout: 4 })
    const latecomer = new GossipSession(join(network, peerId('bob')))
    await vi.advanceTimersByTimeAsync(1000)
    expect(textsOf(latecomer)).toEqual(['before'])
  })

  it('never picks a member that has no session or has closed it', async () => {
    const [first, second, third] = await open(3)
    join(network, peerId('bystander'))
    await third!.group.leave()
    await vi.advanceTimersByTimeAsync(500)
    expect([...first.group.peers.keys()]).toEqual([second!.group.self])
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
    const sessions = await open(4)
    await send(sessions[0], 'hello', 20 * antiEntropyIntervalMs)
    const timers = vi.spyOn(globalThis, 'setTimeout')
    await vi.advanceTimersByTimeAsync(10_000)
    expect(timers.mock.calls.length / 10 / sessions.length).toBeLessThan(2)
    timers.mockRestore()
  })
})

describe('gossipsub', () => {
  async function open(): Promise<GossipSession> {
    const privateKey = await generateKeyPair()
    const room = join(network, peerIdOfKey(privateKey), {
      openGossip: (listener, topic) =>
        openGossipNetwork({ privateKey, listener, topic: topic!.name, meshDegree: topic!.meshDegree }),
    })
    return new GossipSession(room)
  }
  const meshSizes = (sessions: GossipSession[]) => sessions.map(({ group }) => group.status.mesh.length)

  it('forms a mesh among four peers, and reports first copies and duplicates', async () => {
    const sessions = await Promise.all([open(), open(), open(), open()])
    sessions[0].configure({ router: 'gossipsub', fanout: 3 })
    await eventually(() => meshSizes(sessions)).toEqual([3, 3, 3, 3])
    await sessions[1].send('hello')
    await eventually(() => sessions.map(textsOf)).toEqual(sessions.map(() => ['hello']))
    await eventually(() => spreadSeenBy(sessions[2]).arrivals.filter(({ index }) => index > 0).length).toBeGreaterThan(
      0,
    )
    expect(new Set(spreadSeenBy(sessions[2]).arrivals.map(({ via }) => via))).toEqual(new Set(['gossipsub']))

    sessions[3].configure({ router: 'rumors' })
    await eventually(() => meshSizes(sessions)).toEqual([0, 0, 0, 0])
  })

  it('takes more than one hop among eight peers, including one that joined later', async () => {
    const sessions = await Promise.all(Array.from({ length: 7 }, open))
    sessions[0]!.configure({ router: 'gossipsub' })
    await eventually(() => Math.min(...meshSizes(sessions))).toBeGreaterThan(0)
    const newcomer = await open()
    sessions.push(newcomer)
    await eventually(() => meshSizes(sessions).every(size => size >= 1 && size <= 4)).toBe(true)
    await newcomer.send('hello')
    await eventually(() => spreadSeenBy(newcomer).holders.size).toBe(8)
    expect(Math.max(...spreadSeenBy(newcomer).arrivals.map(({ hop }) => hop))).toBeGreaterThan(1)
  })

  it('reports that it cannot start', async () => {
    const session = new GossipSession(join(network, peerId('keyless')))
    session.configure({ router: 'gossipsub' })
    await eventually(() => session.error).toMatch(/no key/)
  })
})
