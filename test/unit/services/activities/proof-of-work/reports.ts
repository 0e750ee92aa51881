// Synthetic reports. A chain is written as the names of its blocks, oldest first, such as 'a b c'.

import { blockHash } from '../../../../../src/algorithms/blockchain/block-hash.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import type { MinerReport, ReportedBlock } from '../../../../../src/services/activities/chains/miner-model.ts'
import { sceneOf } from '../scenes.ts'

const none = { count: 0, first: null }
const hashOf = (name: string) => blockHash.check(`000${name.charCodeAt(0).toString(16)}`.padEnd(64, '7'), 'hash')
export const nameOf = (index: number) => peerId(`Capybara ${index + 30}`)

export function blocksOf(chain: string): ReportedBlock[] {
  const names = ['0', ...chain.split(' ')]
  return names
    .map((name, height) => ({
      hash: hashOf(name),
      header: {
        version: 1,
        previousHash: hashOf(names[height - 1] ?? '-'),
        merkleRoot: hashOf('m'),
        time: 0,
        bits: 0,
        nonce: 0,
      },
      height,
      miner: height === 0 ? null : nameOf(height % 2),
      reward: 50,
      payments: name === 'x' ? { count: 1, first: { payer: nameOf(0), payee: nameOf(1), amount: 10 } } : none,
    }))
    .reverse()
    .slice(0, 8)
}

export const reportOf = (chain: string, changes: Partial<MinerReport> = {}): MinerReport => ({
  runId: 'run',
  blocks: blocksOf(chain),
  sender: null,
  abandoned: [],
  work: chain.split(' ').length,
  mempool: none,
  balance: 0,
  isMining: false,
  side: null,
  reorganization: null,
  ...changes,
})

/** The peer has given up block x, which held a payment and its reward, for this chain. */
export function reorganizedTo(chain: string): MinerReport {
  const abandoned = blocksOf('a x').slice(0, 1)
  const figures = { blocks: 1, height: 3, lostCoins: 50, unconfirmedPayments: 0, droppedPayments: 1 }
  return reportOf(chain, { abandoned, sender: nameOf(0), reorganization: { abandonedTip: hashOf('x'), ...figures } })
}

/** The page has been watching since the genesis block. */
export const sceneWith = (reports: readonly MinerReport[]) =>
  sceneOf(
    new Map(reports.map((report, index) => [nameOf(index), report])),
    undefined,
    reportOf('a', { blocks: blocksOf('a').slice(1) }),
  )

/** Every third peer is cut off on a shorter branch. */
export const forkedScene = (count: number) =>
  sceneWith(
    Array.from({ length: count }, (_, index) =>
      index % 3 === 2
        ? reportOf('a b x', { side: 1, balance: 10 * index })
        : reportOf('a b c d', { side: 0, balance: 50 * index }),
    ),
  )
