// An author's page steers a lab with buttons and methods, and listens to its steps.

import { expect, type Page, test } from '@playwright/test'
import { useSite } from './site-server.ts'

const site = useSite()

async function openPage(page: Page, body: string): Promise<void> {
  await page.route('**/author.html', route =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <script type="module" src="elements.js"></script>
        <script>steps = []; addEventListener('swarm-step', ({ detail }) => steps.push(detail.id ?? detail.type))</script>${body}`,
    }),
  )
  await page.goto(`${site.origin}author.html`)
}

/** Resolves to the method's result, or to the message of its error. */
const call = (page: Page, method: string, parameters?: object) =>
  page.evaluate(
    async ([method, parameters]) => {
      await customElements.whenDefined('swarm-lab')
      const lab = document.querySelector('swarm-lab')!
      return Reflect.get(lab, method)
        .call(lab, parameters)
        .catch((error: unknown) => (error as Error).message)
    },
    [method, parameters] as const,
  )

const stepsOf = (page: Page) => page.evaluate(() => Reflect.get(window, 'steps'))

test('buttons steer a compact lab, which plays on after a fault', async ({ page }) => {
  await openPage(
    page,
    `<button commandfor="raft" command="--seek" value="Two leaders">Seek</button>
    <button commandfor="raft" command="--crash" value="leader">Crash</button>
    <button commandfor="raft" command="--crash" value="laeder">Typo</button>
    <button commandfor="raft" command="--reset">Start over</button>
    <swarm-lab id="raft" protocol="raft" moment="Commit" compact><p slot="caption">Five servers.</p></swarm-lab>`,
  )
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const current = page.locator('[aria-current=step]')
  await expect(current).toHaveText('Commit')
  await expect(page.getByText('Five servers.')).toBeVisible()
  await press('Seek')
  await expect(current).toHaveText('Two leaders')
  await press('Typo')
  await expect(page.getByRole('alert')).toContainText(/No node is “laeder”.*leader/)
  await press('Crash')
  await expect(page.locator('.player-track')).toContainText('n4')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  expect((await stepsOf(page)).slice(0, 2)).toEqual(['two-leaders', 'action'])
  await press('Start over')
  await expect(current).toHaveText('Commit')
  await expect(page.locator('.player-track')).not.toContainText('n4')
})

test('methods load a lab far below the fold, which plays once it is seen', async ({ page }) => {
  await openPage(page, '<div style="height: 5000px"></div><swarm-lab protocol="quorum-store" no-embed></swarm-lab>')
  await call(page, 'set', { name: 'W', to: 3 })
  await expect(page.locator('swarm-lab')).toHaveAttribute('options', /3/)
  expect(await call(page, 'request', { name: 'put', peer: 2 })).toMatchObject({ peer: 'n2', outcome: 'answered' })
  await call(page, 'reset')
  await expect(page.locator('swarm-lab')).not.toHaveAttribute('options')
  await call(page, 'crash', { peer: 3 })
  expect(await page.evaluate(() => scrollY)).toBe(0)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeAttached()
  await page.locator('swarm-lab').scrollIntoViewIfNeeded()
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Share or embed' })).toBeHidden()
})

test('playback reports every step in order', { tag: '@full' }, async ({ page }) => {
  await openPage(page, '<swarm-lab protocol="raft" moment="Partition"></swarm-lab>')
  await call(page, 'step')
  await call(page, 'play')
  await expect.poll(() => stepsOf(page), { timeout: 60_000 }).toEqual(['two-leaders', 'one-gives-way', 'one-log'])
  await call(page, 'stepBack')
  expect((await stepsOf(page)).slice(3)).toEqual(['one-gives-way'])
})

test('a lab that cannot open rejects its actions with the cause', { tag: '@full' }, async ({ page }) => {
  await openPage(page, '<swarm-lab protocol="raft" scenario="split-vot"></swarm-lab>')
  expect(await call(page, 'play')).toMatch(/^scenario: expected one of .*split-vote/)
})

test('actions wait for a live run, and act on its real nodes', { tag: '@full' }, async ({ page }) => {
  await openPage(page, '<swarm-lab protocol="raft" run-on="tabs" compact></swarm-lab>')
  const first = await call(page, 'request', { name: 'sellSeat' })
  expect(first).toMatchObject({ outcome: 'answered' })
  expect(await call(page, 'crash', { peer: 'leader' })).toBeUndefined()
  expect(await call(page, 'request', { name: 'getLeader', peer: first.peer })).toContain('has crashed')
  const second = await call(page, 'request', { name: 'sellSeat', values: {} })
  expect(second).toMatchObject({ outcome: 'answered' })
  expect(second.peer).not.toBe(first.peer)
  expect(await call(page, 'restart', { peer: 'crashed' })).toBeUndefined()
  await expect(page.locator('swarm-diagram')).not.toContainText('crashed')
  await call(page, 'crash', { peer: 1 })
  await expect(page.locator('swarm-diagram')).toContainText('crashed')
  await call(page, 'reset')
  await expect(page.locator('swarm-diagram')).not.toContainText('crashed')
  expect((await stepsOf(page)).filter((step: string) => step === 'action').length).toBeGreaterThanOrEqual(4)
})
