// The properties of file synchronization: the server rebuilds files exactly, from deltas that omit known blocks.

import {
  deepEqual,
  emitted,
  msg,
  nodeWithFailingRequests,
  noRequests,
  noteRequest,
  type OpenRequests,
  observeRequests,
  overdueRequest,
  type PeerId,
  propertiesFor,
  received,
  sent,
  takeSettled,
  toHex,
  utf8Encode,
} from '../../protocol.ts'
import { blocksOf } from './find-blocks.ts'
import { type FileSyncNode, type FileSyncOptions, server } from './protocol.ts'
import type { FileSync } from './schemas.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<FileSync, FileSyncNode, FileSyncOptions>()

export const properties = [
  safetyAfterStep({
    id: 'integrity',
    title: 'Integrity',
    description: 'The file that the server rebuilds is identical to the client’s, byte for byte.',
    /** The file that each DELTA should produce, by client and call ID. */
    memory: () => new Map<string, Uint8Array>(),
    check(wanted, { peer, node, input, effects }) {
      if (node.role === 'client') {
        for (const { message } of sent(effects, 'update')) {
          const upload = node.uploads.get(message.upload)
          if (upload !== undefined) wanted.set(`${peer} ${message.callId}`, upload.bytes)
        }
        return true
      }
      const update = received(input, 'update')
      if (update === undefined || emitted(effects, 'saved').length === 0) return true
      const bytes = wanted.get(`${update.from} ${update.message.callId}`)
      return (
        bytes === undefined ||
        deepEqual(bytes, node.saved.bytes) ||
        msg('the file that the server rebuilt differed from {update}’s', { update: update.from })
      )
    },
  }),

  safetyAfterStep({
    id: 'minimal-delta',
    title: 'No missed matches',
    description:
      'A delta refers to every matching block at the offsets that the client searches. It includes all other bytes literally.',
    check({ search, blockBytes }, { effects }, cluster) {
      const node = cluster.node(server)
      if (node?.role !== 'server') return true
      for (const { message } of sent(effects, 'update')) {
        if (message.version !== node.saved.version) continue
        const blocks = blocksOf(node.saved.bytes, blockBytes).map(toHex)
        const isSearched = (index: number, at: number) =>
          search === 'everyPlace' || (search === 'samePlace' && index * blockBytes === at)
        let start = 0
        for (const part of message.parts) {
          if (part.type === 'block' && !isSearched(part.index, start))
            return msg('the delta referred to a block at an offset that should not have been searched')
          for (let at = 0; part.type === 'bytes' && at + blockBytes <= part.bytes.length; at++) {
            const block = toHex(part.bytes.slice(at, at + blockBytes))
            if (blocks.some((other, index) => other === block && isSearched(index, start + at)))
              return msg('the delta included a block that the server already had')
          }
          start += part.type === 'block' ? blockBytes : part.bytes.length
        }
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'accurate-outcome',
    title: 'Accurate outcome',
    description: 'A client reports success or failure correctly, and the server never loses a version in a crash.',
    memory: () => ({ version: 0, saves: new Map() as OpenRequests<{ readonly bytes: Uint8Array; isSaved: boolean }> }),
    check(memory, { peer, node, input, effects }) {
      if (node.role === 'server') {
        const { version, bytes } = node.saved
        if (version < memory.version) return msg('the server lost version {version}', { version: memory.version })
        if (version > memory.version)
          for (const save of memory.saves.values()) save.isSaved ||= deepEqual(save.bytes, bytes)
        memory.version = version
      }
      noteRequest(memory.saves, input, 'save', ({ text }) => ({ bytes: utf8Encode(text), isSaved: false }))
      for (const [{ isSaved }, { type }] of takeSettled(memory.saves, effects)) {
        if (type === 'respond' && !isSaved)
          return msg('{peer} reported success, but the server never stored its file', { peer })
        if (type === 'refuse' && isSaved)
          return msg('{peer} reported failure, but the server had stored its file', { peer })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'idempotence',
    title: 'Idempotence',
    description: 'The server applies each upload at most once and applies each client’s uploads in order.',
    /** `places` numbers all uploads in request order. `latest` is the place of each client's last applied upload. */
    memory: () => ({ places: new Map<string, number>(), latest: new Map<PeerId, number>() }),
    check({ places, latest }, { peer, node, input, effects }) {
      if (node.role === 'client' && input.type === 'request')
        for (const [upload, { requestId }] of node.uploads) {
          if (requestId !== input.requestId) continue
          if (places.has(`${peer} ${upload}`)) return msg('two uploads from {peer} had the same ID', { peer })
          places.set(`${peer} ${upload}`, places.size)
        }
      if (sent(effects, 'update').some(({ message }) => !places.has(`${peer} ${message.upload}`)))
        return msg('an upload from {peer} changed its ID', { peer })
      const update = received(input, 'update')
      if (update === undefined || emitted(effects, 'saved').length === 0) return true
      const { from, message } = update
      const place = places.get(`${from} ${message.upload}`)
      if (place === undefined) return true
      if (place === latest.get(from)) return msg('an upload from {from} was applied twice', { from })
      if (place < (latest.get(from) ?? 0)) return msg('an older upload from {from} replaced a newer one', { from })
      latest.set(from, place)
      return true
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'Once faults stop and messages arrive in time, every request completes and repeated uploads succeed.',
    memory: () => ({ saveCount: 0, requests: noRequests<FileSync>() }),
    observe(memory, event) {
      if (event.type === 'step' && event.input.type === 'request') memory.saveCount++
      observeRequests(memory.requests, event, { isFailure: ({ type }) => type !== 'respond' })
    },
    check({ saveCount, requests }, cluster) {
      const node = cluster.node(server)
      if (node?.role !== 'server' || !cluster.livenessCore.includes(server)) return true
      if (saveCount > 1 && node.saved.version === 0) return msg('the server never stored a file')
      const peer = overdueRequest(requests, cluster)?.peer ?? nodeWithFailingRequests(requests, cluster)
      return peer === undefined || peer === server || msg('{peer}’s uploads never succeeded', { peer })
    },
  }),

  reachabilityAfterStep({
    id: 'concurrent-save',
    title: 'Concurrent upload',
    description: 'Another client changes the file first, so a client must recompute its delta.',
    check: (_options, { effects }) => emitted(effects, 'startedAgain').length > 0,
  }),
]
