// Runs the embedding guide's snippets verbatim: on another host, with a bundler, in React and Lit, and in an iframe
// without storage.

import { cp, mkdir, mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { extname, join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import sirv from 'sirv'
import { build } from 'vite'
import { bundleLibrary } from '../../../src/tooling/bundle-library.ts'
import { embeddingSnippet } from '../package/snippets.ts'
import { openSection } from './lab-sections.ts'
import { useSite } from './site-server.ts'

const root = join(import.meta.dirname, '../../..')
/** Where the snippets say that the pages are. */
const told = 'https://example.org/tabswarm/'

const pages = useSite()

const types: Readonly<Record<string, string>> = { '.js': 'text/javascript', '.css': 'text/css', '.html': 'text/html' }

/** A page of another host, and the pages where the snippets say. */
async function openElsewhere(page: Page, body: string): Promise<void> {
  await page.route(`${told}**`, async route => {
    const { pathname } = new URL(route.request().url())
    const path = join(pages.folder, pathname.slice('/tabswarm/'.length))
    await route.fulfill({ path, contentType: types[extname(path)]!, headers: { 'access-control-allow-origin': '*' } })
  })
  await page.route('https://school.example/', route =>
    route.fulfill({ contentType: 'text/html', body: `<!doctype html><html lang="en"><title>A course</title>${body}` }),
  )
  await page.goto('https://school.example/')
}

test("one script tag embeds a lab on another host, with that page's own content", async ({ page }) => {
  await openElsewhere(page, embeddingSnippet('One script tag'))
  const lab = page.locator('swarm-lab')
  await expect(lab.locator('.player')).toBeVisible()
  await expect(lab.getByText('Which of the two leaders can commit?')).toBeVisible()
  await expect(lab.locator('.node')).toHaveCount(5)
  await openSection(lab, 'State')
  await expect(lab.locator('swarm-properties li')).not.toHaveCount(0)
  await expect(lab.getByRole('link', { name: 'Consensus' })).toHaveAttribute(
    'href',
    `${told}demo/course/en/consensus.html`,
  )
})

test('a view attaches to the lab that it names or is nested in, whichever loads first', async ({ page }) => {
  await openElsewhere(page, embeddingSnippet('Additional views'))
  await expect(page.locator('swarm-charts figure')).not.toHaveCount(0)
  await expect(page.locator('swarm-lab > swarm-event-log .now p').first()).toBeVisible()
  const before = await page.locator('swarm-lab > swarm-event-log .now').textContent()
  await openSection(page, 'Messages')
  await page.getByRole('button', { name: 'Next key event' }).click()
  await expect(page.locator('swarm-lab > swarm-event-log .now')).not.toHaveText(before!)
})

test("a page's module shares yjs with the editor, and can undo its edits", async ({ page }) => {
  await openElsewhere(page, embeddingSnippet('Yjs without a bundler'))
  const text = page.locator('swarm-editor .cm-content')
  await expect(text).toHaveText('Hello')
  await page.getByRole('button', { name: 'Undo', exact: true }).first().click()
  await expect(text).not.toContainText('Hello')
})

test('an iframe embeds a lab and reports its height to the parent page', async ({ page }) => {
  await page.addInitScript(() => {
    const heard: unknown[] = []
    Object.assign(window, { heard })
    window.addEventListener('message', ({ data }) => heard.push(data))
  })
  await openElsewhere(page, embeddingSnippet('An iframe'))
  await expect(page.frameLocator('iframe').locator('swarm-lab .player')).toBeVisible()
  const heard = () => page.evaluate(() => (window as unknown as { heard: object[] }).heard)
  await expect.poll(heard).toContainEqual({ subject: 'lti.frameResize', height: expect.any(Number) })
  await expect.poll(heard).toContainEqual({ type: 'tabswarm-height', height: expect.any(Number) })
  const height = await page
    .frameLocator('iframe')
    .locator('html')
    .evaluate(html => Math.ceil(html.getBoundingClientRect().height))
  const first = (await heard()).find(message => 'type' in message && message.type === 'tabswarm-height')
  expect(first).toEqual({ type: 'tabswarm-height', height })
})

test('a lab works in a sandboxed iframe without storage', async ({ page }) => {
  const frame = embeddingSnippet('An iframe').replace('<iframe', '<iframe sandbox="allow-scripts"')
  await openElsewhere(page, frame)
  const inside = page.frameLocator('iframe')
  const lab = inside.locator('swarm-lab')
  await expect(lab.locator('.player')).toBeVisible()
  const kept = await lab.evaluate(() => {
    try {
      return String(localStorage.length)
    } catch (error) {
      return (error as Error).name
    }
  })
  expect(kept).toBe('SecurityError') // or else nothing was blocked
  await openSection(lab, 'Messages')
  await lab.getByRole('button', { name: 'Next key event' }).click()
  await lab.getByRole('button', { name: 'Step back' }).click()
  await openSection(lab, 'More faults')
  await lab.getByRole('button', { name: 'Crash node', exact: true }).click()
  await expect(lab.locator('.branches button')).toHaveCount(2)
  await openSection(lab, 'Messages')
  await lab.locator('swarm-network').scrollIntoViewIfNeeded()
  await expect(lab.locator('.node.down')).toHaveCount(1)
})

test.describe('in a project with a bundler', () => {
  let project: string
  /** As `npm install` leaves it: the package with what it depends on beside it. */
  test.beforeAll(async () => {
    project = await mkdtemp(join(tmpdir(), 'tabswarm-project-'))
    const modules = join(project, 'node_modules')
    await mkdir(join(modules, 'tabswarm/dist'), { recursive: true })
    for (const name of await readdir(join(root, 'node_modules')))
      if (!name.startsWith('.')) await symlink(join(root, 'node_modules', name), join(modules, name))
    await cp(join(root, 'package.json'), join(modules, 'tabswarm/package.json'))
    await bundleLibrary(join(modules, 'tabswarm/dist/library'))
  })
  test.afterAll(() => rm(project, { recursive: true }))

  async function open(page: Page, source: string, body: string): Promise<{ close(): Promise<void> }> {
    await writeFile(join(project, 'main.tsx'), source)
    await writeFile(
      join(project, 'index.html'),
      `<!doctype html><html lang="en"><title>A course</title>${body}<script type="module" src="./main.tsx"></script>`,
    )
    const outDir = join(project, 'out')
    await build({ root: project, configFile: false, logLevel: 'error', build: { outDir, emptyOutDir: true } })
    const server = createServer(sirv(outDir))
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    return {
      async close() {
        server.closeAllConnections()
        await new Promise(resolve => server.close(resolve))
      },
    }
  }

  test('an npm import registers the elements and provides rooms', async ({ page }) => {
    test.setTimeout(90_000)
    const source = `${embeddingSnippet('An npm import')}\nwindow.joinRoom = joinRoom`
    const site = await open(page, source, '<swarm-lab protocol="ping"></swarm-lab>')
    await expect(page.locator('swarm-lab .player')).toBeVisible()
    await expect(page.locator('swarm-lab .network .node')).toHaveCount(3)
    expect(await page.evaluate(() => typeof (window as unknown as { joinRoom: unknown }).joinRoom)).toBe('function')
    await site.close()
  })

  test('React passes attributes, numbers and children to a lab, and receives its events', async ({ page }) => {
    test.setTimeout(90_000)
    const site = await open(page, embeddingSnippet('In React'), '<main id="lesson"></main>')
    const lab = page.locator('swarm-lab')
    await expect(lab.locator('.player')).toBeVisible()
    await expect(lab.getByText('Who leads in run 1?')).toBeVisible()
    await page.getByRole('button', { name: 'Another run' }).click()
    await expect(lab.getByText('Who leads in run 2?')).toBeVisible()
    await expect(lab).toHaveAttribute('seed', '2')
    const seed = () =>
      lab.evaluate(element => {
        const { run } = (element as HTMLElement & { session: { run: { header: { seed: number } } } }).session
        return run.header.seed
      })
    await expect.poll(seed).toBe(2)
    await expect(page.locator('#lesson > [role=alert]')).toHaveText('')
    await lab.evaluate(element => element.setAttribute('nodes', 'many'))
    await expect(page.locator('#lesson > [role=alert]')).toContainText('nodes: expected a whole number')
    await site.close()
  })

  test('a lab that the page defines is shown, and replaced by another of the same name', async ({ page }) => {
    test.setTimeout(90_000)
    const source = `import 'tabswarm/elements'
      import ping from 'tabswarm/protocols/ping'

      const show = title => (document.querySelector('swarm-lab').lab = { ...ping, name: 'own', title })
      show('Our own')
      document.querySelector('button').onclick = () => show('Our next')`
    const site = await open(page, source, '<button>Replace</button><swarm-lab></swarm-lab>')
    const heading = page.locator('swarm-lab h2')
    await expect(heading).toHaveText('Our own')
    await page.getByRole('button', { name: 'Replace', exact: true }).click()
    await expect(heading).toHaveText('Our next')
    await expect(page.locator('swarm-lab')).toHaveAttribute('protocol', 'own')
    await site.close()
  })

  test('a lab works inside a shadow tree', async ({ page }) => {
    test.setTimeout(90_000)
    const site = await open(page, embeddingSnippet('In a shadow tree'), '<my-lesson></my-lesson>')
    const lab = page.locator('swarm-lab')
    await expect(lab.locator('.player')).toBeVisible()
    await page.getByRole('button', { name: 'Another run' }).click()
    await expect(lab).toHaveAttribute('seed', '2')
    await lab.evaluate(element => element.setAttribute('nodes', 'many'))
    const told = () =>
      page.locator('my-lesson').evaluate(lesson => lesson.shadowRoot?.querySelector('p:last-child')?.textContent)
    await expect.poll(told).toContain('nodes: expected a whole number')
    await site.close()
  })
})
