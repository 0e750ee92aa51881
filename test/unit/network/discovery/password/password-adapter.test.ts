// Password adapter: the guarantees L1 to L8 for peers with the password, and nothing for others.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { shareBytes } from '../../../../../src/network/discovery/password/cpace.ts'
import {
  GuessLimit,
  guessesAtOnceMax,
  guessIntervalMs,
  unfinishedExchangesMax,
} from '../../../../../src/network/discovery/password/guess-limit.ts'
import { exchangeTimeoutMs, passwordAdapter } from '../../../../../src/network/discovery/password/password-adapter.ts'
import { PasswordExchange, sessionBytes } from '../../../../../src/network/discovery/password/password-exchange.ts'
import type { NetworkAdapter } from '../../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../../eventually.ts'
import { adapterAcceptance } from '../../transport/network-adapter.acceptance.ts'
import { delayed } from '../delayed-adapter.ts'
import { openGuesser } from './guesser.ts'

const password = new TextEncoder().encode('correct horse')
const wrongPassword = new TextEncoder().encode('battery staple')
const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')] as const
/** Messages that begin with this byte count as encrypted already. */
const encryptedMark = 99

afterEach(() => void vi.useRealTimers())

describe('the password adapter', () => {
  for (const { claim, run } of adapterAcceptance) {
    it(claim, async () => {
      const network = new InMemoryNetwork()
      let count = 0
      await run({
        adapter: async () => protect(network.adapter(peerId(`peer${count++}`))),
        dispose: async () => {},
      })
    })
  }

  it('keeps out a peer with the wrong password, and tells both sides why', async () => {
    const network = new InMemoryNetwork()
    const wrong: string[] = []
    const [left, right, guest] = [
      listen(protect(network.adapter(ann), { onWrongPassword: peer => wrong.push(`ann ${peer}`) })),
      listen(protect(network.adapter(bob))),
      listen(
        protect(network.adapter(eve), {
          passwordFor: () => wrongPassword,
          onWrongPassword: peer => wrong.push(`eve ${peer}`),
        }),
      ),
    ]
    await eventually(() => [left.adapter.peers(), right.adapter.peers()]).toEqual([[bob], [ann]])
    await eventually(() => wrong.toSorted()).toEqual(['ann eve', 'eve ann', 'eve bob'])
    expect(guest.adapter.peers()).toEqual([])
  })

  it('hides the content from an observer, and rejects altered, repeated and forged messages', async () => {
    const network = new InMemoryNetwork()
    const seen: Uint8Array[] = []
    let tamper: (bytes: Uint8Array) => Uint8Array[] = bytes => [bytes]
    const observed = intercept(network.adapter(bob), bytes => {
      seen.push(bytes)
      return tamper(bytes)
    })
    const left = listen(protect(network.adapter(ann)))
    const right = listen(protect(observed))
    await eventually(() => right.adapter.peers()).toEqual([ann])
    const message = new TextEncoder().encode('a password is a promise')
    left.adapter.send(bob, message)
    await eventually(() => right.received).toEqual([message])
    expect(seen.some(bytes => Buffer.from(bytes).includes('promise'))).toBe(false)
    const altered = (bytes: Uint8Array) => bytes.with(bytes.length - 1, bytes.at(-1)! ^ 1)
    tamper = bytes => [altered(bytes), bytes, bytes, bytes.slice(0, 20), new Uint8Array(0)]
    left.adapter.send(bob, Uint8Array.of(1))
    left.adapter.send(bob, Uint8Array.of(2))
    await eventually(() => right.received.slice(1)).toEqual([Uint8Array.of(1), Uint8Array.of(2)])
  })

  it('recovers from lost messages', async () => {
    const network = new InMemoryNetwork()
    let isCut = false
    const left = listen(protect(network.adapter(ann)))
    const right = listen(protect(intercept(network.adapter(bob), bytes => (isCut ? [] : [bytes]))))
    await eventually(() => right.adapter.peers()).toEqual([ann])
    isCut = true
    left.adapter.send(bob, Uint8Array.of(1))
    await Promise.resolve() // delivered, and lost
    isCut = false
    left.adapter.send(bob, Uint8Array.of(2))
    await eventually(() => right.received).toEqual([Uint8Array.of(2)])
  })

  it('does not encrypt data twice, and accepts no other plaintext', async () => {
    const network = new InMemoryNetwork()
    const seen: Uint8Array[] = []
    const left = listen(protect(network.adapter(ann), { isEncrypted: () => true }))
    const right = listen(
      protect(
        intercept(network.adapter(bob), bytes => {
          seen.push(bytes)
          return [bytes]
        }),
      ),
    )
    await eventually(() => right.adapter.peers()).toEqual([ann])
    left.adapter.send(bob, Uint8Array.of(1, 2, 3))
    left.adapter.send(bob, Uint8Array.of(encryptedMark, 2, 3))
    await eventually(() => right.received).toEqual([Uint8Array.of(encryptedMark, 2, 3)])
    expect(Buffer.from(seen.at(-1)!).includes(Buffer.of(encryptedMark, 2, 3))).toBe(true)
  })

  it('repeats the exchange with a peer that lost its connection unnoticed', async () => {
    const network = new InMemoryNetwork()
    const left = listen(protect(network.adapter(ann)))
    const first = listen(protect(network.adapter(bob)))
    await eventually(() => [left.adapter.peers(), first.adapter.peers()]).toEqual([[bob], [ann]])
    first.close()
    const second = listen(protect(network.adapter(bob))) // in the same turn, so that the network reports no absence
    await eventually(() => second.adapter.peers()).toEqual([ann])
    expect(left.changes.slice(-2)).toEqual([[], [bob]])
    second.adapter.send(ann, Uint8Array.of(5))
    await eventually(() => left.received).toEqual([Uint8Array.of(5)])
  })

  for (const lost of [1, 2]) {
    it(`repeats the exchange when message ${lost} of it is lost`, async () => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
      const network = new InMemoryNetwork()
      let count = 0
      const left = listen(protect(network.adapter(ann)))
      const right = listen(protect(intercept(network.adapter(bob), bytes => (++count === lost ? [] : [bytes]))))
      await vi.advanceTimersByTimeAsync(exchangeTimeoutMs - 1)
      expect(right.adapter.peers()).toEqual([])
      await vi.advanceTimersByTimeAsync(2 * exchangeTimeoutMs)
      expect([left.adapter.peers(), right.adapter.peers()]).toEqual([[bob], [ann]])
    })
  }

  it.each([3000, 20_000])(
    'finishes in one exchange, and keeps its keys, with %i ms of delay each way',
    async delayMs => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
      const network = new InMemoryNetwork()
      const ends = [ann, bob].map(peer => listen(protect(delayed(network.adapter(peer), delayMs))))
      await vi.advanceTimersByTimeAsync(3 * delayMs + 100)
      expect(ends.map(({ changes }) => changes.splice(0).at(-1))).toEqual([[bob], [ann]])
      await vi.advanceTimersByTimeAsync(120_000)
      expect(ends.flatMap(({ changes }) => changes)).toEqual([])
    },
  )

  it('delays newcomers after wrong guesses without refusing them, and never delays authenticated peers', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    const network = new InMemoryNetwork()
    const member = listen(protect(network.adapter(ann)))
    const returning = listen(protect(network.adapter(bob)))
    await vi.advanceTimersByTimeAsync(5)
    expect(member.adapter.peers()).toEqual([bob])
    returning.close()
    for (let number = 0; number <= guessesAtOnceMax; number++) {
      const leave = openGuesser(network.adapter(peerId(`guest${number}`)), ann).close
      await vi.advanceTimersByTimeAsync(5)
      leave()
    }
    listen(protect(network.adapter(bob)))
    listen(protect(network.adapter(eve)))
    await vi.advanceTimersByTimeAsync(10)
    expect(member.adapter.peers()).toEqual([bob])
    await vi.advanceTimersByTimeAsync(guessIntervalMs + 1000)
    expect(member.adapter.peers()).toEqual([bob, eve])
  })
})

it('an invalid share counts as a guess', async () => {
  const network = new InMemoryNetwork()
  const guessLimit = new GuessLimit()
  const start = vi.spyOn(guessLimit, 'start')
  const withInvalidShare = (bytes: Uint8Array) => [bytes.slice().fill(0, -shareBytes)]
  listen(protect(intercept(network.adapter(bob), withInvalidShare), { guessLimit }))
  listen(protect(network.adapter(ann)))
  await eventually(() => start.mock.calls.map(([peer]) => peer)).toEqual([ann])
})

it('a share that is sent back to its owner is refused', () => {
  const session = new Uint8Array(sessionBytes)
  const exchange = new PasswordExchange({ password, initiator: ann, responder: bob, role: 'initiator', session })
  expect(exchange.keysWith(exchange.share)).toBeNull()
})

describe('the guess limit', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))

  const guess = (limit: GuessLimit, peer: PeerId, count: number) => {
    const exchange = vi.fn()
    for (let number = 0; number < count; number++) limit.start(peer, () => exchange())
    vi.advanceTimersByTime(100)
    return exchange
  }

  it('starts excess exchanges one at a time, in arrival order', () => {
    const limit = new GuessLimit()
    const first = guess(limit, eve, guessesAtOnceMax + 1)
    const [cancelled, newcomer, last] = [vi.fn(), vi.fn(), vi.fn()]
    for (const exchange of [cancelled, newcomer, last]) limit.start(ann, exchange)
    limit.cancel(cancelled)
    expect(first).toHaveBeenCalledTimes(guessesAtOnceMax)
    vi.advanceTimersByTime(2 * guessIntervalMs + 1000)
    expect([first, cancelled, newcomer, last].map(({ mock }) => mock.calls.length)).toEqual([
      guessesAtOnceMax + 1,
      0,
      1,
      0,
    ])
    limit.cancel(last)
  })

  it('does not count successful exchanges, and allows that peer a few dropped connections', () => {
    const limit = new GuessLimit()
    for (let number = 0; number < 2 * guessesAtOnceMax; number++) {
      const member = peerId(`member${number}`)
      expect(guess(limit, member, 1)).toHaveBeenCalledOnce()
      limit.proven(member)
    }
    limit.proven(ann)
    guess(limit, eve, guessesAtOnceMax)
    expect(guess(limit, ann, unfinishedExchangesMax + 1)).toHaveBeenCalledTimes(unfinishedExchangesMax)
  })

  it("still counts a relay's guesses after the peer that it impersonates authenticates again", () => {
    const limit = new GuessLimit()
    limit.proven(ann)
    guess(limit, eve, guessesAtOnceMax)
    guess(limit, ann, unfinishedExchangesMax)
    limit.proven(ann)
    expect(guess(limit, ann, 2)).toHaveBeenCalledOnce()
  })
})

function protect(adapter: NetworkAdapter, options: Partial<Parameters<typeof passwordAdapter>[0]> = {}) {
  return passwordAdapter({
    adapter,
    passwordFor: () => password,
    guessLimit: new GuessLimit(),
    isEncrypted: bytes => bytes[0] === encryptedMark,
    ...options,
  })
}

/** Delivers the messages that `change` returns instead of each message. */
function intercept(adapter: NetworkAdapter, change: (bytes: Uint8Array) => Uint8Array[]): NetworkAdapter {
  return {
    ...adapter,
    open: listener =>
      adapter.open({
        ...listener,
        receive(from, bytes) {
          for (const each of change(bytes)) listener.receive(from, each)
        },
      }),
  }
}

function listen(adapter: NetworkAdapter) {
  const received: Uint8Array[] = []
  const changes: (readonly PeerId[])[] = []
  const close = adapter.open({
    receive: (_, bytes) => received.push(bytes),
    peersChanged: peers => changes.push(peers),
  })
  return { adapter, received, changes, close }
}
