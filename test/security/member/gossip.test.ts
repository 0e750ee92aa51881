// Guarantees: a member cannot impersonate another one through gossip, and its gossip takes bounded memory. The attacker
// writes its own RPCs.

import { RPC } from '@chainsafe/libp2p-gossipsub/message'
import { publicKeyToProtobuf } from '@libp2p/crypto/keys'
import { expect, it, onTestFinished, vi } from 'vitest'
import { concatBytes, utf8Encode } from '../../../src/engine/core/bytes.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { nextTask } from '../../../src/network/base/async/sleep.ts'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { timeSliceMs } from '../../../src/network/base/limits/time-slice.ts'
import { messageBudgetBytes } from '../../../src/network/base/limits/unsent-bytes.ts'
import {
  type GossipListener,
  type GossipNetwork,
  openGossipNetwork,
  unverifiedBytesMax,
} from '../../../src/network/messaging/gossip/gossipsub.ts'
import { eventually } from '../../unit/network/eventually.ts'

const networks = new Map<PeerId, GossipNetwork>()
/** As it appears in the subscriptions on the wire. */
let topic = ''

async function join(listener: Partial<GossipListener> = {}) {
  const privateKey = await generateKeyPair()
  const self = peerIdOfKey(privateKey)
  const key = publicKeyToProtobuf(privateKey.publicKey)
  const receivedSizes: number[] = []
  const gossip = await openGossipNetwork({
    privateKey,
    topic: 'room',
    listener: {
      hasMet: () => true,
      shouldForward: () => true,
      received: (_, bytes) => receivedSizes.push(bytes.length),
      ...listener,
      send(to, batch) {
        if (batch.isFirst) topic = RPC.decode(batch.rpcs[0]!).subscriptions[0]!.topic!
        queueMicrotask(() => networks.get(to)?.receive(self, batch))
        return listener.send?.(to, batch)
      },
    },
  })
  networks.set(self, gossip)
  onTestFinished(() => gossip.close())
  /** The size of its data identifies a message. */
  const sign = async (size: number, from = Uint8Array.of(0, key.length, ...key)): Promise<RPC.Message> => {
    const message = { from, data: new Uint8Array(size), seqno: new Uint8Array(Float64Array.of(size).buffer), topic }
    const signed = concatBytes(utf8Encode('libp2p-pubsub:'), RPC.Message.encode(message))
    return { ...message, signature: await privateKey.sign(signed) }
  }
  return { self, key, gossip, receivedSizes, sign }
}
type Member = Awaited<ReturnType<typeof join>>

async function connect(left: Member, right: Member): Promise<void> {
  left.gossip.connected(right.self)
  right.gossip.connected(left.self)
  await eventually(() => left.gossip.meshNeighbors().has(right.self)).toBe(true)
}

const writeRpcs = (from: Member, to: Member, rpcs: Partial<RPC>[]) =>
  to.gossip.receive(from.self, { isFirst: false, rpcs: rpcs.map(rpc => RPC.encode(rpc)) })
const write = (from: Member, to: Member, ...messages: RPC.Message[]) =>
  writeRpcs(
    from,
    to,
    messages.map(message => ({ messages: [message] })),
  )

it('forged, altered and malformed messages are dropped, and do not suppress the original', async () => {
  const [ann, bob, eve] = [await join(), await join(), await join()]
  await connect(ann, eve)
  const original = await bob.sign(1)
  ann.gossip.receive(eve.self, { isFirst: false, rpcs: [Uint8Array.of(0xff), new Uint8Array()] })
  write(
    eve,
    ann,
    { ...(await eve.sign(2)), from: original.from!, key: eve.key },
    { ...original, data: new Uint8Array(3) },
  )
  write(eve, ann, original)
  await eventually(() => ann.receivedSizes).toEqual([1])
})

it("an announcement needs its author's signature over every field", async () => {
  const track = ({ self, gossip }: Member) => {
    const detector = gossip.trackMembers({
      self,
      now: () => 0,
      ownAnnouncement: () => ({ name: 'honest', presence: '', session: 1, number: 0 }),
      send: () => undefined,
      isReachable: () => true,
      roundTripMsTo: () => null,
      admits: () => true,
      accepts: () => true,
      announced() {},
      suspected() {},
      reachabilityChanged() {},
      left() {},
    })
    onTestFinished(() => detector.close())
    return detector.table
  }
  const [ann, bob, eve] = [await join(), await join(), await join()]
  const [table, tableOfBob] = [track(ann), track(bob)]
  await eventually(() => tableOfBob.get(bob.self)).toBeDefined()
  const original = tableOfBob.get(bob.self)!
  table.connected(eve.self)
  const keptAfter = async (change: object, status: 'alive' | 'suspected' = 'alive') => {
    const announcement = { ...original.announcement, ...change }
    table.receive(eve.self, { type: 'entries', entries: [{ ...original, announcement, status }] })
    await eventually(() => table.isVerifying).toBe(false)
    return table.get(announcement.member)?.announcement
  }
  const forgeries = { member: eve.self, incarnation: 1, name: 'forged', presence: '1', session: 2, number: 1 }
  for (const [field, value] of Object.entries(forgeries)) expect(await keptAfter({ [field]: value })).toBeUndefined()
  expect(await keptAfter({})).toEqual(original.announcement)
  expect(await keptAfter({ name: 'forged' }, 'suspected')).toEqual(original.announcement)
})

it('an author cannot get a second identity by encoding its key differently', async () => {
  const [ann, eve] = [await join(), await join()]
  await connect(ann, eve)
  const swapped = Uint8Array.of(0, 36, ...eve.key.subarray(2), ...eve.key.subarray(0, 2))
  write(eve, ann, await eve.sign(1, swapped), await eve.sign(2))
  await eventually(() => ann.receivedSizes).toEqual([2])
})

it("a neighbor cannot make others forward padding with someone else's broadcast", async () => {
  let sentBytes = 0
  const ann = await join({ send: (_, { rpcs }) => void (sentBytes += concatBytes(...rpcs).length) })
  const [bob, cleo, eve] = [await join(), await join(), await join()]
  for (const neighbor of [bob, eve]) await connect(ann, neighbor)
  const skippedField = concatBytes(Uint8Array.of(0x7a, 0x80, 0x80, 1), new Uint8Array(16_384))
  write(eve, ann, { ...(await cleo.sign(1)), key: concatBytes(cleo.key, skippedField) })
  await eventually(() => bob.receivedSizes).toEqual([1])
  expect(sentBytes).toBeLessThan(2000)
})

it('unverified messages do not pile up, even across reconnections, and other neighbors are still heard', async () => {
  const hasMet = vi.fn((author: PeerId) => author !== eve.self)
  const [ann, bob, eve] = [await join({ hasMet }), await join(), await join()]
  for (const neighbor of [bob, eve]) await connect(ann, neighbor)
  const [large, small, later] = [await eve.sign(250_000), await bob.sign(1), await bob.sign(2)]
  for (let count = 0; count < 200; count++) {
    if (count % 10 === 0) ann.gossip.connected(eve.self)
    write(eve, ann, large)
  }
  write(bob, ann, small)
  await eventually(() => ann.receivedSizes).toEqual([1])
  await eventually(() => {
    write(eve, ann, later)
    return ann.receivedSizes
  }).toEqual([1, 2])
  const keptCount = hasMet.mock.calls.filter(([author]) => author === eve.self).length
  expect((keptCount - 2) * 250_000).toBeLessThan(unverifiedBytesMax)
})

it('a page does other work while it reads a backlog', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const hasMet = vi.fn(() => !vi.advanceTimersByTime(timeSliceMs / 5))
  const [ann, eve] = [await join({ hasMet }), await join()]
  await connect(ann, eve)
  const message = await eve.sign(1)
  const otherTask = nextTask()
  write(eve, ann, ...Array(100).fill(message))
  await otherTask
  expect(hasMet).toHaveBeenCalledTimes(5)
  await eventually(() => hasMet).toHaveBeenCalledTimes(100)
})

it('the last messages of a departed neighbor are delivered, but do not subscribe it again', async () => {
  const [ann, eve] = [await join(), await join()]
  await connect(ann, eve)
  const control = { ihave: [], iwant: [], graft: [{ topicID: topic }], prune: [], idontwant: [] }
  const rejoin = { subscriptions: [{ subscribe: true, topic }], control }
  writeRpcs(eve, ann, [{ ...rejoin, messages: [await eve.sign(1)] }, rejoin, { messages: [await eve.sign(2)] }])
  ann.gossip.disconnected(eve.self)
  await eventually(() => ann.receivedSizes).toEqual([1, 2])
  expect([...ann.gossip.subscribers(), ...ann.gossip.meshNeighbors()]).toEqual([])
})

it("a flood does not overflow a forwarder's connection to a slow neighbor, which still hears the others", async () => {
  const [bob, cleo, eve] = [await join(), await join(), await join()]
  let unsentBytes = 0
  let drained: Promise<void> | undefined
  let drain = () => {}
  const ann = await join({
    send(to, { rpcs }) {
      if (to !== bob.self) return undefined
      unsentBytes += concatBytes(...rpcs).length
      return drained
    },
  })
  for (const neighbor of [bob, eve]) await connect(ann, neighbor)
  drained = new Promise(resolve => (drain = resolve))
  for (let count = 0; count < 40; count++) write(eve, ann, await eve.sign(250_000 + count))
  write(eve, ann, await cleo.sign(1000))
  await eventually(() => bob.receivedSizes).toContain(1000)
  expect(unsentBytes).toBeLessThan(messageBudgetBytes)
  drain()
  write(eve, ann, await eve.sign(260_000))
  await eventually(() => bob.receivedSizes).toContain(260_000)
})

it('a neighbor that missed several large broadcasts gets all of them on request', async () => {
  const [ann, bob, eve] = [await join(), await join(), await join()]
  await connect(ann, eve)
  const sizes = [200_000, 200_001, 200_002, 1]
  const messages = await Promise.all(sizes.map(size => eve.sign(size)))
  write(eve, ann, ...messages)
  await eventually(() => ann.receivedSizes).toEqual(sizes)
  await connect(ann, bob)
  const iwant = [{ messageIDs: messages.map(({ seqno }) => concatBytes(eve.key, seqno!)) }]
  writeRpcs(bob, ann, [{ control: { ihave: [], iwant, graft: [], prune: [], idontwant: [] } }])
  await eventually(() => bob.receivedSizes).toEqual(sizes)
})
