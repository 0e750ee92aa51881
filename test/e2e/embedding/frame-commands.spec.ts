// A page on another site steers the iframe page through its URL, `postMessage` and command buttons.

import { expect, type Page, test } from '@playwright/test'
import { builtSiteFolder } from '../build-pages.ts'

const site = 'https://tabswarm.example/'
const frameOf = (query: string) =>
  `<iframe id="widget" name="widget" width="900" height="600" src="${site}demo/embed.html?${query}"></iframe>`
const full = { tag: '@full' }

/** The page keeps the messages that it receives in `heard`. */
async function openHost(page: Page, body: string): Promise<void> {
  const context = page.context()
  await context.route(`${site}**`, route =>
    route.fulfill({
      path: builtSiteFolder() + new URL(route.request().url()).pathname,
      headers: { 'access-control-allow-origin': '*' },
    }),
  )
  const listener = `<script>heard = []; addEventListener('message', ({ data }) => heard.push(data))</script>`
  await context.route('https://school.example/**', route =>
    route.fulfill({ contentType: 'text/html', body: `<!doctype html><html lang="en">${listener}${body}` }),
  )
  await page.goto('https://school.example/')
}

const heardBy = (page: Page, type: string): Promise<any[]> =>
  page.evaluate(type => Reflect.get(window, 'heard').filter((data: any) => data.type === type), type)

async function command(page: Page, message: { id: string; command: string; value?: unknown }): Promise<any> {
  await expect.poll(() => heardBy(page, 'tabswarm-ready')).not.toEqual([])
  await page.evaluate(message => frames[0]!.postMessage({ type: 'tabswarm-command', ...message }, '*'), message)
  const answer = async () => (await heardBy(page, 'tabswarm-result')).find(({ id }) => id === message.id)
  await expect.poll(answer).toBeDefined()
  return await answer()
}

test('a frame obeys the embedding page and sends it events, but ignores a sibling frame', async ({ page }) => {
  await openHost(page, `${frameOf('element=gossip')}<iframe name="sibling" srcdoc="Sibling"></iframe>`)
  await expect.poll(() => heardBy(page, 'tabswarm-ready')).not.toEqual([])
  await page.frame('sibling')!.evaluate(() => {
    parent.frames[0]!.postMessage(
      { type: 'tabswarm-command', id: 'sibling', command: '--spread', value: 'Forged' },
      '*',
    )
  })
  expect(await command(page, { id: 'spread', command: '--spread', value: 'Hello' })).not.toHaveProperty('error')
  await expect.poll(async () => JSON.stringify(await heardBy(page, 'tabswarm-event'))).toContain('Hello')
  expect((await command(page, { id: 'typo', command: '--spred' })).error.message).toContain('Did you mean “--spread”?')
  expect((await heardBy(page, 'tabswarm-result')).map(({ id }) => id)).toEqual(['spread', 'typo'])
  expect(JSON.stringify(await heardBy(page, 'tabswarm-event'))).not.toContain('Forged')
})

test('the iframe page in a window of its own ignores its opener', full, async ({ page }) => {
  await openHost(page, '')
  const opening = page.waitForEvent('popup')
  await page.evaluate(url => void Reflect.set(window, 'opened', open(url)), `${site}demo/embed.html?element=gossip`)
  const popup = await opening
  await expect(popup.locator('[part=status]')).toHaveText(/^\s*4 peers/)
  await popup.evaluate(() => {
    const { dataset } = document.body
    Reflect.set(document.querySelector('swarm-gossip')!, 'spread', () => (dataset.obeyed = ''))
    addEventListener('message', async () => {
      await new Promise(resolve => setTimeout(resolve, 1000)) // Obeying would first load the commands.
      dataset.received = ''
    })
  })
  await page.evaluate(() =>
    Reflect.get(window, 'opened').postMessage({ type: 'tabswarm-command', command: '--spread' }, '*'),
  )
  await expect(popup.locator('body')).toHaveAttribute('data-received')
  await expect(popup.locator('body')).not.toHaveAttribute('data-obeyed')
  expect(await page.evaluate(() => Reflect.get(window, 'heard'))).toEqual([])
})

test('command buttons reach a frame that has not loaded yet, and show its errors', full, async ({ page }) => {
  await openHost(
    page,
    `<script type="module" src="${site}elements.js"></script>
    <button commandfor="widget" command="--spread" value="Hello" data-peer="2" data-tracking="x">Spread</button>
    <button commandfor="widget" command="--crash" value="nobody">Crash</button>
    ${frameOf('element=gossip&compact').replace('<iframe', '<div style="height: 20000px"></div><iframe loading="lazy"')}`,
  )
  await page.getByRole('button', { name: 'Spread' }).click()
  await expect.poll(async () => JSON.stringify(await heardBy(page, 'tabswarm-event'))).toContain('Hello')
  await page.getByRole('button', { name: 'Crash' }).click()
  await expect(page.getByRole('alert')).toContainText('nobody')
})

test('a frame takes no more commands once its URL has named a room', full, async ({ page }) => {
  await openHost(page, frameOf('element=gossip'))
  expect(await command(page, { id: 'before', command: '--heal' })).not.toHaveProperty('error')
  for (const hash of ['#room=staff&protected=1', '#other']) {
    await page
      .locator('iframe')
      .evaluate((frame: HTMLIFrameElement, hash) => (frame.src = frame.src.split('#')[0] + hash), hash)
    await page.frame('widget')!.waitForFunction(hash => location.hash === hash, hash)
  }
  expect((await command(page, { id: 'after', command: '--heal' })).error.message).toContain('names a room')
})

test('a URL’s mistakes get messages, and never become attributes or markup', full, async ({ page }) => {
  await openHost(
    page,
    frameOf('element=gossip&fanuot=1&onclick=alert(1)&utm_source=x&relays=wss://evil.example&caption=<img>'),
  )
  const frame = page.frameLocator('iframe')
  await expect(frame.getByRole('alert')).toContainText(['Did you mean “fanout”?', '“onclick”', '“relays”'])
  await expect(frame.locator('swarm-gossip > p')).toHaveText('<img>')
  await expect(frame.locator('swarm-gossip:is([relays], [onclick], [fanuot])')).toHaveCount(0)
  expect(await heardBy(page, 'tabswarm-event')).toHaveLength(3)
})
