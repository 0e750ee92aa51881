// Tests clients that ask to upgrade from HTTP/1.1 to another protocol.

import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { get, type IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { startRelay } from '../../../src/server/server.ts'

it('serves a page to a client that offers an HTTP/2 upgrade', async () => {
  const pagesFolder = await mkdtemp(join(tmpdir(), 'tabswarm-site-'))
  onTestFinished(() => rm(pagesFolder, { recursive: true }))
  await writeFile(join(pagesFolder, 'large.js'), ' '.repeat(3_000_000)) // more than is written at once
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder })
  onTestFinished(() => relay.stop())
  const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABkAAQAAP__' }
  const [response] = (await once(get(`http://127.0.0.1:${relay.port}/large.js`, { headers }), 'response')) as [
    IncomingMessage,
  ]
  expect(response.statusCode).toBe(200)
  expect((await buffer(response)).length).toBe(3_000_000)
})
