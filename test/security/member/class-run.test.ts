// Guarantee: a member cannot take a role or impersonate another member. In a class, a student cannot start or replace
// the run, inject faults, send requests without the role for it, or speak for another student's node.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { requireLab } from '../../../src/elements/lab/session/open-from-attributes.ts'
import { encode, schemasOf } from '../../../src/engine/core/codec.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { Room } from '../../../src/network/room/room.ts'
import type { ClassCluster } from '../../../src/services/classroom/class-cluster.ts'
import type { StudentRole } from '../../../src/services/classroom/lesson.ts'
import type { RoomCluster } from '../../../src/services/cluster/cluster.ts'
import { runManifest } from '../../../src/services/cluster/manifest.ts'
import { clusterMessage, clusterRequest, clusterResponse } from '../../../src/services/cluster/messages.ts'
import { joinCluster } from '../../../src/services/cluster/open-cluster.ts'
import { advanceTimeUntilSettled as settled } from '../../unit/network/simulated-time.ts'
import { ann, InMemoryClass, runId } from '../../unit/services/classroom/in-memory-class.ts'

const [eve, n1, n2] = [peerId('eve'), peerId('n1'), peerId('n2')]
const crash = { type: 'crash', node: n1, disk: 'lost' } as const
const cut = { type: 'cut', from: n1, to: n2 } as const

let theClass: InMemoryClass
let honest: readonly ClassCluster[]
let room: Room
/** Eve's page, which ignores the class's permissions. */
let evesCluster: RoomCluster

await requireLab('raft')

beforeEach(async () => {
  theClass = new InMemoryClass('raft')
  honest = Object.values(await theClass.start())
  room = theClass.pages.join(eve)
  evesCluster = await settled(joinCluster(room, { name: 'class', runId, protocol: honest[0]!.cluster.protocol }))
  await vi.advanceTimersByTimeAsync(500)
})
afterEach(() => theClass.close())

const giveEve = (role: StudentRole) => (theClass.lesson = { ...theClass.lesson, roles: [{ student: eve, role }] })

/** The types of the faults that each honest page has recorded. */
async function recordedFaults(): Promise<string[][]> {
  await vi.advanceTimersByTimeAsync(2000)
  return honest.map(({ session }) =>
    session!.history.events.flatMap(event => (event.type === 'fault' ? [event.fault.type] : [])),
  )
}

it('a student without a role cannot inject faults', async () => {
  for (const fault of [crash, cut, { type: 'leave', node: n2 } as const]) evesCluster.injectFault(fault)
  expect(await recordedFaults()).toEqual([[], [], []])
})

it('a network adversary can cut links, but cannot crash or remove a node', async () => {
  giveEve('adversary')
  evesCluster.injectFault(cut)
  expect(await recordedFaults()).toEqual([['cut'], ['cut'], ['cut']])
  for (const fault of [crash, { type: 'leave', node: n2 } as const]) evesCluster.injectFault(fault)
  expect(await recordedFaults()).toEqual([['cut'], ['cut'], ['cut']])
})

it('a student without a node can send requests only as a client', async () => {
  const ask = () => settled(evesCluster.request(n1, { type: 'getLeader' }))
  expect(await ask()).toMatchObject({ type: 'refused' })
  giveEve('client')
  expect(await ask()).toMatchObject({ type: 'answered' })
})

it('a student cannot replace the run or take a node by publishing a manifest, even for a newcomer', async () => {
  const { manifest } = honest[0]!.cluster
  const nodes = manifest.nodes.map(node => ({ ...node, peer: eve }))
  room.records('tabswarm run class', runManifest).publish({ ...manifest, generation: 1, nodes })
  await vi.advanceTimersByTimeAsync(2000)
  const newcomer = await settled(theClass.open(theClass.pages.join('cleo')))
  for (const { cluster } of [...honest, newcomer]) expect(cluster.manifest).toEqual(manifest)
})

it("a student cannot send a message in the name of another student's node", async () => {
  const ofAnn = honest[1]!.cluster
  const { schema } = ofAnn.protocol
  const [sent] = honest[0]!.session!.history.messages.filter(({ body }) => 'term' in body)
  const bytes = encode(schemasOf(schema).message, { ...sent!.body, term: 999 })
  const channel = room.channel('cluster class', {
    request: clusterRequest,
    response: clusterResponse,
    message: clusterMessage,
  })
  const forged = { type: 'nodeMessage', runId, from: n2, to: n1, cause: 1, bytes } as const
  await settled(Promise.all([channel.send(ann, forged), channel.request(ann, forged)]))
  await vi.advanceTimersByTimeAsync(6000)
  expect(ofAnn.node(n1).term).toBeLessThan(999)
})
