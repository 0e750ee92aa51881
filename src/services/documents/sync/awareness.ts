// Presence, using the awareness protocol from y-protocols. Unlike in y-protocols, a peer can report only its own state, and that state
// lasts exactly as long as the peer has the document open. It neither expires nor has to be renewed.

import { Awareness, encodeAwarenessUpdate, removeAwarenessStates } from 'y-protocols/awareness'
import type { Doc } from 'yjs'
import { ByteReader } from '../../../engine/core/byte-reader-writer.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { callIsolated } from '../../../network/base/async/throw-later.ts'
import { parseUntrustedJson } from '../../../network/base/encoding/untrusted-json.ts'
import { Throttle } from '../../../network/base/limits/throttle.ts'
import { nestingDepthMax } from '../limits.ts'
import { awarenessBytesMax } from '../network/messages.ts'

/** Every change makes editors redraw, so changes within this time are shown together. */
const presenceIntervalMs = 50

export interface AwarenessSyncOptions {
  readonly doc: Doc
  readonly send: (to: PeerId, update: Uint8Array) => void
  /** Tells all peers that have the document open. */
  readonly share: (update: Uint8Array) => void
  readonly mayWrite: (peer: PeerId) => boolean
  readonly onMisbehavingPeer: (peer: PeerId, reason: string) => void
}

type AwarenessChange = { readonly added: number[]; readonly updated: number[]; readonly removed: number[] }
type AwarenessUpdate = { readonly client: number; readonly clock: number; readonly state: object | null }

interface SharedState {
  readonly state: ReturnType<Awareness['getLocalState']>
  /** Identifies the client and its state, which the page may later mutate in place. */
  readonly key: string
  readonly update: Uint8Array
}

export class AwarenessSync {
  readonly awareness: Awareness
  readonly #options: AwarenessSyncOptions
  /** The awareness client id of each peer. */
  readonly #clientIds = new Map<PeerId, number>()
  readonly #latestUpdates = new Map<PeerId, AwarenessUpdate>()
  readonly #changes = new Throttle<PeerId, AwarenessUpdate>(presenceIntervalMs, (update, from) =>
    this.#applyRemoteState(from, update),
  )
  /** Its `state` is restored if the page sets one that is too large. */
  #shared: SharedState

  constructor(options: AwarenessSyncOptions) {
    this.#options = options
    this.awareness = new Awareness(options.doc)
    this.awareness.on('update', (change: AwarenessChange, origin: unknown) => this.#onAwarenessUpdate(change, origin))
    this.#shared = this.#ownState()
  }

  get ownUpdate(): Uint8Array {
    return this.#shared.update
  }

  /** The peer with this awareness client id. */
  peerOf(client: number): PeerId | null {
    return [...this.#clientIds].find(([, clientId]) => clientId === client)?.[0] ?? null
  }

  sendOwnStateTo(peer: PeerId): void {
    this.#options.send(peer, this.ownUpdate)
  }

  handleUpdate(from: PeerId, bytes: Uint8Array): void {
    let update: AwarenessUpdate
    try {
      update = readAwarenessUpdate(bytes)
    } catch (error) {
      return this.#options.onMisbehavingPeer(from, `awareness: ${(error as Error).message}`)
    }
    // A listing can be older than a message that is still waiting to be shown.
    const latest = this.#latestUpdates.get(from)
    if (latest?.client === update.client && latest.clock > update.clock) return
    this.#latestUpdates.set(from, update)
    this.#changes.receive(from, update)
  }

  handlePeerLeft(peer: PeerId): void {
    this.#changes.forget(peer)
    this.#latestUpdates.delete(peer)
    const client = this.#clientIds.get(peer)
    if (client === undefined) return
    callIsolated(origin => removeAwarenessStates(this.awareness, [client], origin), peer)
    this.#clientIds.delete(peer)
    this.awareness.meta.delete(client) // After reconnecting, it may send the same clock again.
  }

  close(): void {
    this.#changes.clear()
    this.awareness.states.clear() // Otherwise a listener that throws on a peer's state would interrupt `destroy`.
    this.awareness.destroy()
  }

  #applyRemoteState(from: PeerId, update: AwarenessUpdate): void {
    const { client } = update
    if (client === this.awareness.clientID) return
    const owner = this.peerOf(client) ?? from
    if (owner !== from) {
      // The first peer to claim a client ID keeps it, unless it is a reader and a writer claims the same ID.
      if (this.#options.mayWrite(owner) || !this.#options.mayWrite(from)) return
      this.handlePeerLeft(owner)
    }
    const previous = this.#clientIds.get(from)
    const isReloaded = previous !== undefined && previous !== client
    if (isReloaded) this.handlePeerLeft(from) // It reloaded before we noticed that it had gone.
    callIsolated(origin => applyAwarenessUpdate(this.awareness, update, origin), from)
    this.#clientIds.set(from, client)
    if (isReloaded) this.sendOwnStateTo(from) // The new page does not have our state.
  }

  #onAwarenessUpdate({ added, updated, removed }: AwarenessChange, origin: unknown): void {
    if (origin !== 'local') return
    const isOwn = [...added, ...updated, ...removed].includes(this.awareness.clientID)
    if (!isOwn) return
    const own = this.#ownState()
    if (own.key === this.#shared.key) return // y-protocols renews the state every 15 seconds.
    if (own.update.length > awarenessBytesMax) {
      this.awareness.setLocalState(this.#shared.state)
      throw new RangeError(`awareness: expected at most ${awarenessBytesMax} bytes, got ${own.update.length}`)
    }
    this.#shared = own
    this.#options.share(own.update)
  }

  #ownState(): SharedState {
    const { clientID } = this.awareness
    const state = this.awareness.getLocalState()
    return { state, key: JSON.stringify([clientID, state]), update: encodeAwarenessUpdate(this.awareness, [clientID]) }
  }
}

/** Replaces the function in y-protocols, which would pass untrusted text to `JSON.parse`. */
function applyAwarenessUpdate(awareness: Awareness, { client, clock, state }: AwarenessUpdate, origin: PeerId): void {
  const { states, meta } = awareness
  const previous = states.get(client) ?? null
  const knownClock = meta.get(client)?.clock ?? -1
  if (clock < knownClock || (clock === knownClock && state !== null)) return
  meta.set(client, { clock, lastUpdated: Number.POSITIVE_INFINITY })
  if (state === null && previous === null) return
  if (state === null) states.delete(client)
  else states.set(client, state)
  const change: AwarenessChange = { added: [], updated: [], removed: [] }
  if (previous === null) change.added.push(client)
  else change[state === null ? 'removed' : 'updated'].push(client)
  if (JSON.stringify(state) !== JSON.stringify(previous)) awareness.emit('change', [change, origin])
  awareness.emit('update', [change, origin])
}

/** Expects the update to contain one client. */
function readAwarenessUpdate(bytes: Uint8Array): AwarenessUpdate {
  const from = new ByteReader(bytes, 'awareness')
  const count = from.varUint()
  if (count !== 1) from.fail(`expected one client, got ${count}`)
  const [client, clock] = [from.varUint(), from.varUint()]
  const state = parseUntrustedJson(from.text(awarenessBytesMax)) as AwarenessUpdate['state']
  if (isDeeperThan(nestingDepthMax, state)) from.fail(`nesting deeper than ${nestingDepthMax}`) // states are compared recursively
  from.expectEnd()
  return { client, clock, state }
}

const isDeeperThan = (depth: number, value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (depth === 0 || Object.values(value).some(part => isDeeperThan(depth - 1, part)))
