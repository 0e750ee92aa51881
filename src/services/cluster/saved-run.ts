// What a peer keeps of its run across reloads: the manifest, the clock offset, the shared faults and its nodes' disks.

import { assert } from '../../engine/core/assert.ts'
import { encode } from '../../engine/core/codec.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { type Infer, int, list, record, uint } from '../../engine/core/schema.ts'
import { Semaphore } from '../../network/async/semaphore.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { randomInteger } from '../../network/identity/random-id.ts'
import { initialConditions, type RunConditions, runConditions } from './conditions.ts'
import type { ClusterStore } from './hosting/durable-store.ts'
import { type RunManifest, runIdSchema, runManifest } from './manifest.ts'

const runHeader = record({ manifest: runManifest, clockOffsetMs: int, diskId: uint })
type RunHeader = Infer<typeof runHeader>

export const reservationsMax = 8
/** The disk IDs that this peer has offered for runs that it has not begun. */
const reservations = list(record({ runId: runIdSchema, diskId: uint }), reservationsMax)

export interface SavedRun extends RunHeader {
  readonly conditions: RunConditions
  readonly disks: ReadonlyMap<PeerId, Uint8Array | null>
}

const headerKey = peerId('header')
const conditionsKey = peerId('conditions')
const reservationsKey = peerId('reservations')
const diskPrefix = 'node '

export class RunStore {
  readonly #store: ClusterStore
  readonly #name: string
  /** A reservation can be requested at any time, even while a run is being loaded or replaced. */
  readonly #turns = new Semaphore(1)
  /** Undefined until it has been loaded. */
  #header: RunHeader | null | undefined
  #reservations: Infer<typeof reservations> = []

  constructor(store: ClusterStore, name: string) {
    this.#store = store
    this.#name = name
  }

  /** Must be called first. */
  load(): Promise<SavedRun | null> {
    return this.#turns.run(async () => {
      const stored = await this.#store.load(this.#name)
      const bytesOf = (key: PeerId) => stored?.disks.get(key) ?? new Uint8Array()
      this.#reservations = decodeOrNull(reservations, bytesOf(reservationsKey), 'saved reservations') ?? []
      this.#header = decodeOrNull(runHeader, bytesOf(headerKey), 'saved run')
      if (stored === null || this.#header === null) return null
      const disks = this.#header.manifest.nodes.map(({ id }) => [id, stored.disks.get(diskKeyOf(id)) ?? null] as const)
      const conditions = decodeOrNull(runConditions, bytesOf(conditionsKey), 'saved faults') ?? initialConditions
      return { ...this.#header, conditions, disks: new Map(disks) }
    })
  }

  /** Returns the disk ID to offer for a run. It is saved first, so that a reload before the run begins is not taken for a loss. */
  reserve(runId: string): Promise<number> {
    return this.#turns.run(async () => {
      assert(this.#header !== undefined, 'the saved run could not be loaded')
      if (this.#header?.manifest.id === runId) return this.#header.diskId
      const { diskId, others } = this.#reservationFor(runId)
      this.#reservations = [...others, { runId, diskId }].slice(-reservationsMax)
      const bytes = encode(reservations, this.#reservations)
      if (this.#header === null) await this.#reset('', [[reservationsKey, bytes]])
      else await this.#store.saveDisk(this.#name, this.#header.manifest.id, reservationsKey, bytes)
      return diskId
    })
  }

  /** Deletes the previous run, and returns the disk ID. A reservation is good for only one set of empty disks. */
  begin(manifest: RunManifest, clockOffsetMs: number): Promise<number> {
    return this.#turns.run(async () => {
      const { diskId, others } = this.#reservationFor(manifest.id)
      const header = { manifest, clockOffsetMs, diskId }
      await this.#reset(manifest.id, [
        [headerKey, encode(runHeader, header)],
        [reservationsKey, encode(reservations, others)],
      ])
      this.#header = header
      this.#reservations = others
      return diskId
    })
  }

  async update(manifest: RunManifest): Promise<void> {
    await this.#store.saveDisk(this.#name, manifest.id, headerKey, encode(runHeader, { ...this.#header!, manifest }))
  }

  async saveConditions(runId: string, conditions: RunConditions): Promise<void> {
    await this.#store.saveDisk(this.#name, runId, conditionsKey, encode(runConditions, conditions))
  }

  saveDisk(runId: string, node: PeerId, disk: Uint8Array | null): Promise<void> | null {
    return this.#store.saveDisk(this.#name, runId, diskKeyOf(node), disk)
  }

  #reservationFor(runId: string) {
    const { diskId = randomInteger(32) } = this.#reservations.find(other => other.runId === runId) ?? {}
    return { diskId, others: this.#reservations.filter(other => other.runId !== runId) }
  }

  #reset(id: string, disks: readonly (readonly [PeerId, Uint8Array])[]): Promise<void> {
    return this.#store.reset(this.#name, { id, createdMs: Date.now(), disks: new Map(disks) })
  }
}

const diskKeyOf = (node: PeerId) => `${diskPrefix}${node}` as PeerId
