// Holds the options that a page's script sets for all of its elements' rooms. Attributes and links cannot set them.

import type { CommonJoinOptions } from '../../network/app/join/join-room.ts'

export type PageRoomOptions = Pick<CommonJoinOptions, 'nostrRelays' | 'iceServers' | 'iceTransportPolicy'>

let pageOptions: PageRoomOptions = {}
let isInUse = false

/**
 * Must be called before any element joins a room. If the options are invalid, every element refuses to join and shows
 * why.
 */
export function configureRooms(options: PageRoomOptions): void {
  if (isInUse) throw new Error('configureRooms: called after joining')
  pageOptions = options
}

/** Returns the options and locks them against further changes. */
export function usePageRoomOptions(): unknown {
  isInUse = true
  return pageOptions
}
