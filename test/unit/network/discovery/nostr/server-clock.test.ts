// The clock of the page's server, read from a real response.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { serverClockOffsetMs } from '../../../../../src/network/discovery/nostr/server-clock.ts'

const hourMs = 3_600_000

it('corrects a clock that is an hour behind, even with a slow server and a username in the URL', async () => {
  const server = createServer((_, response) => {
    setTimeout(() => response.setHeader('date', new Date(Date.now() + hourMs).toUTCString()).end(), 1200)
  }).listen(0, '127.0.0.1')
  onTestFinished(() => {
    vi.unstubAllGlobals()
    server.close()
  })
  await once(server, 'listening')
  vi.stubGlobal('document', { baseURI: `http://eve@127.0.0.1:${(server.address() as AddressInfo).port}/` })
  expect((await serverClockOffsetMs())! / hourMs).toBeCloseTo(1)
})

it.each([
  { cache: 'keeps the date', dateMinutes: -2, offsetMinutes: 0 },
  { cache: 'renews the date', dateMinutes: 0, offsetMinutes: 0 },
  { cache: 'is an hour ahead', dateMinutes: 58, offsetMinutes: 60 },
  { cache: 'is an hour behind', dateMinutes: -62, offsetMinutes: -60 },
])(
  'a two-minute-old response from a cache that $cache gives an offset of $offsetMinutes minutes',
  async ({ dateMinutes, offsetMinutes }) => {
    const headers = { date: new Date(Date.now() + dateMinutes * 60_000).toUTCString(), age: '120' }
    vi.stubGlobal('document', { baseURI: '' })
    vi.stubGlobal('fetch', async () => new Response(null, { headers }))
    onTestFinished(() => void vi.unstubAllGlobals())
    expect((await serverClockOffsetMs())! / 60_000).toBeCloseTo(offsetMinutes, 0)
  },
)
