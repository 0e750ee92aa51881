// Encodes a document for other people. yjs would include deleted content that an undo history still holds, such as the solutions
// that an instructor removed before sharing an exam.

import { AbstractType, ContentDeleted, Doc, encodeStateAsUpdate, GC, Item } from 'yjs'

/** Leaves out stored edits whose dependencies are missing, because a peer would reject the whole diff for them. */
export const encodeForPeer = (doc: Doc, stateVector: Uint8Array): Uint8Array =>
  encodeStateAsUpdate(withoutDeletedContent(doc), stateVector)

export function encodeWholeDocument(doc: Doc): Uint8Array {
  const view = withoutDeletedContent(doc)
  view.store.pendingStructs = doc.store.pendingStructs
  view.store.pendingDs = doc.store.pendingDs
  return encodeStateAsUpdate(view)
}

export const hasDeletedContent = (doc: Doc): boolean =>
  [...doc.store.clients.values()].some(structs => structs.some(struct => garbageCollected(struct) !== struct))

/** A shallow copy, only for encoding. If the page has turned off garbage collection, it wants the history, so we keep it. */
function withoutDeletedContent(doc: Doc): Doc {
  const view = new Doc()
  for (const [client, structs] of doc.store.clients)
    view.store.clients.set(client, doc.gc ? structs.map(garbageCollected) : structs)
  return view
}

/** What `Item.gc` would leave. */
function garbageCollected(struct: Item | GC): Item | GC {
  if (!(struct instanceof Item && struct.deleted)) return struct
  const { id, length, origin, rightOrigin, parent, parentSub, content } = struct
  if (parent instanceof AbstractType && parent._item?.deleted) return new GC(id, length)
  if (content instanceof ContentDeleted) return struct
  const tombstone = new Item(id, null, origin, null, rightOrigin, parent, parentSub, new ContentDeleted(length))
  tombstone.markDeleted()
  return tombstone
}
