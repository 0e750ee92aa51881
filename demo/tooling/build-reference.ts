// Adds the API reference and the element manifests to the site. TypeDoc renders the articles, inside the docs' layout.
// Usage: `npm run reference [SITE_FOLDER]`. The default folder is `dist/pages`.

import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join, posix, resolve } from 'node:path'
import type MarkdownIt from 'markdown-it'
import { Application, DefaultTheme, JSX, type PageEvent, type Reflection, ReflectionKind } from 'typedoc'
import { build } from 'vite'
import { localesPlugin } from '../../src/tooling/locales/plugin.ts'
import {
  analyzeElements,
  customElementsManifest,
  vsCodeHtmlData,
} from '../../src/tooling/manifest/custom-elements-manifest.ts'
import { highlight } from '../docs/highlight.ts'
import { docsFolder, referenceModules, referencePathOf, renderDocsLayout } from '../docs/render-layout.ts'
import type { ApiSymbol } from '../search/search-site.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { renderRedirect } from '../shared/site-page.ts'
import { docsSidebar } from './docs-pages.ts'
import { repositoryRoot } from './generated-pages.ts'
import { designTokensPlugin, withThemeScript } from './site-chrome-plugin.ts'

const site = resolve(process.argv[2] ?? join(repositoryRoot, 'dist/pages'))
// A relay may already be serving the site, so build in a hidden folder and move the finished reference into place.
const staging = join(site, '.reference')

/** The reference used to include the guides. These are their old names and their slugs in the docs. */
const movedGuides = {
  Rooms: 'rooms',
  Shared_documents: 'documents',
  Web_components: 'embedding',
  Writing_a_protocol: 'writing-a-protocol',
  Running_a_relay: 'relay',
  How_peers_connect: 'how-peers-connect',
  Security_of_rooms: 'security',
  Performance_of_rooms: 'performance',
  Command_line: 'cli',
  Changelog: 'changelog',
}

const sidebar = docsSidebar()

class SiteTheme extends DefaultTheme {
  override render(page: PageEvent<Reflection>): string {
    const { model, pageKind, url } = page
    const context = this.getRenderContext(page)
    const content =
      pageKind === 'hierarchy' ? context.hierarchyTemplate(page as never) : context.reflectionTemplate(page as never)
    const module = moduleOf(model)
    const title = model.isProject() ? 'API reference' : model.name
    const kind = module === undefined || module === model ? '' : ReflectionKind.singularString(model.kind)
    const origin = kind && `<p>${kind} in <a href="${context.urlTo(module!)}">${module!.name}</a></p>`
    const html = `<h1>${escapeHtml(title)}</h1>${origin}${withoutWidgets(JSX.renderElement(content))}`
    const path = `reference/${url}`
    const layout = renderDocsLayout({
      path,
      parentPath: module && referencePathOf(module.name),
      article: { title, summary: '', html, headings: outlineOf(page, html) },
      sidebar,
      styles: ['reference/assets/pages.css', 'reference/assets/reference.css'],
      scripts: ['reference/assets/docs-page.js', 'reference/assets/search-button.js'],
    })
    return withThemeScript(layout, `/${path}`)
  }
}

const moduleOf = (reflection: Reflection | undefined): Reflection | undefined =>
  reflection === undefined || reflection.kindOf(ReflectionKind.Module) ? reflection : moduleOf(reflection.parent)

/** Removes the icons and collapsible sections, which need TypeDoc's own assets, and the index, which our outline replaces. */
const withoutWidgets = (html: string): string =>
  html
    .replace(/<section class="tsd-panel-group tsd-index-group">.*?<\/details><\/section><\/section>/s, '')
    .replace(/<svg.*?<\/svg>|<\/?summary[^>]*>/gs, '')
    .replace(/<(\/?)details/g, '<$1section')
    .replace(/(<section[^>]*) open\b/g, '$1')
    .replaceAll('class="tsd-anchor-icon"', 'class="anchor"')

/** A class or an interface lists its members, and a module the names that it exports. */
const outlineOf = ({ pageSections }: PageEvent<Reflection>, html: string) =>
  pageSections
    .flatMap(({ headings }) => headings)
    .map(({ link, text }) => ({ id: link.slice(1), level: 2, text }))
    .filter(({ id }) => html.includes(` id="${id}"`))

const application = await Application.bootstrap({
  name: 'Tabswarm',
  entryPoints: Object.keys(referenceModules).map(name => join(repositoryRoot, `src/${name}.ts`)),
  tsconfig: join(repositoryRoot, 'src/tooling/types.tsconfig.json'),
  readme: 'none',
  theme: 'site',
  highlightLanguages: [],
  markdownItLoader(parser: typeof MarkdownIt.prototype) {
    parser.renderer.rules.fence = (tokens, at) => highlight(tokens[at]!.content, tokens[at]!.info.trim() || 'ts')
  },
  groupOrder: ['Functions', 'Constructors', 'Properties', 'Accessors', 'Methods', '*'],
  useFirstParagraphOfCommentAsSummary: true,
  excludeExternals: true,
  excludeInternal: true,
  disableSources: true,
  githubPages: false, // Its `.nojekyll` would have no effect in a subfolder.
  skipErrorChecking: true, // `npm run types` checks them.
  logLevel: 'Error',
})
application.renderer.defineTheme('site', SiteTheme)

const project = await application.convert()
if (project === undefined) throw new Error('TypeDoc could not read the types of the package.')
for (const module of project.children!) module.name = referenceModules[module.name as keyof typeof referenceModules]

let symbols: ApiSymbol[] = []
application.renderer.on('endRender', () => {
  const router = application.renderer.router!
  const exported = project.children!.flatMap(({ children = [] }) => children)
  const members = exported.flatMap(({ children = [] }) => children).filter(({ flags }) => !flags.isInherited)
  symbols = [...exported, ...members]
    .filter(symbol => router.hasUrl(symbol) && !symbol.kindOf(ReflectionKind.Constructor))
    .map(symbol => ({
      name: exported.includes(symbol) ? symbol.name : `${symbol.parent!.name}.${symbol.name}`,
      origin: `${ReflectionKind.singularString(symbol.kind)} in ${moduleOf(symbol)!.name}`,
      url: router.getFullUrl(symbol),
    }))
})
await application.generateDocs(project, staging)

// These replace TypeDoc's assets. The site's own copies have hashed names, and the dev server has none.
await build({
  root: repositoryRoot,
  configFile: false,
  base: './',
  logLevel: 'error',
  plugins: [localesPlugin(name => name === 'site'), designTokensPlugin],
  build: {
    outDir: join(staging, 'assets'),
    emptyOutDir: true,
    assetsDir: '',
    modulePreload: false,
    rolldownOptions: {
      input: [
        'demo/shared/pages.css',
        'demo/docs/reference.css',
        'demo/docs/docs-page.ts',
        'demo/search/search-button.ts',
      ],
      output: { entryFileNames: '[name].js', assetFileNames: '[name][extname]' },
    },
  },
})
writeFileSync(join(staging, 'assets/symbols.json'), JSON.stringify(symbols))

mkdirSync(join(staging, 'documents'))
for (const [name, slug] of Object.entries(movedGuides))
  writeFileSync(
    join(staging, `documents/${name}.html`),
    renderRedirect(posix.join('../..', docsFolder, `${slug}.html`)),
  )
writeFileSync(join(staging, 'modules.html'), renderRedirect('index.html'))

const elements = analyzeElements()
writeFileSync(join(site, 'custom-elements.json'), JSON.stringify(customElementsManifest(elements), null, 2))
writeFileSync(join(site, 'vscode.html-custom-data.json'), JSON.stringify(vsCodeHtmlData(elements), null, 2))
rmSync(join(site, 'reference'), { recursive: true, force: true })
renameSync(staging, join(site, 'reference'))
if (application.logger.hasErrors()) process.exitCode = 1
