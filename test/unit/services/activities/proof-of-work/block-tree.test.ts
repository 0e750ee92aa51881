// The peers' reports are put together into one block tree, which the caption explains.

import { expect, it } from 'vitest'
import { layOutTree } from '../../../../../src/elements/activities/proof-of-work/tree-layout.ts'
import type { MinerReport } from '../../../../../src/services/activities/chains/miner-model.ts'
import { blocksAround, blockTreeOf } from '../../../../../src/services/activities/proof-of-work/block-tree.ts'
import { captionOf } from '../../../../../src/services/activities/proof-of-work/captions.ts'
import { sceneOf } from '../scenes.ts'
import { blocksOf, nameOf, reorganizedTo, reportOf, sceneWith } from './reports.ts'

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

it.for(['a b c', 'a b c d e f g h i j k l m n'])('keeps what a reorganization undid in view on the chain %s', chain => {
  const reports = [reportOf(chain), reorganizedTo(chain)]
  const abandoned = layOutTree(treeOf(...reports), phone).blocks.filter(({ isAbandoned }) => isAbandoned)
  expect(abandoned.map(({ block }) => block)).toEqual(blocksOf('a x').slice(0, 1))
  expect(captionFor(...reports)).toMatch(/^Capybara 31’s 50 coins vanished\./)
  expect(captionFor(...reports)).toContain('1 block was abandoned by Capybara 31. A payment is no longer valid.')
})

it('lets a block travel only to the peers that report having received it while the page was watching', () => {
  const reports = [reportOf('a b'), reportOf('a b', { sender: nameOf(0) }), reportOf('a')]
  expect(treeOf(...reports).deliveries).toEqual([{ block: blocksOf('a b')[0], from: nameOf(0), to: nameOf(1) }])
  expect(blockTreeOf(sceneOf(sceneWith(reports).reports))?.deliveries).toEqual([])
})

it('copies a block with its descendants, or else with its ancestors, from its own branch', () => {
  const tree = treeOf(reportOf('a b c d e'), reportOf('a x'))
  const around = (chain: string) => blocksAround(tree, blocksOf(chain)[0]!, 3).reverse()
  expect(around('a b')).toEqual(blocksOf('a b c d').slice(0, 3))
  expect(around('a b c d e')).toEqual(blocksOf('a b c d e').slice(0, 3))
  expect(around('a x')).toEqual(blocksOf('a x'))
})

it('ignores a peer that is still on the previous chain', () => {
  expect(treeOf(reportOf('x y z', { runId: 'old' }), reportOf('a'), reportOf('a')).main.peers).toHaveLength(2)
})

it('survives a forged block that is its own parent', () => {
  const [block] = blocksOf('a b')
  expect(
    treeOf(reportOf('a b', { blocks: [{ ...block!, header: { ...block!.header, previousHash: block!.hash } }] })).main
      .blocks,
  ).toHaveLength(1)
})
