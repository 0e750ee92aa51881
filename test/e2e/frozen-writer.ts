// This worker simulates a tab that freezes, or pauses in the debugger, just after it starts saving.

import { peerId } from '../../src/engine/core/ids.ts'
import { SavedDisks } from '../../src/services/cluster/saved-disks.ts'
import { DocumentStore } from '../../src/services/documents/storage/document-store.ts'
import { browserStorage } from '../../src/storage/indexeddb.ts'

/** Each opens a store, and returns a function that saves in it. */
export const writers = {
  async 'the disk of a node'() {
    const disks = new SavedDisks(await browserStorage(), { id: '', self: peerId('ann') }, crypto.randomUUID(), 'lab')
    await disks.load()
    return () => disks.save('run', 'n1', Uint8Array.of(1))
  },
  async 'an edit of a document'() {
    const store = new DocumentStore(await browserStorage(), 'documents//frozen')
    await store.load()
    return () => store.append(Uint8Array.of(0, 0))
  },
}

if (typeof document === 'undefined')
  self.onmessage = async ({ data: name }: MessageEvent<keyof typeof writers>) => {
    const save = await writers[name]()
    void save()
    for (let turn = 0; turn < 10; turn++) await Promise.resolve() // until its transaction has begun
    postMessage('frozen')
    for (;;);
  }
