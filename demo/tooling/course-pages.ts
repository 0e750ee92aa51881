// Generates the course's pages from its Markdown files: `en/consensus.md` becomes `en/consensus.html`.

import type { Plugin } from 'vite'
import { loadGlossary } from '../../src/lab/glossary-terms.ts'
import { type Language, languages } from '../../src/locales/languages.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import { titleOf } from '../course/render-chapter.ts'
import { pageNames, renderCoursePage } from '../course/render-page.ts'
import { generatePages, once, readMarkdown, withLanguageLinks } from './generated-pages.ts'

function pagesIn(language: Language) {
  const folder = `demo/course/${language}`
  // Every page needs the other pages' titles.
  const sources = once(() => new Map(pageNames.map(name => [name, readMarkdown(`${folder}/${name}`)])))
  const texts = once(() => Promise.all([loadGlossary(language), loadTranslator(language, 'site', 'labs/shared')]))
  const assignmentTitleOf = (name: string) => titleOf(readMarkdown(`demo/assignments/${language}/${name}`))
  const render = async (name: string) =>
    renderCoursePage({ language, name, assignmentTitleOf }, sources(), ...(await texts()))
  return pageNames.map(name => [`${folder}/${name}.html`, () => render(name)] as const)
}

export const course = generatePages('demo/course', () => new Map(languages.flatMap(pagesIn)))

export const coursePlugin: Plugin = withLanguageLinks(course.plugin, 'course')
