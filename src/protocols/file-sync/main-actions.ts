// The main actions of the file synchronization lab. Each one edits the server's current version and syncs the result.

import { type MainAction, msg, type PeerId, type Text, utf8Decode } from '../../protocol.ts'
import { type FileSyncNode, server } from './protocol.ts'
import { song } from './scenarios.ts'

const notes = ['do ', 're ', 'mi ', 'fa ', 'so ', 'la ', 'ti ']
/** A longer file does not fit in the diagram, so it is cut back to the length of the original. */
const bytesMax = 45

const editAndSync = (label: Text, edit: (text: string, note: string) => string): MainAction<FileSyncNode> => ({
  label,
  target: ({ role }) => role === 'client',
  request: 'save',
  values: ({ nodes }) => ({ text: edit(...textAndNextNote(serverFileIn(nodes))) }),
  onOwnNode: [{ values: ({ node }) => ({ text: edit(...textAndNextNote(latestUploadOf(node))) }) }],
  describeResponse: ({ sentBytes }) => ({
    sentence: msg('The file is in sync. New bytes in the delta: {sentBytes}.', { sentBytes }),
  }),
})

interface FileVersion {
  readonly bytes: Uint8Array
  readonly version: number
}

function serverFileIn(nodes: ReadonlyMap<PeerId, FileSyncNode>): FileVersion | undefined {
  const node = nodes.get(server)
  return node?.role === 'server' ? node.saved : undefined
}

function latestUploadOf(node: FileSyncNode): FileVersion | undefined {
  if (node.role !== 'client') return undefined
  const upload = [...node.uploads.values()].at(-1)
  return upload && { bytes: upload.bytes, version: node.nextId }
}

function textAndNextNote(file: FileVersion | undefined): [text: string, note: string] {
  if (file === undefined || file.bytes.length === 0) return [song, notes[0]!]
  const { bytes, version } = file
  const text = utf8Decode(bytes)
  return [bytes.length > bytesMax ? [...text].slice(0, song.length).join('') : text, notes[version % notes.length]!]
}

export const mainActions: readonly MainAction<FileSyncNode>[] = [
  editAndSync(msg('Insert at the start'), (text, note) => note + text),
  editAndSync(msg('Append to the end'), (text, note) => text + note),
  editAndSync(msg('Overwrite in place'), (text, note) => note + [...text].slice(note.length).join('')),
]
