// Lazy loading: a module is loaded once, and a failed load can be repeated.

import { expect, test } from 'vitest'
import { Lazy } from '../../../../src/elements/shared/lazy-loading.ts'

test('concurrent and later calls share one load', async () => {
  let loads = 0
  const part = new Lazy(async () => ++loads)
  expect(part.value).toBeNull()
  expect(await Promise.all([part.load(), part.load()])).toEqual([1, 1])
  expect(await part.load()).toBe(1)
  expect(part.value).toBe(1)
})

test('a failed load is retried by the next call', async () => {
  let isOnline = false
  const part = new Lazy(async () => {
    if (!isOnline) throw new Error('offline')
    return 'here'
  })
  await expect(Promise.all([part.load(), part.load()])).rejects.toThrow('offline')
  expect(part.value).toBeNull()
  isOnline = true
  expect(await part.load()).toBe('here')
  expect(part.value).toBe('here')
})
