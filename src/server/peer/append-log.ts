// A file of records that only grows, except when it is replaced as a whole. Each record has a 12-byte header: its length, the
// complement of its length, and a checksum. A crash can only tear the last record, which nobody has been told is saved.

import { createHash } from 'node:crypto'
import { dirname } from 'node:path'
import { StoreError } from '../../services/documents/storage/document-store.ts'
import { readFileIfAny, syncDirectory, withFile, writeFileAtomically } from '../../storage/files/durable-files.ts'

const headerBytes = 12
const fullDiskCodes = ['ENOSPC', 'EDQUOT', 'EFBIG']

/** Operations run one at a time, and reject with a `StoreError`. No file stays open between them. */
export class AppendLog {
  readonly #path: string
  /** The intact part of the file. Null until the file has been read, and after a failure. */
  #intact: { readonly bytes: number; readonly count: number } | null = null
  #lastOperation: Promise<unknown> = Promise.resolve()
  #isClosed = false

  constructor(path: string) {
    this.#path = path
  }

  read(): Promise<Uint8Array[]> {
    return this.#inTurn(() => this.#recover())
  }

  /** Resolves to the number of records once the new one is on disk. */
  append(record: Uint8Array): Promise<number> {
    return this.#inTurn(async () => {
      if (this.#intact === null) await this.#recover()
      const { bytes, count } = this.#intact!
      if (count === 0) await this.#replace([record])
      else {
        const framed = frame(record)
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
        this.#intact = { bytes: bytes + framed.length, count: count + 1 }
      }
      return count + 1
    })
  }

  /** Replaces all records, or changes nothing. */
  rewrite(change: (records: Uint8Array[]) => readonly Uint8Array[]): Promise<void> {
    return this.#inTurn(async () => await this.#replace(change(await this.#recover())))
  }

  /** Waits for the operations that have been started, and refuses further ones. */
  async close(): Promise<void> {
    this.#isClosed = true
    await this.#lastOperation
  }

  async #replace(records: readonly Uint8Array[]): Promise<void> {
    const content = Buffer.concat(records.map(frame))
    await writeFileAtomically(this.#path, content)
    this.#intact = { bytes: content.length, count: records.length }
  }

  async #recover(): Promise<Uint8Array[]> {
    const content = (await readFileIfAny(this.#path)) ?? new Uint8Array()
    const records: Uint8Array[] = []
    let end = 0
    for (let record = recordAt(content, 0); record !== null; record = recordAt(content, end)) {
      records.push(record)
      end += headerBytes + record.length
    }
    // The first record is always written atomically, so it cannot be torn.
    if (end < content.length && (end === 0 || hasRecordAfter(content, end)))
      throw new StoreError('damaged', `${this.#path} is damaged at byte ${end}`)
    // A process that was killed may have written these records without syncing them, and we are about to vouch for them.
    if (this.#intact === null && content.length > 0) {
      await withFile(this.#path, 'r+', file => file.truncate(end).then(() => file.sync()))
      await syncDirectory(dirname(this.#path))
    }
    this.#intact = { bytes: end, count: records.length }
    return records
  }

  #inTurn<Result>(operation: () => Promise<Result>): Promise<Result> {
    if (this.#isClosed) return Promise.reject(new StoreError('failed', `${this.#path} is closed`))
    const result = this.#lastOperation.then(operation).catch((error: NodeJS.ErrnoException) => {
      this.#intact = null
      if (error.code === undefined) throw error
      throw new StoreError(fullDiskCodes.includes(error.code) ? 'full' : 'failed', `${this.#path}: ${error.message}`)
    })
    this.#lastOperation = result.catch(() => {})
    return result
  }
}

const checksumOf = (record: Uint8Array): number => createHash('sha256').update(record).digest().readInt32BE()

function frame(record: Uint8Array): Uint8Array {
  const header = Buffer.alloc(headerBytes)
  header.writeInt32BE(record.length, 0)
  header.writeInt32BE(~record.length, 4)
  header.writeInt32BE(checksumOf(record), 8)
  return Buffer.concat([header, record])
}

function recordAt(content: Uint8Array, at: number): Uint8Array | null {
  if (at + headerBytes > content.length) return null
  const int32 = (from: number) =>
    (content[from]! << 24) | (content[from + 1]! << 16) | (content[from + 2]! << 8) | content[from + 3]!
  const [start, length] = [at + headerBytes, int32(at)]
  if (length < 0 || int32(at + 4) !== ~length || start + length > content.length) return null
  const record = content.subarray(start, start + length)
  return checksumOf(record) === int32(at + 8) ? record : null
}

function hasRecordAfter(content: Uint8Array, end: number): boolean {
  for (let at = end + 1; at < content.length; at++) if (recordAt(content, at) !== null) return true
  return false
}
