// The visitor's own room, whose secret names everything that is saved in it, and the site in which a room meets.

import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { sha256Hex } from '../../../../src/algorithms/crypto/hash.ts'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { parseRoomLink } from '../../../../src/network/room/link.ts'
import { newRoomKey } from '../../../../src/network/room/room-key.ts'
import { forgetPageLink, type RoomPurpose } from '../../../../src/services/page/page-link.ts'
import { PageRoom, type PageRoomSettings } from '../../../../src/services/page/page-room.ts'
import { stubBrowserProfile } from '../../storage/test-storage.ts'

const settings = { room: '', password: '', relays: [], publicServers: null, ignoresLink: true, joinOptions: {} }

async function visit(): Promise<PageRoom> {
  const room = await PageRoom.open({ ...settings, purpose: 'swarm' })
  room.close()
  return room
}

const page = 'https://school.example/'
const addressOf = (room: PageRoom) => parseRoomLink(room.linkTo(new URL(page)))

beforeEach(() => {
  stubBrowserProfile()
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('addEventListener', () => {})
})

it('keeps its secret between visits without Web Locks, as on plain HTTP', async () => {
  const address = addressOf(await visit())
  expect(address?.key).toHaveLength(43)
  expect(addressOf(await visit())).toEqual(address)
})

it('keeps its secret although another release has saved a reach that this one does not know', async () => {
  const first = await visit()
  const saved = JSON.parse(localStorage.getItem(first.key)!)
  localStorage.setItem(first.key, JSON.stringify({ ...saved, reach: 'campus', isPinned: true }))
  expect(addressOf(await visit())).toEqual(addressOf(first))
})

it('never gives a key to a swarm that was saved without one, because its data is filed under its ID', async () => {
  const room = '5f3a0c9e7b1d48266d2e8f04a7c1b395'
  const saved = `{"room":"${room}","reach":"browser"}`
  localStorage.setItem('tabswarm swarm  ', saved)
  const pageRoom = await visit()
  const joined = await pageRoom.join()
  await joined.leave()
  expect(joined.id).toBe(sha256Hex(utf8Encode(`tabswarm room 2 ["open","","${room}"]`)))
  expect(localStorage.getItem(pageRoom.key)).toBe(saved)
})

describe('a link with a key', () => {
  async function open(link: string, changes: Partial<PageRoomSettings> = {}): Promise<PageRoom> {
    vi.stubGlobal('location', new URL(link))
    onTestFinished(() => void vi.unstubAllGlobals())
    forgetPageLink()
    const room = await PageRoom.open({ ...settings, purpose: 'swarm', ignoresLink: false, ...changes })
    room.close()
    return room
  }

  it('leads to the visitor’s own swarm only if the key matches', async () => {
    const own = await visit()
    const link = own.linkTo(new URL(page))
    for (const other of [link.replace(/room-key=[\w-]+/, `room-key=${newRoomKey()}`), `${page}#room=${own.name}`])
      expect((await open(other)).isOwn).toBe(false)
    expect((await open(link)).isOwn).toBe(true)
    expect(addressOf(await visit())).toEqual(addressOf(own))
  })

  it('leads only to the swarm that it names, which is still the visitor’s own after a redirect', async () => {
    const own = await open(`${page}week1`, { purpose: 'swarm dht', site: 'before' })
    const link = own.tabLink.replace('week1', 'week1/')
    const second = await open(link, { purpose: 'swarm dht', site: 'after' })
    expect([second.isOwn, second.key, second.name]).toEqual([true, own.key, own.name])
    for (const purpose of ['swarm', 'swarm gossip'] as const)
      expect((await open(link, { purpose })).name).not.toBe(own.name)
  })

  it('cannot replace the key or the password that the page has set', async () => {
    const linkedKey = newRoomKey()
    const roomKey = newRoomKey()
    const link = `${page}#room=team&room-key=${linkedKey}`
    expect(addressOf(await open(link, { room: 'team' }))?.key).toBe(linkedKey)
    expect(addressOf(await open(link, { room: 'team', roomKey }))?.key).toBe(roomKey)
    const withPassword = addressOf(await open(link, { room: 'team', password: 'secret' }))
    expect([withPassword?.key, withPassword?.hasPassword]).toEqual([undefined, true])
  })
})

it.each([
  { type: 'reload', isSameRoom: true },
  { type: 'navigate', isSameRoom: false },
])('after a $type, a lab returns to its room: $isSameRoom', async ({ type, isSameRoom }) => {
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  const before = await PageRoom.open({ ...settings, purpose: 'lab raft' })
  page.dispatchEvent(new Event('pagehide'))
  vi.spyOn(performance, 'getEntriesByType').mockReturnValueOnce([{ type } as PerformanceNavigationTiming])
  const after = await PageRoom.open({ ...settings, purpose: 'lab raft' })
  for (const room of [before, after]) room.close()
  expect(after.name === before.name).toBe(isSameRoom)
})

describe('after the relay has changed its key', async () => {
  const oldId = peerIdOfKey(await generateKeyPair())
  const newId = peerIdOfKey(await generateKeyPair())
  const classLink = `#room=class&owner=ABCDEFGH&site=${oldId}`

  async function siteOf(purpose: RoomPurpose, pageSite: string, fragment = ''): Promise<string | undefined> {
    const href = `https://school.example/${fragment}`
    const querySelector = (selector: string) => (selector.includes('site') ? { getAttribute: () => pageSite } : null)
    vi.stubGlobal('document', { baseURI: href, querySelector })
    vi.stubGlobal('location', new URL(href))
    onTestFinished(() => void vi.unstubAllGlobals())
    forgetPageLink()
    const room = await PageRoom.open({ ...settings, purpose, room: 'class', ignoresLink: false })
    room.close()
    return parseRoomLink(room.linkTo())?.site
  }

  it('a class keeps its site, with a typed code and with an old link', async () => {
    const before = await siteOf('class', oldId)
    expect(await siteOf('class', newId)).toBe(before)
    expect(await siteOf('class', newId, classLink)).toBe(before)
  })

  it('other rooms, and classes on a named site, keep the site of their page or link', async () => {
    expect(await siteOf('documents', newId)).toBe(newId)
    expect(await siteOf('room', newId, `#room=class&site=${oldId}`)).toBe(oldId)
    expect(await siteOf('class', 'school')).toBe('school')
  })
})
