// Rooms whose WebRTC connections go through a real TURN server, coturn. Skipped where it is not installed.

// @module-tag full

import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BrowserContext, expect, test } from '@playwright/test'
import { freePort, isListening } from './ports.ts'
import { eventsSeenBy, expectPeers, openRoomTab } from './room-tabs.ts'
import { serveTestPages, type TestPageServer } from './test-page-server.ts'

test.skip(spawnSync('turnserver', ['--version']).error !== undefined, 'coturn is missing: apt-get install coturn')

let pages: TestPageServer
let coturn: ChildProcess
let folder: string
let port: number

test.beforeAll(async () => {
  pages = await serveTestPages()
  folder = mkdtempSync(join(tmpdir(), 'tabswarm-turn-'))
  port = await freePort()
  const options = [
    ...['-n', '--no-cli', '--no-tls', '--no-dtls', '--log-file=stdout', '--relay-threads=1'],
    ...['--listening-ip=127.0.0.1', '--relay-ip=127.0.0.1', `--listening-port=${port}`, '--allow-loopback-peers'],
    ...['--lt-cred-mech', '--realm=test', '--user=ann:secret'],
    ...[`--pidfile=${join(folder, 'pid')}`, `--userdb=${join(folder, 'users')}`],
  ]
  coturn = spawn('turnserver', options, { stdio: 'ignore' })
  await expect.poll(() => isListening(port)).toBe(true)
})

test.afterAll(async () => {
  coturn.kill('SIGKILL')
  await Promise.all([once(coturn, 'exit'), pages.close()])
  rmSync(folder, { recursive: true })
})

function openTab(context: BrowserContext, iceTransportPolicy: RTCIceTransportPolicy, credential: string | null) {
  const iceServers = credential === null ? [] : [{ urls: `turn:127.0.0.1:${port}`, username: 'ann', credential }]
  return openRoomTab(context, `${pages.origin}/room.html`, { room: 'turn', iceServers, iceTransportPolicy })
}

test('both peers report a TURN route as turn, even if only one of them uses the server', async ({ context }) => {
  const [hidden, open] = [await openTab(context, 'relay', 'secret'), await openTab(context, 'all', null)]
  await expectPeers(hidden, [open], 'turn')
  await expectPeers(open, [hidden], 'turn')
  await hidden.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), open.id)
  await expect.poll(() => eventsSeenBy(open)).toContain(`message ${hidden.id} 1,2,3`)
  for (const tab of [hidden, open]) expect((await eventsSeenBy(tab)).join()).not.toContain('direct')
})

test('a route is direct if ICE does not need the TURN server', async ({ context }) => {
  const [left, right] = [await openTab(context, 'all', 'secret'), await openTab(context, 'all', 'secret')]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
})

test('rejected credentials are reported as such, and the peers fall back to a tunnel', async ({ context }) => {
  const [left, right] = [await openTab(context, 'relay', 'expired'), await openTab(context, 'relay', 'expired')]
  await expectPeers(left, [right], 'tabs')
  for (const tab of [left, right]) {
    const events = async () => (await eventsSeenBy(tab)).join('\n')
    await expect
      .poll(events, { timeout: 15_000 })
      .toMatch(/turn:127.0.0.1.* rejected the TURN credentials.* turn-rejected/)
    expect(await events()).not.toContain('no-candidates')
  }
})
