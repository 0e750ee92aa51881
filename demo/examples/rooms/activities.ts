// Runs two of Tabswarm's live demos among the members of the room, and shows its connections and messages.

import type { Room } from 'tabswarm'
import { hasFlag, setFlags } from './presence.ts'

const vote = document.querySelector<HTMLDetailsElement>('#vote')!
const gossip = document.querySelector<HTMLDetailsElement>('#gossip')!
const inspector = document.querySelector<HTMLDetailsElement>('#inspector')!

export function offerActivities(room: Room, signal: AbortSignal): void {
  const createWidget = (tag: string) => Object.assign(document.createElement(tag), { joinedRoom: room })

  // Gossip sends messages of its own, so it runs only while its section is open.
  gossip.ontoggle = () => {
    gossip.querySelector('swarm-gossip')?.remove()
    if (gossip.open) gossip.append(createWidget('swarm-gossip'))
  }

  // The inspector captures messages for as long as it is in the page.
  inspector.ontoggle = () => {
    inspector.querySelector('swarm-inspector')?.remove()
    if (inspector.open) inspector.append(Object.assign(document.createElement('swarm-inspector'), { room }))
  }

  // A vote keeps running when its section is collapsed, because the other voters need this page's replica.
  const isVoting = () => vote.querySelector('swarm-vote') !== null
  vote.ontoggle = () => {
    if (!vote.open || isVoting()) return
    vote.append(createWidget('swarm-vote'))
    setFlags(room, { isVoting: true })
  }

  // Only members that run the widget can vote, so one member opening it opens it for everyone.
  const followVoters = () => {
    if (!isVoting() && [...room.peers.values()].some(peer => hasFlag(peer, 'isVoting'))) vote.open = true
  }
  signal.addEventListener('abort', room.subscribe(followVoters))
  followVoters()

  for (const section of [vote, gossip, inspector]) {
    section.hidden = false
    signal.addEventListener('abort', () => {
      Object.assign(section, { hidden: true, open: false, ontoggle: null })
      section.replaceChildren(section.querySelector('summary')!)
    })
  }
}
