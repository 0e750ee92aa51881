// Which swarm an activity gets, and when it starts.

import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test'
import { openWindow } from '../open-window.ts'
import { type ServedSite, serveSite } from './site-server.ts'

let site: ServedSite
test.beforeAll(async () => {
  site = await serveSite()
})
test.afterAll(() => site.close())

const farBelow = '<div style="height: 4000px"></div>'

/** Serves the markup at every path below `course/`. */
async function openPage(context: BrowserContext, body: string, path = 'week1.html'): Promise<Page> {
  const head = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="${site.origin}elements.js"></script>`
  await context.route(`${site.origin}course/**`, route =>
    route.fulfill({ contentType: 'text/html', body: head + body }),
  )
  const page = await openWindow(context)
  await page.setViewportSize({ width: 1000, height: 1200 })
  await page.goto(`${site.origin}course/${path}`)
  return page
}

const peersIn = (activity: Locator) =>
  activity.getByRole('group', { name: 'Peers on this page' }).locator('[aria-pressed]')

const perform = (activity: Locator, action: string, parameters = {}) =>
  activity.evaluate(
    async (element: any, [action, parameters]) => {
      await customElements.whenDefined(element.localName)
      await element[action](parameters)
    },
    [action, parameters] as const,
  )

async function openTabOf(activity: Locator): Promise<Page> {
  await activity.getByRole('button', { name: 'Invite' }).click()
  const opening = activity.page().context().waitForEvent('page')
  await activity.locator('swarm-invite').getByRole('button', { name: 'Open a tab' }).click()
  return await opening
}

test('activities with their own setups have their own swarms, and a new tab joins only one', async ({ context }) => {
  const body =
    '<swarm-gossip id="a" peers="2"></swarm-gossip><swarm-gossip id="b" peers="Ana, Ben, Cleo"></swarm-gossip>'
  const page = await openPage(context, body)
  await expect(peersIn(page.locator('#a'))).toHaveText(['Elk', 'Fox'])
  await expect(peersIn(page.locator('#b'))).toHaveText(['Ana', 'Ben', 'Cleo'])

  const tab = await openTabOf(page.locator('#b'))
  await expect(peersIn(tab.locator('#b'))).toHaveText(['Ben'])
  await expect(peersIn(page.locator('#b'))).toHaveText(['Ana', 'Cleo'])
  await tab.locator('#a').scrollIntoViewIfNeeded()
  await expect(peersIn(tab.locator('#a'))).toHaveText(['Elk', 'Fox'])
  await expect(peersIn(page.locator('#a'))).toHaveText(['Elk', 'Fox'])

  await page.locator('#a').evaluate(element => element.setAttribute('peers', 'Dan, Eve'))
  await expect(peersIn(page.locator('#a'))).toHaveText(['Dan', 'Eve'])
})

test('an activity starts near the viewport, and plays only in view', async ({ context }) => {
  await context.addInitScript(`window.rumors = 0; addEventListener('swarm-rumor', () => rumors++)`)
  const requested: string[] = []
  context.on('request', request => requested.push(request.url()))
  const page = await openPage(context, `${farBelow}<swarm-gossip autoplay peers="2"></swarm-gossip>`)
  await expect(page.getByText('Starting peers…')).toBeAttached()
  await page.waitForLoadState('networkidle')
  expect(requested.filter(url => url.includes('join-room'))).toEqual([])

  await page.evaluate(() => scrollTo(0, 4000 - innerHeight - 100))
  await expect(page.locator('[part=next]')).toHaveAttribute('aria-disabled', 'false')
  await expect(page.locator('[part=next]')).toHaveText('Spread a rumor')
  expect(requested.filter(url => url.includes('join-room'))).not.toEqual([])
  expect(await page.evaluate('rumors')).toBe(0)
  await page.locator('swarm-gossip').scrollIntoViewIfNeeded()
  await expect.poll(() => page.evaluate('rumors')).toBe(1)
})

test('a figure wakes for an action, saves nothing, and starts over on reset @full', async ({ context }) => {
  const page = await openPage(context, `${farBelow}<swarm-gossip compact peers="Ana, Ben, Cleo"></swarm-gossip>`)
  const figure = page.locator('swarm-gossip')
  await perform(figure, 'spread', { text: 'Exam on Friday' })
  await figure.scrollIntoViewIfNeeded()
  await expect(figure.locator('[part=frame]')).toContainText('started it')
  await expect(figure.locator('[part=frame]')).not.toContainText(/\byou\b/i)
  const saved = await page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)])
  expect(saved.filter(key => /^tabswarm (swarm|known)/.test(key))).toEqual([])
  await perform(figure, 'reset')
  await expect(figure.locator('[part=frame]')).toContainText('Cleo')
  await expect(figure.locator('[part=frame]')).not.toContainText('started it')
})

test('elements share a named swarm, whose first activity decides the peers @full', async ({ context }) => {
  const page = await openPage(
    context,
    `<swarm-invite swarm="x"></swarm-invite><swarm-gossip swarm="x" peers="Ana, Ben"></swarm-gossip>
    <swarm-dht swarm="x" peers="5"></swarm-dht><swarm-inspector swarm="x"></swarm-inspector>`,
  )
  const [gossip, dht] = [page.locator('swarm-gossip'), page.locator('swarm-dht')]
  await expect(dht.getByRole('alert')).toHaveText(/peers="5" is ignored, .* “x” has peers="Ana, Ben"/)
  await expect(peersIn(dht)).toHaveText(['Ana', 'Ben'])
  await expect(page.locator('body > swarm-invite [part=window]')).toContainText('Ben')
  await page.locator('body > swarm-inspector').scrollIntoViewIfNeeded()
  await expect(page.locator('body > swarm-inspector .member')).toHaveCount(2)

  await perform(gossip, 'spread', { text: 'Exam on Friday' })
  await dht.getByRole('button', { name: 'Add a peer', exact: true }).click()
  await expect(peersIn(gossip)).toHaveText(['Ana', 'Ben', 'Elk'])
  await expect(gossip.locator('[part=frame]')).toContainText('started it')
  await perform(gossip, 'reset')
  await expect(peersIn(dht)).toHaveText(['Ana', 'Ben'])
  await expect(gossip.locator('[part=frame]')).not.toContainText('started it')
})

test('a tab on another page takes no stand-in from an activity with the same setup @full', async ({ context }) => {
  const body = '<swarm-gossip peers="2"></swarm-gossip>'
  const first = await openPage(context, body)
  await expect(peersIn(first.locator('swarm-gossip'))).toHaveText(['Elk', 'Fox'])
  const second = await openPage(context, body, 'week2.html')
  for (const page of [second, first]) await expect(peersIn(page.locator('swarm-gossip'))).toHaveText(['Elk', 'Fox'])
})

for (const [attributes, count] of [
  ['', 4],
  ['peers="3"', 3],
  ['room="cs101"', 2],
] as const)
  for (const [path, target] of [
    ['page', 'page/'],
    ['lab/tree/notes.ipynb', 'lab/workspaces/auto-x/tree/notes.ipynb'],
  ])
    test(`a new tab joins <swarm-gossip ${attributes}> although ${path} leads to ${target} @full`, async ({
      context,
    }) => {
      const page = await openPage(context, `<swarm-gossip ${attributes}></swarm-gossip>`, path)
      await expect(page.locator('[part=status]')).toHaveText(/^\s*\d peer/)
      const body = `<script>location.replace('${site.origin}course/${target}' + location.hash)</script>`
      await context.route(`${site.origin}course/${path}`, route => route.fulfill({ contentType: 'text/html', body }))
      const tab = await openTabOf(page.locator('swarm-gossip'))
      await expect(tab.locator('[part=status]')).toHaveText(new RegExp(`^\\s*${count} peers`))
      await expect(peersIn(tab.locator('swarm-gossip'))).toHaveCount(1)
      expect(tab.url()).toContain(`/course/${target}#`)
    })
