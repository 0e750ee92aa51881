// This is the script of the Rooms page.

import '../../src/elements/autoloader.ts'
import type { RoomWithServices } from '../../src/services/join-room.ts'
import { memberRecord } from '../../src/services/page/swarm-members.ts'
import { applyPageLanguage } from '../shared/page-language.ts'
import { upgradePageUrl } from '../shared/page-url.ts'

upgradePageUrl()
applyPageLanguage()

const gossip = document.querySelector<HTMLDetailsElement>('#gossip')!
const vote = document.querySelector<HTMLDetailsElement>('#vote')!
let joinedRoom: RoomWithServices | null = null

/** The widget sends messages of its own, so it runs only while its section is open. */
function updateGossip(): void {
  gossip.hidden = joinedRoom === null
  gossip.querySelector('swarm-gossip')?.remove()
  if (gossip.open && joinedRoom !== null)
    gossip.append(Object.assign(document.createElement('swarm-gossip'), { joinedRoom }))
}

/** The widget keeps running when its section is collapsed, because the other voters need this page's replica. */
function startVote(): void {
  if (vote.open && joinedRoom !== null && vote.querySelector('swarm-vote') === null)
    vote.append(Object.assign(document.createElement('swarm-vote'), { joinedRoom }))
}

/** Only members that run the widget can vote, so one member opening it opens it for everyone. */
function offerVote(room: RoomWithServices): void {
  const members = room.records('swarm member', memberRecord)
  const followOthers = () => {
    if (vote.querySelector('swarm-vote') !== null) return
    if ([...members.all.values()].some(({ widgets }) => widgets.includes('vote'))) vote.open = true
  }
  vote.hidden = false
  room.signal.addEventListener('abort', members.subscribe(followOthers))
  followOthers()
}

const swarmRoom = document.querySelector<HTMLElement>('swarm-room')!
swarmRoom.addEventListener('swarm-joined', ({ detail }) => {
  joinedRoom = detail.room
  offerVote(joinedRoom)
  updateGossip()
})
swarmRoom.addEventListener('swarm-left', () => {
  joinedRoom = null
  vote.querySelector('swarm-vote')?.remove()
  vote.hidden = true
  vote.open = false
  updateGossip()
})
gossip.addEventListener('toggle', updateGossip)
vote.addEventListener('toggle', startVote)
