// Draws the server's blocks with their checksums, and each client's delta as block references and literal bytes.

import { checksumOf } from '../../algorithms.ts'
import { type DiagramCell, type DisplayNames, type ProtocolDiagram, utf8Decode } from '../../protocol.ts'
import { blocksOf, sentBytesOf } from './find-blocks.ts'
import { type Client, type FileSyncNode, type FileSyncOptions, server } from './protocol.ts'
import type { FileSync } from './schemas.ts'

/** The diagram's labels. Other views share them. */
export const names: DisplayNames = {
  server: 'server',
  savedVersion: 'version {version}',
  client: 'client',
  lettersSent: 'of {count} bytes sent',
  noFile: 'no file',
  literal: 'new',
  getChecksums: 'GET_CHECKSUMS',
  getChecksumsReply: 'CHECKSUMS',
  update: 'DELTA',
  updateReply: 'DELTA reply',
}

const cellsMin = 5

/** The client that computed the latest delta. */
interface Memory {
  client: string | null
}

export const diagram: ProtocolDiagram<FileSync, FileSyncNode, Memory> = {
  memory: () => ({ client: null }),

  observe(memory, event) {
    const hasCompared = ({ effects }: Extract<typeof event, { type: 'step' }>) =>
      effects.some(effect => effect.type === 'emit' && effect.event.type === 'compared')
    if (event.type === 'step' && hasCompared(event)) memory.client = event.node
  },

  draw({ nodes, messages, memory, text, ...moment }) {
    const { blockBytes } = moment.options as FileSyncOptions
    const stateOf = new Map(nodes.map(({ id, state }) => [id as string, state]))
    const clients = nodes.filter(({ state }) => state?.role === 'client')
    const client = (clients.find(({ id }) => id === memory.client) ?? clients[0])?.state
    const sent = client?.role === 'client' ? latestUpload(client) : undefined

    return {
      node: ({ id, state }) => ({
        caption: text(id === server ? 'server' : 'client'),
        ...(state?.role === 'server' && { detail: text('savedVersion', { version: state.saved.version }) }),
      }),

      cluster: signs => ({
        type: 'column',
        parts: [
          {
            type: 'metric',
            value: sentBytesOf(sent?.parts ?? []),
            text: text('lettersSent', { count: sent?.bytes.length ?? 0 }),
            hue: 'vermillion',
          },
          {
            type: 'cells',
            rows: signs.map(sign => ({ header: sign, cells: rowOf(stateOf.get(sign.id)) })),
            messages: messages.map(({ body, ...message }) => ({ ...message, text: text(body.type) })),
          },
        ],
      }),
    }

    function rowOf(node: FileSyncNode | undefined): readonly (DiagramCell | null)[] {
      const cells = cellsOf(node)
      return padded(cells.length > 0 ? cells : [{ text: text('noFile'), status: 'missing' }])
    }

    function cellsOf(node: FileSyncNode | undefined): readonly DiagramCell[] {
      if (node === undefined) return []
      if (node.role === 'server')
        return withRest(node.saved.bytes).map((block, index) => ({ ...cellOf(block), mark: `#${index}`, hue: 'blue' }))
      const upload = latestUpload(node)
      if (upload === undefined) return []
      if (upload.parts === null)
        return withRest(upload.bytes).map(block => ({ text: lettersOf(block), status: 'pending' }))
      let at = 0
      return upload.parts.flatMap((part): readonly DiagramCell[] => {
        const length = part.type === 'block' ? blockBytes : part.bytes.length
        const bytes = upload.bytes.slice(at, at + length)
        at += length
        if (part.type === 'block') return [{ ...cellOf(bytes), mark: `#${part.index}`, hue: 'blue' }]
        return withRest(bytes).map(block => ({ ...cellOf(block), mark: text('literal'), hue: 'vermillion' }))
      })
    }

    /** A whole block shows the first four hex digits of its weak checksum. */
    function cellOf(block: Uint8Array): DiagramCell {
      const checksum = checksumOf(block).toString(16).padStart(8, '0').slice(0, 4)
      return { text: lettersOf(block), ...(block.length === blockBytes && { detail: checksum }) }
    }

    function withRest(bytes: Uint8Array): readonly Uint8Array[] {
      const blocks = blocksOf(bytes, blockBytes)
      const rest = bytes.slice(blocks.length * blockBytes)
      return rest.length === 0 ? blocks : [...blocks, rest]
    }
  },
}

const latestUpload = ({ uploads }: Client) => [...uploads.values()].at(-1)

/** A block boundary can fall inside a multibyte character. */
function lettersOf(bytes: Uint8Array): string {
  try {
    return utf8Decode(bytes).trim()
  } catch {
    return '…'
  }
}

/** Pads a row so that cells keep their width as the file grows. */
const padded = (cells: readonly DiagramCell[]): readonly (DiagramCell | null)[] =>
  Array.from({ length: Math.max(cellsMin, cells.length) }, (_, index) => cells[index] ?? null)
