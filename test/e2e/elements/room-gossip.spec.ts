// In the rooms example, <swarm-gossip> runs in the room that <swarm-room> has joined.

import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { cardOn, expectPeers, overviewOn } from '../journeys/swarm.ts'
import { expectAccessible } from './accessibility-checks.ts'
import { joinRoomsPage } from './join-rooms-page.ts'
import { useSite } from './site-server.ts'

const pages = useSite()

const joinAs = (context: BrowserContext, name: string): Promise<Page> =>
  joinRoomsPage(context, { origin: pages.origin, room: 'gossip', name })

test('a message reaches the other member, by keyboard and in three languages', async ({ context }) => {
  const ann = await joinAs(context, 'Ann')
  const eve = await joinAs(context, '<img src=x>')
  const openGossip = async (page: Page) => {
    const summary = page.getByText('Watch gossip spread through this room')
    await expect(summary).toBeVisible()
    await summary.press('Enter')
  }
  const gossip = ann.locator('swarm-gossip')
  await openGossip(ann)
  await expectPeers(ann, 2)
  await openGossip(eve)
  await expect(overviewOn(ann).getByRole('img', { name: '<img src=x>, Tab 2' })).toBeVisible()

  await cardOn(eve).getByRole('textbox', { name: 'Rumor' }).fill('Hello!')
  await eve.keyboard.press('Enter')
  await expect(cardOn(ann)).toContainText(/“Hello!”\s*Heard from <img src=x>/)
  expect(await gossip.locator('img').count()).toBe(0)

  const labels = { en: 'Spread', es: 'Difundir', pt: 'Espalhar' }
  await ann.setViewportSize({ width: 390, height: 800 })
  await expectAccessible(ann, {
    part: { fromShadowDom: ['swarm-gossip', '.frame'] },
    inEachLanguage: async language => {
      await expect(gossip.locator('.rumor-form button')).toHaveText(labels[language])
      expect(await ann.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    },
  })

  // Closing the section stops the widget, but the page stays in the room.
  await ann.locator('#gossip summary').click()
  await expect(gossip).toHaveCount(0)
  await eve.getByRole('textbox', { name: 'Message to everyone' }).fill('Still there?')
  await eve.getByRole('button', { name: 'Send' }).click()
  await expect(ann.locator('.talk li')).toContainText('Still there?')
})
