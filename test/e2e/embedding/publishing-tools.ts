// Installs and runs the tools that the guide has recipes for, and writes the pages that they publish.

import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { findTool } from '../../support/install-test-tools.ts'
import { embeddingSnippet } from '../package/snippets.ts'
import type { Takeaways } from './author.ts'
import type { Host, PageName } from './checklist.ts'
import { widgetNames } from './embed-dialog.ts'

const toolsFolder = join(import.meta.dirname, '../../../node_modules/.cache/publishing-tools')
export const micromamba = findTool('micromamba')

export const run = (cwd: string, program: string, ...args: string[]) =>
  promisify(execFile)(program, args, { cwd, maxBuffer: 2 ** 26 })

export const recipe = (heading: string): string => embeddingSnippet(heading, 'publishing-tools')

/** Returns the environment's folder. */
export async function installCondaTool(program: string, packageSpec: string): Promise<string> {
  const prefix = join(toolsFolder, program)
  if (!existsSync(join(prefix, 'bin', program)))
    await run('.', micromamba!, 'create', '--yes', '--prefix', prefix, '--channel', 'conda-forge', packageSpec)
  return prefix
}

/** Returns the `node_modules` folder that contains the packages. */
export async function installNpmTool(program: string, ...packageSpecs: string[]): Promise<string> {
  const prefix = join(toolsFolder, program)
  if (!existsSync(join(prefix, 'node_modules/.bin', program)))
    await run('.', 'npm', 'install', '--prefix', prefix, '--no-audit', '--no-fund', ...packageSpecs)
  return join(prefix, 'node_modules')
}

export const copyElements = ({ folder }: Takeaways, to: string): Promise<void> =>
  cp(join(folder, 'tabswarm'), join(to, 'tabswarm'), { recursive: true })

const pageNames: readonly PageName[] = [...widgetNames, 'explanation', 'long']

/** A file for each of the checklist's pages. `content` wraps the page's elements in what its tool needs. */
export function pagesOf(
  takeaways: Takeaways,
  extension: string,
  content: (markup: string) => string,
): Record<string, string> {
  const markupOf = (name: PageName) => {
    if (name === 'explanation') return recipe('Buttons and questions in Markdown')
    return name === 'long' ? '<p>Read on.</p>\n\n'.repeat(200) + takeaways.tag('gossip') : takeaways.tag(name)
  }
  return Object.fromEntries(pageNames.map(name => [`${name}.${extension}`, content(markupOf(name))]))
}

export const syllabus = (linkTo = (name: string) => `${name}.md`): string =>
  `# Syllabus\n\n${pageNames.map(name => `- [Open ${name}](${linkTo(name)})`).join('\n')}`

export const markdownPages = (takeaways: Takeaways): Record<string, string> => ({
  'index.md': syllabus(),
  ...pagesOf(
    takeaways,
    'md',
    markup => `# Week 3\n\nRead this first.\n\n${markup}\n\n[Back to the syllabus](index.md)`,
  ),
})

const followLink = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click()

/** Most tools follow these links without loading a new document. */
export const siteWithSyllabus = {
  hasArticles: true,
  start: { path: '', goTo: (page, name) => followLink(page, `Open ${name}`) },
  leave: page => followLink(page, 'Back to the syllabus'),
  secondTab: 'button',
} satisfies Partial<Host>
