// Builds the guide's recipes with MkDocs Material, Quarto, VitePress and Jekyll. The first three are installed on first use, the
// first two with micromamba. A tool's tests are skipped if it cannot be installed.

// @module-tag full

import { cp, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { type Page, test } from '@playwright/test'
import { findTool } from '../../support/install-test-tools.ts'
import { publish, publishLikeGitHubPages, type Takeaways, writeFiles } from './author.ts'
import { runChecklist } from './checklist.ts'
import { widgetNames } from './embed-dialog.ts'
import {
  copyElements,
  installCondaTool,
  installNpmTool,
  markdownPages,
  micromamba,
  pagesOf,
  recipe,
  run,
  siteWithSyllabus,
  syllabus,
} from './publishing-tools.ts'

async function runCondaTool(packageSpec: string, cwd: string, program: string, ...args: string[]): Promise<void> {
  await run(cwd, micromamba!, 'run', '--prefix', await installCondaTool(program, packageSpec), program, ...args)
}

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
    ...siteWithSyllabus,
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
          pagesOf(takeaways, 'qmd', markup => `# Week 3\n\n${rawBlock(markup)}`),
          lightAndDark,
        ),
      setTheme,
      hasArticles: true,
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
      const config = recipe('VitePress').replace('{', "{ themeConfig: { search: { provider: 'local' } },")
      await writeFiles(folder, { '.vitepress/config.mjs': config, ...markdownPages(takeaways) })
      await symlink(await installNpmTool('vitepress', 'vitepress@1.6.4'), join(folder, 'node_modules'))
      await copyElements(takeaways, join(folder, 'public'))
      await run(folder, 'node_modules/.bin/vitepress', 'build')
      return await publish(join(folder, '.vitepress/dist'))
    },
    async setTheme(page, theme) {
      const toggle = page.getByRole('switch').first()
      if ((await toggle.getAttribute('aria-checked')) !== `${theme === 'dark'}`) await toggle.click()
    },
    ...siteWithSyllabus,
  }))

test.describe('Jekyll', () => {
  const jekyll = findTool('jekyll')
  test.skip(jekyll === null, 'needs Jekyll: apt-get install jekyll jekyll-theme-minima')
  runChecklist({
    async publish(takeaways, folder) {
      const page = (markup: string) =>
        `${recipe('A Jekyll page').replace(/<swarm-.*>/, () => markup)}\n[Back to the syllabus](../)`
      await writeFiles(folder, {
        '_config.yml': 'theme: minima\nbaseurl: /course\npermalink: pretty\nheader_pages: [index.md]',
        '_includes/tabswarm.html': recipe('Jekyll and GitHub Pages'),
        'index.md': `---\nlayout: page\n---\n${syllabus(name => name)}`,
        ...pagesOf(takeaways, 'md', page),
      })
      await copyElements(takeaways, folder)
      await run(folder, jekyll!, 'build', '--destination', '_site/course')
      const published = await publishLikeGitHubPages(join(folder, '_site'))
      return { ...published, url: `${published.url}course/` }
    },
    pathOf: name => name,
    ...siteWithSyllabus,
  })
})
