// The journey that the README shows: three tabs and a phone are partitioned, both sides mine, and the phone's coins vanish
// when the partition heals. A test and the script that records it share these steps.

import { expect, type Page } from '@playwright/test'
import { captionOn, cardOn, expectPeers, inviteDevice, openActivity, openTab, runExperiment } from './swarm.ts'

export const phoneOptions = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

/** The laptop is on the home page. `linger` gives a viewer time to take in each step. */
export async function makeCoinsVanish(
  laptop: Page,
  phone: Page,
  linger: (durationMs: number) => Promise<unknown> = async () => {},
): Promise<void> {
  await openActivity(laptop, 'Proof of work')
  await expectPeers(laptop, 4)
  await runExperiment(laptop, 'Mine a block')
  await expect(cardOn(laptop)).toContainText('50 coins')
  await linger(2000)
  for (const title of ['Tab 2', 'Tab 3']) {
    await openTab(laptop)
    await laptop.bringToFront()
    await expect(captionOn(laptop)).toContainText(`now runs in ${title}`)
    await linger(2000)
  }

  await inviteDevice(laptop)
  const link = await laptop.getByLabel('Invitation link').inputValue()
  await linger(1200)
  await phone.goto(link)
  await expectPeers(phone, 5)
  await laptop.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  await linger(2500)

  await runExperiment(laptop, 'Cut off the phone')
  await linger(2000)
  await runExperiment(phone, 'Mine on this phone')
  await expect(cardOn(phone)).toContainText('50 coins')
  await linger(2500)
  await runExperiment(laptop, 'Mine 2 blocks here')
  await linger(3500)
  await runExperiment(laptop, 'Heal the partition')
  for (const page of [laptop, phone]) await expect(captionOn(page)).toContainText('50 coins vanished')
  await expect(cardOn(phone)).toContainText(/(?<!\d)0 coins/)
  await linger(6000)
}
