// Builds the guide's recipes with MkDocs Material, Quarto and VitePress. The tools are installed on first use, the first two
// with micromamba. Without it, their tests are skipped.

// @module-tag full

import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type Page, test } from '@playwright/test'
import { findTool } from '../../support/install-test-tools.ts'
import { embeddingSnippet } from '../package/snippets.ts'
import { publish, type Takeaways, writeFiles } from './author.ts'
import { runChecklist } from './checklist.ts'
import { type WidgetName, widgetNames } from './embed-dialog.ts'

const toolsFolder = join(import.meta.dirname, '../../../node_modules/.cache/publishing-tools')
const micromamba = findTool('micromamba')

const run = (cwd: string, program: string, ...args: string[]) =>
  promisify(execFile)(program, args, { cwd, maxBuffer: 2 ** 26 })
const recipe = (heading: string) => embeddingSnippet(heading, 'publishing-tools')

async function runCondaTool(packageSpec: string, cwd: string, program: string, ...args: string[]): Promise<void> {
  const prefix = join(toolsFolder, program)
  if (!existsSync(join(prefix, 'bin', program)))
    await run(cwd, micromamba!, 'create', '--yes', '--prefix', prefix, '--channel', 'conda-forge', packageSpec)
  await run(cwd, micromamba!, 'run', '--prefix', prefix, program, ...args)
}

const pagesOf = (extension: string, content: (widget: WidgetName) => string) =>
  Object.fromEntries(widgetNames.map(name => [`${name}.${extension}`, content(name)]))
const markdownPages = (takeaways: Takeaways) => ({
  'index.md': '# Syllabus',
  ...pagesOf(
    'md',
    name => `# Week 3\n\nRead this first.\n\n${takeaways.tag(name)}\n\n[Back to the syllabus](index.md)`,
  ),
})
const copyElements = ({ folder }: Takeaways, to: string) =>
  cp(join(folder, 'tabswarm'), join(to, 'tabswarm'), { recursive: true })
/** Both tools swap the page's content without loading a new document. */
const followLinkToSyllabus = (page: Page) => page.getByRole('link', { name: 'Back to the syllabus' }).click()

test.describe('MkDocs Material', () => {
  test.skip(micromamba === null, 'needs micromamba')
  runChecklist({
    async publish(takeaways, folder) {
      const published = await publish(join(folder, 'site'))
      const config = `site_name: Course
site_url: ${published.url}
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Switch to dark } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Switch to light } }
${recipe('MkDocs Material')}`
      await writeFiles(folder, { 'mkdocs.yml': config })
      await writeFiles(join(folder, 'docs'), markdownPages(takeaways))
      await copyElements(takeaways, join(folder, 'docs'))
      await runCondaTool('mkdocs-material=9.7', folder, 'mkdocs', 'build')
      return published
    },
    setTheme: (page, theme) => page.getByTitle(`Switch to ${theme}`).click(),
    leave: followLinkToSyllabus,
    secondTab: 'button',
  })
})

test.describe('Quarto', () => {
  test.skip(micromamba === null, 'needs micromamba')
  const render = (folder: string, ...files: string[]) =>
    runCondaTool('quarto=1.9', folder, 'quarto', 'render', ...files)
  const rawBlock = (tag: string) => recipe('A Quarto page').replace(/<swarm-.*>/, () => tag)
  const lightAndDark = 'format:\n  html:\n    theme: { light: default, dark: darkly }\n'
  const setTheme = (page: Page) => page.locator('.quarto-color-scheme-toggle').click()

  async function publishProject(takeaways: Takeaways, folder: string, files: Record<string, string>, config = '') {
    await writeFiles(folder, { '_quarto.yml': `${recipe('Quarto')}\n${config}`, ...files })
    await copyElements(takeaways, folder)
    await render(folder)
    return await publish(join(folder, '_site'))
  }

  test.describe('website', () =>
    runChecklist({
      publish: (takeaways, folder) =>
        publishProject(
          takeaways,
          folder,
          pagesOf('qmd', name => `# Week 3\n\n${rawBlock(takeaways.tag(name))}`),
          lightAndDark,
        ),
      setTheme,
      secondTab: 'button',
    }))

  test.describe('slides', () =>
    runChecklist({
      publish(takeaways, folder) {
        const slides = widgetNames.map(name => `## Title {#${name}}\n\n${rawBlock(takeaways.tag(name))}`)
        const deck = `---\ntitle: Week 3\nformat: revealjs\n---\n\n${slides.join('\n\n')}`
        return publishProject(takeaways, folder, { 'deck.qmd': deck })
      },
      pathOf: widget => `deck.html#/${widget}`,
      isDeck: true,
      secondTab: 'button',
    }))

  test.describe('self-contained', () =>
    runChecklist({
      async publish(takeaways, folder) {
        for (const name of widgetNames) {
          const page = recipe('Self-contained output').replace('gossip.html', `${name}.html`)
          await writeFiles(folder, { [`week-${name}.qmd`]: name === 'raft' ? page.replace('540', '900') : page })
          await cp(join(takeaways.folder, `${name}.html`), join(folder, `${name}.html`))
          await render(folder, `week-${name}.qmd`)
          // Only the result is published, so it cannot depend on the files next to it.
          await cp(join(folder, `week-${name}.html`), join(folder, 'out', `${name}.html`))
        }
        return await publish(join(folder, 'out'))
      },
      isFramed: true,
      secondTab: 'none',
    }))
})

test.describe('VitePress', () =>
  runChecklist({
    async publish(takeaways, folder) {
      const prefix = join(toolsFolder, 'vitepress')
      if (!existsSync(join(prefix, 'node_modules/.bin/vitepress')))
        await run(folder, 'npm', 'install', '--prefix', prefix, '--no-audit', '--no-fund', 'vitepress@1.6.4')
      const config = recipe('VitePress').replace('{', "{ themeConfig: { search: { provider: 'local' } },")
      await writeFiles(folder, { '.vitepress/config.mjs': config, ...markdownPages(takeaways) })
      await symlink(join(prefix, 'node_modules'), join(folder, 'node_modules'))
      await copyElements(takeaways, join(folder, 'public'))
      await run(folder, 'node_modules/.bin/vitepress', 'build')
      return await publish(join(folder, '.vitepress/dist'))
    },
    async setTheme(page, theme) {
      const toggle = page.getByRole('switch').first()
      if ((await toggle.getAttribute('aria-checked')) !== `${theme === 'dark'}`) await toggle.click()
    },
    leave: followLinkToSyllabus,
    secondTab: 'button',
  }))
