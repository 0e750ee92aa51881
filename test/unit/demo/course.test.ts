// Checks that chapters and lesson plans have the same outline in every language, refer only to labs that exist, and
// have solvable exercises.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { chapterNames, lessonNames, playableLessons } from '../../../demo/course/chapters.ts'
import { chapterParser } from '../../../demo/course/render-chapter.ts'
import { renderLessonPlan } from '../../../demo/course/render-lesson-plan.ts'
import { renderCoursePage } from '../../../demo/course/render-page.ts'
import { escapeHtml } from '../../../demo/shared/escape-html.ts'
import { liveLabOf, liveSetupLoaders } from '../../../src/assignments/live/live-lab.ts'
import { openFromAttributes } from '../../../src/elements/lab/session/open-from-attributes.ts'
import { openFromTextLink } from '../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { classAssignments, labTopics } from '../../../src/lab/catalog.ts'
import { findByName } from '../../../src/lab/define-lab.ts'
import { experimentFromAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { type Challenge, challengeProgress, challengeWithoutLimits } from '../../../src/lab/interactive/challenge.ts'
import type { LabSession } from '../../../src/lab/interactive/session.ts'
import { languages } from '../../../src/locales/languages.ts'
import { createTranslator } from '../../../src/locales/translator.ts'
import { durationOf, type PlanStep, parseLessonPlan } from '../../../src/services/classroom/lesson-plan.ts'
import { LabClusterConfigReader } from '../../../src/services/live-lab/cluster-config.ts'
import { labFolders } from '../protocols/all-labs.ts'
import { playSolution } from './exercise-solutions.ts'
import { mistakesIn } from './steering-markup.ts'

/** A task sits above the student's card on a phone. */
const taskLengthMax = 120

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
  const inline = tokens.flatMap(({ children }) => children ?? [])
  const choices = inline.map(({ content }) => content).filter(content => content.startsWith('<swarm-choice'))
  const buttons = inline.map(({ content }) => content).filter(content => content.startsWith('<button'))
  const links = inline.flatMap(token => token.attrGet('href') ?? [])
  return [...[...blocks, ...choices, ...buttons].map(withoutWords), ...links.map(String).sort()]
}

/** An activity's keys, values and texts are translated too. */
const withoutWords = (tag: string): string =>
  tag
    .replace(/ (options|ballots)="[^"]*"/g, ' $1')
    .replace(/ (entries|rumor|text|question|data-value|data-text|data-after)=("[^"]*"|'[^']*')/g, ' $1')
    .replace(/(command="--(?:look-up|store|spread|insert|delete)" value)="[^"]*"/, '$1')

const tagsIn = (html: string): string[] => html.match(/<\/?[a-z][^>]*>/g) ?? []

const questionsIn = (source: string): string[] => source.match(/<swarm-question\s.+?<\/swarm-question>/gs) ?? []

const attributesIn = (tag: string): Record<string, string> =>
  Object.fromEntries([...tag.matchAll(/([\w-]+)=(?:"([^"]*)"|'([^']*)')/g)].map(([, name, a, b]) => [name, a ?? b]))

test('detects a translation with a missing link or a different answer', () => {
  const choice = (text: string, attribute = '') => outlineOf(`<swarm-choice${attribute}>${text}</swarm-choice>`)
  expect(choice('[Yes](#lab?seed=2)', ' correct')).toEqual(choice('[Sí](#lab?seed=2)', ' correct'))
  expect(choice('Yes', ' correct')).not.toEqual(choice('Sí'))
  expect(outlineOf('[No](#lab?seed=2)')).not.toEqual(outlineOf('No'))
})

test.each([
  ['<swarm-dht replica="2">', 'Unknown attribute "replica"'],
  ['<swarm-dht entries="exam">', 'must be a JSON object'],
  ['<button commandfor="tabel" command="--heal">', 'the ID "tabel"'],
  ['<button commandfor="table" command="--get" value="exam">', 'Unknown command "--get"'],
  ['<button commandfor="table" command="--store" value="exam">', 'needs the parameter “value”'],
  ['<button commandfor="table" command="--crash" value="closest, Ben, 3">', 'Unknown peer "3"'],
  ['<swarm-question for="table" event="lookup" field="hop">', 'Unknown field "lookup.hop"'],
])('detects the mistake in %s', (tag, mistake) => {
  expect(mistakesIn(`<swarm-dht id="table" peers="Ana, Ben" compact>${tag}`)).toEqual([
    expect.stringContaining(mistake),
  ])
})

test('the position of an option does not give the answer away', () => {
  const questions = chapterNames.flatMap(name => questionsIn(sourceOf('en', name)))
  const positions = questions
    .filter(question => question.includes('<swarm-choice') && !/^[^>]*\sfor=/.test(question))
    .map(question => question.match(/<swarm-choice[^>]*>/g)!.findIndex(tag => /\scorrect\b/.test(tag)))
  expect(positions).not.toContain(-1)
  for (const position of [0, 1, 2]) {
    expect(positions.filter(right => right === position).length / positions.length).toBeGreaterThan(0.25)
  }
})

test('an inserted section does not change the addresses of the sections after it', () => {
  const source = '# Title\n\nProblem\n\n## A\n\n<h2 id="b">B</h2>\n\n<h2 id="c" data-unnumbered>C</h2>\n\n## D'
  const sources = new Map(chapterNames.map(name => [name, source]))
  const page = { language: 'en', name: 'blockchains', assignmentTitleOf: String } as const
  const html = renderCoursePage(page, sources, [], createTranslator('en'))
  const outline = [...html.matchAll(/<li><a href="#([\w-]+)"/g)].map(([, id]) => id)
  expect(outline).toEqual(['section-1', 'b', 'c', 'section-3'])
})

describe.each(chapterNames)('%s', name => {
  const source = sourceOf('en', name)
  const tags = tagsIn(source).map(tag => ({ tag, ...attributesIn(tag) }) as Record<string, string>)
  const labs = new Map(tags.filter(({ tag }) => tag!.startsWith('<swarm-lab')).map(lab => [lab.id, lab]))
  const links = outlineOf(source).filter(line => line.startsWith('#'))
  const answers = tags.flatMap(tag => tag['data-moment'] ?? [])

  test.each(languages)('has the same outline in every language: %s', language => {
    const translated = sourceOf(language, name).replaceAll(`?lang=${language}&`, '?lang=en&')
    expect(outlineOf(translated)).toEqual(outlineOf(source))
  })

  test.each(languages)('has only valid activities, command buttons and predictions: %s', language => {
    expect(mistakesIn(sourceOf(language, name))).toEqual([])
  })

  test('saves each question and exercise under a key of its own', () => {
    const names = questionsIn(source).map(question => attributesIn(tagsIn(question)[0]!).name)
    const keys = tags.filter(tag => 'data-goal' in tag || 'data-earlier-key' in tag)
    for (const list of [names, keys.map(tag => tag['data-key'] ?? tag['data-earlier-key'])]) {
      expect(list).not.toContain(undefined)
      expect(list).toEqual([...new Set(list)])
    }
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

  describe.each(exercisesIn(source))('exercise $title', ({ title, challenge, link }) => {
    const { protocol = '', ...attributes } = labs.get('workshop')!

    test('is not reached by the untouched run', async () => {
      expect(statusAtEnd(challenge, await openFromAttributes(protocol, attributes))).toBe('open')
    })

    test('is solved by the changes that its solution describes', async () => {
      expect(statusAtEnd(challenge, await playSolution(title, link, protocol, attributes))).toBe('reached')
    })

    test('is not solved by the solution of another exercise', async () => {
      for (const other of exercisesIn(source).filter(other => other.title !== title))
        expect(statusAtEnd(challenge, await playSolution(other.title, other.link, protocol, attributes))).not.toBe(
          'reached',
        )
    })

    test('links to a run that shows the goal, but does not count', async () => {
      const { session } = await openFromTextLink(link, protocol, 'en')
      expect(session.run.header.mutant).toBeNull()
      expect(statusAtEnd(challenge, session, session.run.header.options)).toBe('reachedAnyway')
    })
  })

  test('has exercises', () => expect(exercisesIn(source)).not.toEqual([]))
})

describe.each(lessonNames)('%s', name => {
  test.each(languages)('has the same outline in every language, and links only to pages that exist: %s', language => {
    const translated = sourceOf(language, name)
    expect(outlineOf(translated.replaceAll(`?lang=${language}`, '?lang=en'))).toEqual(outlineOf(sourceOf('en', name)))
    const pages = [...chapterNames, ...lessonNames]
    for (const [, page] of translated.matchAll(/\]\(([\w-]+)\.md\)/g)) expect(pages).toContain(page)
  })
})

const planOf = (language: string, name: string) => parseLessonPlan(sourceOf(language, `lesson-${name}`))

const runsOnDevices = ({ subject }: PlanStep) => subject !== null && subject.type !== 'lab'

/** Everything but the words. */
const structureOf = ({ minutes, subject, question }: PlanStep) => ({
  minutes,
  question: question && { optionCount: question.options.length, answer: question.answer },
  subject:
    subject?.type === 'activity'
      ? {
          ...subject,
          settings: {
            ...subject.settings,
            ...('text' in subject.settings && { text: subject.settings.text !== '' }),
          },
        }
      : subject,
})

test('the position of an option does not give the answer away in a lesson', () => {
  const answers = playableLessons.flatMap(name => planOf('en', name).steps.flatMap(step => step.question?.answer ?? []))
  for (const position of [0, 1, 2]) {
    expect(answers.filter(answer => answer === position).length / answers.length).toBeGreaterThan(0.25)
  }
})

const lessonsWithGames = [
  'gossip',
  'kademlia',
  'shared-documents',
  'proof-of-work',
  'proof-of-stake',
  'byzantine-generals',
]

test.each(lessonsWithGames)('the lesson %s plays both games of a challenge', name => {
  const games = planOf('en', name).steps.flatMap(({ subject }) => (subject?.type === 'challenge' ? subject.game : []))
  expect(games).toEqual([1, 2])
})

test.each([...lessonsWithGames, 'raft'])('in the lesson %s, a student acts at least every three minutes', name => {
  let watchedMinutes = 0
  for (const { title, minutes, question, subject } of planOf('en', name).steps) {
    // In an activity, as few as one student may have something to do.
    const isActive = subject?.type === 'challenge' || subject?.type === 'devices'
    watchedMinutes = isActive || question !== null ? 0 : watchedMinutes + minutes
    expect(question === null ? watchedMinutes : minutes, title).toBeLessThanOrEqual(3)
  }
})

describe.each(playableLessons)('the playable lesson %s', name => {
  const plan = planOf('en', name)

  test('takes 25 to 45 minutes, asks a question and uses the students’ devices', () => {
    expect(plan.steps.map(({ minutes }) => minutes)).not.toContain(0)
    expect(durationOf(plan)).toBeGreaterThanOrEqual(25)
    expect(durationOf(plan)).toBeLessThanOrEqual(45)
    expect(plan.steps.some(({ question }) => question !== null)).toBe(true)
    expect(plan.steps.some(runsOnDevices)).toBe(true)
  })

  test.each(languages)('has the same steps and answers in every language: %s', language => {
    expect(planOf(language, name).steps.map(structureOf)).toEqual(plan.steps.map(structureOf))
  })

  test.each(languages)('has short tasks, and no links in its summary or steps: %s', language => {
    const { introduction, steps, source } = planOf(language, name)
    for (const { text } of steps.filter(runsOnDevices)) expect(text.length, text).toBeLessThanOrEqual(taskLengthMax)
    expect(introduction.split('\n\n')[0]).not.toContain('](')
    expect(source.slice(source.indexOf('\n## '))).not.toContain('](')
  })

  test('shows only moments that happen in their runs', async () => {
    for (const { title, subject } of plan.steps) {
      if (subject?.type !== 'lab') continue
      const session = await openFromAttributes(subject.protocol, subject.attributes)
      expect(session.goToKeyMoment(subject.moment!), title).toBe(true)
    }
  })

  test('runs only valid setups on devices', async () => {
    const labs = [...allLabs, ...(await Promise.all(classAssignments.map(classLabOf)))]
    for (const { subject } of plan.steps) {
      if (subject?.type !== 'devices') continue
      const { attributes, nodes } = subject
      const reader = new LabClusterConfigReader(findByName(labs, 'protocol', attributes.protocol))
      expect(() => reader.write({ ...attributes, nodes: nodes?.toString() ?? null })).not.toThrow()
    }
  })

  test('prints every step, with links to the classroom and to each lab’s moment', () => {
    const html = renderLessonPlan(name, plan, createTranslator('en'))
    expect(html).toContain(`classroom.html?lang=en&amp;lesson=${name}"`)
    expect(html).toContain(`–${durationOf(plan)}</td>`)
    for (const { title, subject } of plan.steps) {
      expect(html).toContain(escapeHtml(title))
      if (subject?.type === 'lab') expect(html).toContain(`moment=${subject.moment}"`)
    }
  })
})

async function classLabOf(assignment: string) {
  const { default: setup } = await liveSetupLoaders[assignment]!()
  return liveLabOf(setup, { run: () => expect.unreachable(), onFailure() {} })
}

function exercisesIn(source: string) {
  return (source.match(/<section class="exercise".+?<\/section>/gs) ?? []).map(exercise => ({
    title: /\*\*(.+?)\.?\*\*/.exec(exercise)![1]!,
    challenge: challengeWithoutLimits(
      JSON.parse(attributesIn(exercise)['data-goal']!),
      JSON.parse(attributesIn(exercise)['data-rules'] ?? '{}'),
    ),
    link: /<details>.+?\]\(#workshop\?([^)]+)/s.exec(exercise)![1]!,
  }))
}

function statusAtEnd(challenge: Challenge, session: LabSession, given = {}): string {
  session.playToEnd(() => false)
  return challengeProgress(challenge, session, given).status
}
