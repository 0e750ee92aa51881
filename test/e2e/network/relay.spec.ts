// Rooms between separate browser processes that share only the relay that served their page.

import { type Browser, type BrowserContext, chromium, expect, test } from '@playwright/test'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { repetitions } from '../../support/tiers.ts'
import { builtTestPagesFolder } from '../build-pages.ts'
import {
  closeAll,
  connectionsOf,
  eventsSeenBy,
  exchange,
  expectExchanged,
  expectPeers,
  openRoomTab,
  type RoomTab,
} from './room-tabs.ts'

let browsers: Browser[]
let relay: Relay
test.beforeAll(async () => {
  browsers = await Promise.all([chromium.launch(), chromium.launch()])
})
test.beforeEach(async () => {
  relay = await start(0)
})
test.afterEach(() => relay.stop())
test.afterAll(() => Promise.all(browsers.map(browser => browser.close())))

/** With an identity that survives a restart, as `npm start` does. */
const start = (port: number) =>
  startRelay({
    port,
    host: '127.0.0.1',
    pagesFolder: builtTestPagesFolder(),
    identityFile: test.info().outputPath('relay.key'),
  })

const url = () => `http://127.0.0.1:${relay.port}/room.html`

/** For pages that are served by different relays. */
const site = 'school'

async function openLaptops(
  room: string,
  prepare: (context: BrowserContext) => Promise<unknown> = async () => {},
  relays?: readonly string[],
) {
  const laptops = await Promise.all(
    browsers.map(async browser => {
      const context = await browser.newContext()
      await prepare(context)
      return await openRoomTab(context, url(), { room, ...(relays && { relays, site }) })
    }),
  )
  return laptops as [RoomTab, RoomTab]
}

/** Removes all usable candidates, which is the effect of a firewall that drops UDP. */
const dropUdp = (context: BrowserContext) =>
  context.addInitScript(() => {
    const Real = window.RTCPeerConnection
    window.RTCPeerConnection = class extends Real {
      override async addIceCandidate() {}
    }
  })

test('two browsers find the relay that served their page, and connect directly', async () => {
  const [left, right] = await openLaptops('cs101')
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 1,2,3`)
  await closeAll([left, right])
})

for (const route of ['direct', 'relay']) {
  test(`a closed tab leaves within three seconds on the ${route} route`, async () => {
    const [left, right] = await openLaptops('closing', route === 'relay' ? dropUdp : undefined)
    await expectPeers(left, [right], route)
    await expectPeers(right, [left], route)
    await right.page.close({ runBeforeUnload: true })
    await expectPeers(left, [], route, 3000)
    await closeAll([left, right])
  })
}

test('relayed peers lose nothing when the relay restarts', async () => {
  const tabs = await openLaptops('relayed restart', dropUdp)
  await expectPeers(tabs[0], [tabs[1]], 'relay')
  await expectPeers(tabs[1], [tabs[0]], 'relay')
  await Promise.all([exchange(tabs, 1), relay.stop()])
  await exchange(tabs, 2)
  relay = await start(relay.port)
  await exchange(tabs, 3)
  await expectExchanged(tabs, [1, 2, 3])
  await closeAll(tabs)
})

test('where UDP is dropped, the relay tunnels megabytes, and the room reports it', async () => {
  const [left, right] = await openLaptops('blocked', dropUdp)
  await expectPeers(left, [right], 'relay', 7000) // It must not wait the 10 s that the direct dial takes to fail.
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 3_000_000), right.id)
  expect(response).toBe(digest)
  expect(relay.metrics.get('bytes_total')).toBeGreaterThan(3_000_000)
  await closeAll([left, right])
})

test('when one of two relays fails, the other takes over its tunnels, and new members are found through it @full', async () => {
  test.setTimeout(90_000)
  const second = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtTestPagesFolder() })
  const relays = [relay, second].map(({ port }) => `ws://127.0.0.1:${port}/relay`)
  const [left, right] = await openLaptops('two relays', dropUdp, relays)
  const carrier = async () => Object.values(await connectionsOf(left))[0]
  await expect.poll(carrier, { timeout: 10_000 }).toMatch(/^relay2?$/) // the first relay on which both were
  await expect.poll(() => connectionsOf(right)).toHaveProperty(left.id)
  const [dying, other] = (await carrier()) === 'relay' ? [relay, 'relay2'] : [second, 'relay']
  relay = dying === relay ? second : relay
  await dying.stop()
  await exchange([left, right], 7)
  await expectPeers(left, [right], other, 20_000) // after the direct dial in progress has timed out
  await expectPeers(right, [left], other, 20_000)
  await expectExchanged([left, right], [7])
  const context = await browsers[0]!.newContext()
  await dropUdp(context)
  const newcomer = await openRoomTab(context, url(), { room: 'two relays', relays, site })
  await expectPeers(newcomer, [left, right], other, 20_000)
  await closeAll([left, right, newcomer])
})

test('direct connections survive a restart of the relay, and new members are found within five seconds of it', async () => {
  const [left, right] = await openLaptops('restart')
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  const { port } = relay
  await relay.stop()
  await expect.poll(() => eventsSeenBy(left)).toContain('relay lost')
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(7)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 7`)
  relay = await start(port)
  const returned = (tab: RoomTab) =>
    expect.poll(async () => (await eventsSeenBy(tab)).filter(line => line === 'relay joined').length, { timeout: 5000 })
  await Promise.all([returned(left).toBe(2), returned(right).toBe(2)])
  const context = await browsers[0]!.newContext()
  const newcomer = await openRoomTab(context, url(), { room: 'restart' })
  await expectPeers(newcomer, [left, right], 'direct')
  const told = (await eventsSeenBy(left)).concat(await eventsSeenBy(right))
  expect(told.filter(line => line.startsWith('left'))).toEqual([])
  await closeAll([left, right, newcomer])
})

test('the room regains all its members after every reload', async () => {
  test.setTimeout(120_000)
  const [left, right] = await openLaptops('reloads')
  await expectPeers(left, [right], 'direct')
  for (let number = 0; number < repetitions(25); number++) {
    await right.page.reload()
    await right.page.waitForFunction(() => window.join !== undefined)
    expect(await right.page.evaluate(() => window.join({ room: 'reloads' }))).toBe(right.id)
    await expectPeers(right, [left], 'direct')
    await expectPeers(left, [right], 'direct')
  }
  await closeAll([left, right])
})
