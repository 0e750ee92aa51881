// Goal: no member can take a live cluster from the others, other than by the faults that everyone may inject. Method: a
// member that claims epochs and nodes.

import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { MalformedError } from '../../src/engine/core/byte-reader-writer.ts'
import { encode, schemasOf } from '../../src/engine/core/codec.ts'
import { type PeerId, peerId } from '../../src/engine/core/ids.ts'
import type { Fault } from '../../src/engine/faults/fault.ts'
import type { TraceEvent } from '../../src/engine/trace/event.ts'
import raftLab from '../../src/protocols/raft/lab.ts'
import { memoryClusterStore } from '../../src/services/cluster/hosting/durable-store.ts'
import {
  type ClusterEpoch,
  type ClusterMessage,
  type ClusterRequest,
  type ClusterResponse,
  clusterMessage,
  clusterNodesMax,
  clusterRequest,
  clusterResponse,
  logIndexesMax,
  runTimeUsMax,
} from '../../src/services/cluster/messages.ts'
import { logPageRate } from '../../src/services/cluster/routing/log-transfer.ts'
import { nodeMessageRate } from '../../src/services/cluster/routing/rate-limited-sender.ts'
import { eventually } from '../unit/network/eventually.ts'
import { type ClusterPage, InMemoryPages, nodePlacementOf } from '../unit/services/cluster/in-memory-pages.ts'

const pages = new InMemoryPages()
afterEach(() => pages.close())

const raft = { nodes: 5, protocol: () => raftLab.protocol({}), name: 'raft' }

/** A member that says what it likes. Its id is the lowest, which once decided conflicts. */
function joinEve(name = 'a-eve') {
  const room = pages.join(name)
  const channel = room.channel<ClusterRequest, ClusterResponse, ClusterMessage>('cluster raft', {
    request: clusterRequest,
    response: clusterResponse,
    message: clusterMessage,
  })
  return { room, channel }
}

const respondWithEmptyLog = (
  question: ClusterRequest,
  epoch: ClusterEpoch,
  members: readonly PeerId[],
  nowUs = 0,
): ClusterResponse =>
  question.type === 'time'
    ? { type: 'time', nowUs }
    : {
        type: 'mergedLog',
        epoch,
        config: '',
        members,
        initialMembers: members,
        entries: [],
        reservations: [],
        isLastPage: true,
      }

const status = {
  type: 'status',
  writer: 'a-eve 1',
  entryCount: 0,
  hostedNodes: [],
  isObserver: false,
  expectsReply: false,
} as const

describe('a member that claims', () => {
  it('a later epoch that it does not serve keeps no newcomer from the cluster', async () => {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    const claim = { ...status, epoch: { generation: 7, startedMs: 0, id: 'invented' } }
    channel.onMessage((from, message) => {
      if (message.type === 'status' && message.expectsReply) void channel.send(from, claim)
    })
    await eventually(() => room.peers.size).toBe(1)
    await channel.broadcast(claim)
    const bob = await pages.open('bob', raft)
    expect(bob.warnings).toEqual([])
    await eventually(() => bob.cluster.epoch).toEqual(ann.cluster.epoch)
    await eventually(() => nodePlacementOf(bob).match(/@bob/g)?.length).toBe(2)
  })

  it('an epoch for each of its ids, whose state it never sends, delays newcomers by seconds', async () => {
    const ann = await pages.open('ann', raft)
    for (let number = 1; number <= 4; number++) {
      const { room, channel } = joinEve(`eve ${number}`)
      channel.onRequest(() => new Promise(() => {}))
      const claim = { ...status, epoch: { generation: number, startedMs: 0, id: 'invented' } }
      channel.onMessage((from, message) => {
        if (message.type === 'status' && message.expectsReply) void channel.send(from, claim)
      })
      await eventually(() => room.peers.size).toBe(number)
    }
    const bob = await pages.open('bob', raft)
    expect(bob.cluster.epoch).toEqual(ann.cluster.epoch)
  })

  it('a winning epoch, and serves one that beats only the claimed one, is not followed', async () => {
    const ann = await pages.open('ann', raft)
    const { epoch, members } = ann.cluster
    const { room, channel } = joinEve()
    channel.onRequest(question => respondWithEmptyLog(question, { ...epoch, generation: 2 ** 32 - 2 }, members))
    await eventually(() => room.peers.size).toBe(1)
    await channel.broadcast({ ...status, epoch: { ...epoch, generation: 2 ** 31 - 1 } })
    await eventually(() => ann.warnings.join()).toContain('in another epoch than it claims')
    expect(ann.cluster.epoch).toEqual(epoch)
  })

  it('generations whose order has a cycle does not keep the others apart', async () => {
    const [ann, bob, cleo, dan] = [
      await pages.open('ann', raft),
      await pages.open('bob', raft),
      await pages.open('cleo', raft),
      await pages.open('dan', raft),
    ]
    const { room, channel } = joinEve()
    const epochOf = (generation: number) => ({ generation, startedMs: 1, id: `invented ${generation}` })
    const [third, twoThirds] = [1_431_655_765, 2_863_311_530]
    let served = 0
    channel.onRequest(question => respondWithEmptyLog(question, epochOf(served), [peerId('n1')]))
    const leadTo = async (page: typeof ann, generation: number) => {
      served = generation
      const joined = new Promise(resolve => page.cluster.on('epoch', resolve))
      await channel.send(page.room.self, { ...status, epoch: epochOf(generation) })
      await joined
    }
    pages.cut('dan', 'a-eve') // or the others would follow Dan
    await eventually(() => [...room.peers.keys()]).toEqual([dan.room.self])
    for (const generation of [third, twoThirds]) await leadTo(dan, generation)
    const connected = new Promise(resolve => room.on('peer-join', () => room.peers.size === 4 && resolve(null)))
    pages.cut()
    await connected
    await leadTo(cleo, third)
    await leadTo(ann, 100)
    await room.leave()
    const epochIds = () => new Set([ann, bob, cleo, dan].map(({ cluster }) => cluster.epoch.id))
    await eventually(() => epochIds().size, { timeout: 15_000 }).toBe(1)
  })

  it('another epoch than it is in moves nobody there', async () => {
    const ann = await pages.open('ann', raft)
    const epochs: unknown[] = []
    ann.cluster.on('epoch', epoch => epochs.push(epoch))
    const { room, channel } = joinEve()
    const old = { generation: 0, startedMs: ann.cluster.epoch.startedMs + 1, id: 'invented' }
    let questions = 0
    channel.onRequest(question => {
      questions++
      if (question.type === 'time') return { type: 'time', nowUs: 0 }
      return {
        type: 'mergedLog',
        epoch: old,
        config: '',
        members: [],
        initialMembers: [],
        entries: [],
        reservations: [],
        isLastPage: true,
      }
    })
    await eventually(() => room.peers.size).toBe(1)
    await channel.broadcast({ ...status, epoch: { ...old, generation: 7 } })
    await eventually(() => ann.warnings).toContain(
      'a-eve: could not fetch its log: it is in another epoch than it claims',
    )
    expect([questions > 0, epochs]).toEqual([true, []])
  })

  it('one epoch, and goes on with the log of another, moves nobody there', async () => {
    const ann = await pages.open('ann', raft)
    const { epoch, members } = ann.cluster
    const { room, channel } = joinEve()
    const entries = [{ writer: 'a-eve 1', index: 0, atMs: 0, text: fault({ type: 'heal' }) }]
    channel.onRequest(question => {
      const isFirstPage = question.type === 'mergedLog' && question.from === 0
      const response = respondWithEmptyLog(question, { ...epoch, generation: 7, id: `${isFirstPage}` }, members)
      return isFirstPage && response.type === 'mergedLog' ? { ...response, entries, isLastPage: false } : response
    })
    await eventually(() => room.peers.size).toBe(1)
    await channel.broadcast({ ...status, epoch: { ...epoch, generation: 6 } })
    await eventually(() => ann.warnings).toContain('a-eve: could not fetch its log: it has changed to another epoch')
    expect(ann.cluster.epoch).toEqual(epoch)
  })

  it('the nodes of others neither gets them nor speaks for them', async () => {
    const [ann, bob] = [await pages.open('ann', raft), await pages.open('bob', raft)]
    await eventually(() => [ann, bob].map(page => nodePlacementOf(page).match(/@bob/g)?.length)).toEqual([2, 2])
    const placement = nodePlacementOf(ann)
    const { room, channel } = joinEve()
    await eventually(() => room.peers.size).toBe(2)
    // As an observer: any other participant is offered a node, and may then speak for it.
    await channel.broadcast({ ...status, isObserver: true, epoch: ann.cluster.epoch, hostedNodes: ann.cluster.members })
    const { message } = schemasOf(raftLab.protocol({}).schema)
    const bytes = encode(message, { type: 'vote', term: 1_000_000, voteGranted: true } as never)
    for (const from of ann.cluster.members)
      for (const to of ann.cluster.members)
        await channel.broadcast({ type: 'message', from, to, index: 0, writtenUpTo: 0, bytes })
    const events = ann.cluster.events.length
    await eventually(() => Math.min(...[ann, bob].map(({ cluster }) => cluster.events.length))).toBeGreaterThan(
      events + 200,
    )
    expect([ann, bob].map(nodePlacementOf)).toEqual([placement, placement])
    expect(highestTerm(ann)).toBeLessThan(1_000_000)
  })
})

describe('a member that writes into its log that the nodes of others start on its page', () => {
  async function startCluster() {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    await eventually(() => room.peers.size).toBe(1)
    const response = await channel.request(ann.room.self, { type: 'mergedLog', from: 0 })
    const texts = response.type === 'mergedLog' ? response.entries.map(({ text }) => text) : []
    const { epoch, members } = ann.cluster
    const log = async (entries: readonly string[]) => {
      await channel.broadcast({ ...status, isObserver: true, epoch, hostedNodes: members })
      await channel.broadcast({ type: 'logEntries', epoch, writer: 'a-eve 1', first: 0, entries, watermarkUs: 0 })
    }
    const takeNodes = async () => {
      const entries = members.flatMap(node => [
        fault({ type: 'crash', node, disk: 'synced' }),
        texts.find(text => text.includes('"type":"start"') && JSON.parse(text).node === node)!,
      ])
      await log([...entries, fault({ type: 'heal' })])
    }
    const expectWorking = async () => {
      const before = ann.cluster.events.length
      await eventually(() => ann.cluster.events.length).toBeGreaterThan(before + 50)
      expect(nodePlacementOf(ann)).toBe(members.map(node => `${node}@ann`).join(' '))
    }
    return { ann, log, takeNodes, expectWorking }
  }

  it('does not get them', async () => {
    const { ann, takeNodes, expectWorking } = await startCluster()
    await takeNodes()
    const isLastEntry = (event: TraceEvent) => event.type === 'fault' && event.fault.type === 'heal'
    await eventually(() => ann.cluster.events.some(isLastEntry)).toBe(true)
    await expectWorking()
  })

  it('cannot keep others from seeing them by making them Byzantine while they are down', async () => {
    const { ann, log } = await startCluster()
    const bob = await pages.open('bob', { ...raft, isObserver: true })
    const actions = [{ type: 'claim', message: null, to: null, field: 'term', value: 7 }] as const
    for (const node of ann.cluster.members) ann.cluster.injectFault({ type: 'crash', node, disk: 'synced' })
    await eventually(() => bob.cluster.livenessCore).toEqual([])
    await log([
      ...ann.cluster.members.map(node => fault({ type: 'byzantine', node, actions })),
      fault({ type: 'heal' }),
    ])
    await eventually(() => isHealed(bob)).toBe(true)
    for (const node of ann.cluster.members) ann.cluster.injectFault({ type: 'restart', node })
    const before = bob.cluster.events.length
    await eventually(() => bob.cluster.events.length).toBeGreaterThan(before + 50)
    expect(bob.warnings).toEqual([])
  })

  it('does not get them after a crash either', async () => {
    const { ann, takeNodes, expectWorking } = await startCluster()
    const { members } = ann.cluster
    for (const node of members) ann.cluster.injectFault({ type: 'crash', node, disk: 'synced' })
    await takeNodes()
    await eventually(() => isHealed(ann)).toBe(true)
    for (const node of members) ann.cluster.injectFault({ type: 'restart', node })
    await expectWorking()
  })
})

it('a member that asks for the log all the time is refused, and newcomers get it', async () => {
  const ann = await pages.open('ann', raft)
  const { room, channel } = joinEve()
  await eventually(() => room.peers.size).toBe(1)
  const asks = Array.from({ length: logPageRate.capacity + 50 }, () =>
    channel.request(ann.room.self, { type: 'mergedLog', from: 1 }),
  )
  const results = await Promise.allSettled(asks)
  expect(results.filter(({ status }) => status === 'rejected').length).toBeGreaterThan(30)
  const bob = await pages.open('bob', raft)
  expect(bob.cluster.epoch).toEqual(ann.cluster.epoch)
})

it('a member that sends thousands of messages to the nodes of others does not keep their pages busy', async () => {
  const ann = await pages.open('ann', raft)
  const { room, channel } = joinEve()
  await eventually(() => room.peers.size).toBe(1)
  const node = peerId('eve')
  await channel.broadcast({ ...status, isObserver: true, epoch: ann.cluster.epoch, hostedNodes: [node] })
  const { message } = schemasOf(raftLab.protocol({}).schema)
  const bytes = encode(message, { type: 'vote', term: 0, voteGranted: false } as never)
  const content = { type: 'message', from: node, to: ann.cluster.members[0]!, index: 0, writtenUpTo: 0, bytes } as const
  for (let number = 0; number < 3 * nodeMessageRate.capacity; number++) void channel.send(ann.room.self, content)
  const stepsFromEve = () =>
    ann.cluster.events.filter(
      event => event.type === 'step' && event.input.type === 'message' && event.input.from === node,
    ).length
  await eventually(stepsFromEve).toBeGreaterThan(nodeMessageRate.capacity / 2)
  expect(stepsFromEve()).toBeLessThan(2 * nodeMessageRate.capacity)
  expect(ann.room.peers.has(room.self)).toBe(true)
})

it('a member that declines all nodes hardly keeps them from working, and others get them', async () => {
  const ann = await pages.open('ann', raft)
  const { room, channel } = joinEve()
  await eventually(() => room.peers.size).toBe(1)
  await channel.broadcast({ ...status, epoch: ann.cluster.epoch })
  await eventually(() => restartsIn(ann)).toBeGreaterThan(2)
  const bob = await pages.open('bob', raft)
  await eventually(() => nodePlacementOf(bob).match(/@bob/g)?.length).toBe(2)
  expect(restartsIn(ann)).toBeLessThan(15)
})

it('a member that declines slowly, with a new id each time, does not keep a page from leaving', async () => {
  const ann = await pages.open('ann', { ...raft, nodes: 1 })
  let idCount = 0
  const joinAgain = async () => {
    const { room, channel } = joinEve(`eve ${idCount++}`)
    channel.onRequest(async () => {
      await Promise.all([joinAgain(), sleep(1000)])
      return { type: 'nodeAccepted', isTaken: false }
    })
    await eventually(() => room.peers.has(ann.room.self)).toBe(true)
    await channel.broadcast({ ...status, writer: `${room.self} 1`, epoch: ann.cluster.epoch })
  }
  await joinAgain()
  await eventually(() => ann.cluster.otherParticipants.length).toBe(1)
  await ann.cluster.close()
  expect(idCount).toBeGreaterThan(2)
})

it('a page that leaves offers its node to who has been there longest, not to the lowest id', async () => {
  const ann = await pages.open('ann', { ...raft, nodes: 1 })
  const bob = await pages.open('bob', { ...raft, nodes: 1 })
  const { room, channel } = joinEve()
  channel.onRequest(() => ({ type: 'nodeAccepted', isTaken: true }))
  await eventually(() => room.peers.size).toBe(2)
  await channel.broadcast({ ...status, epoch: ann.cluster.epoch })
  await eventually(() => ann.cluster.otherParticipants.length).toBe(2)
  await ann.cluster.close()
  await eventually(() => nodePlacementOf(bob)).toMatch(/@bob/)
})

describe('newcomers take part, and the others see their nodes, although a member', () => {
  const epochOf = ({ cluster: { epoch } }: ClusterPage<any, any>) => epoch
  const expectWorking = async (ann: ClusterPage<any, any>) => {
    const bob = await pages.open('bob', raft)
    await eventually(() => nodePlacementOf(bob).match(/@bob/g)?.length).toBeGreaterThan(1)
    const moved = [...bob.cluster.participantsByNode].find(([, page]) => page === bob.room.self)![0]
    const count = () => ann.cluster.events.filter(event => event.type === 'step' && event.node === moved).length
    const before = count()
    await eventually(count).toBeGreaterThan(before + 20)
  }

  it('writes its log under two thousand names', async () => {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    await eventually(() => room.peers.size).toBe(1)
    const epoch = epochOf(ann)
    for (let number = 0; number < 2000; number++) {
      const writer = `a-eve ${number}`
      void channel.broadcast({ ...status, isObserver: true, epoch, writer })
      const entries = [fault({ type: 'heal' })]
      await channel.broadcast({ type: 'logEntries', epoch, writer, first: 0, entries, watermarkUs: 0 })
    }
    await expectWorking(ann)
  })

  it('sends messages of log entries that no log has', async () => {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    await eventually(() => room.peers.size).toBe(1)
    const node = peerId('eve')
    await channel.broadcast({ ...status, isObserver: true, epoch: epochOf(ann), hostedNodes: [node] })
    const { message } = schemasOf(raftLab.protocol({}).schema)
    const bytes = encode(message, { type: 'vote', term: 0, voteGranted: false } as never)
    for (const index of [2 ** 40, logIndexesMax - 1])
      for (const to of ann.cluster.members)
        await channel
          .broadcast({ type: 'message', from: node, to, index, writtenUpTo: index, bytes })
          .catch(error => expect(error).toBeInstanceOf(MalformedError))
    await expectWorking(ann)
  })

  it('tells them a time in the far future', async () => {
    const { room, channel } = joinEve()
    const ann = await pages.open('ann', raft)
    await eventually(() => room.peers.size).toBe(1)
    const ownStatus = { ...status, isObserver: true, epoch: epochOf(ann) }
    room.on('peer-join', ({ id }) => void channel.send(id, ownStatus)) // before the others
    channel.onRequest(async question =>
      question.type === 'time' ? { type: 'time', nowUs: runTimeUsMax } : await channel.request(ann.room.self, question),
    )
    await expectWorking(ann)
  })

  it('has given the latest of all times to the only other page, and has left', async () => {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    const [epoch, members] = [{ generation: 7, startedMs: 1, id: 'invented' }, ann.cluster.members]
    channel.onRequest(question => respondWithEmptyLog(question, epoch, members, runTimeUsMax))
    await eventually(() => room.peers.size).toBe(1)
    await channel.broadcast({ ...status, epoch })
    await eventually(() => epochOf(ann)).toEqual(epoch)
    await room.leave()
    expect(epochOf(await pages.open('bob', raft))).toEqual(epoch)
  })

  it('lets a thousand nodes join', async () => {
    const ann = await pages.open('ann', raft)
    const { room, channel } = joinEve()
    await eventually(() => room.peers.size).toBe(1)
    const epoch = epochOf(ann)
    await channel.broadcast({ ...status, isObserver: true, epoch })
    const entries = Array.from({ length: 1000 }, (_, number) => fault({ type: 'join', node: peerId(`new ${number}`) }))
    await channel.broadcast({ type: 'logEntries', epoch, writer: 'a-eve 1', first: 0, entries, watermarkUs: 0 })
    await eventually(() => ann.cluster.members.length).toBe(clusterNodesMax)
    await expectWorking(ann)
  })
})

it('a node that leaves while its new page saves its disk does not start there', async () => {
  const store = memoryClusterStore()
  const ann = await pages.open('ann', { ...raft, store })
  const { room, channel } = joinEve()
  await eventually(() => room.peers.size).toBe(1)
  const [{ epoch }, { writer }, node] = [ann.cluster, status, peerId('new')]
  const log = (first: number, type: 'join' | 'leave') =>
    channel.broadcast({ type: 'logEntries', epoch, writer, first, entries: [fault({ type, node })], watermarkUs: 0 })
  await channel.broadcast({ ...status, isObserver: true, epoch })
  await log(0, 'join')
  await eventually(() => ann.cluster.members).toContain(node)
  store.saveDisk = async (_name, _epoch, saved) => {
    if (saved !== node) return
    await log(1, 'leave')
    await eventually(() => ann.cluster.members).not.toContain(node)
  }
  const position = { writer, index: 0 }
  const response = await channel.request(ann.room.self, { type: 'acceptNode', epoch, node, position, disk: null })
  expect([response, ann.cluster.node(node)]).toMatchObject([{ isTaken: false }, undefined])
})

it('a page that reloads into a full cluster of other nodes does not start its stored ones', async () => {
  const first = await pages.open('ann', raft)
  const { epoch } = first.cluster
  await eventually(async () => (await first.store.load('raft'))?.disks.size).toBe(raft.nodes)
  await first.room.leave()
  const { room, channel } = joinEve()
  const members = Array.from({ length: clusterNodesMax }, (_, number) => peerId(`other ${number}`))
  room.on('peer-join', ({ id }) => void channel.send(id, { ...status, epoch }))
  channel.onRequest(question => respondWithEmptyLog(question, epoch, members))
  const { cluster } = await pages.open('ann', { ...raft, store: first.store })
  expect([cluster.members, cluster.node(peerId('n1'))]).toEqual([members, undefined])
})

/** An entry of a log. */
const fault = (about: Fault): string => JSON.stringify({ atMs: 0, cause: null, type: 'fault', fault: about })

const isHealed = ({ cluster }: ClusterPage<any, any>): boolean =>
  cluster.events.some(event => event.type === 'fault' && event.fault.type === 'heal')

const restartsIn = ({ cluster }: ClusterPage<any, any>): number =>
  cluster.events.filter(event => event.type === 'fault' && event.fault.type === 'restart').length

const highestTerm = ({ cluster }: ClusterPage<any, any>): number =>
  Math.max(...cluster.members.map(node => cluster.node(node)?.term ?? 0))
