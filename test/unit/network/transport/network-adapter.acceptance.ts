// Acceptance suite of network adapters, which runs in vitest and in browser pages. The name of each check begins with
// the guarantee of src/network/transport/network-adapter.ts that it tests.

import { assert } from '../../../../src/engine/core/assert.ts'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'

/** Creates the adapters of one separate room. `dispose` frees what they use. */
export interface AdapterTestRoom {
  adapter(): Promise<NetworkAdapter>
  dispose(): Promise<void>
}

export interface AdapterCheck {
  readonly claim: string
  run(room: AdapterTestRoom): Promise<void>
}

const adapterCheckWaitMs = 15_000

export const adapterAcceptance: readonly AdapterCheck[] = [
  {
    claim: '[L1] open adapters discover each other, and never themselves',
    async run(room) {
      const members = await openAll(room, 3)
      for (const member of members) {
        await member.sees(members.filter(other => other !== member))
        equal(member.adapter.peers().includes(member.adapter.self), false, 'sees itself')
      }
      for (const member of members) member.close()
    },
  },
  {
    claim: '[L2] messages arrive intact and in order, even when many are sent at once',
    async run(room) {
      const [ann, bob] = await openPair(room)
      for (let number = 0; number < 500; number++)
        ann.adapter.send(bob.adapter.self, Uint8Array.of(number >> 8, number & 255))
      await bob.receives(500)
      equal(bob.received.map(({ bytes }) => bytes[0]! * 256 + bytes[1]!).join(), [...Array(500).keys()].join(), 'order')
      closeBoth(ann, bob)
    },
  },
  {
    claim: '[L2] the sender may reuse its buffer',
    async run(room) {
      const [ann, bob] = await openPair(room)
      const buffer = Uint8Array.of(1, 2, 3)
      ann.adapter.send(bob.adapter.self, buffer)
      buffer.fill(9)
      await bob.receives(1)
      equal(bob.received[0]!.bytes.join(), '1,2,3', 'bytes')
      closeBoth(ann, bob)
    },
  },
  {
    claim: '[L2] the empty message and the largest one arrive',
    async run(room) {
      const [ann, bob] = await openPair(room)
      const largest = Uint8Array.from({ length: ann.adapter.messageBytesMax }, (_, index) => (index * 31) & 255)
      await ann.adapter.send(bob.adapter.self, new Uint8Array(0))
      await ann.adapter.send(bob.adapter.self, largest)
      await bob.receives(2)
      equal(bob.received[0]!.bytes.length, 0, 'length of the empty message')
      equal(
        bob.received[1]!.bytes.every((byte, index) => byte === largest[index]),
        true,
        'the largest message is as it was',
      )
      closeBoth(ann, bob)
    },
  },
  {
    claim: '[L3] a message arrives once, only at its receiver, and with its sender',
    async run(room) {
      const [ann, bob, eve] = (await openAll(room, 3)) as [Member, Member, Member]
      await Promise.all([ann.sees([bob, eve]), bob.sees([ann, eve]), eve.sees([ann, bob])])
      ann.adapter.send(bob.adapter.self, Uint8Array.of(7))
      bob.adapter.send(ann.adapter.self, Uint8Array.of(8))
      await Promise.all([ann.receives(1), bob.receives(1)])
      ann.adapter.send(eve.adapter.self, Uint8Array.of(9)) // by L2 a misdirected message would arrive first
      await eve.receives(1)
      const log = [ann, bob, eve].map(({ received }) => received.map(({ from, bytes }) => `${from} ${bytes}`).join())
      equal(
        log.join(' | '),
        `${bob.adapter.self} 8 | ${ann.adapter.self} 7 | ${ann.adapter.self} 9`,
        'received messages',
      )
      for (const member of [ann, bob, eve]) member.close()
    },
  },
  {
    claim: '[L4] a message to an unknown peer is dropped',
    async run(room) {
      const [ann, bob] = await openPair(room)
      await ann.adapter.send('nobody' as PeerId, Uint8Array.of(1))
      await ann.adapter.send(ann.adapter.self, Uint8Array.of(2))
      ann.adapter.send(bob.adapter.self, Uint8Array.of(3))
      await bob.receives(1)
      equal(bob.received[0]!.bytes[0], 3, 'the only message')
      equal(ann.received.length, 0, 'messages to oneself')
      closeBoth(ann, bob)
    },
  },
  {
    claim: '[L5] a closed adapter is no longer listed, and receives nothing more',
    async run(room) {
      const [ann, bob] = await openPair(room)
      bob.close()
      bob.close()
      await ann.sees([])
      ann.adapter.send(bob.adapter.self, Uint8Array.of(1))
      bob.adapter.send(ann.adapter.self, Uint8Array.of(2))
      const third = await openMember(room)
      await Promise.all([ann.sees([third]), third.sees([ann])])
      third.adapter.send(ann.adapter.self, Uint8Array.of(3))
      await ann.receives(1)
      equal(ann.received[0]!.bytes[0], 3, 'the only message')
      equal(bob.received.length, 0, 'messages after closing')
      equal(bob.adapter.peers().length, 0, 'peers after closing')
      closeBoth(ann, third)
    },
  },
  {
    claim: '[L6] a closed adapter can be opened again',
    async run(room) {
      const [ann, bob] = await openPair(room)
      bob.close()
      await ann.sees([])
      const again = open(bob.adapter)
      await Promise.all([ann.sees([again]), again.sees([ann])])
      ann.adapter.send(again.adapter.self, Uint8Array.of(5))
      await again.receives(1)
      equal(bob.received.length, 0, 'messages to the closed listener')
      closeBoth(ann, again)
    },
  },
  {
    claim: '[L7] a message over the limit throws',
    async run(room) {
      const [ann, bob] = await openPair(room)
      let thrown = ''
      try {
        ann.adapter.send(bob.adapter.self, new Uint8Array(ann.adapter.messageBytesMax + 1))
      } catch (error) {
        thrown = (error as Error).name
      }
      equal(thrown, 'RangeError', 'thrown')
      closeBoth(ann, bob)
    },
  },
  {
    claim: '[L8] 16 MB sent with backpressure arrive, and waiting ends when the receiver leaves',
    async run(room) {
      const [ann, bob] = await openPair(room)
      const block = new Uint8Array(65_536)
      for (let number = 0; number < 256; number++) await ann.adapter.send(bob.adapter.self, block)
      await bob.receives(256)
      const waits = Array.from({ length: 64 }, () => ann.adapter.send(bob.adapter.self, block))
      bob.close()
      await Promise.all(waits)
      ann.close()
    },
  },
]

interface ReceivedMessage {
  readonly from: PeerId
  readonly bytes: Uint8Array
}

interface Member {
  readonly adapter: NetworkAdapter
  readonly received: readonly ReceivedMessage[]
  readonly close: () => void
  sees(others: readonly Member[]): Promise<void>
  receives(count: number): Promise<void>
}

function open(adapter: NetworkAdapter): Member {
  const received: ReceivedMessage[] = []
  const watchers = new Set<() => void>()
  const changed = () => {
    for (const watch of watchers) watch()
  }
  const close = adapter.open({
    receive(from, bytes) {
      received.push({ from, bytes })
      changed()
    },
    peersChanged: changed,
  })
  const until = (what: () => string, isTrue: () => boolean) =>
    new Promise<void>((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error(`waited ${adapterCheckWaitMs} ms for ${what()}`)),
        adapterCheckWaitMs,
      )
      const watch = () => {
        if (!isTrue()) return
        clearTimeout(timer)
        watchers.delete(watch)
        resolve()
      }
      watchers.add(watch)
      watch()
    })
  return {
    adapter,
    received,
    close,
    sees(others) {
      const wanted = others.map(other => other.adapter.self).sort()
      const seen = () => [...adapter.peers()].sort().join()
      return until(
        () => `${adapter.self} to see [${wanted}], it sees [${seen()}]`,
        () => seen() === wanted.join(),
      )
    },
    receives: count =>
      until(
        () => `${adapter.self} to receive ${count} messages, it received ${received.length}`,
        () => received.length >= count,
      ),
  }
}

const openMember = async (room: AdapterTestRoom): Promise<Member> => open(await room.adapter())

const openAll = (room: AdapterTestRoom, count: number): Promise<Member[]> =>
  Promise.all(Array.from({ length: count }, () => openMember(room)))

async function openPair(room: AdapterTestRoom): Promise<[Member, Member]> {
  const [ann, bob] = (await openAll(room, 2)) as [Member, Member]
  await Promise.all([ann.sees([bob]), bob.sees([ann])])
  return [ann, bob]
}

function closeBoth(ann: Member, bob: Member): void {
  ann.close()
  bob.close()
}

function equal<T>(got: T, wanted: T, what: string): void {
  assert(got === wanted, `${what}: expected ${String(wanted)}, got ${String(got)}`)
}
