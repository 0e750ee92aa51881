// The tabs of a browser, in one process. They share locks, channels and storage, and their peers meet on the in-memory network.

import type { PrivateKey } from '@libp2p/interface'
import { afterEach, beforeEach, vi } from 'vitest'
import type { CrossTabLocks } from '../../../../src/network/base/identity/cross-tab-lock.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { openGossipNetwork } from '../../../../src/network/messaging/gossip/gossipsub.ts'
import type { BrowserTab } from '../../../../src/services/page/browser-peers.ts'
import type { PageRoom } from '../../../../src/services/page/page-room.ts'
import { PageSwarm } from '../../../../src/services/page/swarm.ts'
import type { StartingPeers } from '../../../../src/services/page/swarm-members.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'

const animals = ['Elk', 'Fox', 'Owl', 'Yak', 'Bee', 'Lynx', 'Wolf', 'Crab']

export interface TestTabOptions extends Partial<Pick<BrowserTab, 'open' | 'close' | 'locks'>> {
  /** Pass the same map again to reload a tab, or a copy to duplicate it. */
  readonly session?: Map<string, number>
  readonly starting?: StartingPeers
}

function testLocks(): CrossTabLocks {
  const held = new Set<string>()
  return {
    async acquire(name, waitMs) {
      for (let waitedMs = 0; held.has(name); waitedMs += 10) {
        if (waitedMs >= waitMs) return null
        await new Promise(resolve => setTimeout(resolve, 10))
      }
      let isHeld = true
      held.add(name)
      return () => {
        if (isHeld) held.delete(name)
        isHeld = false
      }
    },
  }
}

const newBrowser = () => ({
  network: new InMemoryNetwork(),
  locks: testLocks(),
  listeners: new Set<{ readonly name: string; readonly listener: (data: unknown) => void }>(),
  keys: new Map<string, Promise<PrivateKey>>(),
  disks: new Map<string, KeyValueStorage>(),
  swarms: [] as PageSwarm[],
})

/** Call this outside a test. Each test gets a new browser, and fake timers. */
export function testBrowser() {
  let state = newBrowser()

  beforeEach(() => {
    vi.useFakeTimers()
    state = newBrowser()
    const stored = new Map([['tabswarm person', JSON.stringify({ name: 'Elk', number: 10 })]])
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: stored.set.bind(stored),
      removeItem: stored.delete.bind(stored),
    })
    // Fake timers do not control the real channel, and on it every device would look like a tab.
    vi.stubGlobal('BroadcastChannel', undefined)
  })
  afterEach(async () => {
    for (const swarm of state.swarms) swarm.close()
    await vi.advanceTimersByTimeAsync(5000)
    await leaveRooms()
    vi.unstubAllGlobals()
  })

  async function joinAs(key: string, identity: string | undefined) {
    const { network, keys, disks } = state
    const creating = keys.get(`${key} ${identity}`) ?? generateKeyPair()
    const storage = disks.get(key) ?? memoryStorage()
    keys.set(`${key} ${identity}`, creating)
    disks.set(key, storage)
    const privateKey = await creating
    return join(network, peerIdOfKey(privateKey), {
      storage,
      openGossip: (listener, topic) =>
        openGossipNetwork({ privateKey, listener, topic: topic!.name, meshDegree: topic!.meshDegree }),
    })
  }

  function tabOf({ session = new Map(), open, close, locks = state.locks }: TestTabOptions): BrowserTab {
    const { listeners } = state
    return {
      locks,
      canOpenTab: open !== undefined,
      isClosable: close !== undefined,
      nameIndex: 0,
      claimName() {},
      remembered: key => session.get(key) ?? null,
      remember: (key, number) => void session.set(key, number),
      listen(name, listener, signal) {
        const own = { name, listener }
        listeners.add(own)
        signal.addEventListener('abort', () => listeners.delete(own))
        return data => {
          for (const other of listeners)
            if (other !== own && other.name === name) setTimeout(() => listeners.has(other) && other.listener(data))
        }
      },
      open: open ?? (() => {}),
      close: close ?? (() => {}),
    }
  }

  return {
    get locks() {
      return state.locks
    },
    /** With `isOwn: false`, the tab is on a device of its own, unless `key` names an earlier one. */
    openSwarm(room: Partial<PageRoom> = {}, tab: TestTabOptions = {}): PageSwarm {
      const { swarms } = state
      const key = room.key ?? (room.isOwn === false ? `device ${swarms.length}` : 'test')
      const pageRoom = {
        isOwn: true,
        isPublic: false,
        hasStorage: true,
        isNewVisit: swarms.length === 0,
        join: ({ identity }: { readonly identity?: string }) => joinAs(key, identity),
        subscribe() {},
        close() {},
        ...room,
        key,
      }
      const swarm = new PageSwarm(pageRoom as unknown as PageRoom, animals, tab.starting, tabOf(tab))
      swarms.push(swarm)
      return swarm
    },
  }
}
