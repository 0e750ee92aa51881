// How much may be waiting for one peer that is slow or unreachable.

import { forwardedBytesMax } from './forwarding-limit.ts'

/**
 * The share for our own messages and gossip. In a large room, each of a member's eight neighbors can deliver a full
 * flow-control window that it forwards in one turn, while another window is in flight.
 */
export const messageBudgetBytes = 9 * 1_048_576
/** A peer that leaves more than this unread loses its session. */
export const unsentBytesMax = messageBudgetBytes + forwardedBytesMax
