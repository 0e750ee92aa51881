// Rules of a block store: files come back as they were saved, and have their copies again after a failure.

import { emitted, received, sent } from '../../checkers/rules/completed-step.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import { checksumOf } from '../../core/rolling-checksum.ts'
import { type BlockStoreNode, type DataNode, keyOf, nameNode, roles } from './node-state.ts'
import type { BlockStoreOptions } from './options.ts'
import { isIntact } from './pieces.ts'
import { type BlockStore, dataCount } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<BlockStore, BlockStoreNode, BlockStoreOptions>()

const copiesOfEach = ({ redundancy, copies }: BlockStoreOptions): number => (redundancy === 'copies' ? copies : 1)

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'Whoever reads a file gets what was saved.',
    memory: () => ({ saved: new Map<string, ReadonlySet<string>>(), read: new Map<string, string>() }),
    check({ saved, read }, { input, effects }) {
      if (input.type === 'request' && input.request.type === 'save') {
        const { name, text } = input.request
        saved.set(name, new Set([...(saved.get(name) ?? []), text]))
      }
      for (const { name, text } of emitted(effects, 'found')) {
        if (!saved.get(name)?.has(text) || (read.get(name) ?? text) !== text) return `“${name}” is not what was saved`
        read.set(name, text)
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R2',
    says: 'Whoever is told that a file is saved has every piece of it on a disk.',
    memory: () => new Set<string>(),
    check(stored, { node, effects }, cluster) {
      if (node.role === 'dataNode') for (const piece of node.saved.pieces) stored.add(keyOf(piece))
      for (const { name } of emitted(effects, 'saved')) {
        const names = cluster.node(nameNode)
        const file = names?.role === 'nameNode' ? names.saved.files.get(name) : undefined
        if (file?.checksums.some((_, index) => !stored.has(keyOf({ file: file.id, index }))))
          return `a piece of “${name}” is nowhere`
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R3',
    says: 'Copies are on different laptops, so that one failure takes only one of them.',
    check({ redundancy }, { effects }) {
      for (const { message } of sent(effects, 'placeReply')) {
        const groups = redundancy === 'copies' ? message.answer : []
        if (groups.some(peers => new Set(peers).size < peers.length)) return 'two copies are put on one laptop'
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R4',
    says: 'Nothing is deleted that leaves fewer copies than there should be, and no good copy instead of a damaged one.',
    before: node => (node.role === 'dataNode' ? node.saved.pieces : []),
    check(options, { peer, node, effects, input }, _cluster, before = []) {
      const removal = received(input, 'remove')?.message
      if (removal !== undefined && emitted(effects, 'removed').length > 0) {
        const deleted = before.find(piece => keyOf(piece) === keyOf(removal))
        const isGood = deleted !== undefined && checksumOf(deleted.bytes) === removal.unlessChecksum
        return !isGood || `${peer} deletes a good copy`
      }
      if (node.role !== 'nameNode' || input.type !== 'timer') return true
      for (const { message } of sent(effects, 'remove')) {
        const holders = [...node.reports].filter(
          ([peer, { pieces }]) => !node.missed.has(peer) && pieces.has(keyOf(message)),
        )
        if (holders.length < copiesOfEach(options)) return 'too many copies are deleted'
      }
      return true
    },
  }),

  eventually({
    id: 'R5',
    says: 'After a failure each piece has its copies again, if enough laptops and pieces are left.',
    source: 're-replication',
    check(options, cluster) {
      const { livenessCore } = cluster
      const names = cluster.node(nameNode)
      if (names?.role !== 'nameNode' || !livenessCore.includes(nameNode)) return true
      const dataNodes = roles.in('dataNode', livenessCore).map(peer => cluster.node(peer) as DataNode)
      const needed = Math.min(copiesOfEach(options), dataNodes.length)
      for (const [name, file] of names.saved.files) {
        const pieces = dataNodes.flatMap(({ saved }) => saved.pieces.filter(piece => piece.file === file.id))
        const intact = new Set(
          pieces.filter(({ bytes, index }) => isIntact(bytes, index, file)).map(({ index }) => index),
        )
        for (const index of file.checksums.keys()) {
          const canRestore = intact.has(index) || (options.redundancy === 'parity' && intact.size >= dataCount)
          if (canRestore && pieces.filter(piece => piece.index === index).length < needed)
            return `a piece of “${name}” has too few copies`
        }
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R8',
    says: 'What is restored is what was saved, and not a copy of a damaged piece.',
    check(_options, { peer, node, effects }, cluster) {
      const names = cluster.node(nameNode)
      if (node.role !== 'dataNode' || names?.role !== 'nameNode') return true
      for (const restored of emitted(effects, 'restored')) {
        const file = [...names.saved.files.values()].find(({ id }) => id === restored.file)
        const piece = node.saved.pieces.find(piece => keyOf(piece) === keyOf(restored))
        if (file !== undefined && piece !== undefined && !isIntact(piece.bytes, piece.index, file))
          return `${peer} restores a piece that is damaged`
      }
      return true
    },
  }),

  sometimesAfterStep({
    id: 'R6',
    says: 'A lost piece is computed from others.',
    source: 'erasure coding',
    check: (_options, { effects }) => emitted(effects, 'restored').some(({ readCount }) => readCount > 1),
  }),

  sometimesAfterStep({
    id: 'R7',
    says: 'Somebody finds a damaged piece, and reads another copy.',
    check: (_options, { effects }) => emitted(effects, 'foundDamaged').length > 0,
  }),
]
