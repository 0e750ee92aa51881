// The visitor's own room, whose secret names everything that is saved in it.

import { expect, it, vi } from 'vitest'
import { PageRoom } from '../../../../src/services/page/page-room.ts'
import { stubBrowserProfile } from '../../storage/test-storage.ts'

async function visit(): Promise<PageRoom> {
  const settings = { room: '', password: '', relays: [], publicServers: null, ignoresLink: true, joinOptions: {} }
  const room = await PageRoom.open({ ...settings, purpose: 'swarm' })
  room.close()
  return room
}

it('keeps its secret although another release has saved a reach that this one does not know', async () => {
  stubBrowserProfile()
  vi.stubGlobal('addEventListener', () => {})
  const { key, name } = await visit()
  localStorage.setItem(key, JSON.stringify({ room: name, reach: 'campus', isPinned: true }))
  expect((await visit()).name).toBe(name)
})
