// The messages in flight and the lost ones at the current position. Independent of the diagram's geometry.

import type { PeerId } from '../../../../engine/core/ids.ts'
import type { Message } from '../../../../engine/core/protocol.ts'
import type { MessageLostTraceEvent } from '../../../../engine/trace/event.ts'
import { manualDeliveryDelayMs } from '../../../../lab/interactive/manual-delivery-mode.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { RecordedMessage } from '../../../../lab/recording/message-history.ts'

/** Messages of one type on one link with about the same progress, drawn as one. */
export interface InFlightMessageGroup {
  readonly message: RecordedMessage
  readonly messageType: string
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number
  readonly count: number
}

/** A lost message; `age` goes from 0 when it was lost to 1 when it disappears. */
export interface LostMessage {
  /** Index of the event at which it was lost. */
  readonly index: number
  readonly from: PeerId
  readonly to: PeerId
  readonly body: Message<any>
  readonly messageType: string
  readonly progress: number
  readonly age: number
}

export interface NetworkTraffic {
  readonly messages: readonly InFlightMessageGroup[]
  readonly lost: readonly LostMessage[]
  readonly messageCount: number
  /** Before grouping. */
  readonly countByMessageType: ReadonlyMap<string, number>
  /** Number of messages beyond `drawnMessagesMax`. */
  readonly notDrawnCount: number
}

/** Messages within this fraction of a link are grouped. */
const groupingDistance = 1 / 24
/** Further messages are only counted. */
const drawnMessagesMax = 5_000
/** Lost messages stay visible for this multiple of the network's highest latency. */
const lostVisibleLatencies = 3
const lostVisibleMsMin = 6
/** Messages held for manual delivery are drawn at this fraction of their link. */
const heldProgress = 0.4
const lostShownMax = 40

/** `dueMs` returns the arrival time of a message that has not arrived yet; undefined if unknown. */
export function networkTrafficAt(
  session: LabSession,
  dueMs: (message: RecordedMessage) => number | undefined,
): NetworkTraffic {
  const countByMessageType = new Map<string, number>()
  const groups = new Map<string, { message: RecordedMessage; messageType: string; progress: number; count: number }>()
  const all = session.history.messagesInFlightAt(session.position)
  for (const [index, message] of all.entries()) {
    const messageType = message.body.type
    countByMessageType.set(messageType, (countByMessageType.get(messageType) ?? 0) + 1)
    if (index >= drawnMessagesMax) continue
    const arrivesMs = message.end?.atMs ?? (all.length > drawnMessagesMax ? undefined : dueMs(message))
    const progress = progressOnLink(message, session.atMs, arrivesMs)
    const key = `${message.from}>${message.to} ${messageType} ${Math.floor(progress / groupingDistance)}`
    const group = groups.get(key)
    if (group === undefined) groups.set(key, { message, messageType, progress, count: 1 })
    else group.count++
  }
  const notDrawnCount = Math.max(0, all.length - drawnMessagesMax)
  return {
    messages: [...groups.values()],
    lost: lostMessagesAt(session),
    messageCount: all.length,
    countByMessageType,
    notDrawnCount,
  }
}

function progressOnLink({ sentAtMs }: RecordedMessage, atMs: number, arrivesMs: number | undefined): number {
  if (arrivesMs === undefined) return 0.5
  if (arrivesMs <= sentAtMs) return 1
  if (arrivesMs - sentAtMs >= manualDeliveryDelayMs) return heldProgress
  return Math.max(0, Math.min(1, (atMs - sentAtMs) / (arrivesMs - sentAtMs)))
}

function lostMessagesAt(session: LabSession): readonly LostMessage[] {
  const { events } = session.history
  const { highMs } = session.history.networkConditionsAt(session.position).everywhere
  const lastsMs =
    highMs >= manualDeliveryDelayMs ? lostVisibleMsMin : Math.max(lostVisibleMsMin, highMs * lostVisibleLatencies)
  const lostMessages: LostMessage[] = []
  for (let index = session.position - 1; index >= 0 && lostMessages.length < lostShownMax; index--) {
    const event = events[index]!
    const age = (session.atMs - event.atMs) / lastsMs
    if (age >= 1) break
    if (event.type === 'lost') lostMessages.push(lostMessageFrom(event, age))
  }
  return lostMessages
}

/** A message that the receiver cannot accept is drawn as lost on arrival. Any other is lost midway. */
function lostMessageFrom({ index, from, to, message, reason }: MessageLostTraceEvent<any>, age: number): LostMessage {
  const progress = reason === 'down' || reason === 'gone' || reason === 'malformed' ? 0.9 : 0.45
  return { index, from, to, body: message, messageType: message.type, progress, age }
}
