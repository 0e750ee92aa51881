// What the bench of rooms measures: a tab's paths to the other tabs of its place. Whoever is asked answers, from the
// moment a path is open.

import type { CommonJoinOptions } from '../../../../src/network/app/join/join-room.ts'

/** Where the tabs of one measurement meet. */
export interface MeasuredTab {
  readonly name: string
  readonly index: number
  readonly count: number
  readonly servers: SignalingServers
  /** The route to wait for, if the tabs are in different browsers. `relay` means that they have no direct path. */
  readonly remoteRoute?: 'direct' | 'relay' | 'any'
  /** The other tabs are already waiting, so a raw channel's offer can go out at once. */
  readonly isNewcomer?: boolean
  /** More options for Tabswarm's `joinRoom`. Without them, the room is open and saves nothing. */
  readonly joinOptions?: Pick<CommonJoinOptions, 'storage' | 'key' | 'seed'>
  /** Called when a raw channel fails, or when Tabswarm or Trystero reports that a peer has left. */
  readonly onLeave?: () => void
}

export interface SignalingServers {
  readonly peerjs: { readonly host: string; readonly port: number }
  readonly nostr: string
  readonly yWebrtc: string
  /** The address of a circuit relay of libp2p. */
  readonly circuit: string
}

export interface MeasuredConnection {
  send(bytes: Uint8Array<ArrayBuffer>): Promise<void> | undefined
  hear(bytes: Uint8Array): void
  /** The value of `Date.now()` when the first message arrived. */
  firstMessageAt?: number
}

/** A path to each of the others. */
export interface MeasuredConnections {
  readonly each: readonly MeasuredConnection[]
  /** Says the same on each. */
  toAll(bytes: Uint8Array<ArrayBuffer>): void
  /** Resolves when another tab, which receives files, has it. */
  sendFile?(file: Blob): Promise<void>
  receiveFiles?(): void
  /** For a library whose connections can start on a relay. */
  untilDirect?(): Promise<void>
}

export type OpenConnections = (tab: MeasuredTab) => Promise<MeasuredConnections>

const question = 1
const response = 2
/** A message that wants no answer. */
const plain = 3

export const payloadOf = (bytes: number): Uint8Array<ArrayBuffer> => new Uint8Array(bytes).fill(plain)

export function makeConnection(send: MeasuredConnection['send']): MeasuredConnection {
  const path: MeasuredConnection = {
    send,
    hear(bytes) {
      path.firstMessageAt ??= Date.now()
      reply(path, bytes)
    },
  }
  return path
}

/** Sends a question of so many bytes; resolves when an answer as long has come. */
export function roundTrip(path: MeasuredConnection, bytes: number): Promise<void> {
  return new Promise(resolve => {
    path.hear = heard => {
      if (heard[0] !== response) return reply(path, heard)
      path.hear = again => reply(path, again)
      resolve()
    }
    void path.send(new Uint8Array(bytes).fill(question))
  })
}

function reply(path: MeasuredConnection, bytes: Uint8Array): void {
  if (bytes[0] === question) void path.send(new Uint8Array(bytes.length).fill(response))
}

/** For those who have no word for everyone. */
export const broadcastByLoop = (each: readonly MeasuredConnection[]): MeasuredConnections => ({
  each,
  toAll: bytes => {
    for (const path of each) void path.send(bytes)
  },
})

export const otherTabIndexes = ({ index, count }: MeasuredTab): number[] =>
  [...Array(count).keys()].filter(other => other !== index)

/** What a data channel asks of who fills it: to wait while it holds a megabyte. */
export function sendWithBackpressure(
  channel: RTCDataChannel,
  send = (bytes: Uint8Array<ArrayBuffer>) => channel.send(bytes),
) {
  channel.bufferedAmountLowThreshold = 262_144
  return (bytes: Uint8Array<ArrayBuffer>): Promise<void> | undefined => {
    send(bytes)
    if (channel.bufferedAmount < 1_048_576) return
    return new Promise(resolve => channel.addEventListener('bufferedamountlow', () => resolve(), { once: true }))
  }
}

/** For what is told by no event, or told late. */
export async function pollUntil(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise(resolve => setTimeout(resolve, 2))
}
