// Guarantee: a link never overwrites or publishes saved work. These links name the victim's room, with another secret.

import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { acquireDocument } from '../../../src/elements/documents/reference-counted-documents.ts'
import { parseRoomLink } from '../../../src/network/room/link.ts'
import { newRoomKey } from '../../../src/network/room/room-key.ts'
import { forgetPageLink } from '../../../src/services/page/page-link.ts'
import { PageRoom } from '../../../src/services/page/page-room.ts'
import { stubBrowserProfile } from '../../unit/storage/test-storage.ts'

const page = 'https://school.example/'

beforeEach(() => {
  stubBrowserProfile()
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('addEventListener', () => {})
})

function visit(fragment: string): void {
  vi.stubGlobal('location', new URL(page + fragment))
  forgetPageLink()
}

it('a link does not erase the key of the visitor’s own lab', async () => {
  const open = (password = '') =>
    PageRoom.open({ purpose: 'lab raft', room: '', password, relays: [], publicServers: null, joinOptions: {} })
  const addressOf = (room: PageRoom) => parseRoomLink(room.linkTo(new URL(page)))
  visit('')
  const own = await open()
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: 'reload', name: '' } as never]) // The visit goes on.
  onTestFinished(() => void vi.restoreAllMocks())
  visit(`#room=${own.name}&lab=raft&protected=1`)
  await open('whatever the visitor types')
  visit('')
  expect(addressOf(await open())).toMatchObject({ room: own.name, key: addressOf(own)!.key })
})

it('a link does not move a saved document out of the room whose key came from another link', async () => {
  const openText = async (secret: string, edit = '') => {
    visit(`#room=team&site=school${secret}`)
    const address = { room: 'team', document: 'essay', owner: '', permit: null, storageKey: 'my-essay' }
    const { opened, release } = await acquireDocument(address)
    await opened.document.loaded
    const text = opened.document.doc.getText('text')
    text.insert(0, edit)
    const content = text.toString()
    await opened.document.close()
    release()
    await opened.room!.leave()
    return content
  }
  const own = `&room-key=${newRoomKey()}`
  await openText(own, 'private')
  expect([await openText(`&room-key=${newRoomKey()}`), await openText(''), await openText(own)]).toEqual([
    '',
    '',
    'private',
  ])
})
