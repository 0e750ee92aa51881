// Puts the chains that the peers report together into one tree. The overview, the caption and the next experiment all read it.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { MinerReport, ReportedBlock, ReportedPayments } from '../chains/miner-model.ts'
import { hasWitnessed, type Scene } from '../scene.ts'

export interface Branch {
  /** As far back as they are known, starting with the tip. */
  readonly blocks: readonly ReportedBlock[]
  readonly work: number
  /** Its side of the partition, or 0 if there is none. */
  readonly side: number
  /** The peers at its tip. An abandoned branch has none. */
  readonly peers: PeerId[]
  /** The peers that have not caught up with its tip, or are too far behind to tell which branch they are on. */
  readonly stragglers: PeerId[]
}

export interface BlockTree {
  /** Of the members that are on the same chain as most others. */
  readonly reports: ReadonlyMap<PeerId, MinerReport>
  readonly isPartitioned: boolean
  /** The branch with the most work. */
  readonly main: Branch
  /** The best branch on the other side of the partition, or else the best competing one, or else the latest abandoned one. */
  readonly rival: Branch | undefined
  /** Whether peers follow both branches, and each has blocks that the other lacks. */
  readonly isForked: boolean
  /** The fullest mempool. */
  readonly mempool: ReportedPayments
  /** The main branch's tip, if it was mined while this page was watching. */
  readonly newBlock: (ReportedBlock & { readonly miner: PeerId }) | null
  /** How each peer got its tip, if another peer sent it while this page was watching. */
  readonly deliveries: readonly Delivery[]
  /** The largest current switch of branches, if it happened while this page was watching. */
  readonly reorganization: Reorganization | null
}

export interface Delivery {
  readonly block: ReportedBlock
  readonly from: PeerId
  readonly to: PeerId
}

/** The figures are the largest among the peers that have switched. */
export interface Reorganization extends Omit<NonNullable<MinerReport['reorganization']>, 'lostCoins' | 'height'> {
  readonly peers: readonly PeerId[]
  /** As far back as they are known, starting with the tip. */
  readonly abandoned: readonly ReportedBlock[]
  /** The peers whose balance fell, starting with the largest loss. */
  readonly losses: readonly { readonly peer: PeerId; readonly coins: number }[]
}

/** Null until a node has reported its chain. */
export function blockTreeOf(scene: Scene<MinerReport>): BlockTree | null {
  const reports = currentReports(scene)
  if (reports.size === 0) return null
  const all = [...reports.values()]
  const known = new Map(
    all.flatMap(({ blocks, abandoned }) => [...blocks, ...abandoned].map(b => [b.hash, b] as const)),
  )
  // A peer that is offline does not hear that a partition has begun or ended.
  const isPartitioned = [...reports].some(([id, { side }]) => side === 1 && scene.peers.get(id)!.isOnline)
  const branches: Branch[] = []
  for (const [id, report] of [...reports].sort(([, a], [, b]) => b.work - a.work)) {
    const [tip, side] = [report.blocks[0]!, isPartitioned ? (report.side ?? 0) : 0]
    const isOn = ({ blocks }: Branch) => includes(blocks, tip) || tip.height < blocks.at(-1)!.height
    const branch = branches.find(branch => branch.side === side && isOn(branch))
    if (branch === undefined)
      branches.push({ blocks: ancestry(tip, known), work: report.work, side, peers: [id], stragglers: [] })
    else (branch.blocks[0]!.hash === tip.hash ? branch.peers : branch.stragglers).push(id)
  }
  const main = branches[0]!
  const followed = isPartitioned ? branches.find(({ side }) => side !== main.side) : branches[1]
  const reorganization = isPartitioned ? null : reorganizationOf(reports, known, scene)
  const [stale] =
    reorganization?.abandoned ??
    all
      .flatMap(({ abandoned }) => abandoned.filter(block => !includes(main.blocks, block)))
      .sort((a, b) => b.height - a.height)
  return {
    reports,
    isPartitioned,
    main,
    rival: followed ?? (stale && { blocks: ancestry(stale, known), work: 0, side: 0, peers: [], stragglers: [] }),
    isForked: followed !== undefined && !includes(main.blocks, followed.blocks[0]!) && followed.blocks[0]!.height > 0,
    mempool: all.map(({ mempool }) => mempool).reduce((a, b) => (b.count > a.count ? b : a)),
    newBlock: newBlockOf(main, scene),
    deliveries: deliveriesOf(reports, scene),
    reorganization,
  }
}

function newBlockOf({ blocks: [tip] }: Branch, scene: Scene<MinerReport>): BlockTree['newBlock'] {
  if (tip?.miner == null) return null
  return hasWitnessed(scene, tip.miner, ({ blocks }) => includes(blocks, tip)) ? { ...tip, miner: tip.miner } : null
}

function deliveriesOf(reports: ReadonlyMap<PeerId, MinerReport>, scene: Scene<MinerReport>): Delivery[] {
  return [...reports].flatMap(([to, { sender: from, blocks }]) => {
    const [block] = blocks
    if (from === null || from === to || block === undefined) return []
    return hasWitnessed(scene, to, first => includes(first.blocks, block)) ? { block, from, to } : []
  })
}

function reorganizationOf(
  reports: ReadonlyMap<PeerId, MinerReport>,
  known: ReadonlyMap<string, ReportedBlock>,
  scene: Scene<MinerReport>,
): Reorganization | null {
  const all = [...reports].flatMap(([peer, { reorganization }]) => {
    const shows = (first: MinerReport) => first.reorganization?.abandonedTip === reorganization?.abandonedTip
    return reorganization !== null && hasWitnessed(scene, peer, shows) ? { peer, ...reorganization } : []
  })
  const [largest] = all.toSorted((a, b) => b.blocks - a.blocks || b.height - a.height)
  if (largest === undefined) return null
  const { abandonedTip, blocks } = largest
  const tip = known.get(abandonedTip)
  const abandoned = tip === undefined ? [] : ancestry(tip, known).slice(0, blocks)
  const hashes = [abandonedTip, ...abandoned.map(({ hash }) => hash)]
  const switches = all.filter(other => hashes.includes(other.abandonedTip))
  return {
    abandonedTip,
    blocks,
    abandoned,
    peers: switches.map(({ peer }) => peer),
    losses: switches
      .flatMap(({ peer, lostCoins: coins }) => (coins > 0 ? { peer, coins } : []))
      .sort((a, b) => b.coins - a.coins),
    unconfirmedPayments: Math.max(...switches.map(({ unconfirmedPayments }) => unconfirmedPayments)),
    droppedPayments: Math.max(...switches.map(({ droppedPayments }) => droppedPayments)),
  }
}

/** Up to `count` consecutive blocks around this one, oldest first. Its descendants come before its ancestors. */
export function blocksAround({ main, rival }: BlockTree, block: ReportedBlock, count: number): ReportedBlock[] {
  const blocks = [main.blocks, rival?.blocks ?? []].find(blocks => includes(blocks, block)) ?? [block]
  const first = Math.max(0, blocks.findIndex(({ hash }) => hash === block.hash) - count + 1)
  return blocks.slice(first, first + count).reverse()
}

/** A miner counts its nonces up from zero. */
export const attemptsFor = ({ header }: ReportedBlock): number => header.nonce + 1

export const includes = (blocks: readonly ReportedBlock[], { hash }: ReportedBlock): boolean =>
  blocks.some(block => block.hash === hash)

/** A peer that was offline during a restart still reports the previous chain. */
function currentReports({ peers, reports }: Scene<MinerReport>): Map<PeerId, MinerReport> {
  const runs = new Map<string, Map<PeerId, MinerReport>>()
  for (const { id } of peers.members) {
    const report = reports.get(id)
    if (report !== undefined && report.blocks.length > 0)
      runs.set(report.runId, (runs.get(report.runId) ?? new Map()).set(id, report))
  }
  return [...runs.values()].reduce((a, b) => (b.size > a.size ? b : a), new Map())
}

/** Heights must fall, so that a forged report cannot make a cycle. */
function ancestry(tip: ReportedBlock, known: ReadonlyMap<string, ReportedBlock>): ReportedBlock[] {
  const blocks = [tip]
  const parentOf = ({ header }: ReportedBlock) => known.get(header.previousHash)
  for (let block = parentOf(tip); block?.height === tip.height - blocks.length; block = parentOf(block))
    blocks.push(block)
  return blocks
}
