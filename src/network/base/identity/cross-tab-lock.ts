// Cross-tab locks: a name that only one tab of a browser can hold, by Web Locks or, on insecure origins, which have
// none, by messages on a BroadcastChannel. A lock is released when its tab closes, however that happens.

import { toError } from '../../../engine/core/to-error.ts'
import { randomId } from './random-id.ts'

export interface CrossTabLocks {
  /**
   * Resolves with the release function, or with null when another tab still holds the lock after `waitMs`. Without Web Locks,
   * a blocked tab looks like a crashed one and can lose its lock. `onLost` tells it so, but only once it is running again.
   */
  acquire(name: string, waitMs: number, onLost?: () => void): Promise<(() => void) | null>
}

/** They are missing on insecure origins and in Node. */
export const hasWebLocks = (): boolean => Boolean(globalThis.navigator?.locks)

export const browserLocks = (): CrossTabLocks =>
  hasWebLocks() ? webLocks(navigator.locks) : broadcastChannelLocks(randomId())

function webLocks(locks: LockManager): CrossTabLocks {
  return {
    acquire(name, waitMs) {
      return new Promise((resolve, reject) => {
        const onGranted = (lock: Lock | null) => {
          if (lock === null) return resolve(null)
          return new Promise<void>(release => resolve(release))
        }
        const options = waitMs > 0 ? { signal: AbortSignal.timeout(waitMs) } : { ifAvailable: true }
        locks.request(name, options, onGranted).catch(error => {
          const { name } = toError(error)
          if (name === 'TimeoutError' || name === 'AbortError') resolve(null)
          else reject(error)
        })
      })
    },
  }
}

/** Even a hidden tab answers a message at once; a busy one may take this long. */
export const lockReplyTimeoutMs = 150
/** Instead, if the storage says that a tab holds the lock: it may be blocked, or the browser has crashed. */
export const holderReplyTimeoutMs = 3000
const lockChannelName = 'tabswarm claims'

/** The token of the holder of each lock, in a storage that all tabs share. */
export type LockHolders = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>

type LockMessage = { readonly type: 'want' | 'held' | 'taken'; readonly name: string; readonly token: string }

/** Each tab requests the name, and its holder denies it; of two concurrent requests the lower token wins. */
export function broadcastChannelLocks(token: string, holders: LockHolders | null = localStorageIfAny()): CrossTabLocks {
  return {
    async acquire(name, waitMs, onLost = () => {}) {
      const giveUpMs = performance.now() + waitMs
      do {
        const release = await requestLock(name, token, holders, onLost)
        if (release !== null) return release
      } while (performance.now() < giveUpMs)
      return null
    },
  }
}

function requestLock(
  name: string,
  tab: string,
  holders: LockHolders | null,
  onLost: () => void,
): Promise<(() => void) | null> {
  const token = `${tab} ${randomId()}`
  const channel = new BroadcastChannel(lockChannelName)
  let isHeld = false
  const post = (type: LockMessage['type']) => channel.postMessage({ type, name, token } satisfies LockMessage)
  return new Promise(resolve => {
    const hold = () => {
      isHeld = true
      post('taken')
      resolve(() => {
        channel.close()
        if (holders?.getItem(name) === token) holders.removeItem(name)
      })
      try {
        holders?.setItem(name, token)
      } catch {} // the storage is full
    }
    const timer = setTimeout(hold, holders?.getItem(name) ? holderReplyTimeoutMs : lockReplyTimeoutMs)
    const yieldName = () => {
      clearTimeout(timer)
      channel.close()
      resolve(null)
    }
    channel.onmessage = ({ data }) => {
      if (!isLockMessage(data) || data.name !== name) return // another lock's message, or another script's
      if (data.type === 'want' && (isHeld || token < data.token)) post('held')
      else if (!isHeld) yieldName()
      else if (data.type === 'taken') {
        channel.close()
        onLost()
      }
    }
    post('want')
  })
}

function localStorageIfAny(): Storage | null {
  try {
    return localStorage
  } catch {
    return null // in Node, or a sandboxed frame
  }
}

const isLockMessage = (data: unknown): data is LockMessage => {
  const message = data as Partial<LockMessage> | null
  return (
    (message?.type === 'want' || message?.type === 'held' || message?.type === 'taken') &&
    typeof message.name === 'string' &&
    typeof message.token === 'string'
  )
}
