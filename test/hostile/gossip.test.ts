// Goal: a neighbour in a large room cannot use up the time of others with signatures that they have to verify. Method: a
// neighbour that forwards thousands of forged messages.

import { afterEach, it } from 'vitest'
import type { PeerId } from '../../src/core/ids.ts'
import { type GossipNetwork, openGossipNetwork } from '../../src/swarm/gossip/gossipsub.ts'
import { generateKeyPair, peerIdOfKey } from '../../src/swarm/identity/ed25519-key-pair.ts'
import { eventually } from '../swarm/eventually.ts'

interface Member {
  readonly self: PeerId
  readonly gossip: GossipNetwork
  readonly received: string[]
}

const members = new Map<PeerId, Member>()
afterEach(async () => {
  await Promise.all([...members.values()].map(({ gossip }) => gossip.close()))
  members.clear()
})

async function join(forge: (bytes: Uint8Array) => Uint8Array = bytes => bytes): Promise<Member> {
  const privateKey = await generateKeyPair()
  const self = peerIdOfKey(privateKey)
  const received: string[] = []
  const gossip = await openGossipNetwork({
    privateKey,
    topic: 'room',
    listener: {
      send(to, { isFirst, bytes }) {
        const chunk = { isFirst, bytes: forge(bytes) }
        queueMicrotask(() => members.get(to)?.gossip.receive(self, chunk))
        return undefined
      },
      hasMet: () => true,
      shouldForward: () => true,
      received: (author, bytes) => received.push(`${author} ${bytes.length}`),
    },
  })
  const member = { self, gossip, received }
  members.set(self, member)
  return member
}

function connect(left: Member, right: Member): void {
  left.gossip.connected(right.self)
  right.gossip.connected(left.self)
}

it('a neighbour that forwards forged messages is ignored soon, and the others are heard', async () => {
  const [signed, forged] = ['x'.repeat(30), 'y'.repeat(30)]
  const ann = await join()
  const bob = await join()
  const eve = await join(bytes =>
    Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(signed, forged), 'latin1'),
  )
  connect(ann, bob)
  connect(ann, eve)
  await eventually(() => ann.gossip.subscribers().size).toBe(2)
  for (let number = 0; number < 50; number++) {
    for (let count = 0; count < 10; count++) await eve.gossip.publish(Buffer.from(signed))
    await new Promise(resolve => setTimeout(resolve, 50)) // the score of a neighbour is computed once a second
  }
  await eve.gossip.publish(new Uint8Array(31))
  await bob.gossip.publish(new Uint8Array(32))
  await eventually(() => ann.received).toEqual([`${bob.self} 32`])
})
