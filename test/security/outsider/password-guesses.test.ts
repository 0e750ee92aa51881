// Guarantee: an outsider cannot join a room that has a password, and can test only a limited number of guesses.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { utf8Encode } from '../../../src/engine/core/bytes.ts'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { GuessLimit, guessesAtOnceMax, guessIntervalMs } from '../../../src/network/discovery/password/guess-limit.ts'
import { passwordAdapter, startRate } from '../../../src/network/discovery/password/password-adapter.ts'
import { delayed } from '../../unit/network/discovery/delayed-adapter.ts'
import { openGuesser } from '../../unit/network/discovery/password/guesser.ts'

// These tests need hundreds of exchanges, so the slow curve operations are replaced by random shares and a fixed
// secret.
vi.mock('../../../src/network/discovery/password/cpace.ts', async original => {
  const cpace = await original<typeof import('../../../src/network/discovery/password/cpace.ts')>()
  const [share, secret] = [() => crypto.getRandomValues(new Uint8Array(cpace.shareBytes)), () => new Uint8Array(1)]
  return { ...cpace, shareOf: share, sharedSecretOf: secret }
})

const max = peerId('max')

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function join(network: InMemoryNetwork, self: PeerId, guessLimit = new GuessLimit()) {
  const delays: PeerId[] = []
  const adapter = passwordAdapter({
    adapter: network.adapter(self),
    passwordFor: () => utf8Encode('correct horse'),
    guessLimit,
    onDelay: peer => void delays.push(peer),
  })
  onTestFinished(adapter.open({ receive() {}, peersChanged() {} }))
  return { peers: adapter.peers, delays }
}

const adaptersOf = (network: InMemoryNetwork, prefix: string, count: number) =>
  Array.from({ length: count }, (_, number) => network.adapter(peerId(`${prefix}${number}`)))

describe.each([
  { role: 'initiators', prefix: 'eve' },
  { role: 'responders', prefix: 'trudy' },
])("when an attacker's IDs are $role", ({ prefix }) => {
  it.each([peerId('ben'), peerId('pam')])('a hundred silent IDs do not delay %s', async name => {
    const network = new InMemoryNetwork()
    const member = join(network, max)
    for (const adapter of adaptersOf(network, prefix, 100)) adapter.open({ receive() {}, peersChanged() {} })
    await vi.advanceTimersByTimeAsync(6000)
    const newcomer = join(network, name)
    await vi.advanceTimersByTimeAsync(500)
    expect([member.peers(), newcomer.peers()]).toEqual([[name], [max]])
    await vi.advanceTimersByTimeAsync(10_000)
    expect([member.delays, newcomer.delays]).toEqual([[], []])
  })

  it('no mix of messages gets more answers than the limit allows', async () => {
    const network = new InMemoryNetwork()
    join(network, max)
    const guessers = adaptersOf(network, prefix, 10).map(adapter => openGuesser(adapter, max))
    for (let elapsedMs = 0; elapsedMs < 3.5 * guessIntervalMs; elapsedMs += 500) {
      for (const { send, start } of guessers) {
        for (const type of ['request', 'delayed'] as const) send({ type })
        start()
      }
      await vi.advanceTimersByTimeAsync(500)
    }
    // A retransmitted tag tests no further guess.
    expect(new Set(guessers.flatMap(({ tags }) => tags.map(String)))).toHaveLength(guessesAtOnceMax + 3)
  })

  it.each([peerId('ben'), peerId('pam')])(
    '%s is notified while queued behind their guesses, and connects on its first turn',
    async name => {
      const network = new InMemoryNetwork()
      const member = join(network, max)
      for (const adapter of adaptersOf(network, prefix, guessesAtOnceMax + 4)) openGuesser(adapter, max)
      await vi.advanceTimersByTimeAsync(1000)
      const newcomer = join(network, name)
      await vi.advanceTimersByTimeAsync(7000)
      expect(newcomer.delays).toEqual([max])
      expect(member.delays).toContain(name)
      await vi.advanceTimersByTimeAsync(4 * guessIntervalMs)
      expect([newcomer.peers(), newcomer.delays]).toEqual([[], [max, max]])
      await vi.advanceTimersByTimeAsync(3000)
      expect([member.peers(), newcomer.peers()]).toEqual([[name], [max]])
    },
  )
})

it('members that meet on several relays at once do not use up the guesses', async () => {
  const relays = Array.from({ length: 3 }, () => new InMemoryNetwork())
  const guessLimit = new GuessLimit()
  const adapters = relays.map(relay => join(relay, max, guessLimit))
  for (let number = 0; number < guessesAtOnceMax; number++) {
    const newcomer = peerId(`ben${number}`)
    const closers = relays.map(relay => {
      const adapter = delayed(relay.adapter(newcomer), 20) // the three exchanges overlap
      const options = { adapter, passwordFor: () => utf8Encode('correct horse'), guessLimit: new GuessLimit() }
      return passwordAdapter(options).open({ receive() {}, peersChanged() {} })
    })
    await vi.advanceTimersByTimeAsync(100)
    expect(adapters.flatMap(({ peers }) => peers())).toEqual([newcomer, newcomer, newcomer])
    for (const close of closers) close()
  }
})

it('peers that come and go cannot make a member compute shares faster than its rate', async () => {
  const network = new InMemoryNetwork()
  join(network, max)
  const receive = vi.fn()
  for (let round = 0; round < 10; round++) {
    const closers = adaptersOf(network, `trudy${round}x`, 50).map(adapter =>
      adapter.open({ receive, peersChanged() {} }),
    )
    await vi.advanceTimersByTimeAsync(100)
    for (const close of closers) close()
  }
  expect(receive.mock.calls.length).toBeGreaterThanOrEqual(startRate.capacity)
  expect(receive.mock.calls.length).toBeLessThanOrEqual(startRate.capacity + startRate.perSecond)
})

it('two members stay connected when each message takes four seconds', async () => {
  const network = new InMemoryNetwork()
  const peersChanged = vi.fn()
  const members = [peerId('ben'), max].map(self => {
    const adapter = delayed(network.adapter(self), 4000)
    return passwordAdapter({ adapter, passwordFor: () => utf8Encode('correct horse'), guessLimit: new GuessLimit() })
  })
  for (const member of members) onTestFinished(member.open({ receive() {}, peersChanged }))
  await vi.advanceTimersByTimeAsync(60_000)
  peersChanged.mockClear()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(peersChanged).not.toHaveBeenCalled()
  expect(members.map(member => member.peers())).toEqual([[max], ['ben']])
})
