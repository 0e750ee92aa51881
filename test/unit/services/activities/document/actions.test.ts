// Steers the document activity as a page's author does.

// @module-tag ci

import { expect, it } from 'vitest'
import { documentActivity } from '../../../../../src/services/activities/document/definition.ts'
import { DocumentTour } from '../../../../../src/services/activities/document/tour.ts'
import { act, expectCaption, follow, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(documentActivity, DocumentTour)

function openFigure(text = 'Bring red apples'): DocumentTour {
  const tour = openPage({ text })
  tour.session.isFigure = true
  return tour
}

const textsOf = ({ session }: DocumentTour) => [...session.models.values()].map(({ text }) => text)

function sidesOf({ session }: DocumentTour): string[] {
  const history = session.snapshot?.picture.history
  if (history?.phase !== 'merged') return []
  return [history.trunk!, ...history.branches].map(({ version }) => version.runs.map(({ text }) => text).join(''))
}

it.for([
  ['insert', { text: 'now' }, 'a bored red fox. now'],
  ['insert', { text: 'old', after: 'red' }, 'a bored red old fox.'],
  ['insert', { text: ', old', after: 'bored' }, 'a bored, old red fox.'],
  ['insert', { text: 'old', before: 'red fox' }, 'a bored old red fox.'],
  ['insert', { text: 'See', before: 'a' }, 'See a bored red fox.'],
  ['delete', { text: 'red' }, 'a bored fox.'],
  ['delete', { text: 'a bored' }, 'red fox.'],
  ['delete', { text: '.' }, 'a bored red fox'],
  ['replace', { text: 'fox', with: 'hen' }, 'a bored red hen.'],
  ['replace', { text: 'a', with: 'the' }, 'the bored red fox.'],
] as const)('performs %s %o on the starter text, and delivers it', async ([action, parameters, text]) => {
  const tour = openFigure('a bored red fox.')
  expect(await act(tour, action, { ...parameters, peer: 'Owl' })).toEqual({ peer: 'Owl', text })
  expect(textsOf(tour)).toEqual([text, text, text, text])
})

it.for([
  ['delete', { text: 'apple' }, 'Elk’s replica does not contain “apple”.'],
  ['insert', { text: 'big', after: 'pears', peer: '2' }, 'Fox’s replica does not contain “pears”.'],
  ['insert', { text: 'big', after: 'red', before: 'apples' }, 'but not both'],
  ['insert', { text: ' ' }, '“text” must not be empty.'],
  ['replace', { text: 'red', with: '' }, '“with” must not be empty.'],
] as const)('rejects %s %o', async ([action, parameters, message]) => {
  await expect(act(openFigure(), action, parameters)).rejects.toThrow(message)
})

it('merges the edits of both sides, and then an insert next to a deleted word', async () => {
  const tour = openFigure()
  const { captions, events } = follow(tour)
  await act(tour, 'partition', { peers: 'Owl, Yak' })
  await expectCaption(tour, 'A partition cuts off Owl and Yak')
  await act(tour, 'insert', { text: 'six', after: 'Bring', peer: 'Elk' })
  await expectCaption(tour, 'cannot cross the partition')
  await act(tour, 'insert', { text: 'today', peer: 'Owl' })
  await expectCaption(tour, 'they are concurrent')
  expect(await act(tour, 'read', { peer: 'separated' })).toEqual({ peer: 'Owl', text: 'Bring red apples today' })
  await act(tour, 'heal')
  expect(new Set(textsOf(tour))).toEqual(new Set(['Bring six red apples today']))
  await expectCaption(tour, 'An edit refers to item IDs')
  expect(sidesOf(tour)).toEqual(['Bring six red apples', 'Bring red apples today'])

  await act(tour, 'partition', { peers: 'Owl, Yak' })
  await act(tour, 'delete', { text: 'red', peer: 'Fox' })
  await act(tour, 'insert', { text: 'ripe', after: 'red', peer: 'Yak' })
  await act(tour, 'heal')
  await expectCaption(tour, 'an insert next to it still finds its place')
  expect(sidesOf(tour)).toEqual(['Bring six apples today', 'Bring six red ripe apples today'])
  expect(events).toEqual([
    ['merge', { peers: ['Owl', 'Yak'], text: 'Bring six red apples today' }],
    ['merge', { peers: ['Owl', 'Yak'], text: 'Bring six ripe apples today' }],
  ])
  expect(captions.filter(caption => /\byou|editor|\btab\b|offline/i.test(caption))).toEqual([])
})

it('keeps both replacements of one word, and reports all of a long text', async () => {
  const rest = ' apples'.repeat(20)
  const tour = openFigure(`Bring red${rest}`)
  const { events } = follow(tour)
  await act(tour, 'disconnect', { peer: 'Yak' })
  await act(tour, 'replace', { text: 'red', with: 'green' })
  await act(tour, 'replace', { text: 'red', with: 'sweet', peer: 'Yak' })
  await act(tour, 'reconnect', { peer: 'separated' })
  await expectCaption(tour, 'Both sides replaced the same text.')
  expect([`Bring green sweet${rest}`, `Bring sweet green${rest}`]).toContain(events[0]![1].text)
})

it('lets a crashed peer catch up when it restarts', async () => {
  const tour = openFigure()
  await act(tour, 'crash', { peer: 'Elk' })
  await expectCaption(tour, 'Elk has crashed.')
  expect(await act(tour, 'delete', { text: 'red' })).toEqual({ peer: 'Fox', text: 'Bring apples' })
  await act(tour, 'restart', { peer: 'Elk' })
  expect(await act(tour, 'read', { peer: 'Elk' })).toEqual({ peer: 'Elk', text: 'Bring apples' })
})

it.for([
  ['delay', { ms: 3000 }],
  ['drop', { percent: 100 }],
  ['cut', { from: 'Elk', to: 'Fox' }],
] as const)('does not hold up an edit after %s', async ([fault, parameters]) => {
  const tour = openFigure()
  await act(tour, fault, parameters)
  await act(tour, 'delete', { text: 'red', peer: 'Elk' })
  await act(tour, 'insert', { text: 'today', peer: 'Fox' })
  if (fault !== 'cut') expect(textsOf(tour).slice(0, 2)).toEqual(['Bring apples', 'Bring red apples today'])
  await act(tour, 'heal')
  await until(() => textsOf(tour).every(text => text === 'Bring apples today'))
})

it('keeps two starter texts in one swarm apart', async () => {
  const first = openFigure()
  const settings = { ...first.session.settings, text: 'Another text' }
  const second = new DocumentTour(first.swarm, { settings, t: first.session.t })
  await act(first, 'delete', { text: 'red' })
  expect(await act(second, 'insert', { text: 'here' })).toMatchObject({ text: 'Another text here' })
  expect(new Set(textsOf(first))).toEqual(new Set(['Bring apples']))
  second.close()
})
