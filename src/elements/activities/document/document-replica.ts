// One peer's replica of the text in <swarm-document>. Replicas share nothing but their room, not even storage, so a peer
// that is offline really is cut off.

import { Doc, encodeStateAsUpdate } from 'yjs'
import { sha256Hex } from '../../../algorithms/crypto/hash.ts'
import { fromHex, toHex, utf8Encode } from '../../../engine/core/bytes.ts'
import type { Room } from '../../../network/room/room.ts'
import { openDocument } from '../../../services/documents/open-document.ts'
import type { SharedDocument } from '../../../services/documents/public-types.ts'
import { plainTextOf, yjsTextName } from '../../documents/plain-text.ts'

/** It is not translated, because peers that use different languages must start from the same edit. */
export const starterText = '# Papers\n- Lamport, 1978\n- Paxos, 1998\n- Raft, 2014'

type TabStorage = Pick<Storage, 'getItem' | 'setItem'>

export class DocumentReplica {
  readonly document: SharedDocument
  /** Whether the text was edited here while no peer was connected, and no peer has fetched it since. */
  hasOfflineEdits = false
  readonly #storage: () => TabStorage
  readonly #key: string

  /** Session storage survives a reload, and the browser discards it with the tab and its peers' identities. */
  constructor(room: Room, storage: () => TabStorage = () => sessionStorage) {
    this.#storage = storage
    this.#key = `tabswarm replica ${room.id} ${room.self}`
    this.document = openDocument(room, 'swarm-document', { storage: 'memory' })
    this.document.import(starterUpdate())
    this.#restore()
    this.document.doc.on('update', () => {
      if (this.document.status.sync === 'alone') this.hasOfflineEdits = true
      this.#save()
    })
    this.document.on('transfer', ({ from, kind }) => {
      if (from === room.self && kind === 'diff') this.hasOfflineEdits = false
    })
  }

  get text(): string {
    return plainTextOf(this.document.doc.getText(yjsTextName))
  }

  #restore(): void {
    try {
      const saved = this.#storage().getItem(this.#key)
      if (saved !== null) this.document.import(fromHex(saved))
    } catch {
      // Storage is blocked or damaged, so the text has to come from the other peers.
    }
  }

  #save(): void {
    try {
      this.#storage().setItem(this.#key, toHex(this.document.export()))
    } catch {
      // Storage is blocked or full. The text stays in memory and on the other peers.
    }
  }
}

/** Every peer builds the identical edit, under the same client ID, so yjs applies it only once. */
function starterUpdate(): Uint8Array {
  const doc = new Doc()
  doc.clientID = Number.parseInt(sha256Hex(utf8Encode(starterText)).slice(0, 8), 16)
  doc.getText(yjsTextName).insert(0, starterText)
  return encodeStateAsUpdate(doc)
}
