// Builds the guide's two recipes for Docusaurus, and a site with the Embed dialog's code pasted into its pages.

// @module-tag full

import { copyFile, mkdir, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, type Page, test } from '@playwright/test'
import manifest from '../../../package.json' with { type: 'json' }
import { loaderCode, selfHostedRoots } from '../../../src/elements/embed/snippets.ts'
import { bundleLibrary } from '../../../src/tooling/bundle-library.ts'
import { expectPeers } from '../journeys/swarm.ts'
import { type Published, publishLikeGitHubPages, visitAsAuthor, writeFiles } from './author.ts'
import { type Host, runChecklist } from './checklist.ts'
import { copyElements, installNpmTool, markdownPages, recipe, run, siteWithSyllabus } from './publishing-tools.ts'

const root = join(import.meta.dirname, '../../..')

/** The settings of a new site from `create-docusaurus`, with the docs at its root. */
const otherSettings = `title: 'Course',
  url: 'https://example.org',
  baseUrl: '/',
  future: { v4: true },
  presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],`

/** The site is in a subfolder, so that it can have packages of its own next to the shared ones. */
const siteIn = (folder: string) => join(folder, 'site')

async function publishSite(folder: string, config: string, pages: Record<string, string>): Promise<Published> {
  const packages = ['core', 'preset-classic', 'faster'].map(name => `@docusaurus/${name}@3.10`)
  const modules = await installNpmTool('docusaurus', ...packages, 'react@19', 'react-dom@19')
  await symlink(modules, join(folder, 'node_modules'))
  const site = siteIn(folder)
  await writeFiles(site, {
    'package.json': '{ "private": true }',
    'docusaurus.config.js': config.replace('// Keep your other settings.', otherSettings),
  })
  await writeFiles(join(site, 'docs'), pages)
  const { stdout, stderr } = await run(site, join(modules, '.bin/docusaurus'), 'build')
  expect(stdout + stderr).not.toContain('[WARNING]')
  return await publishLikeGitHubPages(join(site, 'build'))
}

/** Installs what a bundler uses of the npm package. */
async function installPackage(site: string): Promise<void> {
  const modules = join(site, 'node_modules')
  await bundleLibrary(join(modules, 'tabswarm/dist/library'))
  await copyFile(join(root, 'package.json'), join(modules, 'tabswarm/package.json'))
  for (const name of [...Object.keys(manifest.dependencies), 'yjs']) {
    await mkdir(dirname(join(modules, name)), { recursive: true })
    await symlink(join(root, 'node_modules', name), join(modules, name))
  }
}

function checkRecipe(publish: Host['publish']): void {
  let url: string
  runChecklist({
    ...siteWithSyllabus,
    async publish(takeaways, folder) {
      const published = await publish(takeaways, folder)
      url = published.url
      return published
    },
    pathOf: name => name,
    async setTheme(page, theme) {
      if ((await page.locator('html').getAttribute('data-theme')) !== theme)
        await page.getByRole('button', { name: 'Switch between dark and light mode' }).click()
    },
  })

  test('a page without elements loads none of their code', async ({ page }) => {
    const scripts = await scriptsLoadedBy(page, url)
    const kilobytes = scripts.reduce((sum, script) => sum + gzipSync(script).length, 0) / 1000
    console.log(`The syllabus loads ${Math.round(kilobytes)} kB of compressed scripts.`)
    expect(scripts.filter(script => /\$lit\$|\/libp2p\//.test(script))).toHaveLength(0)
    expect(kilobytes).toBeLessThan(220) // Docusaurus itself takes about 170.
  })
}

async function scriptsLoadedBy(page: Page, url: string): Promise<string[]> {
  const scripts: Promise<string>[] = []
  page.on('response', response => response.request().resourceType() === 'script' && scripts.push(response.text()))
  await page.goto(url, { waitUntil: 'networkidle' })
  return await Promise.all(scripts)
}

test.describe('Docusaurus with the folder', () =>
  checkRecipe(async (takeaways, folder) => {
    await copyElements(takeaways, join(siteIn(folder), 'static'))
    return await publishSite(folder, recipe('Docusaurus'), markdownPages(takeaways))
  }))

test.describe('Docusaurus with the npm package', () =>
  checkRecipe(async (takeaways, folder) => {
    await installPackage(siteIn(folder))
    return await publishSite(folder, recipe('Docusaurus with the npm package'), markdownPages(takeaways))
  }))

test('the dialog’s script tag and iframe work in MDX, after a link and after a reload', async ({ page, browser }) => {
  test.setTimeout(15 * 60_000)
  const takeaways = await visitAsAuthor(browser)
  const folder = await mkdtemp(join(tmpdir(), 'tabswarm-host-'))
  await copyElements(takeaways, join(siteIn(folder), 'static'))
  const { url, close } = await publishSite(folder, 'export default {\n// Keep your other settings.\n}', {
    'index.md': '# Syllabus\n\n[Open the script](script.mdx) or [open the frame](frame.mdx).',
    'script.mdx': `# Script\n\n${loaderCode(selfHostedRoots.site, '', 'site')}${takeaways.tag('gossip')}`,
    'frame.mdx': `# Frame\n\n${takeaways.code('dht', 'iframe', selfHostedRoots.site)}`,
  })

  await page.goto(url, { waitUntil: 'networkidle' })
  await page.getByRole('link', { name: 'Open the script' }).click()
  await expectPeers(page, 4)
  await page.reload()
  await expectPeers(page, 4)
  await page.goto(url)
  await page.getByRole('link', { name: 'Open the frame' }).click()
  await expect(page.frameLocator('iframe').locator('[part=status]')).toContainText('4 peers')
  await close()
  await rm(folder, { recursive: true })
})
