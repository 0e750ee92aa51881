// A room with a chat, shared files and a call. <swarm-room> joins the room, and the rest of the page builds on it.

import 'tabswarm/elements'
import { linkFields, type Room, roomLink } from 'tabswarm'
import { startExample } from '../shared/page.ts'
import { linkField, randomId, setLinkField } from '../shared/room.ts'
import { offerActivities } from './activities.ts'
import { offerCall } from './call.ts'

/** A reload or another tab then returns to the room. */
function showLinkOf(room: Room): void {
  if (linkField('room') !== room.address!.room) history.replaceState(null, '', location.pathname + location.search)
  for (const [name, value] of linkFields(roomLink(room))) setLinkField(name, value)
  document.querySelector<HTMLAnchorElement>('#another-tab')!.href = location.href
}

startExample(async () => {
  // The element fills in its form from the link. Anyone who guesses a room's name can join, so we suggest a random one.
  if (location.hash === '')
    setLinkField(
      'room',
      randomId()
        .slice(-16)
        .replace(/.{4}\B/g, '$&-'),
    )

  const roomElement = document.querySelector<HTMLElement>('swarm-room')!
  roomElement.addEventListener('swarm-joined', ({ detail: { room } }) => {
    const left = new AbortController()
    roomElement.addEventListener('swarm-left', () => left.abort(), { once: true })
    showLinkOf(room)
    offerCall(room, left.signal)
    offerActivities(room, left.signal)
  })
})
