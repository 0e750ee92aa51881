// A network adapter with latency.

import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'

export const delayed = (adapter: NetworkAdapter, delayMs: number): NetworkAdapter => ({
  ...adapter,
  send: (to, bytes) => void setTimeout(() => adapter.send(to, bytes), delayMs),
})
