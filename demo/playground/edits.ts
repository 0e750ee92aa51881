// Represents the reader's changes to a project as the full text of each changed file, and encodes them for share links. Links
// carry them in the URL fragment, which is never sent to a server.

import { isRecord } from '../../src/engine/core/schema.ts'
import { fromBase64Url, toBase64Url } from '../../src/network/base/encoding/base64url.ts'

/** The text of each file, by its path relative to src/protocols. */
export type Files = Readonly<Record<string, string>>

/** The only file of a starter. */
export const starterFile = 'protocol.ts'

/** Guards against a small link that decompresses to a huge text. The largest built-in lab fits several times. */
export const unpackedLengthMax = 1_000_000

/** The files that differ from `base`. */
export const changedFiles = (base: Files, files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([path, text]) => text !== base[path]))

export const isEmpty = (files: Files): boolean => Object.keys(files).length === 0

export const areEqual = (a: Files, b: Files): boolean => isEmpty(changedFiles(a, b)) && isEmpty(changedFiles(b, a))

export async function fragmentOf(edits: Files): Promise<string> {
  if (isEmpty(edits)) return ''
  const packed = new Blob([JSON.stringify(edits)]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  return `#edits=${toBase64Url(new Uint8Array(await new Response(packed).arrayBuffer()))}`
}

/** Resolves to null if the fragment carries no code. Older links have the text of a single file in `code`. */
export async function editsInFragment(fragment: string): Promise<Files | 'malformed' | null> {
  const fields = new URLSearchParams(fragment.slice(1))
  const packed = fields.get('edits') ?? fields.get('code')
  if (packed === null) return null
  const text = await unpack(packed)
  if (!text) return 'malformed'
  return fields.has('edits') ? (parseEdits(text) ?? 'malformed') : { [starterFile]: text }
}

/** Returns null unless the JSON maps relative TypeScript paths to text. */
export function parseEdits(json: string): Files | null {
  const isFile = ([path, text]: [string, unknown]) => /^([\w-]+\/)*[\w-]+\.ts$/.test(path) && typeof text === 'string'
  try {
    const edits: unknown = JSON.parse(json)
    return isRecord(edits) && Object.entries(edits).every(isFile) ? (edits as Files) : null
  } catch {
    return null
  }
}

async function unpack(packed: string): Promise<string | null> {
  const decoder = new TextDecoder()
  let text = ''
  try {
    const bytes = new Blob([fromBase64Url(packed) as Uint8Array<ArrayBuffer>])
    const reader = bytes.stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader()
    while (text.length <= unpackedLengthMax) {
      const { done, value } = await reader.read()
      if (done) return text
      text += decoder.decode(value, { stream: true })
    }
    return null
  } catch {
    return null
  }
}
