// This smoke test uses the site in WebKit, the engine of Safari. Debian's build has no WebRTC, so the relay carries its data.

// @module-tag full

import { expect as baseExpect } from '@playwright/test'
import { findProgram } from '../../support/find-chromium.ts'
import { joinRoom } from '../journeys/rooms-example.ts'
import { test as journey } from '../journeys/visitor.ts'
import { provideWebKit, type WebKitPage } from './webkit-driver.ts'

const test = journey.extend<{ webKit: WebKitPage }>({ webKit: ({ browserName: _ }, use) => provideWebKit(use) })
/** WebKit renders in software here, which is slow on a busy machine. */
const expect = baseExpect.configure({ timeout: 60_000 })

test.skip(
  findProgram('WebKitWebDriver') === null || findProgram('Xvfb') === null,
  'WebKit is missing: apt-get install webkit2gtk-driver xvfb',
)
test.slow()

test('WebKit runs a swarm and a lab, and chats with Chromium through the relay', async ({
  webKit,
  homeUrl,
  newDevice,
}) => {
  await webKit.goto(homeUrl)
  // This must finish first. If WebKit caches a page while it creates a database, later pages cannot open that database.
  await expect.poll(() => webKit.texts('swarm-gossip >> [part="status"]')).toEqual([expect.stringMatching(/^4 peers/)])
  await webKit.activate('header.site [data-page="labs"]')
  await webKit.activate('.card[data-lab="raft"] a')
  await webKit.activate('swarm-lab >> .player-track li + li:last-child button')
  await expect.poll(() => webKit.texts('swarm-lab >> swarm-diagram >> .node.leader')).not.toHaveLength(0)
  await expect.poll(() => webKit.texts('swarm-lab >> swarm-diagram >> .node')).toHaveLength(5)
  // The native appearance would hide the select's own background.
  expect(await webKit.style('swarm-lab >> select.scenario', 'appearance')).toBe('none')

  await webKit.activate('header.site .name')
  await webKit.activate('main a[href*="examples.html"]')
  await webKit.activate('table a[href*="examples/rooms/"]')
  await webKit.type('swarm-room >> [name="room"]', 'engines')
  await webKit.type('swarm-room >> [name="name"]', 'Ann')
  await webKit.activate('swarm-room >> button.join')
  await expect.poll(() => webKit.texts('swarm-room >> h2, button.join, .error')).toEqual(['engines'])
  const chromium = await joinRoom(newDevice, 'engines', 'Bob')
  await expect(chromium.locator('swarm-room .peers li', { hasText: 'Ann' })).toContainText('through the relay')
  await expect.poll(() => webKit.texts('swarm-room >> .peers .name')).toEqual(['Ann', 'Bob'])

  await webKit.type('swarm-room >> .talk input', 'Hello from WebKit')
  await webKit.activate('swarm-room >> .talk button')
  await expect(chromium.locator('.talk li')).toHaveText('Ann Hello from WebKit')
  await chromium.getByRole('textbox', { name: 'Message to everyone' }).fill('Hello from Chromium')
  await chromium.getByRole('button', { name: 'Send' }).click()
  await expect.poll(() => webKit.texts('swarm-room >> .talk li')).toContain('Bob Hello from Chromium')
})
