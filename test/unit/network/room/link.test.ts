// Room links: creating them in Node and in a page, and refusing those that cannot work.

// @module-tag ci

import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { joinRoom } from '../../../../src/network/join-room.ts'
import { joinOptionsOfLink, parseRoomLink, roomLink } from '../../../../src/network/room/link.ts'
import { ownerKey } from '../../../../src/network/roster/owner-key.ts'

afterEach(() => void vi.unstubAllGlobals())

const address = { room: 'team & co #1', site: '', relays: ['wss://relay.example/relay'], hasPassword: false }
const reasonOf = (reason: string) => expect.objectContaining({ name: 'RoomLinkError', reason })

function stubPage(url: string, sharedAddress?: string): void {
  vi.stubGlobal('location', new URL(url))
  vi.stubGlobal('document', { querySelector: () => ({ getAttribute: () => sharedAddress }) })
}

it("a link leads to the same room, and never contains the owner's secret", async () => {
  const key = ownerKey()
  const room = await joinRoom({ room: 'team', site: 'notes', owner: key, password: 'p&ss', storage: 'memory' })
  onTestFinished(() => room.leave())
  const link = roomLink({ address: { ...room.address!, relays: address.relays } }, { includePassword: true })
  expect(link).not.toContain(key.recoveryCode)
  const guest = await joinRoom({ link, relays: [], storage: 'memory' })
  onTestFinished(() => guest.leave())
  expect([guest.id, guest.roster?.isOwner]).toEqual([room.id, false])
})

it('leaves out the password by default, and then joining asks for it', () => {
  const link = roomLink({ address: { ...address, password: 'secret', hasPassword: true } })
  expect(link).not.toContain('secret')
  expect(parseRoomLink(link)).toEqual({ ...address, hasPassword: true })
  expect(() => joinOptionsOfLink({ link }, [])).toThrow(reasonOf('needsPassword'))
  expect(joinOptionsOfLink({ link, password: 'secret' }, [])).toMatchObject({ relays: address.relays })
})

it("a page on localhost links to its shared address, and drops its own fragment's secrets", () => {
  stubPage('http://localhost:4040/notes.html?lang=es#secret=abc', 'http://192.0.2.1:4040/notes.html')
  const link = roomLink({ address: { ...address, relays: ['http://localhost:4040/relay', ...address.relays] } })
  expect(link).toMatch(/^http:\/\/192\.0\.2\.1:4040\/notes\.html\?lang=es#room=/)
  expect(link).not.toContain('abc')
  expect(parseRoomLink(link)?.relays).toEqual(['http://192.0.2.1:4040/relay', ...address.relays])
})

it('a link cannot make a page contact another relay', () => {
  const link = roomLink({ address })
  stubPage('https://app.example/')
  expect(joinOptionsOfLink({ link }, ['./relay'])).toEqual({ room: address.room, site: '' })
  expect(() => joinOptionsOfLink({ link }, [])).toThrow(reasonOf('noRelay'))
})

it.each([
  ['team', 'invalid'],
  ['https://app.example/#room=team', 'invalid'],
  ['https://app.example/#room=team&site=s&relay=javascript:1', 'invalid'],
  [`https://app.example/#room=team&site=s${'&relay=/relay'.repeat(9)}`, 'invalid'],
  ['https://app.example/#room=team&site=s', 'noRelay'],
])('Node refuses to join %s', async (link, reason) => {
  await expect(joinRoom({ link })).rejects.toEqual(reasonOf(reason))
})
