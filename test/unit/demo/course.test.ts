// Checks that chapters and lesson plans have the same outline in every language, refer only to labs that exist, and
// have solvable exercises.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { chapterNames, lessonNames } from '../../../demo/course/chapters.ts'
import { chapterParser } from '../../../demo/course/render-chapter.ts'
import { openFromAttributes } from '../../../src/elements/lab/session/open-from-attributes.ts'
import { openFromTextLink } from '../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { labTopics } from '../../../src/lab/catalog.ts'
import { findByName } from '../../../src/lab/define-lab.ts'
import { experimentFromAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { type ChallengeGoal, challengeProgress } from '../../../src/lab/interactive/challenge.ts'
import type { LabSession } from '../../../src/lab/interactive/session.ts'
import { languages } from '../../../src/locales/languages.ts'
import { labFolders } from '../protocols/all-labs.ts'

/** Two printed pages. */
const lessonWordsMax = 750

/** Loaded before the first test, and so outside of its time limit. */
const allLabs = labFolders.map(({ lab }) => lab)

const sourceOf = (language: string, name: string) =>
  readFileSync(join(import.meta.dirname, `../../../demo/course/${language}/${name}.md`), 'utf8')

/** Everything but the words: headings, paragraphs, answers, tags with their attributes, and where links lead. */
function outlineOf(source: string): string[] {
  const tokens = chapterParser.parse(source, {})
  const blocks = tokens.flatMap(({ type, tag, content, attrs }) =>
    type === 'inline' ? [] : type === 'html_block' ? tagsIn(content) : [`${type} ${tag} ${attrs?.join(' ') ?? ''}`],
  )
  const links = tokens.flatMap(({ children }) => children ?? []).flatMap(token => token.attrGet('href') ?? [])
  return [...blocks, ...links.map(String).sort()]
}

const tagsIn = (html: string): string[] => html.match(/<\/?[a-z][^>]*>/g) ?? []

const attributesIn = (tag: string): Record<string, string> =>
  Object.fromEntries([...tag.matchAll(/([\w-]+)=(?:"([^"]*)"|'([^']*)')/g)].map(([, name, a, b]) => [name, a ?? b]))

test('detects a translation with a missing link or a different answer', () => {
  expect(outlineOf('- [x] Yes\n- [ ] [No](#lab?seed=2)')).toEqual(outlineOf('- [x] Sí\n- [ ] [No](#lab?seed=2)'))
  expect(outlineOf('- [x] Yes\n- [ ] No')).not.toEqual(outlineOf('- [ ] Sí\n- [x] No'))
  expect(outlineOf('[No](#lab?seed=2)')).not.toEqual(outlineOf('No'))
})

test('the position of an option does not give the answer away', () => {
  const questions = chapterNames.flatMap(name => sourceOf('en', name).match(/(^- \[[ x]\] .+\n)+/gm) ?? [])
  const positions = questions.map(options => options.split('\n').findIndex(line => line.startsWith('- [x]')))
  expect(positions).not.toContain(-1)
  for (const position of [0, 1, 2]) {
    expect(positions.filter(right => right === position).length / positions.length).toBeGreaterThan(0.25)
  }
})

describe.each(chapterNames)('%s', name => {
  const source = sourceOf('en', name)
  const tags = tagsIn(source).map(tag => ({ tag, ...attributesIn(tag) }) as Record<string, string>)
  const labs = new Map(tags.filter(({ tag }) => tag!.startsWith('<swarm-lab')).map(lab => [lab.id, lab]))
  const links = outlineOf(source).filter(line => line.startsWith('#'))
  const answers = tags.flatMap(tag => tag['data-answer'] ?? [])

  test.each(languages)('has the same outline in every language: %s', language => {
    const translated = sourceOf(language, name).replaceAll(`?lang=${language}&`, '?lang=en&')
    expect(outlineOf(translated)).toEqual(outlineOf(source))
  })

  test('embeds every lab of its topic', () => {
    const embedded = [...labs.values()].map(({ protocol }) => protocol)
    expect(embedded).toEqual(expect.arrayContaining([...labTopics.find(({ chapter }) => chapter === name)!.labs]))
  })

  test('names only labs, scenarios, moments, options and chapters that exist', () => {
    expect(labs.size).toBeGreaterThanOrEqual(2)
    for (const { protocol, beside = '', ...attributes } of labs.values()) {
      const lab = findByName(allLabs, 'protocol', protocol!)
      experimentFromAttributes(lab, attributes)
      for (const compared of beside.split(' ').filter(Boolean)) {
        // Another protocol must have the same scenario.
        const other = allLabs.find(({ name }) => name === compared)
        experimentFromAttributes(other ?? lab, { scenario: other === undefined ? compared : attributes.scenario! })
      }
    }
    expect(answers.length).toBeGreaterThan(0)
    for (const link of [...links, ...answers]) {
      const [, id, fields] = /^#([\w-]+)\?(.+)$/.exec(link)!
      const { moment, protocol, ...attributes } = Object.fromEntries(new URLSearchParams(fields))
      const lab = findByName(allLabs, 'protocol', protocol ?? labs.get(id)!.protocol!)
      experimentFromAttributes(lab, attributes)
      const moments = lab.scenarios.flatMap(({ keyMoments = [] }) => keyMoments.map(({ name }) => name))
      if (moment !== undefined) expect(moments).toContain(moment)
    }
    for (const [, chapter] of source.matchAll(/\]\(([\w-]+)\.md\)/g)) expect(chapterNames).toContain(chapter)
  })

  test('has solvable exercises that do not solve themselves', async () => {
    const { protocol, ...attributes } = labs.get('workshop')!
    const untouched = await openFromAttributes(protocol!, attributes)
    const exercises = source.match(/<section class="exercise".+?<\/section>/gs) ?? []
    expect(exercises.length).toBeGreaterThan(0)
    for (const exercise of exercises) {
      const { 'data-goal': goal } = attributesIn(exercise)
      const [, solution] = /<details>.+?\]\(#workshop\?([^)]+)/s.exec(exercise)!
      expect(isReached(goal!, untouched), goal).toBe(false)
      const { session } = await openFromTextLink(solution!, protocol!)
      expect(session.run.header.mutant, solution).toBeNull()
      expect(isReached(goal!, session), solution).toBe(true)
    }
  })
})

describe.each(lessonNames)('%s', name => {
  const source = sourceOf('en', name)

  test.each(languages)('has the same outline in every language, and is short: %s', language => {
    const translated = sourceOf(language, name)
    expect(outlineOf(translated.replaceAll(`?lang=${language}&`, '?lang=en&'))).toEqual(outlineOf(source))
    expect(translated.split(/\s+/).length).toBeLessThan(lessonWordsMax)
  })

  test.each(languages)('has a schedule with no gaps: %s', language => {
    const translated = sourceOf(language, name)
    const schedule = [...translated.matchAll(/^\| (\d+)–(\d+) /gm)].map(([, start, end]) => [
      Number(start),
      Number(end),
    ])
    const duration = schedule.at(-1)![1]!
    expect(schedule.map(([start]) => start)).toEqual([0, ...schedule.slice(0, -1).map(([, end]) => end)])
    expect(duration).toBeGreaterThanOrEqual(20)
    expect(duration).toBeLessThanOrEqual(45)
    for (const [, stated] of translated.matchAll(/\*\*(\d+) min/g)) expect(Number(stated)).toBe(duration)
  })

  test('names only labs, scenarios, moments, options and chapters that exist', () => {
    for (const link of outlineOf(source).filter(line => /^\.\.\/\.\.\/(lab|classroom)\.html\?/.test(line))) {
      const { protocol, moment, ...attributes } = Object.fromEntries(new URLSearchParams(link.split('?')[1]))
      const lab = findByName(allLabs, 'protocol', protocol!)
      const { scenario } = experimentFromAttributes(lab, attributes)
      const { keyMoments = [] } = findByName(lab.scenarios, 'scenario', scenario!)
      if (moment !== undefined) expect(keyMoments.map(({ name }) => name)).toContain(moment)
    }
    const pages: readonly string[] = [...chapterNames, ...lessonNames]
    for (const [, page] of source.matchAll(/\]\(([\w-]+)\.md\)/g)) expect(pages).toContain(page)
  })
})

function isReached(goal: string, session: LabSession): boolean {
  session.playToEnd(() => false)
  const budget = { actionsMax: 0, timeLimitMs: Number.POSITIVE_INFINITY }
  const challenge = { name: '', description: '', scenario: '', goal: JSON.parse(goal) as ChallengeGoal, ...budget }
  return challengeProgress(challenge, session).status === 'reached'
}
