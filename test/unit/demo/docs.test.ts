// Renders the documentation as the build does, and checks its sidebar, links, element pages and live examples.

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { docsFolder } from '../../../demo/docs/render-layout.ts'
import { codeBlocksOf, renderMarkdown } from '../../../demo/docs/render-markdown.ts'
import { docsSections } from '../../../demo/docs/sections.ts'
import { assignments } from '../../../demo/tooling/assignment-pages.ts'
import { course } from '../../../demo/tooling/course-pages.ts'
import { docs, readDocs } from '../../../demo/tooling/docs-pages.ts'
import { repositoryRoot } from '../../../demo/tooling/generated-pages.ts'
import { elementNames } from '../../../src/elements/element-loaders.ts'
import { findBrokenLinks } from '../../support/broken-links.ts'

const sources = readDocs()
const rendered = new Map<string, string>()
for (const [path, render] of [...docs.pages(), ...course.pages(), ...assignments.pages()])
  rendered.set(path, await render())
const pageOf = (slug: string) => rendered.get(`${docsFolder}/${slug}.html`)!

test('the sidebar lists every page exactly once', () => {
  expect(docsSections.flatMap(({ slugs }) => slugs).sort()).toEqual([...sources.keys()].sort())
})

test('every link leads to a page of the site, and to an anchor on it', () => {
  function read(path: string): string | null {
    // The package test checks the links into the API reference, which takes too long to build here.
    if (path.startsWith('reference/')) return ''
    const file = join(repositoryRoot, path)
    const isInSite = /^(index\.html$|demo\/.+\.(html|css|gif|png|svg)$|demo\/(docs|home)\/[\w-]+\.ts$)/.test(path)
    return rendered.get(path) ?? (isInSite && existsSync(file) ? readFileSync(file, 'utf8') : null)
  }
  expect(findBrokenLinks([...docs.pages().keys(), 'index.html', 'demo/embedding.html'], read)).toEqual([])
})

test('the link check notices missing pages, missing anchors and absolute paths', () => {
  const links = ['#here', 'a.html#here', '#gone', 'b.html', '/a.html'].map(href => `<a href="${href}">`)
  const read = (path: string) => (path === 'a.html' ? `<main data-pagefind-body id="here">${links.join('')}` : null)
  expect(findBrokenLinks(['a.html'], read)).toEqual(['a.html: #gone', 'a.html: b.html', 'a.html: /a.html'])
})

test('every page has a title, a summary and unique IDs, and no inline styles that a strict CSP would block', () => {
  for (const [slug, source] of sources) {
    expect(source, slug).toMatch(/^# .+\n\n[^\n#|]/)
    const ids = Array.from(pageOf(slug).matchAll(/<[^>]* id="([^"]+)"/g), ([, id]) => id)
    expect(ids, slug).toEqual([...new Set(ids)])
    expect(pageOf(slug), slug).not.toMatch(/<style|<[^>]* style=/)
  }
})

describe('element pages', () => {
  test('exist for exactly the public elements', () => {
    expect([...sources.keys()].filter(slug => slug.startsWith('swarm-')).sort()).toEqual(elementNames.toSorted())
  })

  test.each(elementNames)('%s has a live example and a table of attributes', name => {
    expect(pageOf(name)).toContain('class="example-result"')
    expect(pageOf(name)).toContain('<h2 id="attributes">')
  })

  test('list the properties, events, slots and parts from the manifest, including inherited ones', () => {
    for (const name of ['view', 'permit', 'swarm-document-opened', 'footer'])
      expect(pageOf('swarm-editor')).toContain(`<td><code>${name}</code></td>`)
    expect(pageOf('swarm-editor')).toMatch(/::part\(name\).*<code>toolbar<\/code>/)
  })
})

test('live examples use only public elements and their documented attributes', () => {
  const examples = [...sources.values()].flatMap(codeBlocksOf).filter(({ flags }) => flags.includes('live'))
  for (const [tag, name, attributes] of examples.flatMap(({ code }) => [
    ...code.matchAll(/<(swarm-[\w-]+)([^>]*)>/g),
  ])) {
    expect(elementNames, tag).toContain(name)
    const table = /<h2 id="attributes">.*?<\/table>/s.exec(pageOf(name!))![0]
    const names = attributes!.replace(/=("[^"]*"|'[^']*')/g, '').match(/\S+/g) ?? []
    const unknown = names.filter(name => !/^(id|lang)$/.test(name) && !table.includes(`<td><code>${name}</code></td>`))
    expect(unknown, tag).toEqual([])
  }
})

test('code is highlighted and escaped, and repeated headings get distinct anchors', () => {
  const { html, headings } = renderMarkdown("# A\n\n## Use `x.y`\n\n## Use `x.y`\n\n```ts\nconst a = '<b>'\n```")
  expect(headings.map(({ id }) => id)).toEqual(['use-xy', 'use-xy-1'])
  expect(html).toContain('<span class="hljs-keyword">const</span>')
  expect(html).not.toContain('<b>')
})
