// The Text view of proof of work says what the picture shows.

import { expect, it } from 'vitest'
import type { MinerReport } from '../../../../../src/services/activities/chains/miner-model.ts'
import { blockTreeOf } from '../../../../../src/services/activities/proof-of-work/block-tree.ts'
import { describeProofOfWork } from '../../../../../src/services/activities/proof-of-work/text.ts'
import { snapshotOf } from '../scenes.ts'
import { nameOf, reorganizedTo, reportOf, sceneWith } from './reports.ts'

function sectionsOf(...reports: MinerReport[]) {
  const scene = sceneWith(reports)
  const sections = describeProofOfWork(snapshotOf(scene, blockTreeOf(scene)))
  return Object.fromEntries(sections.map(section => [section.heading, section]))
}

it('lists each block’s parent, miner and payments, and who sent each peer its tip', () => {
  const sections = sectionsOf(reportOf('a x', { balance: 40 }), reportOf('a x', { sender: nameOf(0), balance: 60 }))
  expect(sections['The chain with the most work']?.table?.rows).toEqual([
    ['Block 2', '00078777', '00061777', 'Capybara 30', 'Capybara 30 pays Capybara 31 10 coins'],
    ['Block 1', '00061777', '00030777', 'Capybara 31', 'no payments'],
    ['Genesis block', '00030777', '–', '–', '–'],
  ])
  expect(sections['Each peer’s tip']?.table?.rows).toEqual([
    ['Capybara 30 (you)', 'Block 2, 00078777', 'mined it', '40 coins'],
    ['Capybara 31', 'Block 2, 00078777', 'received it from Capybara 30', '60 coins'],
  ])
})

it('tells the two sides of a partition apart', () => {
  const sections = sectionsOf(reportOf('a b c', { side: 0 }), reportOf('a x', { side: 1 }))
  expect(sections['Competing branch']?.text).toContain('followed by Capybara 31')
  expect(sections['Competing branch']?.table?.rows.map(row => row.slice(0, 3))).toEqual([
    ['Block 2', '00078777', '00061777'],
  ])
  expect(sections['Each peer’s tip']?.text).toContain('Capybara 30 cannot reach Capybara 31')
})

it('starts with what a reorganization undid, and stays short on a long chain', () => {
  const chain = 'a b c d e f g h i j k l m n'
  const sections = sectionsOf(reportOf(chain), reorganizedTo(chain))
  expect(Object.values(sections)[0]?.steps).toEqual([
    'Block 2 was abandoned, along with Capybara 30’s reward of 50 coins.',
    'Undone: Capybara 30 pays Capybara 31 10 coins',
    'Capybara 31’s 50 coins vanished.',
  ])
  expect(sections['Abandoned branch']?.table?.rows).toHaveLength(1)
  expect(sections['The chain with the most work']?.table?.rows).toHaveLength(8)
})
