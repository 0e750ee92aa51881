// Renders a page of the course: a chapter, a lesson plan, the glossary or the contents.

import type { Term } from '../../src/lab/glossary-terms.ts'
import type { Language } from '../../src/locales/languages.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { assignmentChapters } from '../assignments/assignment-chapters.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { renderSitePage } from '../shared/site-page.ts'
import { chapterNames, lessonNames } from './chapters.ts'
import { defineEmphasizedTerms, renderGlossary } from './glossary.ts'
import { openingQuestionOf, renderChapter, titleOf } from './render-chapter.ts'

const contentsName = 'index'
const glossaryName = 'glossary'
export const pageNames: readonly string[] = [contentsName, glossaryName, ...chapterNames, ...lessonNames]

interface CoursePage {
  readonly language: Language
  readonly name: string
  assignmentTitleOf(name: string): string
}

/** `sources`: the Markdown of all pages in this language, by name. */
export function renderCoursePage(
  page: CoursePage,
  sources: ReadonlyMap<string, string>,
  glossary: readonly Term[],
  t: Translator,
): string {
  const { language, name } = page
  const source = sources.get(name)!
  const renderEnd = () => {
    if (name === contentsName) return contentsOf(page, sources, t)
    if (name === glossaryName) return renderGlossary(glossary, language, chapter => titleOf(sources.get(chapter)!))
    return neighborLinks(name, sources, t)
  }
  const text = defineEmphasizedTerms(renderChapter(source), name, glossary)
  const body = `<main class="column" data-pagefind-body data-chapter="${name}" data-solved="${escapeHtml(t('Solved'))}" data-demonstrated="${escapeHtml(t('Watching a scenario does not solve the exercise. Reach the goal with your own changes.'))}" data-reported-to="${escapeHtml(t('Your answers and solved exercises are sent to:'))}" data-not-reported="${escapeHtml(t('The course platform does not hear of your progress:'))}">
${isChapter(name) ? withOutline(withAssignment(text, page, t), t) : text}
    ${renderEnd()}
    </main>`
  return renderSitePage({
    root: '../../../',
    page: 'course',
    t,
    language,
    translationOf: other => `../${other}/${name}.html`,
    title: titleOf(source),
    styles: ['demo/shared/pages.css', 'demo/course/course.css'],
    scripts: ['demo/course/course-page.ts'],
    body,
  })
}

const isChapter = (name: string) => (chapterNames as readonly string[]).includes(name)

const assignmentLink = (name: string, { language, assignmentTitleOf }: CoursePage): string =>
  `<a href="../../assignments/${language}/${name}.html">${escapeHtml(assignmentTitleOf(name))}</a>`

/** Adds a link to the chapter's assignment, if it has one, before the last section. */
function withAssignment(html: string, page: CoursePage, t: Translator): string {
  const assignment = Object.keys(assignmentChapters).find(name => assignmentChapters[name] === page.name)
  if (assignment === undefined) return html
  const section = `<h2 id="assignment">${escapeHtml(t('Programming assignment'))}</h2>
<p>${escapeHtml(t('Put this chapter into practice in TypeScript or Python, and test your code in the browser:'))} ${assignmentLink(assignment, page)}</p>\n`
  const at = html.lastIndexOf('<h2')
  return html.slice(0, at) + section + html.slice(at)
}

/** Lists the sections after the opening paragraph. Their IDs are numbered, so a link works in every language. */
function withOutline(html: string, t: Translator): string {
  const links: string[] = []
  const anchored = html.replace(/<h2(?: id="([\w-]+)")?>(.+?)<\/h2>/g, (_, customId, title: string) => {
    const id = customId ?? `section-${links.length + 1}`
    links.push(`<li><a href="#${id}">${title.replace(/<[^>]+>/g, '')}</a></li>`)
    return `<h2 id="${id}">${title}</h2>`
  })
  const label = escapeHtml(t('On this page'))
  const outline = `<nav class="outline" aria-label="${label}" data-pagefind-ignore>
    <a href="./${contentsName}.html">${escapeHtml(t('All chapters'))}</a><ol>${links.join('')}</ol></nav>`
  return anchored.replace('</p>', end => end + outline)
}

const contentsOf = (page: CoursePage, sources: ReadonlyMap<string, string>, t: Translator): string =>
  `${listOf(chapterNames, sources, t)}<p><a href="./${glossaryName}.html">${titleOf(sources.get(glossaryName)!)}</a></p>
  <button type="button" class="button reset-progress" hidden data-question="${escapeHtml(t('Delete your saved answers and solved exercises from this browser?'))}">${escapeHtml(t('Reset progress'))}</button>
  <h2>${escapeHtml(t('Programming assignments'))}</h2>
  <p>${escapeHtml(t('Implement a protocol in TypeScript or Python. The tests run in your browser, and every failure can be replayed.'))}</p>
  <ol>${Object.keys(assignmentChapters)
    .map(name => `<li>${assignmentLink(name, page)}</li>`)
    .join('')}</ol>
  <h2>${escapeHtml(t('Lesson plans'))}</h2>${listOf(lessonNames, sources, t)}`

function listOf(names: readonly string[], sources: ReadonlyMap<string, string>, t: Translator): string {
  const items = names.map(name => {
    const source = sources.get(name)!
    const taskCount = source.match(/ data-(answer|goal)=/g)?.length ?? 0
    const meter = `<span class="done" hidden><progress data-chapter="${name}" max="${taskCount}" aria-label="${escapeHtml(t('Questions and exercises done'))}"></progress><span></span></span>`
    return `<li><a href="./${name}.html">${titleOf(source)}</a>${taskCount > 0 ? meter : ''}<p>${openingQuestionOf(source)}</p></li>`
  })
  return `<ol class="contents">${items.join('\n')}</ol>`
}

function neighborLinks(name: string, sources: ReadonlyMap<string, string>, t: Translator): string {
  const names: readonly string[] = isChapter(name) ? chapterNames : lessonNames
  const at = names.indexOf(name)
  const link = (neighbor: string | undefined, relation: 'prev' | 'next') =>
    neighbor === undefined
      ? ''
      : `<a rel="${relation}" href="./${neighbor}.html">${titleOf(sources.get(neighbor)!)}</a>`
  return `<button type="button" class="button print" data-pagefind-ignore>${escapeHtml(t('Print with all diagrams'))}</button>
    <nav class="neighbors" aria-label="${escapeHtml(isChapter(name) ? t('Chapters') : t('Lesson plans'))}">${link(names[at - 1], 'prev')}${link(names[at + 1], 'next')}</nav>`
}
