// The elements must be importable during server-side rendering, where there is no DOM.

import { expect, test } from 'vitest'

test('importing the elements on a server has no effect', async () => {
  expect(globalThis).not.toHaveProperty('document')
  expect(Object.keys(await import('../../../src/elements/autoloader.ts')).sort()).toEqual([
    'configureRooms',
    'loadElement',
    'registerLab',
  ])
})
