// Uses the Code panel on the built site, under its strict Content Security Policy.

import { expect, test } from '@playwright/test'
import { expectAccessiblePanel } from './accessibility-checks.ts'
import { goToStart, openSection, sectionButton } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const site = useSite()

test('the Code panel loads on demand, follows the run, and shows the diff of a bug', async ({ page }) => {
  const codeRequests: string[] = []
  page.on(
    'request',
    request => /(swarm|commit)-(code|sources)-/.test(request.url()) && codeRequests.push(request.url()),
  )
  await page.goto(`${site.origin}demo/lab.html?protocol=two-phase-commit`)
  await expect(sectionButton(page, 'Code')).toBeVisible()
  expect(codeRequests).toEqual([])

  await openSection(page, 'Code')
  const panel = page.locator('swarm-code')
  await goToStart(page)
  await page.getByRole('button', { name: 'Step forward' }).click()
  await expect(panel.locator('.step')).toHaveText('n1 started')
  expect(codeRequests).toHaveLength(3)
  await expect(panel.locator('.ran', { hasText: 'ctx.save(saved)' })).toBeVisible()
  await expect(panel.getByRole('link', { name: 'Edit and rerun' })).toHaveAttribute(
    'href',
    /\/any\/path\/demo\/playground\.html\?protocol=two-phase-commit&scenario=[\w-]+&file=two-phase-commit%2Fprotocol\.ts&line=\d+$/,
  )

  const bugs = panel.getByRole('combobox', { name: 'Introduce a bug' })
  await bugs.selectOption('commitsByMajority')
  await expect(page.locator('swarm-lab')).toHaveAttribute('mutant', 'commitsByMajority')
  await expect(panel.locator('.removed', { hasText: 'yesVotes === participants' })).toBeVisible()
  await expect(panel.locator('.added', { hasText: 'yesVotes * 2 > participants' })).toBeVisible()
  await bugs.selectOption({ label: 'Remove the bug' })
  await expect(panel.locator('.diff')).toHaveCount(0)
  await expectAccessiblePanel(page, 'swarm-code')

  // A page's own lab has no source, even if it reuses the name of a built-in one.
  await page.evaluate(() => {
    document.documentElement.lang = 'en'
    const element = document.querySelector('swarm-lab') as unknown as { lab: object; session: { lab: object } }
    element.lab = { ...element.session.lab }
  })
  await expect(panel.getByRole('status')).toContainText('The source code of this lab is not available.')
})

test('the Code panel says when its code or the sources are missing, and loads them on request @full', async ({
  page,
}) => {
  const missing = new Set(['swarm-code', 'raft-sources'])
  for (const name of missing)
    await page.route(`**/${name}-*.js`, route =>
      missing.has(name) ? route.fulfill({ status: 404 }) : route.continue(),
    )
  await page.goto(`${site.origin}demo/lab.html?protocol=raft`)
  await openSection(page, 'Code')
  const panel = page.getByRole('group', { name: 'Code', exact: true })

  await expect(panel.getByRole('alert')).toContainText('This panel could not be loaded.')
  missing.delete('swarm-code')
  await panel.getByRole('button', { name: 'Try again' }).press('Enter')
  await expect(panel).toBeFocused()

  await expect(panel.getByRole('alert')).toContainText('The source code could not be loaded.')
  missing.delete('raft-sources')
  await panel.getByRole('button', { name: 'Try again' }).press('Enter')
  await expect(panel.getByRole('group', { name: 'Source code' })).toBeVisible()
  await expect(panel.getByRole('alert')).toHaveCount(0)
})

for (const [screen, path, viewport, linesMin] of [
  ['a laptop', 'lab.html?protocol=raft', { width: 1280, height: 760 }, 20],
  ['a phone', 'lab.html?protocol=raft', { width: 375, height: 667 }, 15],
  ['a course chapter', 'course/en/consensus.html', { width: 1280, height: 760 }, 20],
] as const)
  test(`the code and the only player share the screen: ${screen}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.goto(`${site.origin}demo/${path}`)
    const lab = page.locator('swarm-lab:not([compact])').last()
    await lab.scrollIntoViewIfNeeded()
    await openSection(lab, 'Code')
    const listing = lab.locator('.listing')
    await expect(listing).toBeInViewport({ ratio: 0.99 })
    await expect(lab.getByRole('slider', { name: 'Position in the run' })).toHaveCount(1)
    await expect(
      lab.getByRole('group', { name: 'Playback' }).getByRole('button', { name: 'Step forward' }),
    ).toBeInViewport()
    const lineHeight = await listing
      .locator('code')
      .first()
      .evaluate(code => getComputedStyle(code).lineHeight)
    expect((await listing.boundingBox())!.height / Number.parseFloat(lineHeight)).toBeGreaterThan(linesMin)
  })

test('"Edit and rerun" keeps the reader’s parameters @full', async ({ page }) => {
  await page.goto(`${site.origin}demo/lab.html?protocol=quorum-store`)
  for (const name of ['W', 'R']) {
    await page.getByRole('button', { name: `Increase ${name}`, exact: true }).click()
    await expect(page.getByRole('group', { name, exact: true })).toContainText('2')
  }
  await openSection(page, 'Code')
  await page.goto((await page.getByRole('link', { name: 'Edit and rerun' }).getAttribute('href'))!)
  const lab = page.frameLocator('iframe')
  for (const name of ['W', 'R'])
    await expect(lab.getByRole('group', { name, exact: true })).toContainText('2', { timeout: 30_000 })
})

test('on a phone, a stepper stays in place when Reset appears', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${site.origin}demo/lab.html?protocol=quorum-store`)
  const increase = page.getByRole('button', { name: 'Increase W', exact: true })
  const before = await increase.boundingBox()
  await increase.click()
  await expect(page.getByRole('button', { name: 'Reset', exact: true })).toBeVisible()
  expect(await increase.boundingBox()).toEqual(before)
})
