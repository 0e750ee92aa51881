// Which rosters a browser keeps.

import { afterEach, expect, it, vi } from 'vitest'
import { browserRosterStorage } from '../../../../src/network/roster/ownership.ts'
import firstFormat from './first-format.json' with { type: 'json' }

afterEach(() => void vi.unstubAllGlobals())

it.each([
  ['has space', Infinity],
  ['is nearly full', 10_000],
])('forgets only rosters without removals when storage %s', (_, quota) => {
  const { beforeRemoval, afterRemoval } = firstFormat
  const others = Array.from({ length: 2000 }, (_, index) => [`other${index}`, beforeRemoval.room])
  const items = new Map([['tabswarm rosters', JSON.stringify([...Object.entries(afterRemoval), ...others])]])
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, value: string) {
      if (value.length > quota) throw new DOMException('Storage is full', 'QuotaExceededError')
      items.set(key, value)
    },
  })
  browserRosterStorage('latest').save(beforeRemoval.room)
  const isKept = (key: string) => browserRosterStorage(key).load() !== null
  expect(['room', 'room owner', 'other0', 'latest'].filter(isKept)).toEqual(['room', 'room owner', 'latest'])
  expect(isKept('other1999')).toBe(quota === Infinity)
})
