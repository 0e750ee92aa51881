// Renders a page of the Assignments section: the list, the Node API reference or an assignment.

import type { Language } from '../../src/locales/languages.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { titleOf } from '../course/render-chapter.ts'
import { renderOverview } from '../course/render-overview.ts'
import { highlight } from '../docs/highlight.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { createMarkdownParser } from '../shared/markdown.ts'
import { renderSitePage } from '../shared/site-page.ts'
import { listedAssignments } from './listed-assignments.ts'

const listName = 'index'
const apiName = 'node-api'
export const pageNames: readonly string[] = [listName, apiName, ...Object.keys(listedAssignments)]

interface AssignmentsPage {
  readonly language: Language
  readonly name: string
  readonly t: Translator
  /** Returns the Markdown of a page in this language. */
  sourceOf(name: string): string
  chapterTitleOf(chapter: string): string
}

export function renderAssignmentsPage(page: AssignmentsPage): string {
  const { language, name, t, sourceOf } = page
  const render = name === listName ? renderList : name === apiName ? renderApi : renderAssignment
  const script = name === listName ? 'list-page' : name === apiName ? null : 'assignment-page'
  return renderSitePage({
    root: '../../../',
    page: 'assignments',
    t,
    language,
    translationOf: other => `../${other}/${name}.html`,
    title: titleOf(sourceOf(name)),
    styles: [
      'demo/shared/pages.css',
      'demo/course/course.css',
      ...(name === listName ? ['demo/course/overview.css'] : []),
      'demo/assignments/assignments.css',
    ],
    scripts: script === null ? [] : [`demo/assignments/${script}.ts`],
    // The sandbox could otherwise navigate to another site.
    contentSecurityPolicy: "frame-src 'self'",
    body: render(page),
  })
}

function renderList({ language, t, sourceOf }: AssignmentsPage): string {
  const overview = renderOverview({
    text: renderMarkdown(sourceOf(listName)),
    start: t('Start the first assignment'),
    links: `<a class="button" href="../../course/${language}/index.html">${escapeHtml(t('Back to the course'))}</a>
      <a class="button" href="./${apiName}.html">${escapeHtml(titleOf(sourceOf(apiName)))}</a>`,
    cards: Object.entries(listedAssignments).map(([name, { lab, summary }]) => ({
      name,
      lab,
      title: titleOf(sourceOf(name)),
      text: t(summary),
    })),
  })
  return `<main class="overview assignments" data-pagefind-body>${overview}</main>`
}

const renderApi = (page: AssignmentsPage): string =>
  `<main class="column" data-pagefind-body>${renderListLink(page)}${renderMarkdown(page.sourceOf(apiName))}</main>`

function renderAssignment(page: AssignmentsPage): string {
  const { language, name, t, sourceOf, chapterTitleOf } = page
  const { chapter } = listedAssignments[name]!
  const [handout, api] = [name, apiName].map(one => renderMarkdown(sourceOf(one).replace(/^# .*/, '')))
  return `<main class="assignment" data-assignment="${name}" data-pagefind-body>
      <header>
        <h1>${escapeHtml(titleOf(sourceOf(name)))}</h1>
        ${renderListLink(page)}
        <a href="../../course/${language}/${chapter}.html" data-pagefind-ignore>${escapeHtml(t('Chapter: {title}', { title: chapterTitleOf(chapter) }))}</a>
      </header>
      <div class="column" slot="handout">${handout}</div>
      <div class="column" slot="api" data-pagefind-ignore>${api}</div>
    </main>`
}

const renderListLink = ({ t }: AssignmentsPage): string =>
  `<a href="./${listName}.html" data-pagefind-ignore>${escapeHtml(t('All assignments'))}</a>`

function renderMarkdown(source: string): string {
  const parser = createMarkdownParser()
  parser.renderer.rules.fence = (tokens, index) => highlight(tokens[index]!.content, tokens[index]!.info.split(' ')[0]!)
  // A wide table scrolls, and keyboard users can only scroll what they can focus.
  parser.renderer.rules.table_open = () => '<table tabindex="0">\n'
  return parser.render(source)
}
