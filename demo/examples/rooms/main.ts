// A room with a chat, shared files and a call. <swarm-room> joins the room, and loads the network code only then.

import 'tabswarm/elements'
import { linkFields, type Room, roomLink } from 'tabswarm'
import { showFooter } from '../shared/footer.ts'
import { offerActivities } from './activities.ts'
import { offerCall } from './call.ts'

/** Anyone who guesses a room's name can join, so this one has 80 random bits. */
function randomRoomName(): string {
  const characters = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => (byte % 32).toString(32))
  return characters.join('').replace(/.{4}\B/g, '$&-')
}

/** A reload or another tab then returns to the room. */
function showLinkOf(room: Room): void {
  const opened = linkFields(location.href)
  const fields = opened.get('room') === room.address!.room ? opened : new URLSearchParams()
  for (const [name, value] of linkFields(roomLink(room))) fields.set(name, value)
  history.replaceState(null, '', `#${fields}`)
  document.querySelector<HTMLAnchorElement>('#another-tab')!.href = location.href
}

showFooter()
// The element fills in its form from the link.
if (location.hash === '') history.replaceState(null, '', `#room=${randomRoomName()}`)

const roomElement = document.querySelector<HTMLElement>('swarm-room')!
roomElement.addEventListener('swarm-joined', ({ detail: { room } }) => {
  const left = new AbortController()
  roomElement.addEventListener('swarm-left', () => left.abort(), { once: true })
  showLinkOf(room)
  offerCall(room, left.signal)
  offerActivities(room, left.signal)
})
