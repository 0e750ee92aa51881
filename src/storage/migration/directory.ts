// Migrates the files that earlier releases of the always-on peer kept in its data directory.

import { readdir, readFile, rm, rmdir } from 'node:fs/promises'
import { basename, dirname, join, sep } from 'node:path'
import { ByteReader } from '../../engine/core/byte-reader-writer.ts'
import { parseLog } from '../files/append-log.ts'
import { syncDirectory } from '../files/durable-files.ts'
import type { KeyValueStorage } from '../storage.ts'
import { digestOf, identitiesCopy, replicaCopy, rosterCopy, updatesCopy, versionCopy } from './first-formats.ts'
import { type Copy, changesFor, moveAll, type Original, verify } from './move.ts'
import type { Failure } from './pending.ts'

/** A pattern for a file's path, the table that replaces it, and how to convert its content. */
const layouts: readonly [RegExp, string, (content: Buffer, table: string, path: string) => Copy[]][] = [
  [/^identity\.key$/, 'identities', seed => [identitiesCopy([['always-on peer', checkedSeed(seed)]])]],
  [
    /^rosters\/([^./]+)(\.owner)?$/,
    'rosters/$1',
    (content, _, path) => [rosterCopy(path.slice('rosters/'.length).replace('.', ' '), content.toString())],
  ],
  [/^(documents\/.+)\.log$/, '$1', (content, table) => [updatesCopy(table, recordsIn(content))]],
  [
    /^(documents\/.+)\.versions$/,
    '$1/versions',
    (content, table) => recordsIn(content).map(record => oldVersionCopy(dirname(table), record)),
  ],
  [
    /^replicas\/(.+)\/replicated-state-(.+)\.log$/,
    'replicas/$1/$2/',
    // After a rollback, the earlier release starts another replica, which must not take the place of the first.
    (content, prefix) => lastRecordIn(content).map(bytes => replicaCopy(prefix + digestOf(bytes), bytes)),
  ],
  // Apps could save their own values next to the replicas, such as the ID of their state.
  [
    /^replicas\/.+\/([^/]+)\.log$/,
    'app',
    (content, table, path) => [
      { table, entries: lastRecordIn(content).map(value => ({ key: basename(path, '.log'), value })) },
    ],
  ],
]

/** The caller must hold the directory's lock. */
export async function migrateDirectory(directory: string, storage: KeyValueStorage): Promise<Failure[]> {
  const paths = (await readdir(directory, { recursive: true })).map(path => path.replaceAll(sep, '/')).sort()
  const originals = paths.flatMap(path => originalAt(directory, path))
  const failures = await moveAll(originals, async copy => {
    await storage.write(copy.table, await changesFor(storage, copy))
    await verify(storage, copy)
  })
  for (const path of paths.filter(path => /^(rosters|documents|replicas)(\/|$)/.test(path)).reverse()) {
    if (path.endsWith('.tmp'))
      await rm(join(directory, path)) // It is left over from a write that was never confirmed.
    else await rmdir(join(directory, path)).catch(() => {}) // This removes only empty folders.
  }
  return failures
}

function originalAt(directory: string, path: string): Original | [] {
  const layout = layouts.find(([pattern]) => pattern.test(path))
  if (layout === undefined) return []
  const [pattern, replacement, convert] = layout
  const [file, table] = [join(directory, path), path.replace(pattern, replacement)]
  return {
    name: file,
    prefix: table,
    copies: async () => convert(await readFile(file), table, path),
    async remove() {
      await rm(file)
      await syncDirectory(dirname(file)) // If the file came back after a power failure, it would replace later writes.
    },
  }
}

function checkedSeed(seed: Uint8Array): Uint8Array {
  if (seed.length === 32) return seed
  throw new Error('restore it, or delete it to give the peer a new ID.')
}

function oldVersionCopy(documentTable: string, record: Uint8Array): Copy {
  const from = new ByteReader(record, 'version')
  const [id, name, kind, savedMs] = [from.varUint(), from.text(2 ** 16), from.varUint(), from.varUint()]
  const version = { id, name, kind: kind === 0 ? 'saved' : 'replaced', savedMs } as const
  return versionCopy(documentTable, version, from.bytes(2 ** 30))
}

const recordsIn = (log: Buffer) => parseLog(log, 'It').records
const lastRecordIn = (log: Buffer) => recordsIn(log).slice(-1)
