// A BroadcastChannel within one thread. That of Node passes each message through a port, which takes several times as long.

const channelsByName = new Map<string, Set<InProcessBroadcastChannel>>()

const deliveries: (() => void)[] = []

/** One in each turn of the event loop. All at once would keep the sockets of all members waiting for up to a second. */
function deliverNext(): void {
  deliveries[0]!()
  deliveries.shift()
  if (deliveries.length > 0) setImmediate(deliverNext)
}

export class InProcessBroadcastChannel extends EventTarget {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null
  readonly #channels: Set<InProcessBroadcastChannel>

  constructor(name: string) {
    super()
    this.#channels = (channelsByName.get(name) ?? new Set()).add(this)
    channelsByName.set(name, this.#channels)
  }

  postMessage(data: unknown): void {
    const count = deliveries.push(() => {
      for (const other of this.#channels) if (other !== this) other.onmessage?.({ data })
    })
    if (count === 1) setImmediate(deliverNext)
  }

  close(): void {
    this.#channels.delete(this)
  }
}
