// DOM events of <swarm-room>.

import type { RoomPeer } from '../../network/room/room.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import type { RelayState } from './connectivity-steps.ts'

interface RoomStatus {
  readonly relay: RelayState
  readonly peers: readonly RoomPeer[]
}

export interface RoomEventDetails {
  /** The room was joined; `room` sends and receives messages. */
  'swarm-joined': { readonly room: RoomWithServices }
  /** The visitor wants to leave. The room is left when what was passed to `waitUntil` is done. */
  'swarm-leaving': { readonly waitUntil: (work: Promise<unknown>) => void }
  'swarm-left': { readonly name: string }
  /** A peer joined or left. */
  'swarm-peer': { readonly peer: RoomPeer; readonly isHere: boolean }
  'swarm-status': RoomStatus
  'swarm-error': { readonly message: string }
}

export function dispatchRoomEvent<Name extends keyof RoomEventDetails>(
  from: HTMLElement,
  name: Name,
  detail: RoomEventDetails[Name],
): void {
  from.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }))
}

/** What is not done by then is given up. */
const leavingMsMax = 5_000

/** Lets others finish what they do in the room, such as moving the nodes of a cluster to other pages. */
export async function announceLeaving(from: HTMLElement): Promise<void> {
  const works: Promise<unknown>[] = []
  dispatchRoomEvent(from, 'swarm-leaving', { waitUntil: work => void works.push(work) })
  await Promise.race([Promise.allSettled(works), new Promise(resolve => setTimeout(resolve, leavingMsMax))])
}

declare global {
  /** Of elements, and of the document, to which the events bubble. */
  interface GlobalEventHandlersEventMap extends RoomEventMap {}
}

/** @public The generated types of `tabswarm/elements` import this. */
export type RoomEventMap = { readonly [Name in keyof RoomEventDetails]: CustomEvent<RoomEventDetails[Name]> }
