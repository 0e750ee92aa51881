// Goal: who writes the link that a lecturer opens puts no text on the projector. Method: a stub of the page's address.

import { afterEach, expect, it, vi } from 'vitest'
import { classLink, typedAddress } from '../../src/elements/classroom/join-link.ts'

afterEach(() => vi.unstubAllGlobals())

function visit(query: string): void {
  vi.stubGlobal('document', { querySelector: () => null })
  vi.stubGlobal('location', { href: `https://school.example/?${query}` })
}

it.each(['meet=or-open-evil.example', 'meet=no&meet=anywhere'])('%s is not passed on to the class', query => {
  visit(query)
  expect(typedAddress()).toBe('school.example/')
  expect(classLink('CODE')).toBe('https://school.example/?class=CODE')
})

it('a link has only a supported language, and so fits in a QR code', () => {
  visit(`lang=es-${'x'.repeat(5000)}&meet=anywhere`)
  expect(typedAddress()).toBe('school.example/?meet=anywhere')
  expect(classLink('CODE')).toBe('https://school.example/?meet=anywhere&lang=es&class=CODE')
})
