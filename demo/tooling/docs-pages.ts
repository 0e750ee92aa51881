// Generates the documentation's pages from the Markdown files in demo/docs/pages.

import { readdirSync, readFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { analyzeElements } from '../../src/tooling/manifest/custom-elements-manifest.ts'
import { describeElement, describeLessonSettings } from '../docs/describe-element.ts'
import { docsFolder, renderDocsLayout, type SidebarSection, sidebarOf } from '../docs/render-layout.ts'
import { renderMarkdown, titleOf } from '../docs/render-markdown.ts'
import { renderRedirect } from '../shared/site-page.ts'
import { generatePages, once, repositoryRoot } from './generated-pages.ts'

/** The page that replaces each removed one, by slug. */
const movedPages = new Map([
  ['example-notes', 'always-on-peer'],
  ['swarm-wallet', 'swarm-proof-of-work'],
])

/** Returns each page's Markdown by its slug. */
export function readDocs(): ReadonlyMap<string, string> {
  const folder = join(repositoryRoot, docsFolder)
  const files = readdirSync(folder).filter(file => file.endsWith('.md'))
  return new Map(files.map(file => [file.slice(0, -'.md'.length), readFileSync(join(folder, file), 'utf8')]))
}

export const docsSidebar = (sources = readDocs()): readonly SidebarSection[] =>
  sidebarOf(new Map([...sources].map(([slug, source]) => [slug, titleOf(source)])))

/** Replaces each `<<< PATH` line with that file as a code block. The search skips it, or code would crowd out the guides. */
const includeFiles = (source: string): string =>
  source.replace(/^<<< (\S+)$/gm, (_, path: string) => {
    const code = readFileSync(join(repositoryRoot, path), 'utf8')
    return `<div data-pagefind-ignore>\n\n~~~~${extname(path).slice(1)}\n${code}~~~~\n\n</div>`
  })

export const docs = generatePages(docsFolder, () => {
  const sources = readDocs()
  const sidebar = docsSidebar(sources)
  const elements = once(analyzeElements)

  async function render(slug: string, path: string): Promise<string> {
    const element = slug.startsWith('swarm-') ? elements().find(({ tagName }) => tagName === slug) : undefined
    const source = includeFiles(sources.get(slug)!).replace('<!-- activity settings -->', describeLessonSettings)
    const article = renderMarkdown(`${source}\n${element ? describeElement(element) : ''}`)
    return renderDocsLayout({
      path,
      article,
      sidebar,
      styles: ['demo/shared/pages.css', 'demo/docs/docs.css'],
      scripts: ['demo/docs/docs-page.ts', ...(article.hasLiveExample ? ['demo/docs/live-examples.ts'] : [])],
    })
  }

  return new Map(
    [...sources.keys(), ...movedPages.keys()].map(slug => {
      const path = `${docsFolder}/${slug}.html`
      const successor = movedPages.get(slug)
      return [path, async () => (successor ? renderRedirect(`${successor}.html`) : render(slug, path))]
    }),
  )
})
