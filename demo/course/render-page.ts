// Renders a page of the course: a chapter, a lesson plan, the glossary or the contents.

import { labTitleOf, labTopics } from '../../src/lab/catalog.ts'
import type { Term } from '../../src/lab/glossary-terms.ts'
import type { Language } from '../../src/locales/languages.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { parseLessonPlan } from '../../src/services/classroom/lesson-plan.ts'
import { listedAssignments } from '../assignments/listed-assignments.ts'
import { escapeHtml } from '../shared/escape-html.ts'
import { renderSitePage } from '../shared/site-page.ts'
import { chapterNames, isChapter, lessonNames, playableLessons } from './chapters.ts'
import { defineEmphasizedTerms, renderGlossary } from './glossary.ts'
import { renderChapter, titleOf } from './render-chapter.ts'
import { renderLessonPlan } from './render-lesson-plan.ts'
import { renderOverview } from './render-overview.ts'

const contentsName = 'index'
const glossaryName = 'glossary'
export const pageNames: readonly string[] = [contentsName, glossaryName, ...chapterNames, ...lessonNames]

/** A chapter's card shows its first lab, unless another one makes a better picture. */
const picturedLabs: Readonly<Record<string, string>> = {
  'failure-detection': 'gossip',
  replication: 'quorum-store',
  conflicts: 'crdt',
  'peer-to-peer': 'chord',
}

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
  const isContents = name === contentsName
  const renderContent = () => {
    if (isContents) return renderContents(page, sources, t)
    const lesson = playableLessons.find(lesson => name === `lesson-${lesson}`)
    if (lesson !== undefined)
      return renderLessonPlan(lesson, parseLessonPlan(source), t) + neighborLinks(name, sources, t)
    const text = defineEmphasizedTerms(renderChapter(source), name, glossary)
    if (name === glossaryName)
      return text + renderGlossary(glossary, language, chapter => titleOf(sources.get(chapter)!))
    return (isChapter(name) ? withOutline(withAssignment(text, page, t), t) : text) + neighborLinks(name, sources, t)
  }
  const body = `<main class="${isContents ? 'overview' : 'column'}" data-pagefind-body data-chapter="${name}" data-swarm-page="course/${name}" data-see-in-lab="${escapeHtml(t('See it in the lab'))}" data-solved="${escapeHtml(t('Solved'))}" data-demonstrated="${escapeHtml(t('Watching a scenario does not solve the exercise. Reach the goal with your own changes.'))}" data-reached-anyway="${escapeHtml(t('Not solved: this run reaches the goal even without your changes. Start from a scenario that does not.'))}" data-against-rules="${escapeHtml(t('Not solved: this run reaches the goal with a change that the exercise does not allow.'))}" data-with-bug="${escapeHtml(t('Not solved: this run has a bug in the protocol. Remove the bug, and reach the goal with your own changes.'))}" data-reported-to="${escapeHtml(t('Your answers and solved exercises are sent to:'))}" data-not-reported="${escapeHtml(t('The course platform does not hear of your progress:'))}">
${renderContent()}
    </main>`
  return renderSitePage({
    root: '../../../',
    page: 'course',
    t,
    language,
    translationOf: other => `../${other}/${name}.html`,
    title: titleOf(source),
    styles: ['demo/shared/pages.css', 'demo/course/course.css', ...(isContents ? ['demo/course/overview.css'] : [])],
    scripts: ['demo/course/course-page.ts', ...(isContents ? ['demo/course/contents-page.ts'] : [])],
    body,
  })
}

const assignmentLink = (name: string, { language, assignmentTitleOf }: CoursePage): string =>
  `<a href="../../assignments/${language}/${name}.html">${escapeHtml(assignmentTitleOf(name))}</a>`

/** Adds a link to the chapter's assignment, if it has one, before the last section. */
function withAssignment(html: string, page: CoursePage, t: Translator): string {
  const assignment = Object.keys(listedAssignments).find(name => listedAssignments[name]!.chapter === page.name)
  if (assignment === undefined) return html
  const section = `<h2 id="assignment">${escapeHtml(t('Programming assignment'))}</h2>
<p>${escapeHtml(t('Put this chapter into practice in TypeScript or Python, and test your code in the browser:'))} ${assignmentLink(assignment, page)}</p>\n`
  const at = html.lastIndexOf('<h2')
  return html.slice(0, at) + section + html.slice(at)
}

/**
 * Lists the sections after the opening paragraph. Their IDs are numbered, so a link works in every language. A section that was
 * inserted later has its own ID and is `data-unnumbered`, so links to the sections after it keep working.
 */
function withOutline(html: string, t: Translator): string {
  const links: string[] = []
  let number = 0
  const heading = /<h2(?: id="([\w-]+)"( data-unnumbered)?)?>(.+?)<\/h2>/g
  const anchored = html.replace(heading, (_, customId, unnumbered, title: string) => {
    if (unnumbered === undefined) number++
    const id = customId ?? `section-${number}`
    links.push(`<li><a href="#${id}">${title.replace(/<[^>]+>/g, '')}</a></li>`)
    return `<h2 id="${id}">${title}</h2>`
  })
  const label = escapeHtml(t('On this page'))
  const outline = `<nav class="outline" aria-label="${label}" data-pagefind-ignore>
    <a href="./${contentsName}.html">${escapeHtml(t('All chapters'))}</a><ol>${links.join('')}</ol></nav>`
  return anchored.replace('</p>', end => end + outline)
}

function renderContents({ language }: CoursePage, sources: ReadonlyMap<string, string>, t: Translator): string {
  const cards = chapterNames.map(name => {
    const source = sources.get(name)!
    const { labs } = labTopics.find(({ chapter }) => chapter === name)!
    return {
      name,
      title: titleOf(source),
      text: labs.map(lab => t(labTitleOf(lab))).join('\u00a0· '),
      lab: picturedLabs[name] ?? labs[0],
      taskCount: source.match(/<swarm-question\s| data-goal=/g)!.length,
    }
  })
  const link = (name: string) => `<a href="./${name}.html">${escapeHtml(titleOf(sources.get(name)!))}</a>`
  const overview = renderOverview({
    text: renderChapter(sources.get(contentsName)!),
    start: t('Start the course'),
    links: `<a class="button" href="../../assignments/${language}/index.html">${escapeHtml(t('Assignments'))}</a>
      <a class="button" href="./${glossaryName}.html">${escapeHtml(titleOf(sources.get(glossaryName)!))}</a>`,
    cards,
  })
  return `${overview}
    <button type="button" class="button reset-progress" hidden>${escapeHtml(t('Reset progress'))}</button>
    <h2 class="lesson-plans">${escapeHtml(t('Lesson plans for instructors'))}</h2>
    <ul data-pagefind-ignore>${lessonNames.map(name => `<li>${link(name)}</li>`).join('')}</ul>`
}

function neighborLinks(name: string, sources: ReadonlyMap<string, string>, t: Translator): string {
  const names: readonly string[] = isChapter(name) ? chapterNames : lessonNames
  const at = names.indexOf(name)
  const link = (neighbor: string | undefined, relation: 'prev' | 'next') =>
    neighbor === undefined
      ? ''
      : `<a rel="${relation}" href="./${neighbor}.html">${titleOf(sources.get(neighbor)!)}</a>`
  return `<button type="button" class="button print" data-pagefind-ignore>${escapeHtml(isChapter(name) ? t('Print with all diagrams') : t('Print this page'))}</button>
    <nav class="neighbors" aria-label="${escapeHtml(isChapter(name) ? t('Chapters') : t('Lesson plans'))}">${link(names[at - 1], 'prev')}${link(names[at + 1], 'next')}</nav>`
}
