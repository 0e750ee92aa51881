// A reader can clear the data of a site while its pages are saving.

import { expect, it } from 'vitest'
import { cdp } from 'vitest/browser'
import { writers } from './frozen-writer.ts'

/** So many that most of them are still waiting when the data is cleared. */
const saveCount = 2000

it('pending saves fail when the site data is cleared', async () => {
  const savers = await Promise.all(Object.values(writers).map(open => open()))
  for (const save of savers) await save() // by then, the transactions that opened the stores have ended
  const outcomes = savers.map(save => Promise.allSettled(Array.from({ length: saveCount }, () => save())))
  await cdp().send('Storage.clearDataForOrigin', { origin: location.origin, storageTypes: 'indexeddb' })
  for (const outcome of await Promise.all(outcomes)) expect(outcome.at(-1)!.status).toBe('rejected')
})
