// Guarantee: a link is only data. A crafted class link puts no text on the projector, does not demote the instructor to
// a student, and does not start an unbounded simulation.

import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { initialClass } from '../../../src/elements/classroom/initial-class.ts'
import { classLink, typedAddress } from '../../../src/elements/classroom/join-link.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { serializeShareLink, shareLinkPositionMax } from '../../../src/lab/interactive/share-link.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { ownerKey, shortIdOf } from '../../../src/network/room/roster/owner-key.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import { type ClassLab, followSimulatedRun } from '../../../src/services/classroom/shown-run.ts'
import { forgetPageLink, pageLinkFor } from '../../../src/services/page/page-link.ts'
import { PageRoom } from '../../../src/services/page/page-room.ts'

afterEach(() => vi.unstubAllGlobals())

function visit(rest: string): void {
  const href = `https://school.example/${rest}`
  vi.stubGlobal('document', { baseURI: href, querySelector: () => null, querySelectorAll: () => [] })
  vi.stubGlobal('location', new URL(href))
  forgetPageLink()
}

async function openClass(): Promise<PageRoom> {
  const settings = { room: 'class', owner: 'CODE', password: '', relays: null, publicServers: null, joinOptions: {} }
  const opened = await PageRoom.open({ ...settings, purpose: 'class', ignoresLink: true })
  onTestFinished(() => opened.close())
  return opened
}

it.each(['?meet=or-open-evil.example', '?meet=anywhere', '#open-evil.example', '#room=class&owner=CODE&site=evil'])(
  '%s is not passed on to the class',
  async rest => {
    visit(rest)
    const pageRoom = await openClass()
    expect(typedAddress(pageRoom)).toBe('school.example/')
    expect(classLink(pageRoom)).toBe('https://school.example/#room=class&owner=CODE')
  },
)

it('a link carries only a supported language code, so it fits in a QR code', async () => {
  visit(`?lang=es-${'x'.repeat(5000)}`)
  expect(classLink(await openClass())).toBe('https://school.example/?lang=es#room=class&owner=CODE')
})

it("a link with the instructor's own class code but another key leaves the instructor in charge", () => {
  const { id: keyHash, recoveryCode } = ownerKey()
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => (key === 'tabswarm recovery code' ? recoveryCode : null),
  })
  visit(`#room=class&owner=${shortIdOf(keyHash).padEnd(keyHash.length, '0')}`)
  expect(initialClass('', false)).toEqual({ keyHash, recoveryCode })
})

it.each(['room', 'documents', 'swarm', 'lab raft'] as const)(
  'a link cannot lead a %s into the room of a class',
  purpose => {
    visit('#room=class&owner=ABCDEFGH&lab=raft')
    expect(pageLinkFor(purpose)).toBeNull()
  },
)

it("a lesson's link cannot advance an open run beyond the step limit", async () => {
  const run = new SimulatedRun({ lab: ping, seed: 1 })
  const lab = { session: new LabSession(run) } as ClassLab
  const link = serializeShareLink(run, shareLinkPositionMax + 1)
  const shown = { type: 'simulated', link, beside: null, isPlaying: false, isAtEnd: false } as const
  await expect(followSimulatedRun(lab, shown, false)).rejects.toThrow('link.step: expected a whole number')
})
