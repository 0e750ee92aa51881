// These journeys make calls in the rooms example with Chromium's fake camera and microphone, and follow links to its old page.

// @module-tag ci

import { expect, type Page } from '@playwright/test'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { serveSite } from '../elements/site-server.ts'
import { insecureHost, loopbackLaunch } from '../network/test-page-server.ts'
import { joinRoom, openRoomsExample } from './rooms-example.ts'
import { test } from './visitor.ts'

// The headless shell cannot grant or deny access to a camera, so these run in a full Chromium.
test.use({
  launchOptions: {
    ...loopbackLaunch,
    args: [...loopbackLaunch.args, '--use-fake-device-for-media-stream'],
  },
})

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const tileOf = (page: Page, name: string) => page.getByRole('figure').filter({ hasText: name })

/** Waits until frames keep arriving. */
async function expectVideoOf(page: Page, name: string): Promise<void> {
  const video = tileOf(page, name).locator('video')
  const countFrames = () =>
    video.evaluate((video: HTMLVideoElement) => video.getVideoPlaybackQuality().totalVideoFrames)
  await expect.poll(countFrames).toBeGreaterThan((await countFrames()) + 2)
}

/** Waits for a beep of the fake microphone. */
async function expectSoundOf(page: Page, name: string): Promise<void> {
  const video = tileOf(page, name).locator('video')
  await expect(video).toHaveJSProperty('paused', false)
  await expect(video).toHaveJSProperty('muted', false)
  await video.evaluate(async (video: HTMLVideoElement) => {
    const audio = new AudioContext()
    const analyser = new AnalyserNode(audio, { fftSize: 32_768 })
    audio.createMediaStreamSource(video.srcObject as MediaStream).connect(analyser)
    const samples = new Float32Array(analyser.fftSize)
    while (!samples.some(sample => Math.abs(sample) > 0.01)) {
      await new Promise(resolve => setTimeout(resolve, 100))
      analyser.getFloatTimeDomainData(samples)
    }
    await audio.close()
  })
}

test('call another device, mute, hang up and join again with audio only', async ({ newDevice }) => {
  test.slow()
  const ann = await joinRoom(newDevice, 'call', 'Ann')
  const bob = await joinRoom(newDevice, 'call', 'Bob')
  await button(ann, 'Start a call').click()
  await expectVideoOf(ann, 'You')
  await expect(bob.getByText('1 other person is in the call.')).toBeVisible()
  await expect(bob.getByRole('figure')).toHaveCount(0)
  await button(bob, 'Join the call').press('Enter')
  await expectVideoOf(bob, 'Ann')
  await expectVideoOf(ann, 'Bob')
  await expectSoundOf(bob, 'Ann')

  await expect(button(bob, 'Mute')).toBeFocused()
  await bob.keyboard.press('Enter')
  await button(bob, 'Stop video').click()
  await expect(tileOf(ann, 'Bob')).toHaveText('Bob · muted · no video')
  const capture = await tileOf(bob, 'You')
    .locator('video')
    .evaluateHandle((video: HTMLVideoElement) => (video.srcObject as MediaStream).getTracks())
  expect(await capture.evaluate(tracks => tracks.map(({ enabled }) => enabled))).toEqual([false, false])

  await button(bob, 'Hang up').click()
  expect(await capture.evaluate(tracks => tracks.map(({ readyState }) => readyState))).toEqual(['ended', 'ended'])
  await expect(ann.getByRole('figure')).toHaveText(['You'])
  await button(bob, 'Audio only').click()
  await expect(tileOf(ann, 'Bob')).toHaveText('Bob · no video')
  await expectVideoOf(bob, 'Ann')
  await expectSoundOf(ann, 'Bob')

  await button(ann, 'Leave').click()
  await expect(bob.getByRole('figure')).toHaveText(['You · no video'])
  await bob.setViewportSize({ width: 360, height: 740 })
  expect(await findAccessibilityViolations(bob)).toEqual([])
  expect(await bob.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
})

test('a visitor who has denied the camera is told what to do, and can call with audio only', async ({ newTab }) => {
  const page = await openRoomsExample(await newTab())
  await page.context().clearPermissions()
  await page.context().grantPermissions(['microphone'])
  await button(page, 'Join').click()
  await button(page, 'Start a call').click()
  await expect(page.getByRole('alert')).toContainText('Access to the camera or microphone was denied.')
  await button(page, 'Audio only').click()
  await expect(page.getByRole('figure')).toHaveText(['You · no video'])
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a page on plain HTTP explains why it cannot call', async ({ newTab, homeUrl }) => {
  const page = await newTab()
  await page.goto(Object.assign(new URL(homeUrl), { hostname: insecureHost }).href)
  await openRoomsExample(page)
  await button(page, 'Join').click()
  await button(page, 'Start a call').click()
  await expect(page.getByRole('alert')).toContainText('Browsers allow calls only on HTTPS pages and on localhost.')
})

test('old invitations lead to the same room on a static host @full', async ({ newTab }) => {
  test.slow()
  const site = await serveSite()
  try {
    const ann = await newTab()
    await ann.goto(site.origin)
    await openRoomsExample(ann)
    await ann.getByLabel('Room', { exact: true }).fill('cs 101')
    await ann.getByLabel('Password').fill('long secret words')
    await button(ann, 'Join').click()
    await expect(ann).toHaveURL(/#room=cs\+101&protected=1$/)

    const oldSite = encodeURIComponent(`${site.origin}demo/`)
    const oldLinks = [
      `demo/room.html#room=cs+101&site=${oldSite}&protected=1`,
      'demo/room.html?room=cs%20101&protected=1&lang=en',
      '?room=cs%20101&protected=1#invitation=swarm1.abc',
    ]
    const guest = await newTab()
    for (const [index, link] of oldLinks.entries()) {
      await guest.goto(site.origin + link, { waitUntil: 'commit' })
      await guest.getByLabel('Password required').fill('long secret words')
      await guest.getByLabel('Your name').fill(`Guest ${index}`)
      await button(guest, 'Join').click()
      await expect(ann.locator('swarm-room .peers')).toContainText(`Guest ${index}`)
    }
    await expect(guest.getByLabel('Received invitation or answer')).toBeVisible()
    await expect(guest.getByLabel('Received invitation or answer')).toHaveValue('swarm1.abc')
  } finally {
    await site.close()
  }
})
