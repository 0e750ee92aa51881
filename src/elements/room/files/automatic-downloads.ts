// Decides which files a page downloads without a click. They share a byte allowance that no single member can exhaust.

import type { PeerId } from '../../../engine/core/ids.ts'
import { fairShare } from '../../../network/base/limits/fair-share.ts'
import type { RoomFile } from '../../../services/files/room-files.ts'

/** The total for all members. */
export const automaticBytesMax = 536_870_912
/** Smaller files count as this size, which also limits their number. */
const fileBytesMin = 1_048_576

export class AutomaticDownloads {
  /** Files that were downloaded without a click, or that the user has removed. */
  readonly #files = new Set<string>()
  readonly #bytesBySeeder = new Map<PeerId, number>()
  #resumedBytes = 0

  /** True if the page should download this file now. The file is charged to one of its seeders. */
  begin({ id, size, seeders }: Pick<RoomFile, 'id' | 'size' | 'seeders'>): boolean {
    if (this.#files.has(id)) return false
    const cost = Math.max(size, fileBytesMin)
    const totalBytes = [...this.#bytesBySeeder.values()].reduce((sum, bytes) => sum + bytes, this.#resumedBytes)
    const bytesOf = (seeder: PeerId) => this.#bytesBySeeder.get(seeder) ?? 0
    const seeder = seeders.find(
      seeder => bytesOf(seeder) + cost <= fairShare(automaticBytesMax, totalBytes - bytesOf(seeder)),
    )
    if (seeder === undefined) return false
    this.#files.add(id)
    this.#bytesBySeeder.set(seeder, bytesOf(seeder) + cost)
    return true
  }

  /** Charges the remainder of a resumed download, unless the file is large enough to have needed a click. */
  countResumed({ id, size, bytes }: Pick<RoomFile, 'id' | 'size' | 'bytes'>): void {
    if (this.#files.has(id) || size > fairShare(automaticBytesMax, 0)) return
    this.#files.add(id)
    this.#resumedBytes += size - bytes
  }

  /** Keeps a removed file from being downloaded again while others still offer it. */
  exclude(id: string): void {
    this.#files.add(id)
  }
}
