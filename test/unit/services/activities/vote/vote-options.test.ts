// The options of a vote, as typed or named by its question.

import { expect, it } from 'vitest'
import { voteOptions } from '../../../../../src/services/activities/vote/vote-options.ts'

it.each([
  ['Zoo or sea?', ['Zoo', 'Sea']],
  ['Pizza, pasta or salad?', ['Pizza', 'Pasta', 'Salad']],
  ['Pizza, pasta, or salad?', ['Pizza', 'Pasta', 'Salad']],
  ['¿Playa o montaña?', ['Playa', 'Montaña']],
  ['Praia ou museu?', ['Praia', 'Museu']],
  ['Do you want tea or coffee?', []],
  ['Do we go?', []],
  ['Zoo', []],
])('%s names %j', (question, options) => {
  expect(voteOptions('', question)).toEqual(options)
})

it('typed options replace those in the question', () => {
  expect(voteOptions('Zoo,Sea, Museum', 'Zoo or sea?')).toEqual(['Zoo', 'Sea', 'Museum'])
  expect(voteOptions('Zoo, Zoo,', 'Zoo?')).toEqual(['Zoo'])
})
