// These journeys try each example app the way a first-time visitor does.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import { findAccessibilityViolations } from '../elements/accessibility-checks.ts'
import { serveSite } from '../elements/site-server.ts'
import { test } from './visitor.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

async function openExample(page: Page, name: string): Promise<Page> {
  await page.getByRole('link', { name: 'Examples', exact: true }).click()
  await page.getByRole('article').getByRole('link', { name, exact: true }).first().click()
  return page
}

async function invitationOn(page: Page): Promise<string> {
  await button(page, 'Invite a device').click()
  const link = await page.getByRole('dialog').locator('code').innerText()
  await page.keyboard.press('Escape')
  return link
}

async function expectAccessibleOnPhone(page: Page): Promise<void> {
  await page.setViewportSize({ width: 360, height: 740 })
  await page.emulateMedia({ colorScheme: 'dark' })
  expect(await findAccessibilityViolations(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
}

test('an example follows the site’s theme switch', async ({ newTab }) => {
  const page = await newTab()
  await button(page, 'Dark theme').click()
  await openExample(page, 'Shared cursors')
  await expect(page.getByLabel('Your name')).toHaveCSS('color-scheme', 'dark')
})

test('cursors: two tabs on a static host see each other, and public servers need consent', async ({ newTab }) => {
  const site = await serveSite()
  try {
    const ann = await newTab()
    await ann.goto(site.origin)
    await openExample(ann, 'Shared cursors')
    await ann.getByLabel('Your name').fill('<b>Ann</b>')
    const [bob] = await Promise.all([
      ann.context().waitForEvent('page'),
      ann.getByRole('link', { name: 'Open a tab' }).click(),
    ])
    const annsCursor = bob.locator('.pointer', { hasText: '<b>Ann</b>' })
    await expect(annsCursor).toBeAttached()

    const board = button(ann, /Move your pointer/)
    await board.hover()
    await expect(annsCursor).toHaveAttribute('style', /left: (49\.9|50|50\.1)%/)
    await board.press('ArrowRight')
    await expect(annsCursor).toHaveAttribute('style', /left: 52\.[456]%/)
    await board.press('Enter')
    await expect(annsCursor.locator('.ripple')).toBeAttached()
    expect(await findAccessibilityViolations(ann)).toEqual([])

    await button(bob, 'Español').click()
    await expect(bob.getByRole('status')).toHaveText('2 pares')
    await expect(annsCursor).toBeAttached()
    await expectAccessibleOnPhone(bob)

    await button(ann, 'Invite a device').click()
    await expect(ann.getByRole('dialog')).toContainText('public Nostr relays')
    await button(ann, 'Cancel').click()
    await ann.goto(`${ann.url()}&meet=anywhere`)
    await expect(ann.getByRole('dialog')).toContainText('public Nostr relays')
    await button(ann, 'Cancel').click()
    await expect(ann.getByRole('status')).toHaveText('2 peers')

    await ann.goto(ann.url().replace(/#.*/, '#roo'))
    await expect(ann.getByRole('alert')).toContainText('This link does not work')
  } finally {
    await site.close()
  }
})

test('seats: a seat is sold once, failure differs from an unknown outcome, and a guest recovers', async ({
  newDevice,
}) => {
  test.slow()
  const ann = await openExample(await newDevice(), 'Seat booking')
  await ann.getByLabel('Your name').fill('Ann')
  await button(ann, 'A1 Free').press('Enter')
  await expect(ann.locator('#outcome')).toHaveText('You booked A1.')
  await ann.reload()
  await expect(button(ann, 'A1 Yours')).toBeVisible()

  // With two peers, the creator is the only voter.
  const bob = await newDevice()
  const outcome = bob.locator('#outcome')
  await bob.goto(await invitationOn(ann))
  await expect(bob.getByRole('listitem')).toHaveText(['Ann Voter, leader', 'You Learner'])
  await button(bob, 'A1 Ann').click()
  await expect(outcome).toHaveText('Booking failed: someone else has A1.')
  expect(await findAccessibilityViolations(bob)).toEqual([])

  // The voter hangs in the reducer, which calls `with`. It has received Bob's next request, but never answers.
  await ann.evaluate(() => {
    Array.prototype.with = new Proxy(Array.prototype.with, {
      apply(original, array, args) {
        if (array.length !== 24 || args[0] !== 7) return Reflect.apply(original, array, args)
        console.log('hanging')
        for (;;);
      },
    })
  })
  await Promise.all([ann.waitForEvent('console', line => line.text() === 'hanging'), button(bob, 'B2 Free').click()])
  await ann.context().close()
  await expect(outcome).toContainText('Outcome unknown: your booking of B2')
  await expect(bob.locator('#availability')).toContainText('no majority')
  await button(bob, 'C3 Free').click()
  await expect(outcome).toContainText('Booking failed: C3 was not booked')
  await button(bob, 'B2 Unknown').click()
  await expect(outcome).toContainText('Outcome unknown: your booking of B2')
  await expectAccessibleOnPhone(bob)

  await button(bob, 'Recover…').click()
  await expect(bob.getByRole('dialog')).toContainText('can lose confirmed bookings')
  await button(bob, 'Recover anyway').click()
  await expect(bob.locator('#availability')).toHaveText('Available. Voters reachable: 1 of 1.')
  await button(bob, 'C3 Free').click()
  await expect(outcome).toHaveText('You booked C3.')
  await expect(button(bob, 'A1 Ann')).toBeVisible()

  // Nobody has this state, and the app must not create it.
  await bob.goto(bob.url().replace(/seats=\w+/, `seats=${'0'.repeat(16)}`))
  await expect(bob.getByText('Waiting for a peer that has the seat map')).toBeVisible()
  await expect(bob.getByRole('heading', { name: 'Replicas' })).toBeHidden()
})

test('seats: bookings that lose to a longer history can be downloaded and discarded @full', async ({ newDevice }) => {
  test.slow()
  const book = async (page: Page, seat: string) => {
    await button(page, `${seat} Free`).click()
    await expect(page.locator('#outcome')).toHaveText(`You booked ${seat}.`)
  }
  const [ann, bob] = [await openExample(await newDevice(), 'Seat booking'), await newDevice()]
  await bob.goto(await invitationOn(ann))
  await bob.getByLabel('Your name').fill('Bob')
  await expect(bob.locator('#availability')).toContainText('Available')
  await ann.getByLabel('Take this tab offline').check()
  for (const seat of ['A1', 'A2']) await book(ann, seat)
  await button(bob, 'Recover…').click()
  await button(bob, 'Recover anyway').click()
  await book(bob, 'C3')

  await ann.getByLabel('Take this tab offline').uncheck()
  const notice = bob.getByText('bookings that are missing from the current one')
  await expect(notice).toBeVisible()
  await expect(button(bob, 'C3 Free')).toBeVisible()
  await expect(bob.locator('#outcome')).not.toContainText('You booked')
  await expectAccessibleOnPhone(bob)
  const [download] = await Promise.all([
    bob.waitForEvent('download'),
    bob.getByRole('link', { name: 'Download it' }).click(),
  ])
  expect(readFileSync(await download.path(), 'utf8')).toContain('Bob')
  await button(bob, 'Discard it').click()
  await expect(notice).toBeHidden()
})

test('a link to the former notes example keeps its room and its site', async ({ newTab }) => {
  const site = await serveSite()
  try {
    const page = await newTab()
    // The Documents page redirects again, so a stub lets the test see the address that it receives.
    await page.route(/\/documents\.html/, route => route.fulfill({ contentType: 'text/html', body: '' }))
    const folder = `${site.origin}demo/examples/notes/`
    for (const [rest, added] of [
      ['?lang=es#room=abc&meet=anywhere', `&site=${encodeURIComponent(folder)}`],
      ['#room=abc&site=school&relay=%2Frelay', ''],
    ]) {
      await page.goto(`${folder}index.html${rest}`, { waitUntil: 'commit' })
      await expect(page).toHaveURL(`${site.origin}demo/documents.html${rest}${added}`)
    }
  } finally {
    await site.close()
  }
})
