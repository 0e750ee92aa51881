// A client (the laptop) uploads a file to a server that has an older version, sending only a delta. Tridgell and
// Mackerras, "The rsync algorithm", 1996.

import { rollChecksum } from '../../algorithms.ts'
import {
  assignRoles,
  type CallContext,
  type Durable,
  defineProtocol,
  enumOf,
  handlersByRole,
  intBetween,
  peerId,
  protocolOptions,
  type RequestId,
  utf8Encode,
} from '../../protocol.ts'
import { blocksOf, checksumsOf, findBlocks, joinParts, type SearchWindow, sentBytesOf } from './find-blocks.ts'
import { type BlockChecksums, type FileSync, fileBytesMax, type Part, schema } from './schemas.ts'

interface Server {
  readonly role: 'server'
  saved: Extract<Durable<FileSync>, { readonly type: 'server' }>
}

interface Upload {
  readonly bytes: Uint8Array
  readonly requestId: RequestId<'save'>
  /** The delta, or null until the server's checksums arrive. */
  readonly parts: readonly Part[] | null
  readonly attempt: number
}

export interface Client {
  readonly role: 'client'
  nextId: number
  /** The unfinished uploads and the most recent finished one, whose `attempt` is 0. */
  readonly uploads: Map<number, Upload>
}

export type FileSyncNode = Server | Client

/** Each call carries the ID of its upload. */
type Operations = { readonly getChecksums: number; readonly update: number }
type FileSyncContext = CallContext<FileSync, FileSyncOptions, FileSyncDecisions, Operations>

export const server = peerId('n1')
const roles = assignRoles({ server: 1, client: 'rest' })

const options = protocolOptions({
  search: [enumOf('none', 'samePlace', 'everyPlace'), 'everyPlace'],
  blockBytes: [intBetween(1, 60), 6],
  timeoutMs: [intBetween(1, 60_000), 500],
})
export type FileSyncOptions = typeof options.defaultOptions

const fileSyncDecisions = {
  /** Weak checksums can collide, so the strong checksum confirms each match (§4). */
  isSameBlock: (block: BlockChecksums, strong: string): boolean => block.strong === strong,

  /** An insertion can have any length, so we advance one byte at a time. Rolling the checksum makes that cheap (§3). */
  slide: ({ at, weak }: SearchWindow, bytes: Uint8Array, blockBytes: number): SearchWindow => ({
    at: at + 1,
    weak: rollChecksum(weak, blockBytes, bytes[at]!, bytes[at + blockBytes] ?? 0),
  }),

  /** A client retries if our reply is lost. Applying its upload again could overwrite another client's newer file. */
  isKnownUpload: (latest: number | undefined, upload: number): boolean => latest === upload,

  isSaved: (response: 'saved' | 'outdated' | null): boolean => response === 'saved',

  /** Block references are valid only for the version that the delta was computed against. */
  isOutdated: (base: number, version: number): boolean => base !== version,
}
export type FileSyncDecisions = typeof fileSyncDecisions

const uploadsMax = 20
const attemptsMax = 10

export const fileSync = defineProtocol({
  name: 'file-sync',
  schema,
  options,
  decisions: fileSyncDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<FileSync, FileSyncNode, FileSyncContext>(schema, roles, {
    server: {
      start: (_ctx, saved = { type: 'server', version: 0, bytes: new Uint8Array(), uploads: new Map() }) => ({
        role: 'server',
        saved,
      }),
      onCall: {
        getChecksums: ({ saved }, _request, caller, ctx) =>
          ctx.reply(caller, {
            version: saved.version,
            blocks: blocksOf(saved.bytes, ctx.options.blockBytes).map(checksumsOf),
          }),
        update(node, { upload, version, parts }, caller, ctx) {
          const { uploads } = node.saved
          if (ctx.decisions.isKnownUpload(uploads.get(caller.peer), upload)) return ctx.reply(caller, 'saved')
          const bytes = joinParts(parts, node.saved.bytes, ctx.options.blockBytes)
          if (ctx.decisions.isOutdated(version, node.saved.version) || bytes === null || bytes.length > fileBytesMax)
            return ctx.reply(caller, 'outdated')
          node.saved = {
            type: 'server',
            version: node.saved.version + 1,
            bytes,
            uploads: new Map(uploads).set(caller.peer, upload),
          }
          ctx.save(node.saved)
          ctx.emit({ type: 'saved', version: node.saved.version })
          ctx.reply(caller, 'saved')
        },
      },
    },

    client: {
      start: ctx => ({ role: 'client', nextId: ctx.random.between(1, 2 ** 40), uploads: new Map() }),

      onRequest: {
        save(node, { text }, requestId, ctx) {
          for (const [id, { attempt }] of node.uploads) if (attempt === 0) node.uploads.delete(id)
          if (node.uploads.size === uploadsMax) return ctx.refuse(requestId, 'too many are waiting')
          node.uploads.set(node.nextId++, { bytes: utf8Encode(text), requestId, parts: null, attempt: 1 })
          if (node.uploads.size === 1) compareNext(node, ctx)
        },
      },

      onReply: {
        getChecksums(node, response, { operation: id }, ctx) {
          if (response === null) return tryAgain(node, id, ctx)
          const upload = node.uploads.get(id)!
          const isEveryPlace = ctx.options.search === 'everyPlace'
          const blocks = ctx.options.search === 'none' ? [] : response.blocks
          const parts = findBlocks(upload.bytes, blocks, {
            blockBytes: ctx.options.blockBytes,
            isEveryPlace,
            slide: ctx.decisions.slide,
            isSameBlock: ctx.decisions.isSameBlock,
          })
          node.uploads.set(id, { ...upload, parts })
          ctx.emit({ type: 'compared', sentBytes: sentBytesOf(parts) })
          ctx.call(server, { type: 'update', upload: id, version: response.version, parts }, id)
        },

        update(node, response, { request, operation: id }, ctx) {
          const upload = node.uploads.get(id)!
          // The server may have applied the delta, so we resend it with the same ID and let the server deduplicate it.
          if (response === null && upload.attempt < attemptsMax) {
            node.uploads.set(id, { ...upload, attempt: upload.attempt + 1 })
            return ctx.call(server, { ...request, type: 'update' }, id)
          }
          if (!ctx.decisions.isSaved(response)) {
            if (response === 'outdated') ctx.emit({ type: 'startedAgain' })
            return tryAgain(node, id, ctx)
          }
          ctx.respond(upload.requestId, { sentBytes: sentBytesOf(upload.parts!) })
          node.uploads.set(id, { ...upload, attempt: 0 })
          compareNext(node, ctx)
        },
      },
    },
  }),
})

function tryAgain(node: Client, id: number, ctx: FileSyncContext): void {
  const upload = node.uploads.get(id)!
  if (upload.attempt === attemptsMax) {
    node.uploads.delete(id)
    ctx.abandon(upload.requestId, 'no answer in time')
    return compareNext(node, ctx)
  }
  node.uploads.set(id, { ...upload, attempt: upload.attempt + 1 })
  ctx.call(server, { type: 'getChecksums' }, id)
}

/** Uploads run one at a time, because the server remembers only each client's latest upload ID. */
function compareNext(node: Client, ctx: FileSyncContext): void {
  const next = [...node.uploads].find(([, { attempt }]) => attempt > 0)
  if (next !== undefined) ctx.call(server, { type: 'getChecksums' }, next[0])
}
