// The always-on peer's files: the append-only log, the stores built on it, and the directory lock.

import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { AppendLog } from '../../../../src/server/peer/append-log.ts'
import { lockDirectory } from '../../../../src/server/peer/directory-lock.ts'
import { fileDocumentStore } from '../../../../src/server/peer/file-document-store.ts'
import { temporaryFolder } from '../../cli/run-command.ts'
import { documentStoreAcceptance } from '../../services/documents/storage/document-store.acceptance.ts'

const files = temporaryFolder()
let count = 0
const newPath = () => files.path(`${count++}`)
const [a, b, c] = [Uint8Array.of(1, 2, 3), Uint8Array.of(4, 5), Uint8Array.of(6)] as const

documentStoreAcceptance('files', () => {
  const logs = [new AppendLog(newPath()), new AppendLog(newPath())] as const
  return async () => fileDocumentStore(...logs)
})

describe('a log', () => {
  async function write(...records: Uint8Array[]) {
    const path = newPath()
    const log = new AppendLog(path)
    for (const record of records) await log.append(record)
    return { path, log, content: readFileSync(path) }
  }

  it('drops a last record that was torn at any byte, and can be appended to again', async () => {
    const intactBytes = (await write(a)).content.length
    const { path, content } = await write(a, b)
    for (let length = intactBytes; length < content.length; length++) {
      writeFileSync(path, content.subarray(0, length))
      expect(await new AppendLog(path).append(c)).toBe(2)
      expect(await new AppendLog(path).read()).toEqual([a, c])
    }
  })

  it('drops the zeros that a power failure can leave at its end', async () => {
    const { path } = await write(a, b)
    appendFileSync(path, new Uint8Array(4096))
    expect(await new AppendLog(path).read()).toEqual([a, b])
  })

  it('refuses to touch a file in which any byte of an earlier record is damaged', async () => {
    const earlierBytes = (await write(a, b)).content.length
    const { path, content } = await write(a, b, c)
    for (let at = 0; at < earlierBytes; at++) {
      const damaged = Buffer.from(content.map((byte, index) => (index === at ? byte ^ 1 : byte)))
      writeFileSync(path, damaged)
      await expect(new AppendLog(path).append(c)).rejects.toMatchObject({ reason: 'damaged' })
      expect(readFileSync(path)).toEqual(damaged)
    }
  })

  it.each([
    ['datasync', (log: AppendLog) => log.append(b)],
    ['sync', (log: AppendLog) => log.rewrite(() => [b])],
  ] as const)('confirms nothing and changes nothing if %s fails', async (method, change) => {
    const { path, log } = await write(a)
    const file = await open(path)
    await file.close()
    const error = Object.assign(new Error('no space'), { code: 'ENOSPC' })
    const spy = vi.spyOn(Object.getPrototypeOf(file) as FileHandle, method).mockRejectedValueOnce(error)
    onTestFinished(() => spy.mockRestore())
    await expect(change(log)).rejects.toMatchObject({ name: 'StoreError', reason: 'full' })
    await log.append(c)
    expect(await new AppendLog(path).read()).toEqual([a, c])
    expect(readdirSync(files.path('')).filter(name => name.endsWith('.tmp'))).toEqual([])
  })
})

it.each([
  ['short', ''],
  ['long', 'x'.repeat(150)],
])('a directory with a %s path has one holder at a time', async (_, suffix) => {
  const path = newPath() + suffix
  mkdirSync(path)
  const racers = (await Promise.all([1, 2, 3].map(() => lockDirectory(path)))).filter(release => release !== null)
  expect(racers.length).toBeLessThanOrEqual(1)
  await racers[0]?.()
  const release = await lockDirectory(path)
  expect(await lockDirectory(path)).toBeNull()
  await release!()
  expect(readdirSync(path)).toEqual([])
})
