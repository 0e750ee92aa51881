// Room links: creating them in Node and in a page, and refusing those that cannot work.

// @module-tag ci

import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { joinRoom } from '../../../../src/network/app/join/join-room.ts'
import { deriveRoomKeys } from '../../../../src/network/app/join/keys.ts'
import { joinOptionsOfLink, linkFields, parseRoomLink, roomLink } from '../../../../src/network/room/link.ts'
import { newRoomKey } from '../../../../src/network/room/room-key.ts'
import { ownerKey } from '../../../../src/network/room/roster/owner-key.ts'
import { eventually } from '../eventually.ts'

afterEach(() => void vi.unstubAllGlobals())

const address = { room: 'team & co #1', site: '', relays: ['wss://relay.example/relay'], hasPassword: false }
const errorWith = (code: string) => expect.objectContaining({ name: 'RoomLinkError', code })

function stubPage(url: string, { sharedAddress = '', isPublic = false, relays = [] as string[] } = {}): void {
  const meta = (content: string) => ({ getAttribute: () => content, hasAttribute: () => isPublic })
  vi.stubGlobal('location', new URL(url))
  vi.stubGlobal('document', {
    baseURI: url,
    querySelector: (selector: string) => (selector.includes('shared-address') ? meta(sharedAddress) : null),
    querySelectorAll: () => relays.map(meta),
  })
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

// Never update these expectations: people have shared such links, and their data is saved under the room's ID.
it('a link from an earlier release leads to the same room', async () => {
  const link =
    'https://school.example/#/3?room=cs+101&site=https%3A%2F%2Fschool.example%2F&relay=%2Frelay&meet=anywhere&owner=OWNER&password=p%26ss'
  const parsed = parseRoomLink(link)!
  expect(parsed).toEqual({
    room: 'cs 101',
    site: 'https://school.example/',
    relays: ['https://school.example/relay'],
    meet: 'anywhere',
    owner: 'OWNER',
    password: 'p&ss',
    hasPassword: true,
  })
  expect((await deriveRoomKeys(parsed)).roomId).toBe('465ebb0cfffb02417fb6656be0c462a922a8a11d72d6943a058b6943d1913b59')
  expect(parseRoomLink('https://school.example/#room=team&protected=1')?.hasPassword).toBe(true)
})

it("keeps the link's values when an option is undefined", async () => {
  const room = await joinRoom({ room: 'team', site: 'notes', password: 'secret', storage: 'memory' })
  const link = roomLink({ address: { ...room.address!, relays: address.relays } }, { includePassword: true })
  const unset = { password: undefined, site: undefined } as object
  const guest = await joinRoom({ link, relays: [], storage: 'memory', ...unset })
  await Promise.all([room.leave(), guest.leave()])
  expect(guest.id).toBe(room.id)
})

it('leaves out the password by default, and then joining asks for it', () => {
  const link = roomLink({ address: { ...address, password: 'secret', hasPassword: true } })
  expect(link).not.toContain('secret')
  expect(parseRoomLink(link)).toEqual({ ...address, hasPassword: true })
  expect(() => joinOptionsOfLink({ link })).toThrow(errorWith('needs-password'))
  expect(joinOptionsOfLink({ link, password: 'secret' })).toMatchObject({ relays: address.relays })
})

it('a link contains the room’s key, next to an app’s own field named `key`', async () => {
  const room = await joinRoom({ room: 'team', site: 'notes', key: newRoomKey(), storage: 'memory' })
  onTestFinished(() => room.leave())
  const link = roomLink({ address: { ...room.address!, relays: address.relays } }, { fields: { key: 'mine' } })
  const guest = await joinRoom({ link, relays: [], storage: 'memory' })
  onTestFinished(() => guest.leave())
  expect([guest.id, guest.address?.key, linkFields(link).get('key')]).toEqual([room.id, room.address!.key, 'mine'])
  await eventually(() => [...guest.peers.keys()]).toEqual([room.self])
})

it('only the field `room-key` gives a room a key', () => {
  const key = newRoomKey()
  expect(parseRoomLink(`https://school.example/#room=team&key=${key}&password=${key}`)).not.toHaveProperty('key')
})

it('a link is rejected wherever its key is cut short', () => {
  const link = `https://school.example/#room=team&room-key=${newRoomKey()}`
  expect(parseRoomLink(link)?.key).toHaveLength(43)
  for (let length = link.lastIndexOf('='); length < link.length; length++)
    expect(() => parseRoomLink(link.slice(0, length))).toThrow('key in the link is incomplete')
})

it.each(['password=secret', 'protected=1'])('a link with both a key and %s is rejected', field => {
  const link = `https://school.example/#room=team&room-key=${newRoomKey()}&${field}`
  expect(() => parseRoomLink(link)).toThrow(errorWith('invalid'))
})

it("a page on localhost links to its shared address, and drops its own fragment's secrets", () => {
  stubPage('http://localhost:4040/notes.html?lang=es#secret=abc', { sharedAddress: 'http://192.0.2.1:4040/notes.html' })
  const link = roomLink({ address: { ...address, relays: ['http://localhost:4040/relay', ...address.relays] } })
  expect(link).toMatch(/^http:\/\/192\.0\.2\.1:4040\/notes\.html\?lang=es#room=/)
  expect(link).not.toContain('abc')
  expect(parseRoomLink(link)?.relays).toEqual(['http://192.0.2.1:4040/relay', ...address.relays])
})

it.each([
  [true, 'https://relay.example/'],
  [false, 'http://192.0.2.1:4040/'],
])('a page at a LAN address links to its shared address only if that is public: %s', (isPublic, expected) => {
  stubPage('http://192.0.2.1:4040/', { sharedAddress: 'https://relay.example/', isPublic })
  expect(roomLink({ address }).split('#')[0]).toBe(expected)
})

it('a link cannot make a page contact another relay, or public servers', () => {
  const link = roomLink({ address: { ...address, meet: 'anywhere' } })
  expect(parseRoomLink(link)?.meet).toBe('anywhere')
  stubPage('https://app.example/', { relays: ['./relay'] })
  expect(joinOptionsOfLink({ link })).toEqual({ room: address.room, site: '' })
  stubPage('https://app.example/')
  expect(() => joinOptionsOfLink({ link })).toThrow(errorWith('no-relay'))
})

it('a link that only public servers can reach asks the app for consent', () => {
  stubPage('https://app.example/')
  const link = 'https://app.example/#room=team&meet=anywhere'
  expect(() => joinOptionsOfLink({ link })).toThrow(errorWith('no-relay'))
  expect(joinOptionsOfLink({ link, meet: 'anywhere' })).toMatchObject({ room: 'team' })
})

it('a link between tabs keeps a page away from its own relay', () => {
  stubPage('https://app.example/', { relays: ['./relay'] })
  expect(joinOptionsOfLink({ link: 'https://app.example/#room=team&meet=tabs' })).toMatchObject({ relays: [] })
})

it.each([
  ['', '#room=team'],
  ['#section-2', '#section-2?room=team'],
  ['#/3/1', '#/3/1?room=team'],
  ['#/guide?token=abc', '#/guide?room=team'],
  ['#swarm-lab=1&v=1', '#room=team'],
])('a link from a page at "%s" keeps only its anchor or route, and omits the implied site', (before, after) => {
  stubPage(`https://school.example/course/slides.html${before}`)
  const named = { room: 'team', site: 'https://school.example/course/', relays: [], hasPassword: false }
  const link = roomLink({ address: named })
  expect(link).toBe(`https://school.example/course/slides.html${after}`)
  vi.unstubAllGlobals()
  expect(parseRoomLink(link)).toEqual(named)
})

it("carries an app's own fields, which cannot replace the room's", () => {
  const link = roomLink({ address }, { fields: { board: 'a&b' } })
  expect([linkFields(link).get('board'), parseRoomLink(link)?.room]).toEqual(['a&b', address.room])
  expect(() => roomLink({ address }, { fields: { owner: 'alice' } })).toThrow('"owner" is reserved')
})

it.each([
  ['team', 'invalid'],
  ['https://app.example/?room=team', 'invalid'],
  ['https://app.example/#room=team&relay=/relay', 'invalid'],
  ['https://app.example/#room=team&meet=evil.example', 'invalid'],
  ['https://app.example/#room=team&site=s&relay=javascript:1', 'invalid'],
  [`https://app.example/#room=team&site=s${'&relay=/relay'.repeat(9)}`, 'invalid'],
  ['https://app.example/#room=team&site=s', 'no-relay'],
])('Node refuses to join %s', async (link, code) => {
  await expect(joinRoom({ link })).rejects.toEqual(errorWith(code))
})
