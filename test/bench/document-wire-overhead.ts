// Replays the recorded edits of a real paper, to get the whole document and to measure what a keystroke costs on the wire.

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { Doc, encodeStateAsUpdate, type Text } from 'yjs'
import { peerId } from '../../src/engine/core/ids.ts'
import { decodeOrNull } from '../../src/network/base/encoding/schema-codec.ts'
import { InMemoryNetwork } from '../../src/network/discovery/in-memory.ts'
import { roomMessage } from '../../src/network/messaging/messages.ts'
import { Room } from '../../src/network/room/room.ts'
import type { NetworkAdapter } from '../../src/network/transport/network-adapter.ts'
import { compactUpdatesChannelName } from '../../src/services/documents/network/messages.ts'
import { openDocument } from '../../src/services/documents/open-document.ts'
import { batchIntervalMs } from '../../src/services/documents/sync/overlay.ts'

const path = join(import.meta.dirname, '../../../shared/ground-truth/editing-traces/automerge-paper.json.gz')
/** Sampled across the whole trace, because clocks get longer as the document grows. */
const editsOnTheWire = 200

interface Trace {
  readonly txns: readonly { readonly patches: readonly Patch[] }[]
}

type Patch = readonly [at: number, deleted: number, inserted: string]

/** Null where the trace is absent. */
export const editingTrace = (): Patch[] | null => (existsSync(path) ? patches() : null)

/** Null where the trace is absent. */
export function editingTraceUpdate(): Uint8Array | null {
  if (!existsSync(path)) return null
  const doc = new Doc()
  const text = doc.getText('text')
  for (const patch of patches()) applyPatch(text, patch)
  return encodeStateAsUpdate(doc)
}

/** The bytes that one peer receives for single edits, including the room's framing, divided by the bytes of their yjs updates. */
export async function wireOverheadRatio(): Promise<number> {
  const hub = new InMemoryNetwork()
  const bytes = { wire: 0, updates: 0 }
  const [left, right] = [
    new Room({ adapter: counting(hub.adapter(peerId('ann')), bytes) }),
    new Room({ adapter: hub.adapter(peerId('bob')) }),
  ]
  const [document, other] = [
    openDocument(left, 'text', { storage: 'memory' }),
    openDocument(right, 'text', { storage: 'memory' }),
  ]
  while (document.status.sync !== 'synced' || other.status.sync !== 'synced') await pause(batchIntervalMs)
  const all = patches()
  const step = Math.floor(all.length / editsOnTheWire)
  const text = document.doc.getText('text')
  document.doc.clientID = 0xfedc_ba98 // Five bytes long, like 15 in 16 of the IDs that yjs picks.
  const measured = { wire: 0, updates: 0 }
  document.doc.on('update', update => {
    bytes.updates += update.length
  })
  for (let begun = 0; begun + step <= all.length; begun += step) {
    document.doc.transact(() => {
      for (const patch of all.slice(begun, begun + step - 1)) applyPatch(text, patch)
    })
    await pause(4 * batchIntervalMs)
    const before = { ...bytes }
    applyPatch(text, all[begun + step - 1]!)
    while (bytes.wire === before.wire) await pause(1)
    measured.wire += bytes.wire - before.wire
    measured.updates += bytes.updates - before.updates
  }
  await Promise.all([document.close(), other.close(), left.leave(), right.leave()])
  return measured.wire / measured.updates
}

/** Counts the bytes of the room messages that carry edits. */
const counting = (adapter: NetworkAdapter, bytes: { wire: number }): NetworkAdapter => ({
  ...adapter,
  send(to, message) {
    const frame = decodeOrNull(roomMessage, message, 'room')
    if (frame?.type === 'message' && frame.channel === compactUpdatesChannelName) bytes.wire += message.length
    return adapter.send(to, message)
  },
})

function patches(): Patch[] {
  const trace: Trace = JSON.parse(gunzipSync(readFileSync(path)).toString())
  return trace.txns.flatMap(({ patches }) => patches)
}

export function applyPatch(text: Text, [at, deleted, inserted]: Patch): void {
  if (deleted > 0) text.delete(at, deleted)
  if (inserted !== '') text.insert(at, inserted)
}

const pause = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))
