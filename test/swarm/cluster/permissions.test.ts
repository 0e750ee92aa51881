// A cluster that somebody leads: the others can neither inject faults nor replace the run, whatever they send.

import { afterEach, expect, it } from 'vitest'
import { peerId } from '../../../src/core/ids.ts'
import type { Fault } from '../../../src/faults/fault.ts'
import raftLab from '../../../src/protocols/raft/lab.ts'
import {
  type ClusterEpoch,
  clusterAnswer,
  clusterAsk,
  clusterMessage,
  newWriter,
} from '../../../src/swarm/cluster/messages.ts'
import { openCluster } from '../../../src/swarm/cluster/open-cluster.ts'
import { eventually } from '../eventually.ts'
import { type ClusterPage, InMemoryPages } from './in-memory-pages.ts'

const pages = new InMemoryPages()
afterEach(() => pages.close())

const [ann, n1] = [peerId('ann'), peerId('n1')]
const epoch: ClusterEpoch = { generation: 0, startedMs: 5, id: 'run' }
const cut: Fault = { type: 'cut', from: n1, to: null }

function open(name: string, discoveryMs = name === 'ann' ? 0 : 1_000): Promise<ClusterPage<any, any>> {
  return pages.open(name, {
    nodes: 3,
    discoveryMs,
    protocol: () => raftLab.protocol({}),
    isObserver: name === 'ann',
    permissions: { epoch, isFounder: name === 'ann', trustedParticipant: () => ann, injectorsOf: () => [ann] },
  })
}

const faultsIn = ({ cluster }: ClusterPage<any, any>): Fault['type'][] =>
  cluster.events.flatMap(event => (event.type === 'fault' && !('node' in event.fault) ? [event.fault.type] : []))

it('the leader founds it, the others host its nodes, and only the leader injects faults', async () => {
  const leader = await open('ann')
  const bob = await open('bob')
  await eventually(() => new Set(leader.cluster.participantsByNode.values())).toEqual(new Set(['bob']))
  bob.cluster.injectFault(cut)
  expect(bob.troubles).toEqual(['fault: this participant may not inject it'])
  leader.cluster.injectFault({ type: 'pause', node: n1 })
  leader.cluster.injectFault({ type: 'heal' })
  await eventually(() => [faultsIn(bob), faultsIn(leader)]).toEqual([['heal'], ['heal']])
  expect(bob.cluster.livenessCore).not.toContain(n1)
})

it('a participant that writes faults into its log, or claims a later run, is ignored', async () => {
  const leader = await open('ann')
  const eve = pages.join('eve')
  const channel = eve.channel('cluster test', { ask: clusterAsk, answer: clusterAnswer, message: clusterMessage })
  await eventually(() => eve.peers.size).toBe(1)
  const writer = newWriter(eve.self)
  const status = {
    type: 'status',
    writer,
    entryCount: 0,
    hostedNodes: [],
    isObserver: true,
    expectsReply: false,
  } as const
  await channel.broadcast({ ...status, epoch: { ...epoch, generation: 1 } })
  await channel.broadcast({ ...status, epoch })
  const entries = [cut, { type: 'leave', node: n1 }].map(fault =>
    JSON.stringify({ atMs: 0, cause: null, type: 'fault', fault }),
  )
  await channel.broadcast({ type: 'logEntries', epoch, writer, first: 0, entries, watermarkUs: 1e9 })
  await channel.send(ann, { type: 'fault', epoch, fault: { type: 'crash', node: n1, disk: 'lost' } })
  leader.cluster.injectFault({ type: 'heal' })
  await eventually(() => faultsIn(leader)).toEqual(['heal'])
  expect(leader.cluster.epoch).toEqual(epoch)
  expect(leader.cluster.livenessCore).toContain(n1)
})

it('a newcomer asks only the leader for the log, although another participant answers first', async () => {
  const eve = pages.join('eve')
  const channel = eve.channel('cluster test', { ask: clusterAsk, answer: clusterAnswer, message: clusterMessage })
  const writer = newWriter(eve.self)
  const asked: string[] = []
  channel.answer(({ type }) => {
    asked.push(type)
    throw new Error('refused')
  })
  let isHeard = false
  channel.onMessage(async (from, { type }) => {
    if (from !== 'bob' || type !== 'status') return
    await channel.send(from, {
      type: 'status',
      epoch,
      writer,
      entryCount: 0,
      hostedNodes: [],
      isObserver: true,
      expectsReply: false,
    })
    isHeard = true
  })
  const joining = open('bob', 20_000)
  await eventually(() => isHeard).toBe(true)
  await open('ann')
  expect((await joining).cluster.epoch).toEqual(epoch)
  expect(asked).not.toContain('mergedLog')
})

it('nobody else can found it', async () => {
  await expect(open('bob')).rejects.toThrow('nobody is in this run')
})

it('a page that has not found the run can look for it again', async () => {
  const permissions = { epoch, isFounder: false, trustedParticipant: () => ann, injectorsOf: () => [ann] }
  const options = {
    room: pages.join('bob'),
    name: 'test',
    config: '',
    nodes: 3,
    protocol: () => raftLab.protocol({}),
    permissions,
  }
  await expect(openCluster({ ...options, discoveryMs: 0 })).rejects.toThrow('nobody is in this run')
  await open('ann')
  expect((await openCluster(options)).epoch).toEqual(epoch)
})
