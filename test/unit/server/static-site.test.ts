// Compression, caching and routing of the files that the relay serves.

import { once } from 'node:events'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { startRelay } from '../../../src/server/server.ts'

const text = Array.from({ length: 50_000 }, (_, line) => `console.log(${line})\n`).join('')
const gzip = { 'accept-encoding': 'gzip, deflate' }

async function serve(name: string, content = text, isSinglePageApp = false) {
  const pagesFolder = await mkdtemp(join(tmpdir(), 'tabswarm-site-'))
  const file = join(pagesFolder, name)
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, content)
  const relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder, isSinglePageApp })
  onTestFinished(async () => {
    await relay.stop()
    await rm(pagesFolder, { recursive: true })
  })
  async function get(headers: OutgoingHttpHeaders = {}, method = 'GET') {
    const sent = request(`http://127.0.0.1:${relay.port}/${name}`, { headers, method }).end()
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) }
  }
  return { file, get, origin: `http://127.0.0.1:${relay.port}` }
}

it.each(['index.html', 'app.js', 'app.mjs', 'app.css', 'lock.json', 'logo.svg', 'python.wasm'])(
  'compresses %s',
  async name => {
    const { get } = await serve(name)
    const [plain, compressed] = await Promise.all([get(), get(gzip)])
    expect(compressed.headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'accept-encoding' })
    expect(compressed.body.length).toBeLessThan(text.length / 4)
    expect(String(gunzipSync(compressed.body))).toBe(String(plain.body))
    expect(String(plain.body)).toContain(text)
  },
)

it.each([
  ['app.js', 'identity'],
  ['app.js', 'br, gzip;q=0'],
  ['photo.png', 'gzip'],
])('sends %s uncompressed to a client that accepts "%s"', async (name, accepted) => {
  const { headers, body } = await (await serve(name)).get({ 'accept-encoding': accepted })
  expect(headers['content-encoding']).toBeUndefined()
  expect(String(body)).toBe(text)
})

it.each([
  ['assets/lab-Bx3_k-9Q.js', 'public, max-age=31536000, immutable'],
  ['assets/inter-mZ-sDnym.woff2', 'public, max-age=31536000, immutable'],
  ['assets/app-settings.js', 'no-cache'],
  ['assets/week-20270104.js', 'no-cache'],
  ['elements.js', 'no-cache'],
  ['index.html', 'no-cache'],
])('serves %s with Cache-Control: %s', async (name, expected) => {
  expect((await (await serve(name)).get()).headers['cache-control']).toBe(expected)
})

it.each(['index.html', 'app.js'])('revalidates %s, and serves the new content after an edit', async name => {
  const { file, get } = await serve(name)
  const conditional = { ...gzip, 'if-none-match': (await get(gzip)).headers.etag ?? '' }
  expect((await get(conditional)).status).toBe(304)
  await writeFile(file, 'edited')
  expect(String(gunzipSync((await get(conditional)).body))).toMatch(/edited$/)
})

it('answers HEAD with the length that GET sends', async () => {
  const { get } = await serve('index.html')
  for (const headers of [{}, gzip])
    expect(Number((await get(headers, 'HEAD')).headers['content-length'])).toBe((await get(headers)).body.length)
})

it.each(['empty.html', 'empty.js'])('serves %s', async name => {
  expect((await (await serve(name, '')).get()).status).toBe(200)
})

it.each([
  ['.env', 404],
  ['.git/config', 404],
  ['.well-known/security.txt', 200],
])('answers a request for %s with %i', async (name, status) => {
  expect((await (await serve(name)).get()).status).toBe(status)
})

it('redirects a folder to its index page, and keeps the query', async () => {
  const { origin } = await serve('docs/guide/index.html')
  const { url, status } = await fetch(`${origin}/docs/guide?lang=es`)
  expect([url, status]).toEqual([`${origin}/docs/guide/?lang=es`, 200])
})

const navigation = { headers: { accept: 'text/html' } }

it.each(['/lots', '/lots/42', '/lots/42/', '/lots/a%2Fb', '/relay/"><script>'])(
  'serves a single-page app at %s, with the address of the relay',
  async route => {
    const { origin } = await serve('index.html', '<p>App', true)
    const page = await (await fetch(origin + route, navigation)).text()
    expect(page).toMatch(/^(<meta [^<>]*>)+<p>App$/)
    const [, relay] = /name="tabswarm-relay" content="(.*?)"/.exec(page)!
    expect(new URL(relay!, `${origin}/prefix${route}`).pathname).toBe('/prefix/relay')
  },
)

it('reports a single-page app’s missing scripts, and any other site’s missing pages', async () => {
  const [app, site] = [await serve('index.html', '<p>App', true), await serve('index.html')]
  expect((await fetch(`${app.origin}/assets/old.js`)).status).toBe(404)
  expect((await fetch(`${site.origin}/lots/42`, navigation)).status).toBe(404)
})
