// Gossipsub among members connected in a line or a ring, whose messages the test delivers.

import { generateKeyPair as generateKeyPairOfType } from '@libp2p/crypto/keys'
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { nextTask } from '../../../../../src/network/base/async/sleep.ts'
import { encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import {
  type GossipNetwork,
  openGossipNetwork,
  peerIdOfMultihash,
} from '../../../../../src/network/messaging/gossip/gossipsub.ts'
import { nameBytesMax, payloadBytesMax, roomMessage } from '../../../../../src/network/messaging/messages.ts'
import { assertMessageFits } from '../../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../../eventually.ts'

interface Member {
  readonly self: PeerId
  readonly gossip: GossipNetwork
  readonly heard: string[]
}

const members: Member[] = []
afterEach(async () => void (await Promise.all(members.splice(0).map(({ gossip }) => gossip.close()))))

/** Creates members without connections. */
async function createMembers(
  count: number,
  { hasMet = (_: PeerId): boolean => true, passesOn = (): boolean => true } = {},
) {
  for (let number = 0; number < count; number++) {
    const privateKey = await generateKeyPair()
    const self = peerIdOfKey(privateKey)
    const heard: string[] = []
    const gossip = await openGossipNetwork({
      privateKey,
      topic: 'room',
      listener: {
        send(to, batch) {
          assertMessageFits(encodeWithSchema(roomMessage, { type: 'gossip', ...batch }))
          queueMicrotask(() => members.find(other => other.self === to)?.gossip.receive(self, batch))
          return undefined
        },
        hasMet,
        shouldForward: passesOn,
        received: (author, bytes) => heard.push(`${author} ${bytes.length}`),
      },
    })
    members.push({ self, gossip, heard })
  }
  return members
}

function connect(left: Member, right: Member) {
  left.gossip.connected(right.self)
  right.gossip.connected(left.self)
}

const subscriberCounts = (all: readonly Member[]) => all.map(({ gossip }) => gossip.subscribers().size)

describe('gossipsub', () => {
  it('delivers a message along a line of five, once to each, with its author', async () => {
    const line = await createMembers(5)
    for (let at = 1; at < line.length; at++) connect(line[at - 1]!, line[at]!)
    await eventually(() => subscriberCounts(line)).toEqual([1, 2, 2, 2, 1])
    const [first, , , , last] = line as [Member, Member, Member, Member, Member]
    await first.gossip.publish(new Uint8Array(7))
    await last.gossip.publish(new Uint8Array(261_000))
    await eventually(() => line.map(({ heard }) => heard.length)).toEqual([1, 2, 2, 2, 1])
    expect(last.heard).toEqual([`${first.self} 7`])
    expect(first.heard).toEqual([`${last.self} 261000`])
  })
  it('delivers a message in a ring once, although it arrives from two sides', async () => {
    const ring = await createMembers(6)
    for (let at = 0; at < ring.length; at++) connect(ring[at]!, ring[(at + 1) % ring.length]!)
    await eventually(() => subscriberCounts(ring)).toEqual(ring.map(() => 2))
    for (let number = 0; number < 50; number++) await ring[0]!.gossip.publish(new Uint8Array(number))
    const all = Array.from({ length: 50 }, (_, number) => `${ring[0]!.self} ${number}`).sort()
    for (const member of ring.slice(1)) await eventually(() => member.heard.toSorted()).toEqual(all)
  })
  it('subscribes a member that missed the first message because it was still loading', async () => {
    const [early, late] = (await createMembers(2)) as [Member, Member]
    early.gossip.connected(late.self)
    await nextTask()
    late.gossip.connected(early.self)
    await eventually(() => subscriberCounts(members)).toEqual([1, 1])
  })
  it('carries the largest broadcast in one room message', async () => {
    const [left, right] = (await createMembers(2)) as [Member, Member]
    connect(left, right)
    await eventually(() => subscriberCounts(members)).toEqual([1, 1])
    const [session, name] = [2 ** 32 - 1, 'x'.repeat(nameBytesMax)]
    const fields = { session, number: 2 ** 52, name, newcomers: [], channel: name, isTransient: false }
    const bytes = encodeWithSchema(roomMessage, {
      type: 'broadcast',
      ...fields,
      bytes: new Uint8Array(payloadBytesMax),
    })
    await left.gossip.publish(bytes)
    await eventually(() => right.heard).toEqual([`${left.self} ${bytes.length}`])
  })
  it('continues after a member lost its connection and reconnected', async () => {
    const [left, right] = (await createMembers(2)) as [Member, Member]
    connect(left, right)
    await eventually(() => subscriberCounts(members)).toEqual([1, 1])
    left.gossip.disconnected(right.self)
    right.gossip.disconnected(left.self)
    expect(subscriberCounts(members)).toEqual([0, 0])
    connect(left, right)
    await eventually(() => subscriberCounts(members)).toEqual([1, 1])
    await left.gossip.publish(Uint8Array.of(1))
    await eventually(() => right.heard).toEqual([`${left.self} 1`])
  })
  it('drops messages from unknown authors, whose identities anyone could invent', async () => {
    const strangers = new Set<PeerId>()
    const hasMet = vi.fn((author: PeerId) => !strangers.has(author))
    const line = await createMembers(3, { hasMet })
    strangers.add(line[0]!.self)
    connect(line[0]!, line[1]!)
    connect(line[1]!, line[2]!)
    await eventually(() => subscriberCounts(line)).toEqual([1, 2, 1])
    await line[0]!.gossip.publish(new Uint8Array(1))
    await line[1]!.gossip.publish(new Uint8Array(2))
    await eventually(() => line[2]!.heard).toEqual([`${line[1]!.self} 2`])
    await eventually(() => hasMet).toHaveBeenCalledWith(line[0]!.self)
    strangers.clear()
    await line[0]!.gossip.publish(new Uint8Array(3))
    await eventually(() => line[2]!.heard).toEqual([`${line[1]!.self} 2`, `${line[0]!.self} 3`])
  })
  it('does not forward a message beyond a member that refuses it', async () => {
    let asked = 0
    const line = await createMembers(3, { passesOn: () => ++asked > 1 })
    connect(line[0]!, line[1]!)
    connect(line[1]!, line[2]!)
    await eventually(() => subscriberCounts(line)).toEqual([1, 2, 1])
    await line[0]!.gossip.publish(new Uint8Array(1))
    await eventually(() => asked).toBe(1)
    await line[0]!.gossip.publish(new Uint8Array(2))
    await eventually(() => line.map(({ heard }) => heard.join())).toEqual([
      '',
      `${line[0]!.self} 2`,
      `${line[0]!.self} 2`,
    ])
  })
})

it('accepts only an Ed25519 key as the author of a message', async () => {
  const [key, other] = [await generateKeyPair(), await generateKeyPairOfType('secp256k1')]
  expect(peerIdOfMultihash(key.publicKey.toMultihash().bytes)).toBe(peerIdOfKey(key))
  expect(() => peerIdOfMultihash(other.publicKey.toMultihash().bytes)).toThrow('expected an Ed25519 key')
})
