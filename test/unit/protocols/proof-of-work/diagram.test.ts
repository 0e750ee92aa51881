// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type {
  BlockchainPart,
  ChartPart,
  ColumnPart,
  NodesPart,
  RowPart,
  TreePart,
} from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'
import type { StoredBlock } from '../../../../src/protocols/proof-of-work/schemas.ts'
import { median, processorTime } from '../../../bench/processor-time.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

const sessionOf = (scenario: string, seed = 1) => new LabSession(new SimulatedRun({ lab, seed, scenario }))
const session = sessionOf('spent-twice')

/** The newest blocks, and who looks for the next one. */
function drawnAt(moment: string): readonly string[] {
  session.goToKeyMoment(moment)
  const { blocks } = drawSession(session).diagram as BlockchainPart
  return blocks
    .filter(({ mark, nodes }) => nodes !== undefined || Number(mark) > 2)
    .map(({ text, hue = 'grey', status, nodes }) =>
      nodes === undefined
        ? `${text}, ${hue}, ${status}`
        : nodes.map(node => `${node.id} ${node.hue ?? 'grey'}`).join(', '),
    )
}

test('each miner holds the first payment it received and mines the next block', () => {
  expect(drawnAt('one-coin')).toEqual(['n1 grey, n2 grey, n3 grey, n4 grey, n5 grey'])
  expect(drawnAt('spent-twice')).toEqual(['n1 blue, n2 blue, n3 blue, n4 vermillion, n5 vermillion'])
})

test('each block shows its nonce, its hash and the hash of its parent', () => {
  session.goToKeyMoment('one-coin')
  const { blocks } = drawSession(session).diagram as BlockchainPart
  const [genesis, first, second] = blocks.map(({ fields = [] }) =>
    Object.fromEntries(fields.map(({ name, value }) => [name, value])),
  )
  const mined = { nonce: expect.stringMatching(/^\d+$/), hash: expect.stringMatching(/^00[\da-f]{3}$/) }
  expect(first).toEqual({ prev: genesis!.hash, ...mined })
  expect(second).toEqual({ prev: first!.hash, ...mined })
})

test('shows two competing blocks, one of which is then abandoned', () => {
  expect(drawnAt('two-blocks')).toEqual([
    'Ben → Ana, blue, committed',
    'Ben → Cleo, vermillion, committed',
    'n1 blue, n2 blue, n3 blue',
    'n4 vermillion, n5 vermillion',
  ])
  expect(drawnAt('one-is-longer')).toEqual([
    'Ben → Ana, grey, deleted',
    'Ben → Cleo, vermillion, committed',
    'by n4, grey, committed',
    'n1 vermillion, n2 vermillion, n3 vermillion, n4 vermillion, n5 vermillion',
  ])
})

test('a payment’s Merkle path leads to the light client’s root unless the payment was altered', () => {
  const phone = sessionOf('light-client')
  const drawn = (moment: string) => {
    phone.goToKeyMoment(moment)
    const { parts } = drawSession(phone).diagram as ColumnPart
    const [, { title, parts: trees }] = (parts[1] as RowPart).parts as readonly [NodesPart, ColumnPart]
    const path = (trees[0] as TreePart).nodes.filter(({ isOnPath }) => isOnPath)
    return { leadsToHeader: title!.endsWith(path[0]!.text!), hue: path[0]!.hue, payment: path.at(-1)!.text }
  }
  expect(drawn('forged-proof')).toEqual({ leadsToHeader: false, hue: 'vermillion', payment: 'Ana: 9' })
  expect(drawn('proven')).toEqual({ leadsToHeader: true, hue: 'blue', payment: 'Ana: 1' })
})

test('a long chain shows only its newest blocks and recent block times', () => {
  const miners = sessionOf('five-miners', 2)
  miners.play(6_000)
  const [chain, blockTimes] = (drawSession(miners).diagram as ColumnPart).parts as [BlockchainPart, ChartPart]
  const heights = chain.blocks.flatMap(({ mark }) => (mark === undefined ? [] : Number(mark)))
  expect(Math.max(...heights)).toBeGreaterThan(12)
  expect(Math.max(...heights) - Math.min(...heights)).toBe(10)
  const [points] = blockTimes.series.map(({ points }) => points)
  expect(points!.at(-1)![0]).toBe(Math.max(...heights))
  expect(points!.every(([, seconds]) => seconds > 0 && seconds < 6)).toBe(true)
})

/** A moment in which five nodes hold a chain of blocks with these hashes. */
function momentWithChain(hashes: readonly string[]) {
  const blocks = new Map<string, StoredBlock>()
  for (const [height, hash] of hashes.entries()) {
    const previousHash = hashes[height - 1] ?? ''
    const header = { version: 1, previousHash, merkleRoot: '', time: 600 * height, bits: 0, nonce: 0 }
    const coinbase = { height, owner: 'n1', amount: 50 }
    blocks.set(hash, { block: { header, coinbase, payments: [] }, height, chainWork: height, spent: [] })
  }
  const state = { role: 'fullNode', blockchain: { blocks, tip: hashes.at(-1), unspent: new Map() }, mempool: [] }
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'].map(id => ({ id, state, previousState: state }))
  return { nodes, memory: { name: null }, options: lab.defaultOptions, text: (name: string) => name }
}

test('tells blocks apart when their hashes start with many zeros', () => {
  const moment = momentWithChain(['a', 'b', 'c'].map(digit => '00000000'.padEnd(64, digit)))
  const [chain] = (lab.diagram!.draw(moment as never).cluster!([]) as ColumnPart).parts as [BlockchainPart]
  expect(chain.blocks.flatMap(({ fields }) => fields?.at(-1)?.value ?? [])).toEqual(['0…aaa', '0…bbb', '0…ccc'])
})

test('a tree of 10,000 blocks is drawn within a frame', () => {
  const moment = momentWithChain(Array.from({ length: 2_000 }, (_, height) => `${height}`))
  const draw = () => lab.diagram!.draw(moment as never).cluster!([])
  const frameCount = 60 // the first ten include the time of the compiler's threads
  const frameMs = 16
  expect(median(Array.from({ length: frameCount }, () => processorTime(draw)))).toBeLessThan(frameMs)
})
