// The main actions of the BitTorrent lab.

import { type MainAction, msg } from '../../protocol.ts'
import { missingPieces } from './decision-functions.ts'
import type { FilesNode } from './protocol.ts'
import { metainfoOf } from './sample-films.ts'
import { titles } from './scenarios.ts'

const titleByRoot = new Map(titles.map(title => [metainfoOf(title).root, title]))

/** A node shares only one file. The result is undefined if that is not one of the samples. */
const titleOf = ({ metainfo }: FilesNode) => (metainfo === null ? titles[0] : titleByRoot.get(metainfo.root))

export const isSeeder = (node: FilesNode): boolean => node.metainfo !== null && missingPieces(node).length === 0

export const mainActions: readonly MainAction<FilesNode>[] = [
  {
    label: msg('Seed the file'),
    target: node => !isSeeder(node) && titleOf(node) !== undefined,
    // Every idle peer becomes a leecher.
    precededBy({ id, node, nodes }) {
      const request = { type: 'download', metainfo: metainfoOf(titleOf(node)!) }
      return [...nodes].flatMap(([other, { metainfo }]) => (other === id || metainfo ? [] : { node: other, request }))
    },
    // A peer that is busy with a file ignores the request.
    onOwnNode: [
      {
        precededBy({ id, node, members }) {
          const request = { type: 'download', metainfo: metainfoOf(titleOf(node)!) }
          return members.flatMap(other => (other === id ? [] : { node: other, request }))
        },
      },
    ],
    request: 'share',
    values: ({ node }) => ({ title: titleOf(node) }),
    describeResponse: () => ({ sentence: msg('This peer is now a seeder, and the leechers download from it.') }),
  },
  { label: msg('Crash a seeder'), target: isSeeder, fault: 'crash' },
  { label: msg('Restart a peer'), fault: 'restart' },
]
