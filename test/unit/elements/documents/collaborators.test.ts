// Collaborators from awareness states: whatever a peer sends, it yields a short name and a colour from our list.

import { expect, onTestFinished, test } from 'vitest'
import { Awareness } from 'y-protocols/awareness'
import { Doc } from 'yjs'
import {
  Collaborators,
  collaboratorsMax,
  displayNameLengthMax,
  displayNameOf,
  initialsOf,
  sanitizeDisplayName,
} from '../../../../src/elements/documents/collaborators.ts'
import { personColors } from '../../../../src/elements/shared/person-colors.ts'
import type { DocumentAuthor } from '../../../../src/services/documents/public-types.ts'

function present(
  states: Readonly<Record<number, object>>,
  mayWrite = (_client: number) => true,
  list: readonly DocumentAuthor[] = [],
): Collaborators {
  const awareness = new Awareness(new Doc())
  for (const [client, state] of Object.entries(states)) awareness.states.set(Number(client), state)
  const authors = { list, of: () => null, identify() {} }
  const people = new Collaborators({ awareness, authors, isReachable: () => true, mayWrite }, () => {})
  onTestFinished(() => awareness.destroy())
  return people
}

test('lists the user first and the rest by client ID, with distinct colors until they run out', () => {
  const { list } = present({ 9: { user: { name: 'Bob' } }, 1: { user: { name: 'Ann' } } })
  expect(list.map(({ name, isSelf }) => [name, isSelf])).toEqual([
    ['', true],
    ['Ann', false],
    ['Bob', false],
  ])
  expect(new Set(list.map(({ colorIndex }) => colorIndex)).size).toBe(3)
})

test('a collaborator has the color that they published, unless it is taken or not in the palette', () => {
  const withColor = (color: string) => ({ user: { color } })
  const people = present({
    1: withColor(personColors[5]!.light),
    2: withColor(personColors[5]!.light),
    3: withColor('url(x)'),
  })
  people.publishProfile({ name: 'Ann', color: 0 })
  expect(people.list.map(({ colorIndex }) => colorIndex)).toEqual([0, 5, 6, 3])
})

test('authors who prefer the same color get different ones, which their cursors have too', () => {
  const authors = ['ann', 'bob'].map(id => ({ id, name: id, color: 3 }))
  const people = present({ 1: { user: { id: 'bob' } } }, undefined, authors)
  people.publishProfile({ id: 'cleo', name: 'Cleo', color: 3 })
  expect([...people.authors.values()].map(({ colorIndex }) => colorIndex)).toEqual([3, 4])
  expect(people.list.map(({ colorIndex }) => colorIndex)).toEqual([5, 4])
})

test('a person with several tabs is listed once, by a tab that shows the document', () => {
  const people = present({
    1: { user: { id: 'bob' }, isAway: true },
    2: { user: { id: 'bob' } },
    3: { user: { id: 'ann' } },
  })
  people.publishProfile({ id: 'ann', name: 'Ann', color: 0 })
  expect(people.people.map(({ isSelf, clientId }) => (isSelf ? 'self' : clientId))).toEqual(['self', 2])
})

test.each([
  ['no user field', {}],
  ['null', { user: null }],
  ['a user that is a string', { user: 'Eve' }],
  ['a name that is an object', { user: { name: { toString: 1 } } }],
])('%s: the collaborator is shown as a numbered guest', (_, state) => {
  const { list } = present({ 12345: state })
  expect(displayNameOf(list[1]!, 'Guest')).toBe('Guest 345')
})

test('a name is one short line without text direction marks', () => {
  expect(sanitizeDisplayName('  Ann\n\u202eLee\u0000 ')).toBe('AnnLee')
  expect([...sanitizeDisplayName('👩‍🏫'.repeat(100))].length).toBeLessThanOrEqual(displayNameLengthMax)
})

test('collaborators beyond the limit are ignored', () => {
  const crowd = Object.fromEntries(Array.from({ length: 2 * collaboratorsMax }, (_, index) => [index + 1, {}]))
  expect(present(crowd).list).toHaveLength(collaboratorsMax)
})

test('initials come from the first and the last word', () => {
  expect(['Ann', 'ann lee', 'María José Díaz', '  ', '👩 x'].map(initialsOf)).toEqual(['A', 'AL', 'MD', '?', '👩X'])
  expect(initialsOf('Owl 42')).toBe('O')
})

test('readers with low client ids do not displace a writer, whose permission may be proven later', () => {
  const readers = Object.fromEntries(Array.from({ length: collaboratorsMax }, (_, index) => [index + 1, {}]))
  const writers = new Set<number>()
  const collaborators = present({ ...readers, 5000: { user: { name: 'Ann' } } }, client => writers.has(client))
  const placeOfAnn = () => collaborators.list.findIndex(({ name }) => name === 'Ann')
  expect(placeOfAnn()).toBe(-1)
  writers.add(5000)
  expect(placeOfAnn()).toBe(1)
})
