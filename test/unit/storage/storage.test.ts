// Storage in memory and in a directory, and the versions of saved formats.

import { appendFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { record, text, uint } from '../../../src/engine/core/schema.ts'
import { directoryStorage } from '../../../src/storage/files/directory.ts'
import { SavedFormat } from '../../../src/storage/format.ts'
import { memoryStorage } from '../../../src/storage/memory.ts'
import type { StorageEntry } from '../../../src/storage/storage.ts'
import { temporaryFolder } from '../cli/run-command.ts'
import { storageAcceptance } from './storage.acceptance.ts'

const files = temporaryFolder()
let count = 0
const newPath = () => files.path(`${count++}`)

storageAcceptance('memory', () => {
  const storage = memoryStorage()
  return async () => storage
})

storageAcceptance('a directory', () => {
  const path = newPath()
  return async () => directoryStorage(path)
})

describe('a table in a directory', () => {
  const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(key => ({ key, value: Uint8Array.of(1, 2) })) as [
    StorageEntry,
    StorageEntry,
    StorageEntry,
    StorageEntry,
  ]

  async function write(...batches: StorageEntry[][]) {
    const path = newPath()
    const [storage, file] = [directoryStorage(path), `${path}/t.table`]
    for (const batch of batches) await storage.write('t', batch)
    return { path, file, storage, reopen: () => directoryStorage(path), content: readFileSync(file) }
  }

  it('drops the whole of a last batch that was torn at any byte, and can be written again', async () => {
    const intactBytes = (await write([a])).content.length
    const { file, reopen, content } = await write([a], [b, c])
    for (let length = intactBytes; length < content.length; length++) {
      writeFileSync(file, content.subarray(0, length))
      await reopen().write('t', [d])
      expect(await reopen().read('t')).toEqual([a, d])
    }
  })

  it('drops the zeros that a power failure can leave at its end', async () => {
    const { file, reopen } = await write([a], [b])
    appendFileSync(file, new Uint8Array(4096))
    expect(await reopen().read('t')).toEqual([a, b])
  })

  it('drops a last batch of which a power failure lost one sector', async () => {
    const { file, reopen, content } = await write([a], [{ key: 'b', value: new Uint8Array(2000).fill(1) }])
    writeFileSync(file, content.fill(0, 512, 1024))
    expect(await reopen().read('t')).toEqual([a])
  })

  it('is left untouched if any byte is damaged, even in its last batch', async () => {
    const { file, reopen, content } = await write([a], [b], [c])
    for (let at = 0; at < content.length; at++) {
      const damaged = Buffer.from(content.map((byte, index) => (index === at ? byte ^ 1 : byte)))
      writeFileSync(file, damaged)
      await expect(reopen().write('t', [d])).rejects.toMatchObject({ code: 'damaged' })
      expect(readFileSync(file)).toEqual(damaged)
    }
  })

  async function failOnce(file: string, method: 'sync' | 'datasync') {
    const handle = await open(file)
    await handle.close()
    const error = Object.assign(new Error('no space'), { code: 'ENOSPC' })
    const spy = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, method).mockRejectedValueOnce(error)
    onTestFinished(() => spy.mockRestore())
    return spy
  }

  it('reports a full disk, and changes nothing', async () => {
    const { file, storage, reopen } = await write([a])
    await failOnce(file, 'datasync')
    await expect(storage.write('t', [b])).rejects.toMatchObject({ name: 'StorageError', code: 'full' })
    await storage.write('t', [c])
    expect(await reopen().read('t')).toEqual([a, c])
  })

  it('keeps a batch if there is no space to compact the file', async () => {
    const { path, file, storage, reopen } = await write([a])
    const sync = await failOnce(file, 'sync')
    const large = { key: 'large', value: new Uint8Array(100_000) }
    await storage.write('t', [large])
    expect(sync).toHaveBeenCalledOnce()
    expect(await reopen().read('t')).toEqual([a, large])
    expect(readdirSync(path)).toEqual(['t.table'])
  })

  it('does not keep growing when one value is overwritten', async () => {
    const values = Array.from({ length: 100 }, (_, byte) => [{ key: 'a', value: new Uint8Array(10_000).fill(byte) }])
    const { file, reopen } = await write(...values)
    expect(statSync(file).size).toBeLessThan(100_000)
    expect(await reopen().read('t')).toEqual(values.at(-1))
  })

  it('finishes its writes when the storage closes, and refuses more', async () => {
    const { storage, reopen } = await write([a])
    void storage.write('t', [b])
    await storage.close()
    expect(await reopen().read('t')).toEqual([a, b])
    await expect(storage.write('t', [c])).rejects.toThrow('closed')
  })
})

describe('a saved format', () => {
  const first = new SavedFormat('note', 1, text)
  const second = new SavedFormat('note', 2, record({ text, stars: uint }), {
    1: from => ({ text: text.read(from), stars: 0 }),
  })

  it('reads its earlier versions', () => {
    expect(second.decode(first.encode('hello'))).toEqual({ text: 'hello', stars: 0 })
  })

  it('tells absent, newer and damaged values apart', async () => {
    const storage = memoryStorage()
    const damaged = { key: 'damaged', value: first.encode('hello').slice(0, -1) }
    await storage.write('notes', [second.entry('newer', { text: '', stars: 1 }), damaged])
    expect(await first.load(storage, 'notes', 'absent')).toBeUndefined()
    await expect(first.load(storage, 'notes', 'newer')).rejects.toMatchObject({ code: 'newer' })
    await expect(first.load(storage, 'notes', 'damaged')).rejects.toMatchObject({ code: 'damaged' })
  })
})
