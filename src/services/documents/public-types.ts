// The public interface of a shared document.

import type { Awareness } from 'y-protocols/awareness'
import type { Doc } from 'yjs'
import type { PeerId } from '../../engine/core/ids.ts'
import type { WritePermit } from './write-permission.ts'

export interface SharedDocument {
  readonly name: string
  /** Editor bindings for yjs can use it directly. */
  readonly doc: Doc
  /** Presence, as editor bindings expect it. Peers' states are not verified and can contain anything. */
  readonly awareness: Awareness
  readonly status: DocumentStatus
  /** Resolves when `doc` contains what was stored in this browser, or when storage is unavailable. */
  readonly loaded: Promise<void>
  readonly versions: VersionHistory
  /** Whether the participant with this `awareness` client ID may edit. */
  mayWrite(client: number): boolean
  /** Replaces this tab's permit. If the new one is invalid, throws `PermissionError` and keeps the old one. */
  setPermit(permit: WritePermit | null): void
  on<Name extends keyof DocumentEvents>(name: Name, listener: (event: DocumentEvents[Name]) => void): () => void
  /** Resolves to true when the current state of `doc` is on disk, and to false if it cannot be stored. */
  flush(): Promise<boolean>
  /** Encodes the whole document as one yjs update. */
  export(): Uint8Array
  /** Merges an exported document into `doc`. Throws `MalformedUpdate`, without changing `doc`, if the bytes are invalid or do not fit. */
  import(bytes: Uint8Array): void
  /** Saves the document, sends its last edits, and disconnects it from peers. `doc` remains usable, but is no longer stored. */
  close(): Promise<void>
}

export interface DocumentStatus {
  /**
   * `alone`: no peer has the document open. `synced`: we have caught up with a writer, and no writer's edits are known to be
   * missing. Readers do not serve the document, so check `writerCount` too.
   */
  readonly sync: 'alone' | 'syncing' | 'synced'
  /** `saved`: the current state of `doc` is on disk. `memory`: it cannot be stored, for the reason given by `warning`. */
  readonly storage: 'opening' | 'saving' | 'saved' | 'memory'
  /** The number of peers that have the document open. */
  readonly peerCount: number
  /** The number of these peers that may write. */
  readonly writerCount: number
  /** False for a reader of a document with an owner. Its edits are not shared. */
  readonly canWrite: boolean
}

export interface DocumentEvents {
  'status-change': DocumentStatus
  /** Part of a large download has arrived. */
  'sync-progress': { readonly bytes: number; readonly size: number }
  /** Edits were sent or received, as an `update` right after they were made, or as a `diff` for a peer that was catching up. */
  transfer: {
    readonly from: PeerId
    readonly to: PeerId
    readonly kind: 'update' | 'diff'
    readonly bytes: number
  }
  warning: DocumentWarning
}

export type DocumentWarning =
  /** The document cannot be stored. It stays in memory, and we retry unless the store failed to open. */
  | { readonly is: 'storage'; readonly reason: StorageErrorReason; readonly message: string }
  /** A peer violated the protocol, and was disconnected. */
  | { readonly is: 'security'; readonly peer: PeerId; readonly message: string }
  /** A peer's edits cannot be applied, usually because it uses a newer version of yjs. */
  | { readonly is: 'incompatible'; readonly peer: PeerId }
  /** Some of a peer's edits were rejected because the document would become too large. */
  | { readonly is: 'tooLarge'; readonly peer: PeerId }
  /** An edit in this tab is larger than a document may be. It is kept and stored, but peers may reject it and later edits. */
  | { readonly is: 'editTooLarge' }
  /** A peer without write permission sent an edit, which was rejected. */
  | { readonly is: 'reader'; readonly peer: PeerId }
  /** This tab edited `doc` without write permission, so the edit is not shared. */
  | { readonly is: 'unshared' }

/** `damaged`: some stored updates could not be decoded and were skipped, or the document cannot be encoded for peers. */
export type StorageErrorReason = 'missing' | 'blocked' | 'full' | 'damaged' | 'failed'

/** Named versions of a document, stored in this browser. */
export interface VersionHistory {
  list(): Promise<readonly DocumentVersion[]>
  /** Saves the current state as a version. */
  save(name: string): Promise<DocumentVersion>
  /** Returns the version as a separate document. */
  read(id: number): Promise<Doc>
  /** Reverts `doc` to that version by an edit, which is shared. The replaced state is saved as a version first. */
  restore(id: number): Promise<void>
  remove(id: number): Promise<void>
}

export interface DocumentVersion {
  readonly id: number
  readonly name: string
  /** `replaced`: saved automatically before another version was restored. */
  readonly kind: 'saved' | 'replaced'
  /** Milliseconds since 1970, by this computer's clock. */
  readonly savedMs: number
}
