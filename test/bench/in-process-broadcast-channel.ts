// A BroadcastChannel within one thread. That of Node passes each message through a port, which takes several times as long.

const channelsByName = new Map<string, Set<InProcessBroadcastChannel>>()

export class InProcessBroadcastChannel extends EventTarget {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null
  readonly #channels: Set<InProcessBroadcastChannel>

  constructor(name: string) {
    super()
    this.#channels = (channelsByName.get(name) ?? new Set()).add(this)
    channelsByName.set(name, this.#channels)
  }

  postMessage(data: unknown): void {
    setImmediate(() => {
      for (const other of this.#channels) if (other !== this) other.onmessage?.({ data })
    })
  }

  close(): void {
    this.#channels.delete(this)
  }
}
