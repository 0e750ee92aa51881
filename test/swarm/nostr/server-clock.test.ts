// The clock of the page's server, read from a real response.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serverClockOffsetMs } from '../../../src/swarm/nostr/server-clock.ts'

const hourMs = 3_600_000

it('a clock that is an hour behind is corrected, also if the server takes more than a second', async () => {
  const server = createServer((_, response) => {
    setTimeout(() => response.setHeader('date', new Date(Date.now() + hourMs).toUTCString()).end(), 1200)
  }).listen(0, '127.0.0.1')
  onTestFinished(() => {
    vi.unstubAllGlobals()
    server.close()
  })
  await once(server, 'listening')
  vi.stubGlobal('document', { baseURI: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` })
  expect((await serverClockOffsetMs())! / hourMs).toBeCloseTo(1)
})
