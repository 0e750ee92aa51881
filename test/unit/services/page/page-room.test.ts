// The visitor's own room, whose secret names everything that is saved in it.

import { beforeEach, expect, it, vi } from 'vitest'
import { PageRoom } from '../../../../src/services/page/page-room.ts'
import { stubBrowserProfile } from '../../storage/test-storage.ts'

async function visit(): Promise<PageRoom> {
  const settings = { room: '', password: '', relays: [], publicServers: null, ignoresLink: true, joinOptions: {} }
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
