// Guarantee: a link is only data. A crafted class link puts no text on the projector, does not demote the instructor to
// a student, and does not start an unbounded simulation.

import { afterEach, expect, it, vi } from 'vitest'
import { initialClass } from '../../../src/elements/classroom/initial-class.ts'
import { classLink, typedAddress } from '../../../src/elements/classroom/join-link.ts'
import { joinRoomOfElement } from '../../../src/elements/room/room-from-attributes.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { serializeShareLink, shareLinkPositionMax } from '../../../src/lab/interactive/share-link.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { ownerKey, shortIdOf } from '../../../src/network/roster/owner-key.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import { type ClassLab, followSimulatedRun } from '../../../src/services/classroom/shown-run.ts'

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

it('a link carries only a supported language code, so it fits in a QR code', () => {
  visit(`lang=es-${'x'.repeat(5000)}&meet=anywhere`)
  expect(typedAddress()).toBe('school.example/?meet=anywhere')
  expect(classLink('CODE')).toBe('https://school.example/?meet=anywhere&lang=es&class=CODE')
})

it("a link with the instructor's own class code but another key leaves the instructor in charge", () => {
  const { id: keyHash, recoveryCode } = ownerKey()
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => (key === 'tabswarm recovery code' ? recoveryCode : null),
  })
  visit(`class=${shortIdOf(keyHash).padEnd(keyHash.length, '0')}`)
  expect(initialClass('')).toEqual({ keyHash, recoveryCode })
})

it('a link to another page cannot name the room of a class', async () => {
  const attributes = { room: 'class', roomOwner: 'ABCDEFGH', name: '', password: '', relays: null, meet: '' }
  const { roomOwner: _, ...linked } = attributes
  const [ofClass, ofLink] = [await joinRoomOfElement(attributes), await joinRoomOfElement(linked)]
  await Promise.all([ofClass.leave(), ofLink.leave()])
  expect(ofLink.id).not.toBe(ofClass.id)
})

it("a lesson's link cannot advance an open run beyond the step limit", async () => {
  const run = new SimulatedRun({ lab: ping, seed: 1 })
  const lab = { session: new LabSession(run) } as ClassLab
  const link = serializeShareLink(run, shareLinkPositionMax + 1)
  const shown = { type: 'simulated', link, beside: null, isPlaying: false, isAtEnd: false } as const
  await expect(followSimulatedRun(lab, shown, false)).rejects.toThrow('link.step: expected a whole number')
})
