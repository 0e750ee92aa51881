// The user's name and color, and those of the browser's other peers.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { colorCount, generatedProfile, profileIn, rename } from '../../../../src/services/page/person.ts'

const animals = ['Elk', 'Fox', 'Owl']
const [firstTab, secondTab] = [{ tabIndex: 0 }, { tabIndex: 1 }]

function stubStorage(area: 'localStorage' | 'sessionStorage'): void {
  const stored = new Map<string, string>()
  vi.stubGlobal(area, { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) })
}
const openAnotherTab = () => stubStorage('sessionStorage')

beforeEach(() => {
  stubStorage('localStorage')
  openAnotherTab()
})
afterEach(() => void vi.unstubAllGlobals())

it('keeps a name that an earlier release saved', () => {
  localStorage.setItem('tabswarm name', 'Ann')
  expect(profileIn(firstTab, animals).name).toBe('Ann')
})

it('generates a profile once, and keeps it in another language', () => {
  const profile = profileIn(firstTab, animals)
  openAnotherTab()
  expect(profileIn(firstTab, ['Alce', 'Zorro'])).toEqual(profile)
})

it('shows a generated name that an earlier release saved as one word', () => {
  localStorage.setItem('tabswarm person', JSON.stringify({ name: 'Fox 40', number: 40 }))
  expect(profileIn(firstTab, animals).name).toBe('Fox40')
  expect([1, 2, 3].map(index => generatedProfile(index, animals).name)).toEqual(['Elk40', 'Owl40', 'Elk41'])
})

it('renames the person in every tab, and keeps their color', () => {
  const { color } = profileIn(firstTab, animals)
  rename(firstTab, 'Ann')
  openAnotherTab()
  expect(profileIn(firstTab, animals)).toEqual({ name: 'Ann', color })
})

it('renames only the tab if it is an additional one', () => {
  rename(firstTab, 'Ann')
  openAnotherTab()
  rename(secondTab, 'Bob')
  expect(profileIn(secondTab, animals).name).toBe('Bob')
  openAnotherTab()
  expect(profileIn(firstTab, animals).name).toBe('Ann')
})

it.each([true, false])(
  'gives further peers distinct names, and distinct colors while they last (short: %s)',
  isShort => {
    const further = Array.from({ length: 20 }, (_, index) => generatedProfile(index + 1, animals, { isShort }))
    const profiles = [profileIn(firstTab, animals), ...further]
    expect(new Set(profiles.map(({ name }) => name)).size).toBe(profiles.length)
    expect(new Set(profiles.slice(0, colorCount).map(({ color }) => color)).size).toBe(colorCount)
  },
)
