// Names and keys of a room.

// @module-tag ci

import { afterEach, describe, expect, it, vi } from 'vitest'
import { toHex } from '../../../../../src/engine/core/bytes.ts'
import { deriveRoomKeys } from '../../../../../src/network/app/join/keys.ts'
import { siteOfPage } from '../../../../../src/network/discovery/site.ts'
import { newRoomKey } from '../../../../../src/network/room/room-key.ts'

const site = 'https://school.example/course/'

describe('the rendezvous id', () => {
  it('depends on the site, the name, and whether there is a password, but not on the password', async () => {
    const [open, first, second, otherSite, otherRoom] = await Promise.all([
      deriveRoomKeys({ site, room: 'cs101' }),
      deriveRoomKeys({ site, room: 'cs101', password: 'first' }),
      deriveRoomKeys({ site, room: 'cs101', password: 'second' }),
      deriveRoomKeys({ site: 'https://school.example/', room: 'cs101' }),
      deriveRoomKeys({ site, room: 'cs102' }),
    ])
    expect(second.rendezvousId).toBe(first.rendezvousId)
    expect(new Set([open, first, otherSite, otherRoom].map(({ rendezvousId }) => rendezvousId)).size).toBe(4)
    expect(open.passwordKey).toBeNull()
    expect(second.passwordKey).not.toEqual(first.passwordKey)
    expect(new Set([open, first, second].map(({ roomId }) => roomId)).size).toBe(3)
  })
})

describe('a key', () => {
  it('gives three independent values, which also depend on the site, the name and the owner', async () => {
    const place = { site, room: 'cs101', key: newRoomKey() }
    const changes = [{}, { key: newRoomKey() }, { site: 'other' }, { room: 'cs102' }, { owner: 'OWNER' }]
    const rooms = await Promise.all(changes.map(change => deriveRoomKeys({ ...place, ...change })))
    const values = rooms.flatMap(({ rendezvousId, roomId, presharedKey }) => [
      rendezvousId,
      roomId,
      toHex(presharedKey!),
    ])
    expect(new Set(values).size).toBe(3 * changes.length)
  })

  // Never update these expectations, which come from another implementation of HKDF. Data is saved under the room's ID.
  it('leads to the same room in every release', async () => {
    const keys = await deriveRoomKeys({
      site: 'school',
      room: 'cs 101',
      key: 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8',
    })
    expect({ ...keys, presharedKey: toHex(keys.presharedKey!) }).toEqual({
      rendezvousId: '1da017c4599e1bba7225d3c53b7207da11b2e930cd068aaff92fcf746eee0700',
      roomId: 'ed1e2b24db0e90194a3337ffc5ceb817b75571d0cd425e15f8b45f1dd8c6031f',
      passwordKey: null,
      presharedKey: '0d01306718efdbd9c3b1edbbc47f4f8e1e416f22351a9ce86672f7fd3a9b624c',
    })
  })

  it('is an ordinary password when it is passed as one', async () => {
    const keys = await deriveRoomKeys({ site, room: 'cs101', password: newRoomKey() })
    expect(keys).toMatchObject({ passwordKey: expect.any(Uint8Array), presharedKey: null })
  })

  it.each([
    ['empty', ''],
    ['too short', 'A'.repeat(42)],
    ['too long', 'A'.repeat(44)],
    ['padded', `${'A'.repeat(43)}=`],
    ['in plain base64', `+${'A'.repeat(42)}`],
    ['a second spelling of another key', `${'A'.repeat(42)}B`],
  ])('is rejected if it is %s', async (_, key) => {
    await expect(deriveRoomKeys({ site, room: 'cs101', key })).rejects.toThrow('key: expected the 43 characters')
  })

  it('cannot be combined with a password', async () => {
    const joining = deriveRoomKeys({ site, room: 'cs101', key: newRoomKey(), password: 'secret' })
    await expect(joining).rejects.toThrow('a key or a password, got both')
  })
})

describe('the site of a page', () => {
  afterEach(() => void vi.unstubAllGlobals())
  const siteAt = (baseURI: string, named: string | null = null) => {
    vi.stubGlobal('document', {
      baseURI,
      querySelector: () => (named === null ? null : { getAttribute: () => named }),
    })
    return siteOfPage()
  }

  it('ignores a username in the page URL', () => {
    expect(siteAt('https://eve:x@school.example/@ann/lab.html')).toBe('https://school.example/@ann/')
  })

  it('is its origin and folder, unless the page names another', () => {
    expect(siteAt('https://school.example/course/lesson1.html?room=cs101#top')).toBe(site)
    expect(siteAt('https://school.example/course/')).toBe(site)
    expect(siteAt('http://localhost:4040/', 'the relay')).toBe('the relay')
  })
  it('is a parent folder if the page names one', () => {
    expect(siteAt('https://school.example/course/week1/chat/index.html', '../../')).toBe(site)
  })

  it('is empty for documents without an address, and outside a browser', () => {
    expect(siteAt('about:blank')).toBe('')
    vi.unstubAllGlobals()
    expect(siteOfPage()).toBe('')
  })
})
