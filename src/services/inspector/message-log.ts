// The latest messages of a page's peers, decoded and without their secrets.

import type { PeerId } from '../../engine/core/ids.ts'
import type { TappedMessage } from '../../network/transport/traffic-tap.ts'
import { type Dissection, dissect } from './dissect.ts'

export const messagesMax = 500

export interface LoggedMessage extends Dissection {
  readonly id: number
  /** Since the log was opened. */
  readonly atMs: number
  readonly from: PeerId
  /** Null for a broadcast. */
  readonly to: PeerId | null
  readonly channel: string | null
  /** Such as PREPARE or FIND_NODE. */
  readonly name: string
  readonly byteCount: number
  readonly isUpkeep: boolean
  readonly droppedBy: 'cut' | 'loss' | null
}

/** The messages that keep a service going while nothing happens, on channels that also carry others. */
const upkeepTypes = new Set(
  'heartbeat digest awareness link beacon status versionSummary time readLog logBatch lastEntries membership credit'.split(
    ' ',
  ),
)
/** The papers' spellings, where they are not the type in capitals. */
const paperNames = new Map([
  ['prePrepare', 'PRE-PREPARE'],
  ['viewChange', 'VIEW-CHANGE'],
  ['newView', 'NEW-VIEW'],
])
const raftTypes = /^(appendEntries|requestVote|installSnapshot|preVote|timeoutNow)/
/** The documents' channels have names of one byte. */
const channelNames = new Map([
  ['\x01', 'documents'],
  ['\x02', 'document update'],
  ['\x03', 'always-on peer'],
])

export interface CaptureOptions {
  readonly self: PeerId
  readonly isLocal: (peer: PeerId) => boolean
  readonly keepsUpkeep: boolean
  readonly knownSecrets: readonly string[]
  readonly channelPrefixes: readonly string[] | undefined
}

export class MessageLog {
  /** The oldest first. */
  readonly messages: LoggedMessage[] = []
  readonly #openedMs = performance.now()
  #nextId = 0

  /** Returns the entry that is new or has changed, if any. */
  add(tapped: TappedMessage, options: CaptureOptions): LoggedMessage | null {
    const { self, isLocal, keepsUpkeep, knownSecrets, channelPrefixes } = options
    const { direction, peer, kind, bytes, format, droppedBy = null } = tapped
    const from = direction === 'in' && peer !== null ? peer : self
    const to = direction === 'in' ? self : peer
    // A message between two of the page's peers was listed when it was sent.
    const isListed = direction === 'in' && isLocal(from)
    const isUnrelated = channelPrefixes?.every(prefix => !tapped.channel?.startsWith(prefix)) ?? false
    const isUpkeepChannel = format.isUpkeep || isUnrelated
    if ((isListed && droppedBy === null) || (isUpkeepChannel && !keepsUpkeep)) return null

    const dissection = dissect(bytes, format, knownSecrets)
    const isUpkeep = isUpkeepChannel || (!dissection.isJson && upkeepTypes.has(dissection.type ?? ''))
    if (isUpkeep && !keepsUpkeep) return null
    const channel = channelNames.get(tapped.channel ?? '') ?? tapped.channel
    const name = nameOf(dissection, channel, kind)
    const entry = { ...dissection, from, to, channel, name, byteCount: bytes.length, isUpkeep, droppedBy }
    return (isListed && this.#markDropped(entry)) || this.#append(entry)
  }

  #append(entry: Omit<LoggedMessage, 'id' | 'atMs'>): LoggedMessage {
    const { messages } = this
    const message = { ...entry, id: this.#nextId++, atMs: performance.now() - this.#openedMs }
    messages.push(message)
    if (messages.length <= messagesMax) return message
    // Upkeep must not push the other messages out, but it keeps a share of its own.
    const upkeepCount = messages.filter(({ isUpkeep }) => isUpkeep).length
    messages.splice(upkeepCount > messagesMax / 4 ? messages.findIndex(({ isUpkeep }) => isUpkeep) : 0, 1)
    return message
  }

  #markDropped({ from, to, channel, bytes, droppedBy }: Omit<LoggedMessage, 'id' | 'atMs'>): LoggedMessage | null {
    const index = this.messages.findLastIndex(
      sent =>
        sent.from === from &&
        sent.to === to &&
        sent.channel === channel &&
        sent.droppedBy === null &&
        sent.bytes.join() === bytes.join(),
    )
    const sent = this.messages[index]
    if (sent === undefined) return null
    const dropped = { ...sent, droppedBy }
    this.messages[index] = dropped
    return dropped
  }
}

function nameOf({ type, isJson }: Dissection, channel: string | null, kind: TappedMessage['kind']): string {
  if (type === null) return [channel, kind === 'message' && channel ? '' : kind].filter(Boolean).join(' ')
  if (isJson) return type
  if (raftTypes.test(type)) return type.charAt(0).toUpperCase() + type.slice(1)
  return paperNames.get(type) ?? type.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase()
}
