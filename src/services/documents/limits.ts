// Size limits and timing of shared documents.

export const documentNameLengthMax = 256
export const openDocumentsPerPeerMax = 128
/** Enough for a book of a million words with its editing history. */
export const documentBytesMax = 67_108_864
/** An object takes about 250 bytes of memory in yjs. The same book has a third of this number. */
export const documentObjectsMax = 2_000_000
/** Every page load that edits the document adds a client, and yjs visits all of them on each keystroke. */
export const documentClientsMax = 50_000
/** Top-level shared types. */
export const documentRootsMax = 5000
/** yjs deletes subdocuments recursively. */
export const subdocumentsMax = 1000
/**
 * How far each kind of update may exceed the five limits above. Concurrent edits can together overfill a document, and peers must
 * still be able to catch up with it, especially a newcomer whose copy is empty.
 */
export const sizeFactors = { edit: 1, diff: 1.25, firstDiff: 1.5 } as const
export const diffBytesMax = sizeFactors.firstDiff * documentBytesMax
/** A room's response holds 16 MiB, so a larger diff takes several requests. */
export const diffPageBytesMax = 16_000_000
/** A client and its clock take at most 16 bytes. */
export const stateVectorBytesMax = 2 * 16 * documentClientsMax
/** For JSON-like values: deeper than real data, and far too shallow to overflow the call stack. */
export const nestingDepthMax = 200

/** How long an update waits for the edits that it depends on before we fetch them from its sender. */
export const transitTimeoutMs = 3000
/** Per sender. */
export const waitingUpdatesMax = 64
/** After this long without edits, all peers should have the same state, so they compare digests. */
export const quietPeriodMs = 1000
export const documentHeartbeatIntervalMs = 30_000
/**
 * How long a download from an unreachable writer may hold up a reachable one. When our own link fails or recovers, its peers
 * change within this time of each other, and switching would only discard what has arrived.
 */
export const failoverDelayMs = 4000
/** How long closing a document waits for a peer to take its edits. The room adds the time spent uploading them, up to two minutes. */
export const drainTimeoutMs = 10_000
