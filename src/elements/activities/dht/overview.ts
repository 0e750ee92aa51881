// Draws the ID tree with the key's path down to its closest peer, each peer's distance, the replicas, whom the asker knows,
// and its lookup's hops.

import { nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import { routingText, stepText } from '../../../services/activities/dht/captions.ts'
import { heightOf, type IdTree, idTreeOf } from '../../../services/activities/dht/id-tree.ts'
import { bitsOf, type DhtReport } from '../../../services/activities/dht/report.ts'
import {
  acquaintanceAt,
  replicaAt,
  type Step,
  type Story,
  shownOperationOf,
} from '../../../services/activities/dht/story.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { ReplayState } from '../../../services/activities/replay.ts'
import type { Scene } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import type { Size } from '../frame/content.ts'
import { discHalfWidthOf, type PeerOptions, type Point, renderDrawing, renderPeer } from '../frame/drawing.ts'
import {
  bitWidth,
  type ColumnLayout,
  type LabelWidths,
  type Layout,
  layOut,
  legendLineHeight,
  lineHeight,
  type RowLayout,
} from './layout.ts'

interface View extends Scene<DhtReport>, ReplayState {
  readonly story: Story
  readonly size: Size
}

export function renderDhtOverview(
  { scene, picture: story, replay }: Snapshot<DhtReport, Story>,
  size: Size,
): TemplateResult {
  const view: View = { ...scene, ...replay, story, size }
  const { t, peers } = scene
  const tree = idTreeOf([...new Set([...peers.members.map(({ id }) => id), ...story.named])])
  const layout = layOut(tree.peers, story.named, labelWidthsOf(view), size)
  const renderLeaf = (peer: PeerId) => {
    if (story.named.includes(peer))
      return layout.type === 'columns' ? renderColumn(peer, layout, view) : renderRow(peer, layout, view)
    const place = layout.point(layout.positions.get(peer)!, layout.along.leaves)
    return svg`<g aria-hidden="true">${renderKnownPeer(peer, { ...place, radius: layout.dotRadius }, view)}</g>`
  }
  const label = t('The tree of peer IDs, and the path to the key “{key}”', { key: story.key })
  return renderDrawing(size, label, [
    renderTree(tree, layout, view),
    renderHeading(tree, layout, view),
    tree.peers.map(renderLeaf),
    renderArcs(layout, view),
    story.focus === null || story.change?.type === 'returned' ? renderSum(layout, view) : renderLegend(layout, view),
  ])
}

function labelWidthsOf(view: View): LabelWidths {
  const { t, peers, story } = view
  const longest = (textOf: (peer: PeerId) => string) =>
    Math.max(0, ...story.named.map(peer => [...textOf(peer)].length))
  const bitCount = story.ids.of(story.key).length
  const farthest = String(2 ** bitCount - 1)
  const nameLength = longest(peer => peers.nameOf(peer))
  const isCrowd = peers.members.length > story.named.length
  return {
    name: 7.5 * (isCrowd ? Math.min(12, nameLength) : nameLength),
    note: 5.6 * longest(peer => noteOf(peer, view)),
    bits: bitWidth * bitCount,
    distance: bitWidth * farthest.length,
    distanceText: 6.2 * t('distance {distance}', { distance: farthest }).length,
  }
}

const replicaOf = (peer: PeerId, view: View) => replicaAt(view, view.story, view.position, peer)

function noteOf(peer: PeerId, view: View): string {
  const { holders, closest } = view.story
  return holders.includes(peer) && !closest.includes(peer) ? view.t('old copy') : view.peers.noteOf(peer)
}

function acquaintanceText(peer: PeerId, { t, peers, story, position }: View): string {
  const known = acquaintanceAt(story, position, peer)
  if (known === null) return ''
  if (known.type === 'referred') return t('via {name}', { name: peers.nameOf(known.by) })
  return { asker: t('asker'), contact: t('known', {}, 'peer'), unknown: t('unknown', {}, 'peer') }[known.type]
}

/** A peer in the asker's routing table has a ring in the asker's color, and any other peer is hollow. */
function renderKnownPeer(peer: PeerId, options: PeerOptions, view: View): SVGTemplateResult {
  const { peers, story, position } = view
  const type = acquaintanceAt(story, position, peer)?.type
  const disc = renderPeer(peers, peer, {
    ...options,
    notesAt: 'none',
    isHollow: type === 'unknown' || type === 'referred',
  })
  const { x, y, radius } = options
  const gap = radius < 9 ? 3.5 : 5
  const halfWidth = discHalfWidthOf(peers.nameOf(peer), radius, options.nameWidth) + gap
  const ring = svg`<rect class="contact ${askerHueOf(view)}" x=${x - halfWidth} y=${y - radius - gap} width=${2 * halfWidth} height=${2 * (radius + gap)} rx=${radius + gap}></rect>`
  return svg`${type === 'contact' ? ring : nothing}${disc}`
}

const askerHueOf = ({ peers, story: { focus } }: View): string => (focus === null ? '' : peers.hueOf(focus.caller))

interface Edge {
  readonly from: Point
  readonly to: Point
  readonly bits: string
  readonly isOnPath: boolean
}

/** Diagonal edges would be too flat in a deep tree. */
const hasElbows = (root: IdTree, { type }: Layout): boolean => type === 'rows' || heightOf(root) > 4

/** Diagonal edges start between the two subtrees, so that they never cross. */
function edgesOf(root: IdTree, layout: Layout, { story }: View): Edge[] {
  const { positions, along, point, type, radius } = layout
  const levelLength = (along.leaves - along.root - (type === 'columns' ? radius + 8 : 4)) / Math.max(1, heightOf(root))
  const isCentered = hasElbows(root, layout)
  const acrossOf = ({ peers, children: [zero, one] }: IdTree): number => {
    if (zero === undefined || one === undefined) return positions.get(peers[0]!)!
    if (isCentered) return (acrossOf(zero) + acrossOf(one)) / 2
    return (positions.get(zero.peers.at(-1)!)! + positions.get(one.peers[0]!)!) / 2
  }
  const placeOf = (tree: IdTree, depth: number): Point =>
    point(acrossOf(tree), tree.children.length === 0 ? along.leaves : along.root + depth * levelLength)
  const below = (tree: IdTree, depth: number): Edge[] =>
    tree.children.flatMap(child => {
      // The labels from the root down spell an ID's leading bits.
      const end = child.children.length > 0 ? child.sharedBits : tree.sharedBits + 1
      const bits = bitsOf(child.peers[0]!).slice(depth === 0 ? 0 : tree.sharedBits, end)
      const edge = {
        from: placeOf(tree, depth),
        to: placeOf(child, depth + 1),
        bits: bits.length > 5 ? `${bits.slice(0, 4)}…` : bits,
        isOnPath: child.peers.includes(story.closest[0]!),
      }
      return [edge, ...below(child, depth + 1)]
    })
  return below(root, 0)
}

/** Null if the edge is too short for its label. */
function labelPlaceOf({ from, to, bits }: Edge, layout: Layout, isElbow: boolean): Point | null {
  const halfWidth = (bits.length * bitWidth) / 2
  if (layout.type === 'rows') {
    const length = Math.min(to.x, layout.along.leaves - layout.radius) - from.x
    return length > 2 * halfWidth + 12 ? { x: from.x + Math.min(length / 2, halfWidth + 12), y: to.y + 4 } : null
  }
  const aside = Math.sign(to.x - from.x) * (halfWidth + 7)
  if (isElbow) return { x: to.x + aside, y: from.y + 9 }
  const drop = (Math.min(to.y, layout.along.leaves - layout.radius - 20) - from.y) / 2
  return { x: from.x + (drop / (to.y - from.y)) * (to.x - from.x) + aside, y: from.y + drop - 2 }
}

function renderTree(tree: IdTree, layout: Layout, view: View): SVGTemplateResult {
  const edges = edgesOf(tree, layout, view)
  const onPath = edges.filter(({ isOnPath }) => isOnPath)
  const isElbow = hasElbows(tree, layout)
  const lineTo = ({ x, y }: Point) => (layout.type === 'rows' ? `V${y}H${x}` : isElbow ? `H${x}V${y}` : `L${x} ${y}`)
  const pathOf = (edges: readonly Edge[]) => edges.map(({ from, to }) => `M${from.x} ${from.y}${lineTo(to)}`).join('')
  const labels: (Point & Edge)[] = []
  const isCrowded = tree.peers.length > view.story.named.length
  for (const edge of isCrowded ? onPath : [...onPath, ...edges.filter(({ isOnPath }) => !isOnPath)]) {
    const place = labelPlaceOf(edge, layout, isElbow)
    if (place === null) continue
    const covers = ({ x, y, bits }: Point & Edge) =>
      Math.abs(x - place.x) < ((bits.length + edge.bits.length) * bitWidth) / 2 + 2 && Math.abs(y - place.y) < 13
    if (!labels.some(covers)) labels.push({ ...edge, ...place })
  }
  const root = edges[0]?.from
  return svg`<g aria-hidden="true">
    <path class="branches" d=${pathOf(edges)}></path>
    <path class="key-path" d=${pathOf(onPath)}></path>
    ${root ? svg`<circle class="root" cx=${root.x} cy=${root.y} r="5"></circle>` : nothing}
    ${labels.map(({ x, y, bits, isOnPath }) => svg`<text class="mono halo ${isOnPath ? 'strong' : 'quiet'}" x=${x} y=${y}>${bits}</text>`)}
  </g>`
}

/** In rows, the key's hash lines up with the IDs below it. */
function renderHeading(tree: IdTree, layout: Layout, view: View): SVGTemplateResult {
  const { t, story, size, peers } = view
  const bits = story.ids.of(story.key)
  const hashOf = (width: number) => `hash(“${fitText(story.key, width)}”) =`
  if (layout.type === 'rows') {
    const { cells } = layout
    return svg`<g class="hash"><text class="end mono strong" x=${cells.bits - 7} y="19">${hashOf((cells.bits - 96) * 0.92)}</text>
      <text class="start mono strong" x=${cells.bits} y="19">${bits}</text></g>
      <text class="start quiet" x=${cells.distance} y="19" aria-hidden="true">${size.width < 600 ? t('distance') : t('XOR distance')}</text>`
  }
  const text = `${hashOf(120)} ${bits}…`
  const rootX = edgesOf(tree, layout, view)[0]?.from.x ?? size.width / 2
  const halfWidth = text.length * 4.6 + 14
  const count = peers.members.length
  return svg`<text class="hash mono heading" x=${Math.max(halfWidth, Math.min(size.width - halfWidth, rootX))} y="30">${text}</text>
    ${count > story.named.length ? svg`<text class="end quiet" x=${size.width - 12} y=${size.height - 12}>${t('{count, plural, one {# peer} other {# peers}}', { count })}</text>` : nothing}`
}

/** The disc carries all of a peer's facts for screen readers. */
function renderDisc(peer: PeerId, layout: Layout, view: View): SVGTemplateResult {
  const { t, story } = view
  const replica = replicaOf(peer, view)
  const notes = [
    t('ID {id}', { id: story.ids.of(peer) }),
    t('distance {distance}', { distance: story.ids.distance(peer, story.key) }),
    replica === 'current' ? t('stores “{key}”', { key: story.key }) : replica === 'idle' ? t('old copy') : '',
    acquaintanceText(peer, view),
  ]
  const place = layout.point(layout.positions.get(peer)!, layout.along.leaves)
  return renderKnownPeer(peer, { ...place, radius: layout.radius, nameWidth: layout.pitch, notes }, view)
}

/** The bits that the ID shares with the key's hash are bold. */
function renderBits(peer: PeerId, { ids, key }: Story): SVGTemplateResult {
  const [bits, hash] = [ids.of(peer), ids.of(key)]
  const shared = [...`${bits}.`].findIndex((bit, index) => bit !== hash[index])
  return svg`<tspan class="strong">${bits.slice(0, shared)}</tspan><tspan class="quiet">${bits.slice(shared)}</tspan>`
}

function renderTag(peer: PeerId, { x, y }: Point, widthMax: number, view: View): SVGTemplateResult | typeof nothing {
  const replica = replicaOf(peer, view)
  if (replica === null) return nothing
  const text = widthMax < 30 ? '✓' : fitText(view.story.key, widthMax - 2)
  const width = Math.min(widthMax, [...text].length * 7 + 14)
  return svg`<g class="replica ${replica}" transform="translate(${x} ${y})">
    <rect x=${-width / 2} y="-8" width=${width} height="16" rx="6"></rect><text y="4">${text}</text></g>`
}

function renderColumn(peer: PeerId, layout: ColumnLayout, view: View): SVGTemplateResult {
  const { t, peers, story } = view
  const { positions, along, radius, pitch, hasNameLine } = layout
  const x = positions.get(peer)!
  const lineY = (index: number) => along.leaves + radius + 3 + lineHeight * (index + Number(hasNameLine) + 1)
  const distance = story.ids.distance(peer, story.key)
  const isKnown = acquaintanceAt(story, view.position, peer)?.type !== 'unknown'
  return svg`${renderDisc(peer, layout, view)}<g aria-hidden="true">
    ${renderTag(peer, { x, y: along.leaves - radius - (hasNameLine ? 13 : 7) }, Math.min(90, pitch - 6), view)}
    ${hasNameLine ? svg`<text class="strong" x=${x} y=${lineY(-1)}>${fitText(peers.nameOf(peer), pitch)}</text>` : nothing}
    <text class="mono" x=${x} y=${lineY(0)}>${renderBits(peer, story)}</text>
    <text class=${story.closest.includes(peer) ? 'strong' : 'quiet'} x=${x} y=${lineY(1)}>${t('distance {distance}', { distance })}</text>
    <text class="note quiet" x=${x} y=${lineY(2) - 2}>${noteOf(peer, view)}</text>
    <text class="acquaintance ${isKnown ? askerHueOf(view) : 'quiet'}" x=${x} y=${lineY(3) - 3}>${fitText(acquaintanceText(peer, view), 1.1 * pitch)}</text>
  </g>`
}

function renderRow(peer: PeerId, layout: RowLayout, view: View): SVGTemplateResult {
  const { peers, story } = view
  const { positions, along, pitch, cells, hasNameLine } = layout
  const y = positions.get(peer)!
  const note = pitch >= 26 ? fitText(noteOf(peer, view), 1.33 * (cells.bits - cells.name)) : ''
  const nameY = y + (hasNameLine ? -2.5 : note === '' ? 4.5 : -1)
  const idY = y + (hasNameLine ? 11.5 : 4.5)
  const isElsewhere = ['tab', 'device'].includes(peers.get(peer)?.place ?? '')
  const name = fitText(
    `${isElsewhere && note === '' ? '↗' : ''}${peers.nameOf(peer)}`,
    (hasNameLine ? cells.tag : cells.bits - 6) - cells.name,
  )
  const bandHeight = Math.min(pitch - 2, 32)
  const tagWidth = along.arcs - cells.tag - 4
  return svg`${replicaOf(peer, view) === 'current' ? svg`<rect class="good" x=${cells.name - 4} y=${y - bandHeight / 2} width=${along.arcs - cells.name + 2} height=${bandHeight} rx="6"></rect>` : nothing}
    ${renderDisc(peer, layout, view)}<g aria-hidden="true">
    <text class="start ${pitch >= 26 ? 'strong' : ''} ${peers.get(peer)?.isOnline ? '' : 'away'}" x=${cells.name} y=${nameY}>${name}</text>
    <text class="start note quiet" x=${cells.name} y=${y + 11}>${note}</text>
    <text class="start mono" x=${cells.bits} y=${idY}>${renderBits(peer, story)}</text>
    <text class="start ${story.closest.includes(peer) ? 'strong' : 'quiet'}" x=${cells.distance} y=${idY}>${story.ids.distance(peer, story.key)}</text>
    ${renderTag(peer, { x: cells.tag + tagWidth / 2 - 1, y }, tagWidth, view)}
  </g>`
}

const isMuted = (step: Step): boolean =>
  step.type === 'search' || step.type === 'check' || (step.type === 'hop' && step.call.tookMs === null)

const styleOf = (step: Step, { peers }: View): string => `${peers.hueOf(step.from)} ${isMuted(step) ? 'muted' : ''}`

const renderHopNumber = (hop: number, { x, y }: Point): SVGTemplateResult =>
  svg`<g class="hop" transform="translate(${x} ${y})"><circle r="8.5"></circle><text y="4.2">${Math.min(hop, 99)}</text></g>`

/** Longer arcs reach farther out, so that those of one caller nest. A put's search makes way for its STOREs. */
function renderArcs(layout: Layout, view: View): SVGTemplateResult[] {
  const { positions, along, point } = layout
  const { story, position, frame } = view
  const arcs = story.steps.flatMap((step, index) =>
    step.to.flatMap(peer => {
      const [from, to] = [positions.get(step.from), positions.get(peer)]
      const isGone = step.type === 'search' && index < position
      const isPending = step.type === 'store' && index > position
      return from === undefined || to === undefined || isGone || isPending ? [] : [{ step, index, from, to }]
    }),
  )
  arcs.sort((left, right) => Math.abs(left.to - left.from) - Math.abs(right.to - right.from))
  // In columns, an arc ends at the line that says how the asker knows the peer. Copies have no such line.
  const start = along.arcs - (layout.type === 'columns' && shownOperationOf(story) === null ? lineHeight - 2 : 0)
  const text = (across: number, along: number) => Object.values(point(across, along)).join(' ')
  return arcs.flatMap(({ step, index, from, to }, rank) => {
    if (index > position) return []
    const apex = along.arcs + (along.end - along.arcs) * (0.2 + (0.8 * (rank + 1)) / Math.max(2, arcs.length))
    const bend = Math.sign(to - from) * Math.min(Math.abs(to - from) / 2, 36)
    const path = `M${text(from, start)}Q${text(from, apex)} ${text(from + bend, apex)}L${text(to - bend, apex)}Q${text(to, apex)} ${text(to, start + 7)}`
    const dot = svg`<circle class="message ${step.type === 'copy' || step.type === 'store' ? '' : 'round-trip'}" r="5.5" .style=${`offset-path: path('${path}')`}></circle>`
    return svg`<g class="arc ${styleOf(step, view)}" aria-hidden="true">
      <path class="line" d=${path}></path>
      <path d="M${text(to, start)}L${text(to - 5, start + 9)}L${text(to + 5, start + 9)}z"></path>
      ${index === position ? keyed(frame, dot) : nothing}
      ${step.type === 'hop' ? renderHopNumber(step.call.hop, point((from + to) / 2, apex)) : nothing}
    </g>`
  })
}

/** If the lines do not all fit, the final check is the first to go, and then the earliest ones. */
function renderLegend({ legend }: Layout, view: View): SVGTemplateResult[] {
  const { story, position, size } = view
  const focus = shownOperationOf(story)
  const played = story.steps.slice(0, position + 1)
  const isShort = position >= story.steps.length && played.length >= legend.lineCount
  const lines = played
    .filter(({ type }) => !isShort || type !== 'check')
    .map(step => ({
      style: `step ${styleOf(step, view)}`,
      marker:
        step.type === 'hop'
          ? renderHopNumber(step.call.hop, { x: 9, y: 0 })
          : svg`<path class="line" d="M0 0h18"></path>`,
      text: stepText(step, story.focus?.operation.value ?? '', view),
    }))
  if (focus !== null) {
    const marker = svg`<circle class="contact" cx="9" r="7.5"></circle><circle class="sample" cx="9" r="4.5"></circle>`
    lines.unshift({ style: `routing ${askerHueOf(view)}`, marker, text: routingText(focus, view) })
  }
  return lines.slice(-legend.lineCount).map(
    ({ style, marker, text }, index) =>
      svg`<g class="arc ${style}" transform="translate(${legend.x} ${legend.y + (index + 0.5) * legendLineHeight})">${marker}
        <text class="start" x="26" y="4.5">${fitText(text, 1.06 * (size.width - legend.x - 30))}</text></g>`,
  )
}

/** While there are no messages to show, this works out one holder's distance as an example. */
function renderSum(layout: Layout, { t, peers, story, size }: View): SVGTemplateResult | typeof nothing {
  const { ids, key, closest } = story
  const peer = closest.at(-1)
  if (peer === undefined || layout.legend.lineCount < 3) return nothing
  const [hash, id] = [ids.of(key), ids.of(peer)]
  const xor = [...hash].map((bit, index) => (bit === '…' ? bit : Number(bit !== id[index]))).join('')
  const width = hash.length * bitWidth
  const [x, y] =
    layout.type === 'rows'
      ? [layout.cells.bits, layout.legend.y + 14]
      : [(size.width - width) / 2, layout.legend.y - 14]
  const lines = [
    [`“${fitText(key, 100)}”`, hash],
    [fitText(peers.nameOf(peer), 100), id],
    [t('XOR distance'), `${xor} = ${ids.distance(peer, key)}`],
  ]
  return svg`${lines.map(
    ([name, bits], index) => svg`<text class="end quiet" x=${x - 10} y=${y + 19 * index}>${name}</text>
      <text class="start mono ${index === 2 ? 'strong' : ''}" x=${x} y=${y + 19 * index}>${bits}</text>`,
  )}<path class="sum" d="M${x} ${y + 24}h${width}"></path>`
}
