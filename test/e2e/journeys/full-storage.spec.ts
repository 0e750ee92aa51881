// A visitor whose browser has no storage space left can still join rooms.

// @module-tag ci

import { expect } from '@playwright/test'
import { joinRoom } from './rooms-example.ts'
import { overviewOn } from './swarm.ts'
import { test } from './visitor.ts'

/** Checks the premise by saving, because `navigator.storage.estimate()` hides the real quota. */
const errorOfSaving = () =>
  new Promise(resolve => {
    const request = indexedDB.open('probe')
    request.onupgradeneeded = () => {
      const { transaction } = request.result.createObjectStore('values').put('value', 'key')
      transaction!.onabort = () => resolve(transaction!.error?.name)
    }
    request.onsuccess = () => resolve(null)
    request.onerror = () => resolve(request.error?.name)
  })

test('a browser with full storage runs the home page’s swarm and chats with another device', async ({
  page,
  homeUrl,
  newDevice,
}) => {
  const devtools = await page.context().newCDPSession(page)
  // Chromium caches the free space, so the quota must be set before the site first saves.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(homeUrl).origin, quotaSize: 1 })
  await page.goto(homeUrl)
  await expect(overviewOn(page).getByRole('img')).toHaveCount(4)
  expect(await page.evaluate(errorOfSaving)).toBe('QuotaExceededError')

  const ann = await joinRoom(newDevice, 'full', 'Ann')
  const bob = await joinRoom(async () => page, 'full', 'Bob')
  await expect(bob.locator('swarm-room .peers')).toContainText('Ann')
  await bob.getByRole('textbox', { name: 'Message to everyone' }).fill('Hello!')
  await bob.getByRole('button', { name: 'Send' }).click()
  await expect(ann.locator('.talk li')).toHaveText('Bob Hello!')
})
