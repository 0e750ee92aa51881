// Names and keys of a room.

// @module-tag ci

import { afterEach, describe, expect, it, vi } from 'vitest'
import { deriveRoomKeys } from '../../../../../src/network/app/join/keys.ts'
import { siteOfPage } from '../../../../../src/network/discovery/site.ts'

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
