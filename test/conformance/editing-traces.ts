// Shared documents against recorded editing sessions: the edits are made again, and every peer must end with the recorded
// text. Concurrent writers make each edit on exactly the state that they saw in the recording.

import { gunzipSync } from 'node:zlib'
import { encodeStateAsUpdate } from 'yjs'
import { MalformedError } from '../../src/engine/core/byte-reader-writer.ts'
import { toHex } from '../../src/engine/core/bytes.ts'
import { failCheck } from '../../src/engine/core/failed-check.ts'
import { peerId } from '../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../src/network/discovery/in-memory.ts'
import { Room } from '../../src/network/room/room.ts'
import { openDocument } from '../../src/services/documents/open-document.ts'
import { batchIntervalMs } from '../../src/services/documents/sync/overlay.ts'
import { CodePointEditor, type Patch } from './code-point-editor.ts'
import { DelayedUpdates } from './delayed-updates.ts'
import { count, type Format, listOf, objectOf, optional, parseJson, text } from './format.ts'
import { type CaseResult, compareValues, defineTopic } from './topic.ts'
import { VirtualTime } from './virtual-time.ts'

interface EditingTrace {
  readonly writerCount: number
  readonly isConcurrent: boolean
  readonly startContent: string
  readonly endContent: string
  readonly transactions: readonly Transaction[]
}

interface Transaction {
  readonly agent: number
  /** Indexes of the transactions that the writer had seen. */
  readonly parents: readonly number[]
  readonly patches: readonly Patch[]
}

async function checkEditingTraces(cases: readonly EditingTrace[]): Promise<CaseResult[]> {
  const results: CaseResult[] = []
  for (const trace of cases) {
    const replicas = await replay(trace)
    for (const [index, { text }] of replicas.entries())
      results.push(compareTexts(`text at peer ${index + 1}`, trace.endContent, text))
    results.push(compareValues('number of different states', 1, new Set(replicas.map(({ state }) => state)).size))
  }
  return results
}

interface Replica {
  readonly text: string
  readonly state: string
}

const connectMs = 2_000
const synchronizeMs = 5_000
/** So many edits of a single writer fall into one batch. */
const editsPerBatch = 200

async function replay(trace: EditingTrace): Promise<readonly Replica[]> {
  const { writerCount, isConcurrent, startContent, transactions } = trace
  const hub = new InMemoryNetwork()
  const updates = new DelayedUpdates()
  // A single writer has a reader.
  const names = Array.from({ length: Math.max(2, writerCount) }, (_, index) => `${index}`)
  const rooms = names.map(name => new Room({ adapter: updates.delay(hub.adapter(peerId(name))), id: 'trace' }))
  const documents = await VirtualTime.during(async time => {
    const documents = rooms.map(room => openDocument(room, 'trace', { storage: 'memory' }))
    await time.advance(connectMs)
    // Where two insert at one place, the recording has the first writer's text first, as yjs has that of the lower id.
    for (const [agent, { doc }] of documents.entries()) doc.clientID = agent + 1
    const editors = documents.map(({ doc }) => new CodePointEditor(doc.getText('text')))
    editors[0]!.apply([0, 0, startContent])
    updates.isDelayed = isConcurrent
    const seen = isConcurrent ? seenBefore(transactions, writerCount) : []
    const seenAtNextEdit = names.map((_, writer) =>
      seen.filter((_, index) => transactions[index]!.agent === writer).reverse(),
    )
    const everything = names.map(() => transactions.length)
    // An idle writer keeps receiving updates. Only those that are concurrent with its next edit are held back.
    const deliverUpdates = async () => {
      for (const [writer, name] of names.entries())
        await updates.deliver(name, seenAtNextEdit[writer]!.at(-1) ?? everything, () => time.advance(batchIntervalMs))
    }
    for (const [index, { agent, patches }] of transactions.entries()) {
      if (isConcurrent) {
        await deliverUpdates()
        seenAtNextEdit[agent]!.pop()
        await time.advance(0)
        updates.transaction = index
      }
      documents[agent]!.doc.transact(() => {
        for (const patch of patches) editors[agent]!.apply(patch)
      })
      if (isConcurrent || index % editsPerBatch === 0) await time.advance(batchIntervalMs)
    }
    await deliverUpdates()
    updates.isDelayed = false
    await time.advance(synchronizeMs)
    return documents
  })
  const replicas = documents.map(({ doc }) => ({
    text: doc.getText('text').toString(),
    state: toHex(encodeStateAsUpdate(doc)),
  }))
  await Promise.all(documents.map(document => document.close()))
  await Promise.all(rooms.map(room => room.leave()))
  return replicas
}

/** For each transaction the last one of each writer that came before it. Those of one writer are totally ordered. */
function seenBefore(transactions: readonly Transaction[], writerCount: number): readonly (readonly number[])[] {
  const lastOf: number[][] = []
  return transactions.map(({ parents, agent }, index) => {
    const last = Array.from({ length: writerCount }, (_, writer) =>
      Math.max(-1, ...parents.map(parent => lastOf[parent]![writer]!)),
    )
    lastOf.push(last.with(agent, index))
    return last
  })
}

function compareTexts(name: string, expected: string, actual: string): CaseResult {
  if (actual === expected) return { type: 'right', name }
  let at = 0
  while (actual[at] === expected[at]) at++
  const [wanted, found] = [expected, actual].map(content => JSON.stringify(content.slice(at, at + 40)))
  return { type: 'wrong', name, difference: `expected ${wanted} at ${at}, got ${found}` }
}

const patch: Format<Patch> = (value, path) => {
  const [at, deleted, inserted] = listOf<unknown>(part => part)(value, path)
  return [count(at, `${path}.0`), count(deleted, `${path}.1`), text(inserted, `${path}.2`)]
}

const recording = objectOf({
  kind: optional(text, 'sequential'),
  startContent: optional(text, ''),
  endContent: text,
  numAgents: optional(count, 1),
  txns: listOf(objectOf({ agent: optional(count, 0), parents: optional(listOf(count), []), patches: listOf(patch) })),
})

/** A file is one case. */
export const editingTraces = defineTopic<EditingTrace>({
  files: /^editing-traces\/.*\.json(?:\.gz)?$/,
  parse(contents, path) {
    const facts = parseJson(path.endsWith('.gz') ? decompress(contents) : contents.toString(), recording)
    const { kind, numAgents: writerCount, txns: transactions, startContent, endContent } = facts
    for (const [index, { agent, parents }] of transactions.entries()) {
      if (agent >= writerCount) failCheck(`txns.${index}.agent`, `less than ${writerCount}`, agent)
      if (parents.some(parent => parent >= index)) failCheck(`txns.${index}.parents`, 'earlier transactions', parents)
    }
    return [{ writerCount, isConcurrent: kind === 'concurrent', startContent, endContent, transactions }]
  },
  check: checkEditingTraces,
})

function decompress(contents: Buffer): string {
  try {
    return gunzipSync(contents).toString()
  } catch (error) {
    throw new MalformedError(`file: expected gzip: ${(error as Error).message}`)
  }
}
