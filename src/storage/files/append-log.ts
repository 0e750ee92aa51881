// A file of records that only grows, except when it is replaced as a whole. Each record has a 12-byte header: its length, the
// complement of its length, and a checksum. A crash can only tear the last record, which nobody has been told is saved.

import { createHash } from 'node:crypto'
import { rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { StorageError } from '../storage.ts'
import { readFileIfAny, syncDirectory, withFile, writeFileAtomically } from './durable-files.ts'

const headerBytes = 12
const sectorBytes = 512
const fullDiskCodes = ['ENOSPC', 'EDQUOT', 'EFBIG']

/** Run one operation at a time. They reject with a `StorageError`, and no file stays open between them. */
export class AppendLog {
  readonly #path: string
  /** The length of the file's intact part. Null until the file has been read, and after a failure. */
  #intactBytes: number | null = null

  constructor(path: string) {
    this.#path = path
  }

  read(): Promise<Uint8Array[]> {
    return this.#withStorageErrors(() => this.#recover())
  }

  /** Resolves to the length of the file once the record is on disk. */
  append(record: Uint8Array): Promise<number> {
    return this.#withStorageErrors(async () => {
      if (this.#intactBytes === null) await this.#recover()
      const [bytes, framed] = [this.#intactBytes!, frame(record)]
      if (bytes === 0) await writeFileAtomically(this.#path, framed)
      else
        await withFile(this.#path, 'a', async file => {
          try {
            await file.appendFile(framed)
            await file.datasync()
          } catch (error) {
            // After a failed fsync, the record can be readable from the cache and yet never reach the disk.
            await file.truncate(bytes).catch(() => {})
            throw error
          }
        })
      this.#intactBytes = bytes + framed.length
      return this.#intactBytes
    })
  }

  /** Replaces all records, or changes nothing. A log without records has no file. */
  replace(records: readonly Uint8Array[]): Promise<void> {
    return this.#withStorageErrors(async () => {
      const content = Buffer.concat(records.map(frame))
      await (content.length === 0 ? rm(this.#path, { force: true }) : writeFileAtomically(this.#path, content))
      this.#intactBytes = content.length
    })
  }

  async #recover(): Promise<Uint8Array[]> {
    const content = (await readFileIfAny(this.#path)) ?? new Uint8Array()
    const { records, end } = parseLog(content, this.#path)
    // A process that was killed may have written these records without syncing them, and we are about to vouch for them.
    if (this.#intactBytes === null && content.length > 0) {
      await withFile(this.#path, 'r+', file => file.truncate(end).then(() => file.sync()))
      await syncDirectory(dirname(this.#path))
    }
    this.#intactBytes = end
    return records
  }

  async #withStorageErrors<Result>(operation: () => Promise<Result>): Promise<Result> {
    try {
      return await operation()
    } catch (cause) {
      this.#intactBytes = null
      const { code, message } = cause as NodeJS.ErrnoException
      if (cause instanceof StorageError || code === undefined) throw cause
      if (fullDiskCodes.includes(code))
        throw new StorageError('full', `There is no space left to write ${this.#path} (${code}).`, { cause })
      throw new StorageError('failed', `${this.#path}: ${message}`, { cause })
    }
  }
}

/** Returns the records, and where they end. It ignores a torn last record, and throws if the log is damaged in any other way. */
export function parseLog(content: Uint8Array, name: string): { records: Uint8Array[]; end: number } {
  const records: Uint8Array[] = []
  let end = 0
  for (let record = recordAt(content, 0); record !== null; record = recordAt(content, end)) {
    records.push(record)
    end += headerBytes + record.length
  }
  // The first record is always written atomically, so it cannot be torn.
  if (end < content.length && (end === 0 || !isTorn(content, end) || hasRecordAfter(content, end)))
    throw new StorageError('damaged', `${name} is damaged at byte ${end}.`)
  return { records, end }
}

/** An interrupted write is cut short, or leaves zeros in the sectors that it did not reach. Anything else may have been confirmed. */
function isTorn(content: Uint8Array, at: number): boolean {
  if (at + headerBytes + (lengthAt(content, at) ?? 0) > content.length) return true
  for (let sector = at - (at % sectorBytes); sector < content.length; sector += sectorBytes)
    if (content.subarray(Math.max(at, sector), sector + sectorBytes).every(byte => byte === 0)) return true
  return false
}

const checksumOf = (record: Uint8Array): number => createHash('sha256').update(record).digest().readInt32BE()

function frame(record: Uint8Array): Uint8Array {
  const header = Buffer.alloc(headerBytes)
  header.writeInt32BE(record.length, 0)
  header.writeInt32BE(~record.length, 4)
  header.writeInt32BE(checksumOf(record), 8)
  return Buffer.concat([header, record])
}

const int32At = (content: Uint8Array, at: number): number =>
  (content[at]! << 24) | (content[at + 1]! << 16) | (content[at + 2]! << 8) | content[at + 3]!

function lengthAt(content: Uint8Array, at: number): number | null {
  const length = int32At(content, at)
  return at + headerBytes <= content.length && length >= 0 && int32At(content, at + 4) === ~length ? length : null
}

function recordAt(content: Uint8Array, at: number): Uint8Array | null {
  const [start, length] = [at + headerBytes, lengthAt(content, at)]
  if (length === null || start + length > content.length) return null
  const record = content.subarray(start, start + length)
  return checksumOf(record) === int32At(content, at + 8) ? record : null
}

function hasRecordAfter(content: Uint8Array, end: number): boolean {
  for (let at = end + 1; at < content.length; at++) if (recordAt(content, at) !== null) return true
  return false
}
