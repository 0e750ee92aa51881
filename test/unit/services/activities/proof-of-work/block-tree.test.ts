// The peers' reports are put together into one block tree, which the caption explains.

import { expect, it } from 'vitest'
import { layOutTree } from '../../../../../src/elements/activities/proof-of-work/tree-layout.ts'
import type { MinerReport } from '../../../../../src/services/activities/chains/miner-model.ts'
import { blockTreeOf } from '../../../../../src/services/activities/proof-of-work/block-tree.ts'
import { captionOf } from '../../../../../src/services/activities/proof-of-work/captions.ts'
import { sceneOf } from '../scenes.ts'
import { blocksOf, reportOf, sceneWith } from './reports.ts'

const treeOf = (...reports: MinerReport[]) => blockTreeOf(sceneWith(reports))!
const captionFor = (...reports: MinerReport[]) => captionOf(treeOf(...reports), sceneWith(reports))
const phone = { width: 356, height: 188 }

it('does not take a peer that is behind for a fork, however far behind it is', () => {
  const tree = treeOf(reportOf('a b c d e f g h i j k l m n o p q r'), reportOf('a'))
  expect([tree.isForked, tree.rival]).toEqual([false, undefined])
  expect(layOutTree(tree, phone).elsewhere).toEqual(['Capybara 31'])
})

it('draws both tips of a long fork, and the block that they share', () => {
  const layout = layOutTree(treeOf(reportOf('a b c d e f g'), reportOf('a x')), phone)
  expect(layout.blocks.map(({ block }) => block.height)).toEqual([1, 2, 2, 7])
  expect(layout.discs.size).toBe(2)
})

it('names no winner between branches with equal work', () => {
  const reports = [reportOf('a b'), reportOf('a x')]
  expect(layOutTree(treeOf(...reports), phone).mostWork).toBeNull()
  expect(captionFor(...reports)).toContain('The next block will break the tie')
})

it('says that a partition has no fork while only one side has mined', () => {
  expect(captionFor(reportOf('a', { side: 0 }), reportOf('a b', { side: 1 }))).toContain(
    'Block 2 cannot cross the partition',
  )
})

it.for([0, 1])('says that a peer of this page is offline, at height %i', height => {
  const report = reportOf('a', { blocks: blocksOf('a').slice(1 - height) })
  const scene = sceneOf(sceneWith([report, report]).reports, id => ({ isOnline: id !== 'Capybara 31' }))
  expect(captionOf(blockTreeOf(scene)!, scene)).toContain('Capybara 31 is offline, and cannot send or receive blocks.')
})

it('shows the branch that a reorganization abandoned', () => {
  const reorganization = { blocks: 1, unconfirmedPayments: 0, droppedPayments: 1 }
  const reports = [reportOf('a b c'), reportOf('a b c', { abandoned: blocksOf('a x').slice(0, 1), reorganization })]
  const abandoned = layOutTree(treeOf(...reports), phone).blocks.filter(({ isAbandoned }) => isAbandoned)
  expect(abandoned.map(({ block }) => block)).toEqual(blocksOf('a x').slice(0, 1))
  expect(captionFor(...reports)).toContain('1 block was abandoned by Capybara 31. A payment is no longer valid.')
})

it('ignores a peer that is still on the previous chain', () => {
  expect(treeOf(reportOf('x y z', { runId: 'old' }), reportOf('a'), reportOf('a')).main.peers).toHaveLength(2)
})

it('survives a forged block that is its own parent', () => {
  const [block] = blocksOf('a b')
  expect(treeOf(reportOf('a b', { blocks: [{ ...block!, parent: block!.hash }] })).main.blocks).toHaveLength(1)
})
