// Rooms in Firefox: between its own tabs, and with Chromium through a relay. Skipped where Firefox is not installed, or too old.

// @module-tag full

import { type Browser, type BrowserContext, chromium, expect, test } from '@playwright/test'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { type Relay, startRelay } from '../../../src/server/server.ts'
import { findFirefox, launchFirefox } from '../../support/find-firefox.ts'
import { builtTestPagesFolder } from '../build-pages.ts'
import { eventsSeenBy, expectPeers, openRoomTab, type RoomTab } from './room-tabs.ts'
import { mediaShownBy, sharePictureAndTone, showMedia } from './shared-media.ts'
import { loopbackPermissions } from './test-page-server.ts'

test.use({ permissions: [] }) // Firefox has none of them

const program = findFirefox()
test.skip(program === null, 'there is no Firefox on this machine: apt-get install firefox-esr')

let relay: Relay
let fox: Browser
test.beforeAll(async () => {
  relay = await startRelay({ port: 0, host: '127.0.0.1', pagesFolder: builtTestPagesFolder() })
  const launched = await launchFirefox(program!)
  test.skip(launched === null, `${program} is too old for Playwright: name a newer one in TABSWARM_FIREFOX`)
  fox = launched!
})
test.afterAll(async () => {
  await fox?.close()
  await relay?.stop()
})

const url = (page: string): string => `http://127.0.0.1:${relay.port}/${page}.html`

async function expectTalk(left: RoomTab, right: RoomTab): Promise<void> {
  await left.page.evaluate(id => window.room.send(id, Uint8Array.of(1, 2, 3)), right.id)
  await expect.poll(() => eventsSeenBy(right)).toContain(`message ${left.id} 1,2,3`)
  const { digest, response } = await left.page.evaluate(id => window.sendStream(id, 3_000_000), right.id)
  expect(response).toBe(digest)
}

test('two Firefox tabs connect directly without a server, and detect when the other closes', async () => {
  const context = await fox.newContext()
  const options = { room: 'foxes', relays: [] }
  const [left, right] = [
    await openRoomTab(context, url('room'), options),
    await openRoomTab(context, url('room'), options),
  ]
  await expectPeers(left, [right], 'direct')
  await expectPeers(right, [left], 'direct')
  await expectTalk(left, right)
  await right.page.close({ runBeforeUnload: true })
  await expectPeers(left, [], 'direct', 10_000)
  await context.close()
})

test('Firefox and Chromium invite each other', async () => {
  const chrome = await chromium.launch()
  const contexts = [await fox.newContext(), await chrome.newContext({ permissions: [...loopbackPermissions] })]
  for (const [room, order] of [contexts, contexts.toReversed()].entries()) {
    const open = (context: BrowserContext) => openRoomTab(context, url('room'), { room: `${room}`, relays: [] })
    const [host, guest] = [await open(order[0]!), await open(order[1]!)]
    const invitation = await host.page.evaluate(() => window.room.invite())
    const answer = await guest.page.evaluate(text => window.room.accept(text), invitation)
    await host.page.evaluate(text => window.room.accept(text), answer!)
    await expectPeers(host, [guest], 'direct')
  }
  await contexts[0]!.close()
  await chrome.close()
})

test('Firefox and Chromium connect directly through a relay, and run one Raft cluster that both can replay', async () => {
  test.setTimeout(90_000)
  const chrome = await chromium.launch()
  const contexts: BrowserContext[] = [
    await fox.newContext(),
    await chrome.newContext({ permissions: [...loopbackPermissions] }),
  ]
  const relays = [`ws://127.0.0.1:${relay.port}/relay`]
  const [inFox, inChrome] = [
    await openRoomTab(contexts[0]!, url('room'), { room: 'both', relays }),
    await openRoomTab(contexts[1]!, url('room'), { room: 'both', relays }),
  ]
  await expectPeers(inFox, [inChrome], 'direct')
  await expectPeers(inChrome, [inFox], 'direct')
  await expectTalk(inFox, inChrome)
  await expectTalk(inChrome, inFox)

  const pages = await Promise.all(contexts.map(context => context.newPage()))
  const ids: PeerId[] = []
  for (const page of pages) {
    await page.goto(url('cluster'))
    await page.waitForFunction(() => window.take !== undefined)
    ids.push(await page.evaluate(relays => window.take({ room: 'raft', relays }), relays))
  }
  await Promise.all(pages.map(page => page.evaluate(ids => window.openCluster(ids), ids)))
  for (const page of pages) {
    await expect.poll(() => page.evaluate(() => new Set(Object.values(window.homes())).size)).toBe(2)
    await page.evaluate(() => window.startClients(2))
  }
  for (const page of pages) {
    await expect.poll(() => page.evaluate(() => window.answered()), { timeout: 20_000 }).toBeGreaterThan(30)
  }
  const verdicts = await Promise.all(pages.map(page => page.evaluate(() => window.judge())))
  for (const { divergence, violated, clients } of verdicts) {
    expect({ divergence, violated, clients }).toEqual({ divergence: null, violated: [], clients: 4 })
  }
  for (const page of pages) expect(await page.evaluate(() => window.clusterWarnings)).toEqual([])
  await chrome.close()
  await contexts[0]!.close()
})

test("Firefox and Chromium play each other's media", async () => {
  const chrome = await chromium.launch()
  const contexts = [await fox.newContext(), await chrome.newContext({ permissions: [...loopbackPermissions] })]
  const options = { room: 'media', relays: [`ws://127.0.0.1:${relay.port}/relay`] }
  const tabs = await Promise.all(contexts.map(context => openRoomTab(context, url('room'), options)))
  for (const tab of tabs) await showMedia(tab)
  for (const tab of tabs) await sharePictureAndTone(tab)
  const shown = () => Promise.all(tabs.map(mediaShownBy))
  await expect.poll(shown, { timeout: 30_000 }).toEqual(tabs.toReversed().map(({ id }) => [`${id} playing`]))
  await chrome.close()
  await contexts[0]!.close()
})
