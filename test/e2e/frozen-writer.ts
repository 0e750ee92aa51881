// This worker simulates a tab that freezes, or pauses in the debugger, just after it starts saving.

import { peerId } from '../../src/engine/core/ids.ts'
import { browserClusterStore } from '../../src/services/cluster/hosting/durable-store.ts'
import { openIndexedDbStore } from '../../src/services/documents/storage/indexeddb-store.ts'

/** Each opens a store, and returns a function that saves in it. */
export const writers = {
  async 'the disk of a node'() {
    const store = browserClusterStore(crypto.randomUUID())
    await store.load('cluster')
    return () => store.saveDisk('cluster', 'epoch', peerId('n1'), Uint8Array.of(1))
  },
  async 'an edit of a document'() {
    const store = await openIndexedDbStore('frozen writer')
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
