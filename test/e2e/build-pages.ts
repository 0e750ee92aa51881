// Builds the site and the test pages once for all specs. Set TABSWARM_TEST_PAGES to a folder to reuse one build across runs.

import { existsSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { build } from 'vite'
import { localesPlugin } from '../../src/tooling/locales/plugin.ts'
import { compileHintsPlugin } from '../../src/tooling/v8-compile-hints-plugin.ts'

const root = join(import.meta.dirname, '../..')
const pagesFolder = resolve(root, process.env.TABSWARM_TEST_PAGES || 'test-results/pages')

export const builtSiteFolder = (): string => join(pagesFolder, 'site')
export const builtTestPagesFolder = (): string => join(pagesFolder, 'tests')
/** What the embedding tests have downloaded from this build. */
export const downloadsFolder = (): string => join(pagesFolder, 'downloads')

const testPages = {
  documents: ['document'],
  elements: ['diagrams'],
  network: ['acceptance', 'cluster', 'libp2p', 'replicated-state', 'room'],
}

export default async function buildPages(): Promise<void> {
  if (process.env.TABSWARM_TEST_PAGES && existsSync(builtTestPagesFolder())) return
  await build({ root, logLevel: 'error', build: { outDir: builtSiteFolder(), emptyOutDir: true } })
  await cp(join(import.meta.dirname, 'elements/pages/host'), join(builtSiteFolder(), 'host'), { recursive: true })
  for (const folder of [builtTestPagesFolder(), downloadsFolder()]) await rm(folder, { recursive: true, force: true })
  for (const [module, pages] of Object.entries(testPages)) {
    await buildTestPages({ root: join(import.meta.dirname, module, 'pages'), pages, folder: builtTestPagesFolder() })
  }
}

export interface TestPages {
  readonly root: string
  /** Names of the HTML files, without their ending. */
  readonly pages: readonly string[]
  /** Where the built pages are added. */
  readonly folder: string
  /** Builds one script, so that nothing is downloaded after the page has loaded. This works for only one page. */
  readonly isOneScript?: boolean
}

export async function buildTestPages({ root, pages, folder, isOneScript }: TestPages): Promise<void> {
  await build({
    root,
    configFile: false,
    base: './',
    logLevel: 'error',
    plugins: [localesPlugin(), compileHintsPlugin(/./)],
    build: {
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: pages.map(page => join(root, `${page}.html`)),
        ...(isOneScript && { output: { codeSplitting: false } }),
      },
    },
  })
}
