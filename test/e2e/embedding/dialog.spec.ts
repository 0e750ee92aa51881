// The Embed dialog's settings and downloads, and what an element does about mistakes, loading and printing.

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { expect, type Page } from '@playwright/test'
import { fullUnless } from '../../support/tiers.ts'
import { builtSiteFolder } from '../build-pages.ts'
import { expectAccessible } from '../elements/accessibility-checks.ts'
import { activityOn, cardOn, expectPeers, inviteDevice } from '../journeys/swarm.ts'
import { test } from '../journeys/visitor.ts'
import { publish, visitAsAuthor, writeFiles } from './author.ts'
import { downloadSingleFile, embedCode, openEmbedDialog, widgetNames } from './embed-dialog.ts'

async function openFromDisk(page: Page, html: string): Promise<string[]> {
  const { outputDir } = test.info()
  await writeFiles(outputDir, { 'widget.html': html })
  const requests: string[] = []
  page.context().on('request', request => /^(http|ws)/.test(request.url()) && requests.push(request.url()))
  await page.goto(`${pathToFileURL(outputDir)}/widget.html`)
  return requests
}

test('the preview and the file have the chosen theme, language and peers, and the file makes no requests', async ({
  page,
  browser,
  homeUrl,
}) => {
  await openEmbedDialog(page, homeUrl, 'gossip')
  await page.getByLabel('Theme').last().selectOption('Dark')
  await page.getByRole('dialog').getByLabel('Language').selectOption('Español')
  await page.getByRole('dialog').getByLabel('Peers').selectOption('3')
  const preview = page.frameLocator('.preview iframe')
  await expect(preview.locator('[part=status]')).toHaveText(/^\s*3 pares/)
  await expectPeers(page, 4) // The preview has a swarm of its own.

  const reader = await browser.newPage()
  const requests = await openFromDisk(reader, await downloadSingleFile(page))
  await expect(reader.locator('[part=status]')).toHaveText(/^\s*3 pares/)
  await expect(reader.locator('[part=frame]')).toHaveCSS('background-color', 'rgb(17, 21, 28)')
  await reader.getByRole('button', { name: 'Invitar', exact: true }).click()
  await reader.getByRole('button', { name: /dispositivo/ }).click()
  await expect(reader.getByRole('dialog')).toContainText('servidor web')
  expect(requests).toEqual([])
  await expectAccessible(page)
})

test('a lab’s file has its author’s captions, its code and its translation', async ({ page, browser, homeUrl }) => {
  await page.goto(`${homeUrl}demo/lab.html?protocol=paxos`)
  await page.getByRole('button', { name: 'Add captions' }).click()
  await page.getByRole('button', { name: 'Add a caption at' }).click()
  await page.getByRole('textbox', { name: 'Step title' }).fill('Start')
  await page.keyboard.press('Tab')
  await page.keyboard.insertText('Watch </script> the proposer')
  await page.getByRole('button', { name: 'Share or embed' }).click()
  await page.getByRole('tab', { name: 'One file' }).click()
  await page.getByRole('dialog').getByLabel('Language').selectOption('Português')

  const reader = await browser.newPage()
  const errors: Error[] = []
  reader.on('pageerror', error => errors.push(error))
  const requests = await openFromDisk(reader, await downloadSingleFile(page))
  await expect(reader.locator('.sentences > p').first()).toHaveText('Watch </script> the proposer')
  await expect(reader.locator('.description')).toContainText('proponentes')
  for (const section of ['code', 'state', 'messages', 'timeline', 'faults']) {
    await reader.locator(`#section-${section}`).click()
    await expect(reader.locator('.opened')).toHaveAttribute('aria-busy', 'false')
    if (section === 'code') await expect(reader.locator('swarm-code')).toContainText('.ts')
  }
  await expect(reader.locator('a[href*="127.0.0.1"]'), 'links to the author’s computer').toHaveCount(0)
  await reader.locator('.run-on button').nth(1).click()
  await expect(reader.locator('.badge.tabs')).toBeVisible()
  expect([...requests, ...errors]).toEqual([])
})

test('a hosted file invites a device through the relay that its author entered', async ({ page, browser, homeUrl }) => {
  await openEmbedDialog(page, homeUrl, 'gossip')
  await page.getByText('Inviting other devices').click()
  await page.getByLabel('Relay address').fill('relay.example')
  await expect(page.getByRole('dialog')).toContainText('The relay is left out')
  await page.getByLabel('Relay address').fill(`${homeUrl.replace('http', 'ws')}relay`)
  await expect(page.getByRole('dialog')).toContainText('Use a relay that they can reach')
  await writeFiles(test.info().outputDir, { 'gossip.html': await downloadSingleFile(page) })
  const host = await publish(test.info().outputDir)

  await page.goto(`${host.url}gossip.html`)
  await expectPeers(page, 4)
  await inviteDevice(page)
  const device = await browser.newPage()
  await device.goto(await page.getByLabel('Invitation link').inputValue())
  await expectPeers(device, 5)
  await host.close()
})

test('nothing from the dialog contains the author’s room, and local addresses get a warning', async ({
  page,
  homeUrl,
}) => {
  await page.goto(`${homeUrl}#room=our-secret-room&password=our-secret-password`)
  await expect(cardOn(page)).toBeVisible()
  await openEmbedDialog(page, homeUrl, 'gossip')
  const file = await downloadSingleFile(page)
  const modules = gunzipSync(Buffer.from(/id="modules">([^<]+)/.exec(file)![1]!, 'base64'))
  expect(`${file}${modules}`).not.toContain('our-secret')
  for (const tab of ['iframe', 'Web page', 'Slides', 'npm'] as const) {
    expect(await embedCode(page, tab)).not.toContain('our-secret')
    await expect(page.getByText('readers elsewhere cannot reach it')).toHaveCount(tab === 'npm' ? 0 : 1)
  }
})

test('an embedded editor gives its readers a new shared document', async ({ page, newDevice, homeUrl }) => {
  await page.route('**/editor.html', route =>
    route.fulfill({
      contentType: 'text/html',
      body: '<script type="module" src="elements.js"></script><swarm-editor room="our-secret-room" document="notes"></swarm-editor>',
    }),
  )
  await page.goto(`${homeUrl}editor.html`)
  await page.getByRole('button', { name: 'Embed' }).click()
  const code = await embedCode(page, 'iframe')
  expect(code).not.toContain('our-secret')

  const readers = [await newDevice(), await newDevice()]
  for (const reader of readers) await reader.setContent(code)
  const [first, second] = readers.map(reader => reader.frameLocator('iframe').locator('.cm-content'))
  await first!.pressSequentially('Questions for Friday')
  await expect(second!).toContainText('Questions for Friday')
})

test('a download can be canceled, and reports a missing file', async ({ page, homeUrl }) => {
  await openEmbedDialog(page, homeUrl, 'mining')
  await page.route('**/licenses.txt', () => {})
  await page.getByRole('button', { name: 'Download mining.html' }).press('Enter')
  await expect(page.getByRole('progressbar')).not.toHaveJSProperty('value', 0)
  await page.getByRole('button', { name: 'Cancel' }).press('Enter')
  await page.route('**/licenses.txt', route => route.fulfill({ status: 404 }))
  await page.getByRole('button', { name: 'Download mining.html' }).press('Enter')
  await expect(page.getByRole('alert')).toContainText('The download failed: licenses.txt: HTTP 404')
})

test('downloads hold only what they need, and their sizes are printed', async ({ browser }) => {
  test.setTimeout(180_000)
  const { folder } = await visitAsAuthor(browser)
  const megabytesOf = (path: string) => statSync(join(folder, path)).size / 1e6
  const paths = readdirSync(join(folder, 'tabswarm'), { recursive: true }).map(path => `tabswarm/${path}`)
  const files = paths.filter(path => statSync(join(folder, path)).isFile())
  const sizes = Object.fromEntries(widgetNames.map(name => [`${name}.html`, megabytesOf(`${name}.html`)]))
  const total = files.reduce((sum, path) => sum + megabytesOf(path), 0)
  console.log('MB:', { ...sizes, 'tabswarm.zip': megabytesOf('tabswarm.zip'), [`its ${files.length} files`]: total })
  expect(Math.max(...Object.values(sizes))).toBeLessThan(2)
  expect(sizes['mining.html'], 'a calculator’s file has no activities').toBeLessThan(0.6)
  expect(
    files
      .filter(path => !path.includes('/assets/'))
      .map(path => path.slice('tabswarm/'.length))
      .sort(),
  ).toEqual([
    'demo/embed.html',
    'elements.css',
    'elements.js',
    'embedding.json',
    'licenses.txt',
    'tabswarm.js',
    'yjs.js',
  ])
})

test('the downloaded folder can serve frames and files by itself', async ({ page, browser }) => {
  test.setTimeout(180_000)
  const host = await publish((await visitAsAuthor(browser)).folder)
  await page.goto(`${host.url}tabswarm/demo/embed.html?element=dht`)
  await activityOn(page).getByRole('button', { name: 'Embed' }).click()
  await openFromDisk(page, await downloadSingleFile(page))
  await expectPeers(page, 4)
  await host.close()
})

test.describe('on a page', () => {
  async function openPage(page: Page, head: string, body: string, headers = {}): Promise<void> {
    await page.route('https://school.example/**', route => {
      const { pathname } = new URL(route.request().url())
      if (pathname !== '/') return route.fulfill({ path: builtSiteFolder() + pathname })
      return route.fulfill({ contentType: 'text/html', headers, body: `<!doctype html><html lang="en">${head}${body}` })
    })
    await page.goto('https://school.example/')
  }
  const script = '<script type="module" src="elements.js"></script>'

  test('an unknown name or an invalid attribute gets a message in its place', async ({ page }) => {
    const tags = ['gosip', 'gossip peers="40"', 'queues theme="blue"', 'lab protocol="rafr" loading="eager"']
    await openPage(page, script, tags.map(tag => `<swarm-${tag}></swarm-${tag.split(' ')[0]}>`).join(''))
    await expect(page.getByRole('alert')).toContainText([
      /no element named swarm-gosip\. Use .*swarm-gossip/,
      /peers="40" is invalid, so it is ignored\. Use a number from 1 to 12/,
      'theme="blue" is invalid, so it is ignored. Use light or dark.',
      /protocol: expected one of .*raft/,
    ])
    await expectPeers(page, 4)
    await page.locator('swarm-queues').evaluate(element => element.setAttribute('theme', 'dark'))
    await expect(page.locator('swarm-queues').getByRole('alert')).toHaveCount(0)
  })

  for (const width of [1000, 380])
    test(`the style sheet reserves the exact height of a frame at a width of ${width} px`, async ({ page }) => {
      await page.setViewportSize({ width, height: 700 })
      const body = '<swarm-vote></swarm-vote><swarm-lab protocol="raft" slide></swarm-lab><p id="end">End</p>'
      await openPage(page, '<link rel="stylesheet" href="elements.css">', body)
      const before = await page.locator('#end').boundingBox()
      await page.addScriptTag({ type: 'module', url: 'elements.js' })
      await expectPeers(page, 4)
      await expect(page.getByText('Try it')).toBeVisible()
      expect(await page.locator('#end').boundingBox()).toEqual(before)
    })

  test('a calculator’s current inputs reach the snippet, the preview and the file', async ({ page }) => {
    await openPage(page, script, '<swarm-double-spend share="10" confirmations="many"></swarm-double-spend>')
    await expect(page.getByRole('alert')).toHaveText('“confirmations” must be a whole number from 0 to 10.')
    await page.getByLabel('Confirmations').fill('6')
    await expect(page.getByRole('alert')).toHaveCount(0)
    await page.getByRole('button', { name: 'Embed' }).click()
    await page.getByLabel('Hide the Embed button').check()
    expect(await embedCode(page, 'Web page')).toContain('<swarm-double-spend share="10" confirmations="6" no-embed ')
    await expect(page.frameLocator('.preview iframe').locator('.sliders .number')).toHaveText(['10 %', '6'])
    await expect(page.frameLocator('.preview iframe').locator('.heading button')).toHaveCount(0)
    await openFromDisk(page, await downloadSingleFile(page))
    await expect(page.locator('.sliders .number')).toHaveText(['10 %', '6'])
  })

  test('an activity’s settings and caption reach the frame and the file', { tag: '@full' }, async ({ page }) => {
    await openPage(page, script, '<swarm-gossip fanout="1"><p slot="caption">A <b>slow</b> rumor</p></swarm-gossip>')
    await page.getByRole('button', { name: 'Embed' }).click()
    await page.getByLabel('Compact').check()
    expect(await embedCode(page, 'npm')).toContain(
      '<swarm-gossip fanout="1" compact lang="en"><p slot="caption">A slow rumor</p></swarm-gossip>',
    )
    const figure = 'swarm-gossip[fanout="1"][compact]'
    await expect(page.frameLocator('.preview iframe').locator(`${figure} > p`)).toHaveText('A slow rumor')
    await openFromDisk(page, await downloadSingleFile(page))
    await expect(page.locator(`${figure} [part=overview] svg`)).toBeVisible()
    await expect(page.getByText('A slow rumor')).toBeVisible()
  })

  test('a lab’s file opens at the moment that was chosen by its title', { tag: '@full' }, async ({ page }) => {
    await openPage(page, script, '<swarm-lab protocol="raft" scenario="two-leaders" lang="es"></swarm-lab>')
    await page.locator('#section-share').click()
    await page.getByRole('tab', { name: 'npm' }).click()
    const [id] = await page.getByLabel('Abrir en').selectOption({ index: 2 })
    const title = await page.getByLabel('Abrir en').locator('option:checked').innerText()
    await expect(page.locator('swarm-embed .field textarea')).toHaveValue(new RegExp(`moment="${id}"`))
    await expect(page.frameLocator('.preview iframe').locator('[aria-current=step]')).toContainText(title)
    await page.getByRole('tab').nth(1).click()
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByText('raft.html').click()])
    await openFromDisk(page, readFileSync(await file.path(), 'utf8'))
    await expect(page.locator('[aria-current=step]')).toContainText(title)
  })

  test('a share link keeps the page’s anchor, and scrolls to its lab', async ({ page }) => {
    await openPage(
      page,
      script,
      '<swarm-dht></swarm-dht><swarm-vote></swarm-vote><h2 id="raft">Raft</h2><swarm-lab protocol="raft"></swarm-lab>',
    )
    await page.goto('https://school.example/#raft')
    await page.getByRole('button', { name: 'Share or embed' }).click()
    const link = await page.getByLabel('Link to this point of the run').first().inputValue()
    expect(link).toContain('/#raft?swarm-lab=1&')
    await page.goto('about:blank')
    await page.goto(link)
    await expect(page.locator('swarm-lab .node').first()).toBeInViewport()
  })

  for (const [kind, readyText] of Object.entries({
    gossip: 'Spread',
    dht: 'Store',
    document: 'In sync with 3 peers',
    'proof-of-stake': '100 staked',
    vote: 'Tabs',
  }))
    test(`a second copy of ${kind} waits, and can take over`, fullUnless(kind === 'gossip'), async ({ page }) => {
      await openPage(page, script, `<swarm-${kind}></swarm-${kind}>`.repeat(2))
      const [first, second] = await page.locator(`swarm-${kind}`).all()
      await expect(first!.locator('[part=card]')).toContainText(readyText)
      await second!.getByRole('button', { name: 'Run it here' }).click()
      await expect(second!.locator('[part=card]')).toContainText(readyText)
      await expect(first!).toContainText('already running elsewhere')
      await second!.evaluate(element => element.remove())
      await expect(first!.locator('[part=card]')).toContainText(readyText)
      await expect(page.getByRole('alert')).toHaveCount(0)
    })

  test('a file from a public site links to its code editor, without a warning', async ({ page }) => {
    await openPage(page, script, '<swarm-lab protocol="ping"></swarm-lab>')
    await page.getByRole('button', { name: 'Share or embed' }).click()
    expect(await embedCode(page, 'iframe')).toContain('src="https://school.example/demo/embed.html?protocol=ping')
    await expect(page.getByText('cannot reach it')).toHaveCount(0)
    await openFromDisk(page, await downloadSingleFile(page))
    await page.getByRole('button', { name: 'Code', exact: true }).click()
    await expect(page.getByRole('link', { name: 'Edit and rerun' })).toHaveAttribute(
      'href',
      /^https:\/\/school\.example\/demo\/playground\.html\?protocol=ping/,
    )
  })

  test('mining works where workers are forbidden', async ({ page }) => {
    await openPage(page, script, '<swarm-proof-of-work></swarm-proof-of-work>', {
      'content-security-policy': "worker-src 'none'",
    })
    await cardOn(page).getByRole('button', { name: 'Mine a block' }).click()
    await expect(cardOn(page)).toContainText('50 coins')
  })

  test('a printout of a dark page has the diagrams and captions in dark ink, without buttons', async ({ page }) => {
    const body = '<body style="background: #111"><swarm-lab protocol="raft"></swarm-lab><swarm-dht></swarm-dht>'
    await openPage(page, script, body)
    await expectPeers(page, 4)
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await page.emulateMedia({ media: 'print' })
    for (const caption of await page.locator('[part=caption]').all()) {
      await expect(caption).toBeVisible()
      await expect(caption).toHaveCSS('color', 'rgb(23, 32, 43)')
    }
    await expect(page.locator('swarm-lab .node').first()).toBeVisible()
    await expect(page.locator('[part=overview] svg')).toBeVisible()
    await expect(page.getByRole('button', { name: /^(Next|Embed|Share or embed)$/ })).toHaveCount(0)
  })
})
