// Lays out the network map for its real size: windows around their peers, links that avoid other peers, and labels.

import { ellipsize } from '../../engine/core/ellipsize.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { type NetworkLink, type NetworkView, pairKey } from '../../services/inspector/source.ts'
import { type Box, between, distance, isInside, overlaps, type Point, pointAlong } from './geometry.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

interface PeerBox extends Box {
  /** Empty if there is no room for names. */
  readonly label: string
}

interface WindowBox extends Box {
  readonly title: string
  readonly isOwn: boolean
}

export interface MapLayout {
  readonly bounds: Box
  readonly peers: ReadonlyMap<PeerId, PeerBox>
  readonly windows: readonly WindowBox[]
  /** The server that some links pass through. */
  readonly relay: Box | null
  /** From each link's `a` to its `b`, by `pairKey`. */
  readonly paths: ReadonlyMap<string, readonly Point[]>
}

export const detailedPeersMax = 12
export const titleHeight = 19
const characterWidth = 6.6
const padding = 5
const radii = [22, 18, 15, 12]
const labelShares = [0.6, 0.5, 0.7, 0.4, 0.78, 0.3, 0.86]
const bends = [0, 14, -14, 28, -28, 44, -44, 60, -60]

interface Group {
  /** Null for a peer whose window is unknown. */
  readonly window: NetworkView['windows'][number] | null
  readonly peers: readonly PeerId[]
}

type Placement = Pick<MapLayout, 'peers' | 'windows'>

const textWidth = (text: string): number => text.length * characterWidth

export function layOutMap({ members, windows, links }: NetworkView, { width, height }: Size): MapLayout {
  const bounds = { x: width / 2, y: height / 2, width: width - 12, height: height - 12 }
  const labels = new Map(members.map(({ id, name }) => [id, ellipsize(name, 9)]))
  const bare = (peers: readonly PeerId[]) => peers.map(id => ({ window: null, peers: [id] }))
  const groups: Group[] = [
    ...windows.map(window => ({ window, peers: window.peers.filter(id => labels.has(id)) })),
    ...bare([...labels.keys()].filter(id => !windows.some(({ peers }) => peers.includes(id)))),
  ].filter(({ peers }) => peers.length > 0)
  const ordered = groups.flatMap(({ peers }) => peers)

  // What does not fit is given up in this order: size, the windows, and the names.
  const attempt = (tried: readonly Group[]) => {
    for (const radius of radii) {
      const placement = place(tried, labels, radius, bounds)
      if (fits(placement, bounds)) return placement
    }
    return null
  }
  const dotRadius = Math.max(2, Math.min(9, (width + height) / 2 / members.length))
  const placement =
    (members.length <= 2 * detailedPeersMax ? (attempt(groups) ?? attempt(bare(ordered))) : null) ??
    place(bare(ordered), new Map(), dotRadius, bounds)

  const relay = placeRelay(links.filter(isRelayed), placement, bounds)
  const paths = new Map<string, readonly Point[]>()
  for (const link of links) {
    const from = placement.peers.get(link.a)
    const to = placement.peers.get(link.b)
    if (from === undefined || to === undefined) continue
    const others = members.length > detailedPeersMax ? [] : [...placement.peers.values(), ...(relay ? [relay] : [])]
    const around = (start: Box, end: Box) =>
      curve(
        start,
        end,
        others.filter(box => box !== start && box !== end),
        bounds,
      )
    paths.set(
      pairKey(link.a, link.b),
      relay && isRelayed(link) ? [...around(from, relay), ...around(relay, to)] : around(from, to),
    )
  }
  return { ...placement, bounds, relay, paths }
}

const isRelayed = ({ route }: NetworkLink): boolean => route === 'relay'

/** A window with three or more peers gets a column, with its peers in a ring. The others share a ring in the last column. */
function place(groups: readonly Group[], labels: ReadonlyMap<PeerId, string>, radius: number, bounds: Box): Placement {
  const peers = new Map<PeerId, PeerBox>()
  const windows: WindowBox[] = []
  const widthOf = (id: PeerId) => Math.max(2 * radius, labels.has(id) ? 1.1 * textWidth(labels.get(id) ?? '') + 8 : 0)
  const addPeer = (id: PeerId, at: Point) =>
    peers.set(id, { ...at, width: widthOf(id), height: 2 * radius, label: labels.get(id) ?? '' })
  const titleOf = ({ window }: Group) => ellipsize(window?.title ?? '', 14)
  const addWindow = (group: Group, box: Box) =>
    group.window && windows.push({ ...box, title: titleOf(group), isOwn: group.window.isOwn })

  const large = groups.filter(({ peers }) => peers.length > 2)
  const small = groups.filter(({ peers }) => peers.length <= 2)
  const weightOf = ({ peers }: Group) => 1.5 + peers.length / 2
  const smallWeight = small.length === 0 ? 0 : 0.6 + 0.75 * small.flatMap(({ peers }) => peers).length
  const unit = bounds.width / (large.reduce((sum, group) => sum + weightOf(group), 0) + smallWeight)
  let left = bounds.x - bounds.width / 2

  for (const group of large) {
    const column = unit * weightOf(group)
    const peerWidth = Math.max(...group.peers.map(widthOf))
    const radiusY = (bounds.height - titleHeight) / 2 - radius - padding
    const radiusX = Math.min((column - peerWidth) / 2 - 2 * padding, (radiusY * (group.peers.length + 6)) / 4)
    const center = { x: left + column / 2, y: bounds.y + titleHeight / 2 }
    const spots = ring(group.peers.length, center, radiusX, radiusY, peerWidth / (2 * radius))
    for (const [index, id] of group.peers.entries()) addPeer(id, spots[index] ?? center)
    addWindow(group, { x: center.x, y: bounds.y, width: 2 * (radiusX + padding) + peerWidth, height: bounds.height })
    left += column
  }

  const sizeOf = (group: Group): Size => {
    const rowWidth = group.peers.reduce((sum, id) => sum + widthOf(id), 0) + radius * (group.peers.length - 1)
    if (group.window === null) return { width: rowWidth, height: 2 * radius }
    const width = Math.max(rowWidth + radius - padding, textWidth(titleOf(group)) + 12)
    return { width, height: titleHeight + 2 * (radius + padding) }
  }
  const boxWidth = Math.max(0, ...small.map(group => sizeOf(group).width))
  const boxHeight = Math.max(1, ...small.map(group => sizeOf(group).height))
  const column = unit * smallWeight
  const radiusY = (bounds.height - boxHeight) / 2
  const radiusX = Math.max(0, Math.min((column - boxWidth) / 2, 70 * (small.length + 1)))
  const center = { x: left + column / 2, y: bounds.y }
  // Beside a large window, a few small ones face it in an arc.
  const spots =
    large.length > 0 && small.length > 1 && small.length <= 5
      ? ring(
          small.length,
          { ...center, x: center.x - (small.length > 2 ? radiusX * 0.8 : 0) },
          1.8 * radiusX,
          radiusY,
          boxWidth / boxHeight,
          true,
        )
      : ring(small.length, center, radiusX, radiusY, boxWidth / boxHeight)
  for (const [index, group] of small.entries()) {
    const { x, y } = spots[index] ?? center
    addWindow(group, { x, y, ...sizeOf(group) })
    const [first, second] = group.peers.map(widthOf)
    for (const [rank, id] of group.peers.entries()) {
      const shift = second === undefined || first === undefined ? 0 : rank === 0 ? -(second + radius) : first + radius
      // The first peer faces the middle of the map.
      addPeer(id, {
        x: x + (x < bounds.x - 1 ? -shift : shift) / 2,
        y: y + (group.window === null ? 0 : titleHeight / 2),
      })
    }
  }
  return { peers, windows }
}

/** Spaces boxes of the given aspect ratio evenly on an ellipse, from its left. An arc is its right half, from the top. */
function ring(count: number, center: Point, radiusX: number, radiusY: number, aspect: number, isArc = false): Point[] {
  if (count === 1) return [center]
  const outline = Array.from({ length: 97 }, (_, step) => {
    const angle = isArc ? Math.PI * (step / 96 - 0.5) : Math.PI * (1 + step / 48)
    return { x: center.x + radiusX * Math.cos(angle), y: center.y + radiusY * Math.sin(angle) }
  })
  const measure = (from: Point, to: Point) => Math.max(Math.abs(to.x - from.x) / aspect, Math.abs(to.y - from.y))
  return Array.from({ length: count }, (_, index) => pointAlong(outline, index / (isArc ? count - 1 : count), measure))
}

function fits({ peers, windows }: Placement, bounds: Box): boolean {
  const areApart = (boxes: readonly Box[], gap: number) =>
    boxes.every(
      (box, index) => isInside(box, bounds) && boxes.slice(0, index).every(other => !overlaps(box, other, gap)),
    )
  const straddles = (peer: Box) => windows.some(window => overlaps(peer, window) && !isInside(peer, window))
  return areApart(windows, 2) && areApart([...peers.values()], 6) && ![...peers.values()].some(straddles)
}

/** Takes the free spot that is closest to the middle of the relayed links. Outside a window is better. */
function placeRelay(links: readonly NetworkLink[], { peers, windows }: Placement, bounds: Box): Box | null {
  const ends = links.flatMap(({ a, b }) => [peers.get(a) ?? [], peers.get(b) ?? []].flat())
  if (ends.length === 0) return null
  const mean = (axis: 'x' | 'y') => ends.reduce((sum, end) => sum + end[axis], 0) / ends.length
  const middle = { x: mean('x'), y: mean('y') }
  let best = { box: { ...middle, width: 52, height: 26 }, cost: Number.POSITIVE_INFINITY }
  for (let x = 32; x < bounds.width - 20; x += 12)
    for (let y = 20; y < bounds.height - 8; y += 12) {
      const box = { ...best.box, x, y }
      const hits = (boxes: Iterable<Box>, gap: number) => [...boxes].some(other => overlaps(box, other, gap))
      const cost = distance(box, middle) + (hits(windows, 8) ? 300 : 0) + (hits(peers.values(), 12) ? 3000 : 0)
      if (cost < best.cost) best = { box, cost }
    }
  return best.box
}

/** The flattest arc that does not pass behind another peer, which would look like two links. */
function curve(from: Point, to: Point, obstacles: readonly Box[], bounds: Box): readonly Point[] {
  const length = distance(from, to) || 1
  for (const bend of bends) {
    const path = Array.from({ length: 25 }, (_, step) => {
      const { x, y } = between(from, to, step / 24)
      const aside = (bend * 4 * (step / 24) * (1 - step / 24)) / length
      return { x: x + (to.y - from.y) * aside, y: y - (to.x - from.x) * aside, width: 0, height: 0 }
    })
    if (path.every(point => isInside(point, bounds) && obstacles.every(box => !overlaps(point, box, 2))))
      return bend === 0 ? [from, to] : path
  }
  return [from, to]
}

export interface WantedLabel {
  readonly key: string
  /** From the peer that the labels spread away from. */
  readonly path: readonly Point[]
  /** Ties the label to one place along the path. */
  readonly share?: number | undefined
  /** The first that fits is used. */
  readonly texts: readonly string[]
  /** It is drawn even if it covers something. */
  readonly isRequired: boolean
}

export interface PlacedLabel extends Box {
  readonly key: string
  readonly text: string
}

/** Places each label on or beside its link, the first ones first. `taken` is what they must not cover besides the peers. */
export function placeLabels(wanted: readonly WantedLabel[], layout: MapLayout, taken: readonly Box[]): PlacedLabel[] {
  const titles = layout.windows.map(({ x, y, width, height, title }) => ({
    x: x - width / 2 + 6 + textWidth(title) / 2,
    y: y - (height - titleHeight) / 2,
    width: textWidth(title),
    height: titleHeight - 4,
  }))
  const obstacles = [...layout.peers.values(), ...titles, ...(layout.relay ? [layout.relay] : []), ...taken]
  // Many links from one peer are far enough apart only near their other ends.
  const shares = layout.peers.size > 7 ? labelShares.toSorted().reverse() : labelShares
  const placed: PlacedLabel[] = []
  for (const { key, path, share, texts, isRequired } of wanted) {
    const spots = (share === undefined ? shares : [share]).map(along => pointAlong(path, along))
    const candidates = texts.flatMap(text =>
      [0, -17, 17].flatMap(rise =>
        spots.map(({ x, y }) => ({ key, text, x, y: y + rise, width: 0.9 * textWidth(text), height: 13 })),
      ),
    )
    const isFree = (box: Box) =>
      isInside(box, layout.bounds) && ![...obstacles, ...placed].some(other => overlaps(box, other, 1))
    const label = candidates.find(isFree) ?? (isRequired ? candidates[0] : undefined)
    if (label !== undefined) placed.push(label)
  }
  return placed
}
