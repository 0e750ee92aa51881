// Guarantee: an outsider cannot crash the relay or grow its memory without bound. These clients send HTTP requests that
// no browser would.

import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { RelayLimits } from '../../../src/server/limits.ts'
import { type Relay, type RelayOptions, startRelay } from '../../../src/server/server.ts'
import { eventually } from '../../unit/network/eventually.ts'

let pagesFolder: string
let relay: Relay
const clients: Socket[] = []
/** The first status line that each client received. */
const statusLines: string[] = []

beforeAll(async () => {
  pagesFolder = await mkdtemp(join(tmpdir(), 'tabswarm-site-'))
  await writeFile(join(pagesFolder, 'large.js'), ' '.repeat(32_000_000)) // more than the buffers of a connection
  await writeFile(join(pagesFolder, 'large.html'), `<head>${' '.repeat(32_000_000)}`)
})
afterEach(async () => {
  for (const client of clients.splice(0)) client.destroy()
  statusLines.length = 0
  await relay.stop()
})
afterAll(() => rm(pagesFolder, { recursive: true }))

async function start(limits: Partial<RelayLimits> = {}, options: RelayOptions = {}): Promise<void> {
  relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder, limits, ...options })
}

/** Reads the beginning of the first answer, and nothing more. */
async function request(text: string): Promise<Socket> {
  const client = connect(relay.port, '127.0.0.1')
  clients.push(client)
  client.on('error', () => {}) // the relay may reset the connection
  client.once('data', response => statusLines.push(String(response).split('\r\n', 1)[0]!))
  client.write(text)
  await Promise.race([once(client, 'data'), once(client, 'close')])
  return client.pause()
}

const upgrade = [
  `GET /relay?room=${'0'.repeat(64)} HTTP/1.1\r\nHost: relay\r\n`,
  'Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n',
  'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n',
].join('')
const download = 'GET /large.js HTTP/1.1\r\nHost: relay\r\n\r\n'
/** The relay runs in this process. */
const descriptorCount = (): number => readdirSync('/dev/fd').length

it('does not open a file for each pipelined request', async () => {
  await start()
  const before = descriptorCount()
  await request(download.repeat(200))
  await eventually(descriptorCount).toBeLessThan(before + 5)
})

/** The requests that Node creates for this text. */
async function parsedRequests(text: string): Promise<IncomingMessage[]> {
  const requests: IncomingMessage[] = []
  const record = (message: unknown) => void requests.push((message as { request: IncomingMessage }).request)
  subscribe('http.server.request.start', record)
  onTestFinished(() => void unsubscribe('http.server.request.start', record))
  await request(text)
  return requests
}

const ignoredUpgrade = 'GET /health HTTP/1.1\r\nConnection: upgrade\r\nUpgrade: h2c\r\n'

it('does not write to a connection that it has ended, which would crash the process', async () => {
  await start()
  const last = 'GET /health HTTP/1.0\r\nConnection: keep-alive\r\n\r\n'
  const requests = await parsedRequests(`${last}${ignoredUpgrade}\r\n${ignoredUpgrade}Content-Length: 1\r\n\r\n`)
  const { socket } = requests[0]!
  await eventually(() => socket.destroyed).toBe(true)
  expect(socket.errored).toBeNull()
})

it('closes a connection whose upgrade follows a download that nobody reads', async () => {
  await start()
  const [{ socket }] = (await parsedRequests(download)) as [IncomingMessage]
  await eventually(() => socket.writableLength).toBeGreaterThan(0) // the buffers of the system are full
  clients[0]!.write('GET /relay HTTP/1.1\r\nConnection: upgrade\r\nUpgrade: x\r\n\r\n')
  await eventually(() => socket.destroyed).toBe(true)
})

it.each([
  ['a chunked body', `Transfer-Encoding: chunked\r\n\r\n${'1\r\na\r\n'.repeat(1000)}0\r\n\r\n`],
  ['a fixed-length body', 'Content-Length: 1\r\n\r\na'],
  ['enough headers to hide a body', `${'a:b\r\n'.repeat(2100)}Content-Length: 1\r\n\r\na`],
])('refuses a request with %s', async (_, rest) => {
  await start()
  await request(`GET /health HTTP/1.1\r\n${rest}`)
  expect(statusLines).toEqual(['HTTP/1.1 400 Bad Request'])
})

it('survives a HEAD request from a client that reads slowly', async () => {
  await start()
  let answer: ServerResponse | undefined
  const holdBack = (message: unknown) => {
    const { socket, response } = message as { socket: Socket; response: ServerResponse }
    vi.spyOn(socket, 'write').mockReturnValue(false)
    answer = response
  }
  subscribe('http.server.request.start', holdBack)
  onTestFinished(() => void unsubscribe('http.server.request.start', holdBack))
  void request(download.replace('GET', 'HEAD'))
  await eventually(() => answer?.writableEnded).toBe(true)
})

it('closes the files of downloads that were aborted', async () => {
  await start()
  const before = descriptorCount()
  for (let number = 0; number < 20; number++) (await request(download)).destroy()
  await eventually(descriptorCount).toBeLessThan(before + 5)
})

const pageRequest = download.replace('.js', '.html')

it('keeps no copy of a page for each client that does not read it', async () => {
  await start()
  const before = process.memoryUsage.rss()
  for (let number = 0; number < 20; number++) await request(pageRequest)
  expect(new Set(statusLines)).toEqual(new Set(['HTTP/1.1 200 OK']))
  expect(process.memoryUsage.rss() - before).toBeLessThan(10 * 32_000_000)
})

it('closes the files of aborted pages, even if they were still being opened', async () => {
  await start()
  const before = descriptorCount()
  for (let number = 0; number < 20; number++) (await request(pageRequest)).destroy()
  const abort = vi.fn((message: unknown) => (message as { socket: Socket }).socket.destroy())
  subscribe('http.server.request.start', abort)
  onTestFinished(() => void unsubscribe('http.server.request.start', abort))
  for (let number = 0; number < 20; number++) await request(pageRequest)
  expect(abort).toHaveBeenCalledTimes(20)
  await eventually(descriptorCount).toBeLessThan(before + 5)
})

it('ends a download that nobody reads', async () => {
  await start({ downloadTimeoutMs: 200 })
  const before = descriptorCount()
  for (let number = 0; number < 20; number++) await request(download)
  await eventually(descriptorCount).toBeLessThan(before + 20 + 5) // the clients' own descriptors
})

it('refuses WebSockets beyond its capacity, and closes their sockets', async () => {
  await start({ connectionsMax: 1 })
  await request(upgrade)
  const before = descriptorCount()
  for (let number = 0; number < 20; number++) (await request(upgrade)).end('more')
  expect(statusLines.slice(0, 2)).toEqual(['HTTP/1.1 101 Switching Protocols', 'HTTP/1.1 503 Service Unavailable'])
  await eventually(descriptorCount).toBeLessThan(before + 5)
})

it('closes connections without a complete TLS handshake', async () => {
  await start({ joinTimeoutMs: 200 }, { tls: { cert: '', key: '' } }) // no certificate is needed to wait for one
  await once(connect(relay.port, '127.0.0.1').resume(), 'close')
})

it('limits the number of TCP connections', async () => {
  await start({ socketsMax: 4 })
  for (let number = 0; number < 10; number++) {
    clients.push(connect(relay.port, '127.0.0.1').resume())
    await once(clients.at(-1)!, 'connect')
  }
  await eventually(() => clients.filter(client => !client.destroyed).length).toBe(4)
})

it.each([
  ['an unknown expectation', 'Host: relay\r\nExpect: x\r\n'],
  ['no host', ''],
])('closes a connection that pipelines an upgrade request with %s', async (_, headers) => {
  await start()
  const withUpgrade = (headers: string) =>
    `GET /health HTTP/1.1\r\n${headers}Connection: upgrade\r\nUpgrade: h2c\r\n\r\n`
  const client = (await request(withUpgrade('Host: relay\r\n') + withUpgrade(headers))).resume()
  // Node used to answer the second request itself, and crash on a third.
  await eventually(() => client.closed, { timeout: 4000 }).toBe(true) // an idle connection is kept for five seconds
})
