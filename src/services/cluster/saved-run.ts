// What a peer keeps of its run across reloads: the manifest, the clock offset, the shared faults and its nodes' disks.

import { encode } from '../../engine/core/codec.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { type Infer, int, record } from '../../engine/core/schema.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { initialConditions, type RunConditions, runConditions } from './conditions.ts'
import type { ClusterStore } from './hosting/durable-store.ts'
import { runManifest } from './manifest.ts'

const runHeader = record({ manifest: runManifest, clockOffsetMs: int })
type RunHeader = Infer<typeof runHeader>

export interface SavedRun extends RunHeader {
  readonly conditions: RunConditions
  readonly disks: ReadonlyMap<PeerId, Uint8Array | null>
}

const headerKey = peerId('header')
const conditionsKey = peerId('conditions')
const diskPrefix = 'node '

export class RunStore {
  readonly #store: ClusterStore
  readonly #name: string

  constructor(store: ClusterStore, name: string) {
    this.#store = store
    this.#name = name
  }

  async load(): Promise<SavedRun | null> {
    const stored = await this.#store.load(this.#name)
    const bytes = stored?.disks.get(headerKey)
    const header = bytes ? decodeOrNull(runHeader, bytes, 'saved run') : null
    if (stored === null || header === null) return null
    const disks = header.manifest.nodes.map(({ id }) => [id, stored.disks.get(diskKeyOf(id)) ?? null] as const)
    const conditions = decodeOrNull(runConditions, stored.disks.get(conditionsKey) ?? new Uint8Array(), 'saved faults')
    return { ...header, conditions: conditions ?? initialConditions, disks: new Map(disks) }
  }

  /** Deletes the previous run. */
  begin(header: RunHeader): Promise<void> {
    const disks = new Map([[headerKey, encode(runHeader, header)]])
    return this.#store.reset(this.#name, { id: header.manifest.id, createdMs: Date.now(), disks })
  }

  async update(header: RunHeader): Promise<void> {
    await this.#store.saveDisk(this.#name, header.manifest.id, headerKey, encode(runHeader, header))
  }

  async saveConditions(runId: string, conditions: RunConditions): Promise<void> {
    await this.#store.saveDisk(this.#name, runId, conditionsKey, encode(runConditions, conditions))
  }

  saveDisk(runId: string, node: PeerId, disk: Uint8Array | null): Promise<void> | null {
    return this.#store.saveDisk(this.#name, runId, diskKeyOf(node), disk)
  }
}

const diskKeyOf = (node: PeerId) => `${diskPrefix}${node}` as PeerId
