// This is the script of the Rooms page.

import '../../src/elements/autoloader.ts'
import type { RoomWithServices } from '../../src/services/join-room.ts'
import { applyPageLanguage } from '../shared/page-language.ts'

applyPageLanguage()

const gossip = document.querySelector<HTMLDetailsElement>('#gossip')!
let joinedRoom: RoomWithServices | null = null

/** The widget sends messages of its own, so it runs only while its section is open. */
function updateGossip(): void {
  gossip.hidden = joinedRoom === null
  gossip.querySelector('swarm-gossip')?.remove()
  if (gossip.open && joinedRoom !== null)
    gossip.append(Object.assign(document.createElement('swarm-gossip'), { joinedRoom }))
}

const swarmRoom = document.querySelector<HTMLElement>('swarm-room')!
swarmRoom.addEventListener('swarm-joined', ({ detail }) => {
  joinedRoom = detail.room
  updateGossip()
})
swarmRoom.addEventListener('swarm-left', () => {
  joinedRoom = null
  updateGossip()
})
gossip.addEventListener('toggle', updateGossip)
