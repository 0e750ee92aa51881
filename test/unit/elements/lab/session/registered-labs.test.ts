// A lab that the page registers can be used by name wherever a built-in lab can.

import { expect, test } from 'vitest'
import { openFromAttributes } from '../../../../../src/elements/lab/session/open-from-attributes.ts'
import { openFromShareLink } from '../../../../../src/elements/lab/session/open-from-share-link-or-trace.ts'
import { registerLab } from '../../../../../src/lab/registered-labs.ts'
import ping from '../../../../../src/protocols/ping/lab.ts'

const own = { ...ping, name: 'own-ping', title: 'Our own' }

test('a custom lab is unknown until it is registered', async () => {
  await expect(openFromAttributes('own-ping', {})).rejects.toThrow('protocol: expected one of')
  registerLab(own)
  expect((await openFromAttributes('own-ping', {})).lab).toBe(own)
  expect((await openFromAttributes('own-ping', { seed: '7', mutant: 'takesOldAnswers' })).lab).toBe(own)
})

test('a registered lab can be opened by link', async () => {
  registerLab(own)
  const { session } = await openFromShareLink('v=1&protocol=own-ping&seed=7&step=3')
  expect(session.lab).toBe(own)
})

test('registering the same name again replaces the lab', async () => {
  registerLab(own)
  registerLab({ ...own, title: 'Newer' })
  expect((await openFromAttributes('own-ping', {})).lab.title).toBe('Newer')
})
