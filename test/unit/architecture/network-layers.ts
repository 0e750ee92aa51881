// The order of the folders in src/network, which keeps them free of import cycles. Type imports count too.

import { posix } from 'node:path'
import type { SourceFile, TidyRule } from './source-tree.ts'
import { isTypeScript, parseSource } from './typescript-parser.ts'

const root = 'src/network/'

/** One line per layer, from the bottom up. A file belongs to the innermost folder that is listed. */
const folders = [
  ['base/async', 'base/encoding', 'base/limits', 'base/identity', 'base/versions'],
  ['transport', 'transport/message-ports', 'transport/noise', 'transport/webrtc', 'transport/libp2p'],
  ['discovery', 'discovery/password', 'discovery/nostr', 'discovery/invitations'],
  ['connections/sessions', 'connections'],
  ['messaging', 'messaging/gossip'],
  ['room/records', 'room/roster', 'room'],
  ['app/join', 'app/libp2p', 'app/subroom', 'app'],
].flat()

export const networkLayers: TidyRule = {
  sentence: 'a folder of the network imports only the folders below it',
  violations: files => files.filter(file => isTypeScript(file) && file.path.startsWith(root)).flatMap(upwardImports),
}

function upwardImports(file: SourceFile): string[] {
  const folder = folderOf(file.path)
  if (folder === null) return [`${file.path} is in no layer of the network`]
  return parseSource(file).imports.flatMap(specifier => {
    const other = specifier.startsWith('.') ? folderOf(posix.join(posix.dirname(file.path), specifier)) : null
    if (other === null || folders.indexOf(other) <= folders.indexOf(folder)) return []
    return [`${file.path} imports ${specifier}: ${folder} is below ${other}`]
  })
}

function folderOf(path: string): string | null {
  for (let folder = posix.dirname(path); folder.startsWith(root); folder = posix.dirname(folder)) {
    const name = folder.slice(root.length)
    if (folders.includes(name)) return name
  }
  return null
}
