// The public interface of a shared document.

import type { Awareness } from 'y-protocols/awareness'
import type { Doc } from 'yjs'
import type { PeerId } from '../../engine/core/ids.ts'
import type { StorageErrorCode } from '../../storage/storage.ts'
import type { WritePermit } from './write-permission.ts'

/** A Yjs document that is synchronized with a room and saved locally. Open one with `openDocument`. */
export interface SharedDocument {
  readonly name: string
  /** The Yjs document, which works with any Yjs editor binding. */
  readonly doc: Doc
  /** The Yjs awareness instance that editor bindings use for cursors. Peers' states are not verified and can contain anything. */
  readonly awareness: Awareness
  /** The current sync and storage status. The `status-change` event reports changes. */
  readonly status: DocumentStatus
  /** Resolves when `doc` contains what was stored in this browser, or when storage is unavailable. */
  readonly loaded: Promise<void>
  /** The versions that this browser has saved. */
  readonly versions: VersionHistory
  /** Who inserted what. */
  readonly authors: DocumentAuthors
  /** Whether the participant with this `awareness` client ID may edit. */
  mayWrite(client: number): boolean
  /** False while the participant with this `awareness` client ID is reconnecting. */
  isReachable(client: number): boolean
  /** Whether the writer with this `awareness` client ID is known to have all of this tab's edits. */
  hasConfirmed(client: number): boolean
  /** Replaces this tab's permit. If the new one is invalid, throws `PermissionError` and keeps the old one. */
  setPermit(permit: WritePermit | null): void
  /** Listens for an event. Returns a function that removes the listener. */
  on<Name extends keyof DocumentEvents>(name: Name, listener: (event: DocumentEvents[Name]) => void): () => void
  /** Resolves to true when the current state of `doc` is on disk, and to false if it cannot be stored. */
  flush(): Promise<boolean>
  /** Encodes the whole document as one yjs update. */
  export(): Uint8Array
  /** Merges an exported document into `doc`. If the bytes are invalid or too large, it throws and leaves `doc` unchanged. */
  import(bytes: Uint8Array): void
  /**
   * Saves the document and disconnects it from peers. It waits until the connected peers have its edits and always-on peers have
   * saved them, as long as that makes progress. `doc` remains usable, but is no longer stored.
   */
  close(): Promise<void>
}

/** Describes how far a document has been synchronized and saved. */
export interface DocumentStatus {
  /**
   * `alone`: no peer has the document open. `reconnecting`: some do, but none is reachable. `synced`: we have caught up with a
   * writer, and no writer's edits are known to be missing. Readers do not serve the document, so check `writerCount` too.
   */
  readonly sync: 'alone' | 'reconnecting' | 'syncing' | 'synced'
  /** How much of a large download has arrived, from 0 to 1. Null if none is under way. */
  readonly progress: number | null
  /** `saved`: the current state of `doc` is on disk. `memory`: it cannot be stored, for the reason given by `warning`. */
  readonly storage: 'opening' | 'saving' | 'saved' | 'memory'
  /**
   * Whether an always-on peer has this tab's edits on its disk. `absent`: no such peer serves the document right now. `full`
   * (its disk) and `failed`: it could not save them, and we keep asking. With several such peers, the best state counts.
   */
  readonly alwaysOn: 'absent' | 'saving' | 'saved' | 'full' | 'failed'
  /** The number of reachable peers that have the document open. */
  readonly peerCount: number
  /** The number of reachable peers that have the document open and may write. */
  readonly writerCount: number
  /** The number of those writers that are known to have all of this tab's edits. They report that when editing pauses. */
  readonly confirmedCount: number
  /** Whether this tab may edit the document. If it may not, its edits stay local. */
  readonly canWrite: boolean
}

/** The events that you can listen for with a document's `on` method. */
export interface DocumentEvents {
  'status-change': DocumentStatus
  /** Edits were sent or received, as an `update` right after they were made, or as a `diff` for a peer that was catching up. */
  transfer: {
    readonly from: PeerId
    readonly to: PeerId
    readonly kind: 'update' | 'diff'
    readonly bytes: number
  }
  warning: DocumentWarning
  /** This tab has saved, named or removed a version. */
  'versions-change': undefined
  /** An author has made their first edit under a new client ID, or has changed their name. */
  'authors-change': undefined
}

/** A problem with a document. The `type` field identifies its kind. */
export type DocumentWarning =
  /**
   * The document cannot be stored. It stays in memory, and we retry unless the storage failed to open. `damaged` means that some
   * stored updates could not be decoded and were skipped, or that the document cannot be encoded for peers.
   */
  | { readonly type: 'storage'; readonly code: StorageErrorCode; readonly message: string }
  /** A peer violated the protocol, and was disconnected. */
  | { readonly type: 'security'; readonly peer: PeerId; readonly message: string }
  /** A peer's edits cannot be applied, usually because it uses a newer version of yjs. */
  | { readonly type: 'incompatible'; readonly peer: PeerId }
  /** Some of a peer's edits were rejected because the document would become too large. */
  | { readonly type: 'too-large'; readonly peer: PeerId }
  /** An edit in this tab is larger than a document may be. It is kept and stored, but peers may reject it and later edits. */
  | { readonly type: 'edit-too-large' }
  /** A peer without write permission sent an edit, which was rejected. */
  | { readonly type: 'reader'; readonly peer: PeerId }
  /** This tab edited `doc` without write permission, so the edit is not shared. */
  | { readonly type: 'unshared' }

/** Versions of a document, stored in this browser. Unnamed ones are thinned as they age. */
export interface VersionHistory {
  /** Lists the versions from oldest to newest. */
  list(): Promise<readonly DocumentVersion[]>
  /** Saves the current state as a version, unless it already is one. */
  save(name?: string): Promise<DocumentVersion>
  /** A version with a name is never removed automatically. */
  rename(id: number, name: string): Promise<void>
  /** Returns the version as a separate document. */
  read(id: number): Promise<Doc>
  /**
   * Returns `doc` to a version, with an edit that other peers also receive. The states before and after that edit are saved as
   * versions. Resolves to the latter, which you can pass to `revert`.
   */
  restore(id: number): Promise<DocumentVersion>
  /**
   * Like `restore`, but undoes only the changes between this version and the one before it. Later edits stay. With
   * `keepsInsertions`, it only brings back what was deleted.
   */
  revert(id: number, options?: { readonly keepsInsertions?: boolean }): Promise<DocumentVersion>
  /** Deletes a version. */
  remove(id: number): Promise<void>
}

/** Describes a saved version of a document. */
export interface DocumentVersion {
  readonly id: number
  /** Empty for a version that was saved automatically. */
  readonly name: string
  /**
   * What led from the previous version to this one: ordinary edits, a merge of edits that were made while peers were apart, a
   * large deletion, or a call to `restore` or `revert`.
   */
  readonly kind: 'edit' | 'merge' | 'deletion' | 'restore'
  /** When the document reached this state, in milliseconds since the Unix epoch. */
  readonly savedMs: number
  /** The Yjs clients that have inserted something since the previous version. Pass them to `authors.of`. */
  readonly clients: readonly number[]
  /** How many of the previous version's characters or values are gone. */
  readonly deletedLength: number
}

/** Maps Yjs client IDs to people. The mapping is part of the document, so any writer can forge it. */
export interface DocumentAuthors {
  /** Everyone who has inserted something, in the order of their first edits. */
  readonly list: readonly DocumentAuthor[]
  /** Null if the client never identified itself. */
  of(client: number): DocumentAuthor | null
  /** Credits this tab's insertions to an author from now on. A new name also applies to that author's earlier edits. */
  identify(author: DocumentAuthor): void
}

export interface DocumentAuthor {
  /** Stays the same across reloads and changes of name. */
  readonly id: string
  readonly name: string
  /** An index into a palette of your choice. */
  readonly color: number
}
