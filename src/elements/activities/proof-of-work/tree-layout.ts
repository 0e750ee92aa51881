// Places the block tree: one column per height, and one lane for each of two branches. Their common blocks lie between the lanes.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ReportedBlock } from '../../../services/activities/chains/miner-model.ts'
import { type BlockTree, type Branch, includes } from '../../../services/activities/proof-of-work/block-tree.ts'
import { namedPeersMax } from '../../../services/activities/scene.ts'
import type { Size } from '../frame/content.ts'
import type { Point } from '../frame/drawing.ts'

/** Points are centers. */
export interface PlacedBlock extends Point {
  readonly block: ReportedBlock
  readonly isAbandoned: boolean
}

interface Disc extends Point {
  readonly radius: number
}

/** Stands for the peers of a group that have no disc, or for all of them. */
interface PeerCount extends Point {
  readonly count: number
  readonly isTotal: boolean
}

interface Crowd {
  readonly discs: readonly (readonly [PeerId, Disc])[]
  readonly counts: readonly PeerCount[]
}

export interface TreeLayout {
  readonly block: Size
  readonly blocks: readonly PlacedBlock[]
  readonly links: readonly { readonly key: string; readonly path: string; readonly skipsBlocks: boolean }[]
  readonly discs: ReadonlyMap<PeerId, Disc>
  readonly counts: readonly PeerCount[]
  /** The peers whose tip is not drawn. */
  readonly elsewhere: readonly PeerId[]
  /** Where the line between the sides starts. */
  readonly partition: Point | null
  readonly mostWork: Point | null
  readonly abandoned: Point | null
  /** The free space after an abandoned tip, from its left edge. */
  readonly afterAbandoned: (Point & { readonly width: number }) | null
}

function measure({ width, height }: Size, crowdWidth: number) {
  const isWide = width >= 600
  const margin = isWide ? 20 : 8
  const gap = isWide ? 24 : width >= 420 ? 12 : 10
  const block = { width: isWide ? 110 : width >= 420 ? 96 : 86, height: height < 180 ? 52 : height < 220 ? 58 : 76 }
  const crowdWidthMin = Math.max(crowdWidth, isWide ? 108 : 56)
  const columnCount = Math.max(2, Math.floor((width - margin - 4 - crowdWidthMin) / (block.width + gap)))
  return { margin, gap, block, columnCount, laneOffset: Math.min(76, (height - block.height) / 2 - 20) }
}

/** `discWidth` holds the longest name, and `crowdWidth` is kept free for the peers after a tip. */
export function layOutTree(tree: BlockTree, size: Size, discWidth = 0, crowdWidth = 0): TreeLayout {
  const { margin, gap, block, columnCount, laneOffset } = measure(size, crowdWidth)
  const { main } = tree
  // Until the sides of a partition have blocks of their own, they need a column's room for their peers.
  const hasSpareColumn = tree.isPartitioned && tree.rival?.blocks[0]?.hash === main.blocks[0]!.hash
  const heights = chooseHeights(tree, columnCount - (hasSpareColumn ? 1 : 0))
  const isShown = ({ height }: ReportedBlock) => heights.includes(height)
  const isVisible = (branch: Branch) => branch.peers.length > 0 || isShown(branch.blocks[0]!)
  const lanes = [main, ...(tree.rival && isVisible(tree.rival) ? [tree.rival] : [])].sort((a, b) => a.side - b.side)
  const pitch = block.width + gap
  const left = Math.max(margin, (size.width - heights.length * pitch - Math.max(170, crowdWidth)) / 2)
  const middle = size.height / 2 + 2
  const xOf = ({ height }: ReportedBlock) => left + heights.indexOf(height) * pitch + block.width / 2
  const yOf = (lane: Branch) => middle + (lanes.length === 1 ? 0 : lane === lanes[0] ? -laneOffset : laneOffset)

  const blocks = new Map<string, PlacedBlock>()
  const links = new Map<string, TreeLayout['links'][number]>()
  const link = (key: string, from: Point, to: Point, skipsBlocks: boolean) => {
    const bend = (from.x + to.x) / 2
    links.set(key, { key, skipsBlocks, path: `M${from.x} ${from.y}C${bend} ${from.y} ${bend} ${to.y} ${to.x} ${to.y}` })
  }
  const crowds = lanes.flatMap(lane => {
    let parent: PlacedBlock | undefined
    for (const next of lane.blocks.filter(isShown).reverse()) {
      const isCommon = lanes.every(other => includes(other.blocks, next))
      const isAbandoned = !isCommon && lane.peers.length === 0
      const placed = { block: next, isAbandoned, x: xOf(next), y: isCommon ? middle : yOf(lane) }
      const edge = { x: placed.x - block.width / 2, y: placed.y }
      const from = parent ? { x: parent.x + block.width / 2, y: parent.y } : { x: edge.x - margin, y: edge.y }
      if (next.height > 0) link(next.hash, from, edge, parent?.block.hash !== next.header.previousHash)
      blocks.set(next.hash, placed)
      parent = placed
    }
    const tip = parent!
    const start = { x: tip.x + block.width / 2 + (tip.y === yOf(lane) ? gap / 2 : 28), y: yOf(lane) }
    if (tip.y !== start.y) link(`side ${lane.side}`, { x: tip.x + block.width / 2, y: tip.y }, start, false)
    const hasAllPeers = lanes.every(other => other === lane || other.peers.length === 0)
    const area = {
      width: Math.min(240, size.width - 4 - start.x),
      height:
        lanes.length === 1 ? block.height + 60 : Math.max(block.height + 14, hasAllPeers ? 2 * laneOffset + 4 : 0),
    }
    return tree.reports.size > namedPeersMax
      ? placeDots(lane.peers, start, area)
      : placeDiscs(lane.peers, start, area, discWidth)
  })

  const placed = [...blocks.values()]
  const mainTip = blocks.get(main.blocks[0]!.hash)!
  const rival = lanes.find(lane => lane !== main)
  const abandonedTip = rival?.peers.length === 0 ? blocks.get(rival.blocks[0]!.hash) : undefined
  const freeX = (abandonedTip?.x ?? 0) + block.width / 2 + gap / 2
  const beside = ({ x, y }: Point) => ({ x, y: y > middle ? y + block.height / 2 + 15 : y - block.height / 2 - 7 })
  const commonEnd = Math.max(0, ...placed.filter(({ y }) => y === middle).map(({ x }) => x + block.width / 2))
  const stragglers = lanes.flatMap(lane => lane.stragglers)
  const stragglersAt = ({ hash }: ReportedBlock) =>
    stragglers.filter(id => tree.reports.get(id)!.blocks[0]!.hash === hash)
  for (const { x, y, block: tip } of placed) {
    const below = { x: x - block.width / 2, y: y + block.height / 2 + 15 }
    crowds.push(placeDiscs(stragglersAt(tip), below, { width: block.width, height: 30 }, discWidth))
  }
  const located = new Set([
    ...lanes.flatMap(({ peers }) => peers),
    ...placed.flatMap(({ block }) => stragglersAt(block)),
  ])
  return {
    block,
    blocks: placed.sort((a, b) => a.block.height - b.block.height || (a.block.hash < b.block.hash ? -1 : 1)),
    links: [...links.values()],
    discs: new Map(crowds.flatMap(({ discs }) => discs)),
    counts: crowds.flatMap(({ counts }) => counts),
    elsewhere: [...tree.reports.keys()].filter(id => !located.has(id)),
    partition: tree.isPartitioned && rival ? { x: commonEnd + gap, y: middle } : null,
    mostWork: rival && rival.work < main.work ? beside(mainTip) : null,
    abandoned: abandonedTip ? beside(abandonedTip) : null,
    afterAbandoned: abandonedTip ? { x: freeX, y: abandonedTip.y, width: size.width - 4 - freeX } : null,
  }
}

/** Long branches do not fit. Their tips matter most, then the block that they share, what was undone, and the latest blocks. */
function chooseHeights({ main, rival, reorganization }: BlockTree, count: number): number[] {
  const [tip] = main.blocks
  const rivalTip = rival?.blocks[0]
  const isRecent = (tip?.height ?? 0) - (rivalTip?.height ?? 0) < count
  const isRelevant = rival !== undefined && (rival.peers.length > 0 || reorganization !== null || isRecent)
  const fork = isRelevant ? [rivalTip, rival.blocks.find(block => includes(main.blocks, block))] : []
  const heights = [tip, ...fork, ...(reorganization?.abandoned ?? []), ...main.blocks].flatMap(
    block => block?.height ?? [],
  )
  return [...new Set(heights)].slice(0, count).sort((a, b) => a - b)
}

/** Fills the area to the right of `start` with the largest discs that fit. */
function placeDiscs(ids: readonly PeerId[], start: Point, { width, height }: Size, discWidth: number): Crowd {
  const pitchOf = (radius: number) => Math.max(2 * radius + 4, discWidth + 1)
  const gridOf = (radius: number) =>
    [width / pitchOf(radius), height / (2 * radius + 4)].map(count => Math.max(1, Math.floor(count)))
  const capacityOf = (radius: number) => gridOf(radius)[0]! * gridOf(radius)[1]!
  const radius = [21, 18, 15].find(radius => 2 * radius < height && capacityOf(radius) >= ids.length) ?? 13
  const cellCount = Math.min(ids.length, capacityOf(radius))
  const rows = Math.ceil(cellCount / gridOf(radius)[0]!)
  const columns = Math.ceil(cellCount / rows)
  const cellAt = (index: number) => ({
    x: start.x + ((index % columns) + 0.5) * pitchOf(radius),
    y: start.y + (Math.floor(index / columns) - (rows - 1) / 2) * (2 * radius + 4),
  })
  const named = cellCount < ids.length ? ids.slice(0, cellCount - 1) : ids
  const count = ids.length - named.length
  return {
    discs: named.map((id, index) => [id, { ...cellAt(index), radius }]),
    counts: count === 0 ? [] : [{ ...cellAt(named.length), count, isTotal: false }],
  }
}

/** A large swarm is a block of dots, with their number below it. */
function placeDots(ids: readonly PeerId[], start: Point, area: Size): Crowd {
  if (ids.length === 0) return { discs: [], counts: [] }
  const [width, height] = [Math.min(area.width, 140), area.height - 20]
  const fits = (pitch: number) => Math.floor(width / pitch) * Math.floor(height / pitch) >= ids.length
  const pitch = [18, 14, 11, 9, 7, 5].find(fits) ?? 3
  const columns = Math.floor(width / pitch)
  const rows = Math.ceil(ids.length / columns)
  const top = start.y - (rows * pitch + 18) / 2
  const dotAt = (index: number) => ({
    x: start.x + ((index % columns) + 0.5) * pitch,
    y: top + (Math.floor(index / columns) + 0.5) * pitch,
    radius: Math.max(0.5, pitch / 2 - 2),
  })
  return {
    discs: ids.map((id, index) => [id, dotAt(index)]),
    counts: [{ x: start.x + width / 2, y: top + rows * pitch + 10, count: ids.length, isTotal: true }],
  }
}
