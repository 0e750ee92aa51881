// Two members repeat a key exchange that was corrupted or lost on the way.

import { afterEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { shareBytes } from '../../../../../src/network/discovery/password/cpace.ts'
import { GuessLimit } from '../../../../../src/network/discovery/password/guess-limit.ts'
import { passwordAdapter } from '../../../../../src/network/discovery/password/password-adapter.ts'
import type { NetworkAdapterListener } from '../../../../../src/network/transport/network-adapter.ts'

const [ann, bob] = [peerId('ann'), peerId('bob')] as const

afterEach(() => void vi.useRealTimers())

/** Its `wire` is what the attacker controls. */
function join(network: InMemoryNetwork, self: PeerId, password = 'correct horse') {
  const inner = network.adapter(self)
  const wire = { isCut: false, seen: [] as Uint8Array[], forge: (_from: PeerId, _bytes: Uint8Array) => {} }
  const open = (listener: NetworkAdapterListener) => {
    wire.forge = listener.receive
    return inner.open({
      ...listener,
      receive(from, bytes) {
        wire.seen.push(bytes)
        if (!wire.isCut) listener.receive(from, bytes)
      },
    })
  }
  const adapter = passwordAdapter({
    adapter: { ...inner, open },
    passwordFor: () => new TextEncoder().encode(password),
    guessLimit: new GuessLimit(),
  })
  const received: PeerId[] = []
  adapter.open({ receive: from => void received.push(from), peersChanged() {} })
  return { adapter, wire, received }
}

async function meet(passwordOfBob?: string) {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const [initiator, responder] = [join(network, ann), join(network, bob, passwordOfBob)]
  await vi.advanceTimersByTimeAsync(100)
  return { initiator, responder }
}

async function expectToTalkSoon({ initiator, responder }: Awaited<ReturnType<typeof meet>>) {
  await vi.advanceTimersByTimeAsync(60_000)
  initiator.adapter.send(bob, Uint8Array.of(1))
  responder.adapter.send(ann, Uint8Array.of(1))
  await vi.advanceTimersByTimeAsync(0)
  expect([initiator.received, responder.received]).toEqual([[bob], [ann]])
}

it('two members recover from an invalid share', async () => {
  const members = await meet()
  const { wire } = members.responder
  const start = wire.seen[0]!
  wire.forge(ann, start.slice().fill(0, -shareBytes))
  await expectToTalkSoon(members)
})

it('two members recover from a duplicated request whose exchange is lost', async () => {
  const members = await meet()
  const { initiator, responder } = members
  const request = initiator.wire.seen[0]!
  responder.wire.isCut = true
  initiator.wire.forge(bob, request)
  await vi.advanceTimersByTimeAsync(100)
  responder.wire.isCut = false
  await expectToTalkSoon(members)
})

it('a page with the wrong password does not use up guesses just by staying', async () => {
  const { responder } = await meet('battery staple')
  responder.wire.seen.length = 0
  await vi.advanceTimersByTimeAsync(60_000)
  expect(responder.wire.seen).toEqual([])
})
