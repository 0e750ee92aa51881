// Checks how a lesson's source becomes steps, and that every error tells the author where to look.

import { describe, expect, test } from 'vitest'
import { createTranslator } from '../../../../src/locales/translator.ts'
import {
  optionBytesMax,
  optionsMax,
  questionBytesMax,
  stepTextBytesMax,
} from '../../../../src/services/classroom/lesson.ts'
import {
  durationOf,
  LessonPlanError,
  parseLessonPlan,
  planBytesMax,
  stepSourceOf,
} from '../../../../src/services/classroom/lesson-plan.ts'

const settings = (...lines: readonly string[]) => ['```step', ...lines, '```'].join('\n')
const lessonOf = (...bodies: readonly string[]) => `# Lesson\n${bodies.map(body => `## Title\n${body}\n`).join('')}`
const stepOf = (body: string) => parseLessonPlan(lessonOf(body)).steps[0]!
const subjectsOf = (...steps: readonly string[][]) =>
  parseLessonPlan(lessonOf(...steps.map(lines => settings(...lines)))).steps.map(({ subject }) => subject)

/** What the author reads, or null if the source is valid. */
function problemOf(source: string): string | null {
  try {
    parseLessonPlan(source)
    return null
  } catch (error) {
    if (!(error instanceof LessonPlanError)) throw error
    return createTranslator('en')(error.text)
  }
}

describe('a step', () => {
  test.each(['\n', '\r\n'])('separates text, notes, options and the explanation, with the line ending %j', ending => {
    const source = `# Gossip\n\nSummary.\n\n## How many?\n${settings('minutes: 3')}\nGuess.\n\n> First.\n\n- [ ] 1\n- [x] 2\n\nIt doubles.\n\n> Second.`
    expect(parseLessonPlan(source.replaceAll('\n', ending))).toMatchObject({
      title: 'Gossip',
      introduction: 'Summary.',
      steps: [
        {
          title: 'How many?',
          minutes: 3,
          text: 'Guess.',
          notes: 'First.\n\nSecond.',
          subject: null,
          question: { options: ['1', '2'], answer: 1, explanation: 'It doubles.' },
        },
      ],
    })
  })

  test('is an opinion poll if no option is marked', () => {
    expect(stepOf('- [ ] Tabs\n- [ ] Spaces').question?.answer).toBeNull()
  })

  test('keeps headings, quotes and options inside a code block as text', () => {
    const code = '```sh\n## comment\n> prompt\n- [ ] item\n```'
    expect(parseLessonPlan(lessonOf(code)).steps).toMatchObject([{ text: code, notes: '', question: null }])
  })

  test('adds its minutes to the duration, if it has any', () => {
    expect(durationOf(parseLessonPlan(lessonOf(settings('minutes: 3'), '', settings('minutes: 4'))))).toBe(7)
  })
})

describe('a run', () => {
  test('continues with its setup, while a fault lasts for one step', () => {
    const setup = { attributes: { protocol: 'raft', scenario: 'calm', isPlayed: true }, groupSize: 5, firstStep: 1 }
    expect(
      subjectsOf(
        [],
        ['devices: raft', 'scenario: calm', 'groups: 5', 'play: yes'],
        ['devices: raft', 'fault: crash-leader'],
        ['devices: raft', 'groups: 5'],
      ),
    ).toMatchObject([null, { ...setup, fault: null }, { ...setup, fault: 'crash-leader' }, { ...setup, fault: null }])
  })

  test('continues when the fanout or pace changes', () => {
    expect(subjectsOf(['activity: gossip', 'fanout: 1'], ['activity: gossip', 'pace: 4'])[1]).toMatchObject({
      settings: { fanout: 1, pace: '4' },
      firstStep: 0,
    })
  })

  test('restarts when the setup changes, and inherits the rest', () => {
    expect(subjectsOf(['devices: raft', 'groups: 5'], ['devices: raft', 'scenario: calm'])[1]).toMatchObject({
      groupSize: 5,
      firstStep: 1,
    })
    expect(subjectsOf(['activity: document', 'text: Hi'], ['activity: document', 'groups: 2'])[1]).toMatchObject({
      settings: { text: 'Hi', groups: 2 },
      firstStep: 1,
    })
  })

  test('restarts with the defaults on request, or after another subject', () => {
    const first = ['activity: gossip', 'fanout: 1']
    const restarted = { settings: { fanout: 3 }, firstStep: 2 }
    expect(subjectsOf(first, first, ['activity: gossip', 'restart: yes'])[2]).toMatchObject(restarted)
    expect(subjectsOf(first, ['activity: dht'], ['activity: gossip'])[2]).toMatchObject(restarted)
    expect(subjectsOf(first, [], ['activity: gossip'])[2]).toMatchObject(restarted)
  })
})

describe('an error', () => {
  test.each([
    ['an open block', '```step\nminutes: 1', 'does not end'],
    ['a line that is no setting', settings('minutes 1'), 'minutes 1'],
    ['a repeated setting', settings('minutes: 1', 'minutes: 2'), 'each setting once'],
    ['an unknown setting', settings('color: red'), 'no setting “color”'],
    ['another activity’s setting', settings('activity: dht', 'fanout: 2'), 'no setting “fanout”'],
    ['two subjects', settings('lab: raft', 'devices: raft'), 'no setting “devices”'],
    ['an unknown word', settings('activity: chess'), 'gossip, dht'],
    ['a fraction', settings('minutes: 1.5'), 'whole number'],
    ['equal choices', settings('activity: vote', 'choices: A, A'), 'different values'],
    ['three choices', settings('activity: vote', 'choices: A, B, A'), 'different values'],
    ['an empty option', '- [ ] A\n- [ ]', 'options'],
    ['two right options', '- [x] A\n- [X] B', 'only one option'],
  ])('names the step with %s', (_, body, expected) => {
    const problem = problemOf(`${lessonOf('Fine.')}## Faulty\n${body}`)
    expect(problem).toMatch(/^Step 3, “Faulty”: /)
    expect(problem).toContain(expected)
  })

  test('asks for a missing title', () => {
    expect(problemOf('## Step')).toContain('starts with a short title')
    expect(problemOf('# Lesson\n##')).toMatch(/^Step 2.+short title/)
  })
})

describe('a limit', () => {
  const letters = (count: number) => 'a'.repeat(count)
  const optionsOf = (count: number) => lessonOf('- [ ] A\n'.repeat(count))
  const stepsOf = (count: number) => lessonOf(...Array<string>(count).fill(''))
  const withSettings = (...lines: readonly string[]) => lessonOf(settings(...lines))
  const ranges: readonly [name: string, min: number | null, max: number, sourceOf: (value: number) => string][] = [
    ['the file', null, planBytesMax, size => lessonOf('').padEnd(size)],
    ['steps', 1, 50, stepsOf],
    ['the lesson’s title', 1, questionBytesMax, size => `# ${letters(size)}\n## Step`],
    ['a step’s title', 1, questionBytesMax, size => `# Lesson\n## ${letters(size)}`],
    // A blank line separates the text from the explanation.
    ['a step’s text', null, stepTextBytesMax - 2, size => lessonOf(letters(size))],
    ['options', 2, optionsMax, optionsOf],
    ['an option', 1, optionBytesMax, size => lessonOf(`- [ ] A\n- [ ] ${letters(size)}`)],
    ['a starter text', 1, 200, size => withSettings('activity: document', `text: ${letters(size)}`)],
    ['minutes', 0, 180, count => withSettings(`minutes: ${count}`)],
    ['a lab’s groups', 3, 7, size => withSettings('devices: raft', `groups: ${size}`)],
    ['an activity’s groups', 2, 7, size => withSettings('activity: document', `groups: ${size}`)],
    ['the fanout', 1, 6, count => withSettings('activity: gossip', `fanout: ${count}`)],
    ['traitors', 0, 3, count => withSettings('activity: vote', `traitors: ${count}`)],
  ]

  test.each(ranges)('on %s is inclusive', (_, min, max, sourceOf) => {
    for (const value of [min ?? max, max]) expect(problemOf(sourceOf(value))).toBeNull()
    for (const value of min === null ? [max + 1] : [min - 1, max + 1]) expect(problemOf(sourceOf(value))).not.toBeNull()
  })

  test('counts bytes instead of characters', () => {
    expect(problemOf(lessonOf(`- [ ] A\n- [ ] ${'é'.repeat(optionBytesMax / 2 + 1)}`))).toContain('Shorten this option')
  })
})

describe('a lesson that was written for the vote activity', () => {
  const vote = ['activity: vote', 'groups: 5', 'question: Which?', 'choices: A, B', 'fault: crash']
  const challenge = { type: 'challenge', kind: 'vote', game: 1, texts: ['Which?', 'A', 'B'] }

  test('plays the challenge where a vote started, and nothing where it continued', () => {
    const continuing = [
      ['activity: vote', 'end-voting: yes'],
      ['activity: vote', 'groups: 5', 'reveal: yes'],
    ]
    expect(subjectsOf(vote, ...continuing, ['activity: vote', 'traitors: 2'])).toEqual([
      challenge,
      null,
      null,
      { ...challenge, game: 2 },
    ])
  })

  test('starts afresh after a restart or another step', () => {
    const fresh = { ...challenge, texts: [''] }
    expect(subjectsOf(vote, ['activity: vote', 'restart: yes'], [], ['activity: vote'])).toEqual([
      challenge,
      fresh,
      null,
      fresh,
    ])
  })

  test('keeps the text and the question of a step that continued a vote', () => {
    const source = lessonOf(
      settings(...vote),
      `${settings('activity: vote', 'reveal: yes')}\nWho lied?\n- [ ] A\n- [x] B`,
    )
    expect(parseLessonPlan(source).steps[1]).toMatchObject({ text: 'Who lied?', question: { answer: 1 } })
  })
})

describe('the source of a step', () => {
  test.each([
    [[]],
    [['lab: raft', 'scenario: calm', 'seed: 7', 'nodes: 3', 'options: {"a": 1}', 'moment: first', 'beside: paxos']],
    [['lab: raft', 'mutant: careless', 'state: protocol=raft&at=12']],
    [['devices: raft', 'scenario: calm', 'groups: 5', 'play: yes', 'fault: crash-leader']],
    [['devices: gossip', 'nodes: 30']],
    [['activity: gossip', 'fanout: 2', 'pace: 0', 'fault: crash']],
    [['activity: dht']],
    [['activity: document', 'groups: 3', 'text: Plan: a party']],
  ])('parses back to its subject and options: %j', lines => {
    const { subject } = stepOf(settings(...lines))
    const { steps } = parseLessonPlan(`# Lesson\n${stepSourceOf('Why?', subject, ['A', 'B'])}`)
    expect(steps).toMatchObject([{ title: 'Why?', question: { options: ['A', 'B'] } }])
    expect(steps[0]!.subject).toEqual(subject)
  })
})
