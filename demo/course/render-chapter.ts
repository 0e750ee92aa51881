// Renders the Markdown of a chapter. HTML in it stays as it is: labs, questions and exercises.

import { createMarkdownParser } from '../shared/markdown.ts'

export const chapterParser = createMarkdownParser()

const labAndExercises = /(<p><swarm-lab id="workshop".*?<\/p>)((?:\s*<section class="exercise".*?<\/section>)+)/s

/**
 * Groups the exercises with their lab and puts them first, so that the style sheet can keep them in view. A printed
 * chapter includes the answers to its questions.
 */
export const renderChapter = (source: string): string =>
  chapterParser
    .render(source)
    .replace(labAndExercises, '<div class="workshop"><div class="tasks">$2</div>$1</div>')
    .replace(/<swarm-question(?=\s)/g, '$& print-solution')

/** The heading that every chapter begins with. */
export const titleOf = (source: string): string => /^# (.+)/.exec(source)![1]!
