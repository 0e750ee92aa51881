// Checks one transport to a relay: two temporary peers join a random room, and one echoes the other's message. They use
// the relay's adapter directly, because two whole rooms in one page would bypass the relay over a BroadcastChannel.

import { toHex } from '../../src/engine/core/bytes.ts'
import { temporaryIdentity } from '../../src/network/base/identity/tab-identity.ts'
import { RelayError, type RelayTransport, statusOfError } from '../../src/network/discovery/relay-status.ts'
import { isLocalUrl } from '../../src/network/room/shared-page-url.ts'
import { createLibp2pNode } from '../../src/network/transport/libp2p/node.ts'
import type { NetworkAdapter } from '../../src/network/transport/network-adapter.ts'
import { withDeadline } from './deadline.ts'
import type { RelayResult } from './results.ts'

/** Longer than a dial's own deadline, whose failure names a cause. */
const timeoutMs = 30_000

const randomBytes = (length: number) => crypto.getRandomValues(new Uint8Array(length))

export async function checkRelay(url: string, transport: RelayTransport, signal: AbortSignal): Promise<RelayResult> {
  if (!canDial(url)) return { isOk: false, code: 'bad-address', error: 'this page cannot dial the relay’s URL' }
  const room = new TestRoom(url, transport)
  try {
    const result = await withDeadline(Promise.race([room.exchangeMessage(), room.failure]), timeoutMs, signal)
    return result ?? { isOk: false, code: 'timeout', error: `no echo within ${timeoutMs / 1000} seconds` }
  } catch (cause) {
    const { code, error } = statusOfError(cause)
    return { isOk: false, code: code ?? 'unreachable', error: error ?? '' }
  } finally {
    await room.close()
  }
}

/** Browsers block plain connections from an HTTPS page, except to the same computer. */
function canDial(url: string): boolean {
  const httpUrl = url.replace(/^ws/, 'http')
  if (!URL.canParse(url) || !/^https?:/.test(httpUrl)) return false
  return location.protocol !== 'https:' || httpUrl.startsWith('https:') || isLocalUrl(httpUrl)
}

interface TestPeer {
  readonly adapter: NetworkAdapter
  /** Resolves when the relay has introduced the other peer. */
  readonly met: Promise<void>
  /** The first message. */
  readonly received: Promise<Uint8Array>
}

class TestRoom {
  /** Rejects at the first failure of either peer. */
  readonly failure: Promise<never>
  readonly #url: string
  readonly #transport: RelayTransport
  readonly #rendezvousId = toHex(randomBytes(32))
  readonly #cleanups: (() => unknown)[] = []
  #fail: (error: Error) => void = () => {}
  #isClosed = false

  constructor(url: string, transport: RelayTransport) {
    this.#url = url
    this.#transport = transport
    this.failure = new Promise((_, reject) => (this.#fail = reject))
  }

  async exchangeMessage(): Promise<RelayResult> {
    const sender = await this.#join()
    const joiningMs = performance.now()
    const echoer = await this.#join()
    await Promise.all([sender.met, echoer.met])
    const sentMs = performance.now()
    const message = randomBytes(1024)
    void sender.adapter.send(echoer.adapter.self, message)
    void echoer.adapter.send(sender.adapter.self, await echoer.received)
    if (toHex(await sender.received) !== toHex(message)) throw new RelayError('blocked', 'the message was altered')
    return { isOk: true, joinMs: sentMs - joiningMs, roundTripMs: performance.now() - sentMs }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.allSettled(this.#cleanups.map(cleanup => cleanup()))
  }

  async #join(): Promise<TestPeer> {
    const { relaySignaling } = await import('../../src/network/connections/relay-signaling.ts')
    const { privateKey } = await temporaryIdentity()
    const node = await createLibp2pNode({ privateKey, signalingAdapters: () => [] })
    const joined = deferred<void>()
    const signaling = relaySignaling({
      self: node.self,
      rendezvousId: this.#rendezvousId,
      relays: [this.#url],
      relayTransports: [this.#transport],
      throughServer: adapter => adapter,
      onStatus: (_, status) =>
        status.isJoined ? joined.resolve() : this.#fail(new RelayError(status.code, status.error)),
    })
    const adapter = signaling.adapters(node.relayDialer(signaling.transport))[0]?.adapter
    if (adapter === undefined || this.#isClosed) {
      await node.stop()
      throw new Error('the check has ended')
    }
    const met = deferred<void>()
    const received = deferred<Uint8Array>()
    const closeAdapter = adapter.open({
      receive: (_, bytes) => received.resolve(bytes),
      peersChanged: peers => peers.length > 0 && met.resolve(),
    })
    this.#cleanups.push(closeAdapter, node.stop)
    await joined.promise
    return { adapter, met: met.promise, received: received.promise }
  }
}

function deferred<Value>() {
  let resolve: (value: Value) => void = () => {}
  const promise = new Promise<Value>(given => (resolve = given))
  return { promise, resolve }
}
