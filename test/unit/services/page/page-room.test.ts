// The visitor's own room, whose secret names everything that is saved in it.

import { beforeEach, expect, it, vi } from 'vitest'
import { PageRoom } from '../../../../src/services/page/page-room.ts'
import { stubBrowserProfile } from '../../storage/test-storage.ts'

const settings = { room: '', password: '', relays: [], publicServers: null, ignoresLink: true, joinOptions: {} }

async function visit(): Promise<PageRoom> {
  const room = await PageRoom.open({ ...settings, purpose: 'swarm' })
  room.close()
  return room
}

beforeEach(() => {
  stubBrowserProfile()
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('addEventListener', () => {})
})

it('keeps its secret between visits without Web Locks, as on plain HTTP', async () => {
  expect((await visit()).name).toBe((await visit()).name)
})

it('keeps its secret although another release has saved a reach that this one does not know', async () => {
  const { key, name } = await visit()
  localStorage.setItem(key, JSON.stringify({ room: name, reach: 'campus', isPinned: true }))
  expect((await visit()).name).toBe(name)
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
