// DOM events of <swarm-room>.

import type { RoomPeer } from '../../network/room/room.ts'
import type { RoomWithServices } from '../../services/join-room.ts'
import type { RelayState } from './connectivity-steps.ts'

export interface RoomStatus {
  readonly relay: RelayState
  readonly peers: readonly RoomPeer[]
}

export interface RoomEventDetails {
  /** The room was joined; `room` sends and receives messages. */
  'swarm-joined': { readonly room: RoomWithServices }
  /** The user is leaving. The room stays joined until the promises passed to `waitUntil` settle. */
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

/** Work that takes longer than this is abandoned. */
const leavingMsMax = 5_000

/** Gives listeners time to finish their work in the room, such as handing a cluster's nodes to other pages. */
export async function announceLeaving(from: HTMLElement): Promise<void> {
  const works: Promise<unknown>[] = []
  dispatchRoomEvent(from, 'swarm-leaving', { waitUntil: work => void works.push(work) })
  await Promise.race([Promise.allSettled(works), new Promise(resolve => setTimeout(resolve, leavingMsMax))])
}

declare global {
  /** Applies to elements and to the document, which the events bubble up to. */
  interface GlobalEventHandlersEventMap extends RoomEventMap {}
}

/** @public The generated types of `tabswarm/elements` import this. */
export type RoomEventMap = { readonly [Name in keyof RoomEventDetails]: CustomEvent<RoomEventDetails[Name]> }
