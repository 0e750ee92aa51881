// What a peer keeps of its run across reloads: the manifest, the clock offset, the shared faults and its nodes' disks.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, int, list, record, uint } from '../../engine/core/schema.ts'
import { Semaphore } from '../../network/base/async/semaphore.ts'
import { randomInteger } from '../../network/base/identity/random-id.ts'
import { SavedFormat } from '../../storage/format.ts'
import type { StorageEntry } from '../../storage/storage.ts'
import { noFaults, type SharedFaults, sharedFaults } from '../shared-faults.ts'
import { type RunManifest, runIdSchema, runManifest } from './manifest.ts'
import type { SavedDisks } from './saved-disks.ts'

const runHeader = record({ manifest: runManifest, clockOffsetMs: int, diskId: uint })
type RunHeader = Infer<typeof runHeader>

const diskPrefix = 'node '

export const reservationsMax = 8
/** The disk IDs that this peer has offered for runs that it has not begun. */
const reservations = list(record({ runId: runIdSchema, diskId: uint }), reservationsMax)

export interface SavedRun extends RunHeader {
  readonly conditions: SharedFaults
  readonly disks: ReadonlyMap<PeerId, StorageEntry['value']>
}

/** @public */
export const runFormat = new SavedFormat('run', 1, runHeader)
/** @public */
export const reservationsFormat = new SavedFormat('list of reservations', 1, reservations)
/** @public */
export const conditionsFormat = new SavedFormat('list of faults', 1, sharedFaults)

export class RunStore {
  readonly #disks: SavedDisks
  /** A reservation can be requested at any time, even while a run is being loaded or replaced. */
  readonly #turns = new Semaphore(1)
  /** Undefined until it has been loaded. */
  #header: RunHeader | null | undefined
  #reservations: Infer<typeof reservations> = []

  constructor(disks: SavedDisks) {
    this.#disks = disks
  }

  /** Must be called first. If it rejects, nothing can be saved. */
  load(): Promise<SavedRun | null> {
    return this.#turns.run(async () => {
      const values = (await this.#disks.load())?.values
      const read = <Value>(format: SavedFormat<Value>, key: string) =>
        values?.has(key) ? format.decode(values.get(key)!) : null
      const conditions = read(conditionsFormat, 'conditions') ?? noFaults
      this.#reservations = read(reservationsFormat, 'reservations') ?? []
      this.#header = read(runFormat, 'header')
      if (this.#header === null) return null
      const disks = [...values!].flatMap(([key, disk]) =>
        key.startsWith(diskPrefix) ? [[key.slice(diskPrefix.length) as PeerId, disk] as const] : [],
      )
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
      const value = reservationsFormat.encode(this.#reservations)
      if (this.#header === null) await this.#disks.reset('', [{ key: 'reservations', value }])
      else await this.#disks.save(this.#header.manifest.id, 'reservations', value)
      return diskId
    })
  }

  /** Deletes the previous run, and returns the disk ID. A reservation is good for only one set of empty disks. */
  begin(manifest: RunManifest, clockOffsetMs: number): Promise<number> {
    return this.#turns.run(async () => {
      assert(this.#header !== undefined, 'the saved run could not be loaded')
      const { diskId, others } = this.#reservationFor(manifest.id)
      const header = { manifest, clockOffsetMs, diskId }
      await this.#disks.reset(manifest.id, [
        runFormat.entry('header', header),
        reservationsFormat.entry('reservations', others),
      ])
      this.#header = header
      this.#reservations = others
      return diskId
    })
  }

  async update(manifest: RunManifest): Promise<void> {
    await this.#disks.save(manifest.id, 'header', runFormat.encode({ ...this.#header!, manifest }))
  }

  async saveConditions(runId: string, conditions: SharedFaults): Promise<void> {
    await this.#disks.save(runId, 'conditions', conditionsFormat.encode(conditions))
  }

  saveDisk(runId: string, node: PeerId, disk: Uint8Array | null): Promise<void> | null {
    return this.#disks.save(runId, `${diskPrefix}${node}`, disk)
  }

  #reservationFor(runId: string) {
    const { diskId = randomInteger(32) } = this.#reservations.find(other => other.runId === runId) ?? {}
    return { diskId, others: this.#reservations.filter(other => other.runId !== runId) }
  }
}
