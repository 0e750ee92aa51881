// Services fail over from a silent peer long before it leaves the room, take it back afterward, and work on slow links.

// @module-tag ci

import { describe, expect, it, onTestFinished } from 'vitest'
import { memberIds, type PeerId } from '../../../src/engine/core/ids.ts'
import type { Room } from '../../../src/network/room/room.ts'
import { MinerModel } from '../../../src/services/activities/chains/miner-model.ts'
import { DhtModel } from '../../../src/services/activities/dht/dht-model.ts'
import { GossipModel } from '../../../src/services/activities/gossip/gossip-model.ts'
import { createCluster, joinCluster } from '../../../src/services/cluster/open-cluster.ts'
import { withServices } from '../../../src/services/join-room.ts'
import { VoteSession } from '../../../src/services/voting/vote-session.ts'
import { modelOptionsFor } from './activities/open-model.ts'
// Loading this on first use would take real time, during which the virtual clock runs on.
import '../../../src/services/files/file-sharing.ts'
import { effectsProtocol } from '../engine/host/effects-on-request-protocol.ts'
import { longSimulation, advanceTimeUntilSettled as settle } from '../network/simulated-time.ts'
import { until } from './activities/chains/chain-peers.ts'
import { bytesIn, testFile, watchFiles } from './files/file-fixtures.ts'
import { detectionMs, impairedRooms, wait } from './impaired-rooms.ts'
import { shareVerifications, zooOrSea } from './voting/in-memory-votes.ts'

const names = ['ann', 'bob', 'cyd'] as const

async function durationOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now()
  await settle(work)
  return performance.now() - startMs
}

describe('a cluster', () => {
  const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
  const keep = { type: 'keep', amount: 1 } as const

  async function start(roundTripMs?: number) {
    const { links, rooms } = await impairedRooms(names, roundTripMs)
    const options = { protocol: effectsProtocol, participants: rooms.map(({ self }) => self) }
    const [ann, , cyd] = await settle(
      Promise.all([createCluster(rooms[0], options), joinCluster(rooms[1], options), joinCluster(rooms[2], options)]),
    )
    return { links, rooms, ann, cyd }
  }

  it('gives up a request when its node goes silent, and refuses further ones', async () => {
    const { links, ann, cyd } = await start()
    links.silent.add(cyd.self)
    const outcome = ann.request(n3, keep)
    expect(await durationOf(outcome)).toBeLessThan(detectionMs)
    expect((await outcome).type).toBe('unknown')
    expect(ann.nodes[2]).toMatchObject({ isReachable: false, isReconnecting: true })
    expect((await ann.request(n3, keep)).type).toBe('refused')
    await wait(60_000)
    expect(ann.nodes[2]).toMatchObject({ isReachable: false, isReconnecting: false })
  })

  it.each(['a blackout', 'going offline', 'an injected partition'])('loses messages during %s', async fault => {
    const { links, rooms, ann, cyd } = await start()
    if (fault === 'a blackout') links.silent.add(cyd.self)
    else if (fault === 'going offline') rooms[2].disconnect()
    else ann.injectFault({ type: 'partition', groups: [[n1, n2], [n3]] })
    await wait(fault === 'a blackout' ? detectionMs : 0)
    await settle(ann.request(n1, keep))
    await wait(500)
    links.silent.clear()
    rooms[2].reconnect()
    ann.injectFault({ type: 'heal' })
    await wait(3000)
    await settle(ann.request(n1, keep))
    await wait(500)
    expect(cyd.node(n3)!.heard).toEqual([{ from: n1, total: 2 }])
  })

  it('restarts without waiting for an unreachable peer', async () => {
    const { links, ann, cyd } = await start()
    links.silent.add(cyd.self)
    await wait(detectionMs)
    expect(await durationOf(ann.restart())).toBeLessThan(1000)
    expect(ann.nodes.map(({ peer }) => peer)).toEqual(['ann', 'bob', 'ann'])
  })

  it('gives every participant a node at a round trip of 2 s', async () => {
    const { ann } = await start(2000)
    expect(ann.nodes.map(({ peer }) => peer)).toEqual(names)
  })
})

describe('a DHT', () => {
  const openDht = (room: Room) => new DhtModel(modelOptionsFor(withServices(room)))

  it('skips an unreachable member, and hands it the value when it returns', async () => {
    const { links, rooms } = await impairedRooms(['ann', 'bob'])
    const [ann, bob] = [openDht(rooms[0]), openDht(rooms[1])]
    await wait(1000)
    links.silent.add(rooms[1].self)
    await wait(detectionMs)
    expect(await durationOf(ann.put('key', 'value'))).toBeLessThan(100)
    links.silent.clear()
    await wait(2000)
    expect(bob.storedValue('key')).toBe('value')
  })

  it('stores a value at a round trip of 3 s', async () => {
    const { rooms } = await impairedRooms(names, 3000)
    const [ann] = rooms.map(room => openDht(room))
    await wait(10_000)
    await settle(ann!.put('key', 'value'))
    expect(ann!.report.operation).toMatchObject({ hasFailed: false })
  })
})

it('rumors go only to reachable peers, and the others catch up by anti-entropy', async () => {
  const { links, rooms } = await impairedRooms(names)
  const [ann, bob, cyd] = rooms.map(room => new GossipModel(modelOptionsFor(withServices(room))))
  ann!.configure({ fanout: 1 })
  await wait(1000)
  links.silent.add(rooms[2].self)
  await wait(detectionMs)
  for (let count = 1; count <= 10; count++) {
    void ann!.send('rumor')
    await wait(100)
    expect(bob!.rumors).toHaveLength(count)
  }
  links.silent.clear()
  await wait(2000)
  expect(cyd!.rumors.map(({ copies }) => copies[0]!.via)).toEqual(Array(10).fill('anti-entropy'))
})

it('a file stays listed while its seeder is unreachable, and downloads when the seeder returns', async () => {
  const { links, rooms } = await impairedRooms(['ann', 'bob'])
  const [ann, bob] = [withServices(rooms[0]), withServices(rooms[1])]
  const [file, listed] = [testFile(200_000), watchFiles(bob)]
  const id = await ann.files.share(file)
  await until(() => listed()[0]?.copies === 1)
  links.silent.add(ann.self)
  await wait(detectionMs)
  expect(listed()).toMatchObject([{ id, copies: 0 }])
  const download = bob.files.download(id)
  await wait(1000)
  links.silent.clear()
  expect(await bytesIn(await settle(download))).toBe(await bytesIn(file))
})

it('a miner fetches the blocks that it missed at a round trip of 2 s', async () => {
  const { links, rooms } = await impairedRooms(['ann', 'bob'], 2000)
  const callbacks = { isExpected: () => true, onChange() {} }
  const open = (room: Room, discoveryMs: number) =>
    MinerModel.open({ ...callbacks, room, signal: room.signal, discoveryMs })
  const [ann, bob] = await settle(Promise.all([open(rooms[0], 0), open(rooms[1], 30_000)]))
  links.silent.add(rooms[1].self)
  await until(() => !ann.cluster.hasQuorum, 15_000)
  await settle(ann.mineBlock())
  await wait(100)
  expect(bob.node!.blockchain.tip).not.toBe(ann.node!.blockchain.tip)
  links.silent.clear()
  await wait(20_000)
  expect(bob.node!.blockchain.tip).toBe(ann.node!.blockchain.tip)
})

it('a vote closes at a round trip of 2 s', longSimulation, async () => {
  shareVerifications()
  const { rooms } = await impairedRooms([...names, 'dan'], 2000)
  const sessions = rooms.map(room => new VoteSession(room, { question: '', changed() {} }))
  for (const session of sessions) onTestFinished(() => session.close())
  expect(await settle(sessions[0]!.start(zooOrSea, [...rooms[0].peers.keys()]))).toBe(true)
  await until(() => sessions.every(({ vote }) => vote?.phase === 'voting'))
  const ballots = sessions.map(({ vote }) => vote!.vote(0))
  await until(() => sessions.every(({ vote }) => vote?.phase === 'closed'))
  await settle(Promise.all(ballots))
  expect(sessions[3]!.vote!.result.counts).toEqual([4, 0])
})
