// Collects the code that the documentation tells its readers to write. demo/docs/README.md describes the conventions.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { codeBlocksOf } from '../../../demo/docs/render-markdown.ts'

const root = join(import.meta.dirname, '../../..')
const blocksIn = (path: string) => codeBlocksOf(readFileSync(join(root, path), 'utf8'))

/** Returns the code blocks under a heading of a docs page. */
export const snippetsUnder = (page: string, heading: string): string[] =>
  blocksIn(`demo/docs/pages/${page}.md`)
    .filter(block => block.heading === heading)
    .map(({ code }) => code)

/** Returns the first code block under a heading of the embedding guide, or of another page. */
export function embeddingSnippet(heading: string, page = 'embedding'): string {
  const [code] = snippetsUnder(page, heading)
  if (code === undefined) throw new Error(`${page}.md has no code under "${heading}".`)
  return code
}

interface Snippet {
  /** A file name that says where the snippet comes from. */
  readonly file: string
  readonly code: string
  readonly runsIn: 'browser' | 'node' | null
}

/** Module READMEs are for contributors. Those that show code quote their source, and test/unit/readme checks that. */
export function typeScriptSnippets(): readonly Snippet[] {
  const pages = readdirSync(join(root, 'demo/docs/pages')).map(name => `demo/docs/pages/${name}`)
  return ['README.md', ...pages].flatMap(snippetsIn)
}

const snippetsIn = (path: string): Snippet[] =>
  blocksIn(path)
    .filter(({ language }) => language === 'ts' || language === 'tsx')
    .map(({ language, flags, code }, index) => ({
      file: `${path.replace(/^demo\/docs\/pages\/|\.md$/g, '').replaceAll('/', '-')}-${index + 1}.${language}`,
      code,
      runsIn: language === 'tsx' || flags.includes('no-run') ? null : flags.includes('node') ? 'node' : 'browser',
    }))
