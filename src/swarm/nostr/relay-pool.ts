// Pool of connections to the first relays of a ranking. A relay that fails or refuses is replaced by the next one.

import { startTimeout } from '../async/unthrottled-timers.ts'
import type { WebSocketFactory } from '../libp2p/web-socket-transport.ts'
import { addAsLatest } from '../limits/least-recently-used.ts'
import type { NostrEvent } from './events.ts'
import { rankRelays } from './public-relays.ts'
import { RelayConnection } from './relay-connection.ts'

/** With fewer, two pages whose relays fail differently could miss each other. */
export const connectedRelaysMax = 4
/** A relay that failed or refused is left alone for this long. */
export const retiredMs = 60_000
/** Each relay delivers the same events. */
export const seenEventsMax = 1024

export interface RelayPoolOptions {
  readonly urls: readonly string[]
  readonly topic: string
  readonly openWebSocket: WebSocketFactory
  /** Returns whether the event is accepted. Further copies of an accepted one are dropped. */
  readonly received: (event: NostrEvent, url: string) => boolean
  /** A relay can be used: events published before did not reach it. */
  readonly opened: () => void
  /** Null when the relay can be used; otherwise why not. */
  readonly onStatus: (url: string, error: string | null) => void
}

export class RelayPool {
  readonly #options: RelayPoolOptions
  readonly #ranked: readonly string[]
  readonly #connections = new Map<string, RelayConnection>()
  /** Retired relays, with the cancellation of their return. */
  readonly #retired = new Map<string, () => void>()
  /** Ids of accepted events only, or a relay could hide an event by sending it first with a false signature. */
  readonly #seen = new Set<string>()

  constructor(options: RelayPoolOptions) {
    this.#options = options
    this.#ranked = rankRelays(options.urls, options.topic)
    this.#connect()
  }

  publish(event: NostrEvent): void {
    for (const connection of this.#connections.values()) connection.publish(event)
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close()
    for (const cancel of this.#retired.values()) cancel()
    this.#connections.clear()
  }

  #connect(): void {
    const unused = this.#ranked.filter(url => !this.#connections.has(url) && !this.#retired.has(url))
    for (const url of unused.slice(0, connectedRelaysMax - this.#connections.size)) {
      const { topic, openWebSocket, opened, onStatus } = this.#options
      const listener = {
        opened() {
          onStatus(url, null)
          opened()
        },
        received: (event: NostrEvent) => this.#receive(event, url),
        ended: (reason: string) => this.#retire(url, reason),
      }
      this.#connections.set(url, new RelayConnection({ url, topic, openWebSocket, listener }))
    }
  }

  #retire(url: string, reason: string): void {
    this.#connections.delete(url)
    this.#retired.set(
      url,
      startTimeout(retiredMs, () => {
        this.#retired.delete(url)
        this.#connect()
      }),
    )
    this.#options.onStatus(url, reason)
    this.#connect()
  }

  #receive(event: NostrEvent, url: string): void {
    if (this.#seen.has(event.id)) return
    if (this.#options.received(event, url)) addAsLatest(this.#seen, event.id, seenEventsMax)
  }
}
