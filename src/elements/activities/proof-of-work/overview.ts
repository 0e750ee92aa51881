// Draws the end of the block tree with each peer at its tip, and what a reorganization undid. The ledger goes below it.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { MinerReport, ReportedBlock } from '../../../services/activities/chains/miner-model.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { BlockTree, Reorganization } from '../../../services/activities/proof-of-work/block-tree.ts'
import { lossText, ownerName } from '../../../services/activities/proof-of-work/captions.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import type { Content, Size } from '../frame/content.ts'
import { discHalfWidthOf, nameWidthMax, type Point, renderDrawing, renderPeer } from '../frame/drawing.ts'
import { ledgerHeightOf, ledgerStyles, paymentsText, renderDeliveries, renderLedger } from './ledger.ts'
import { layOutTree, type PlacedBlock, type TreeLayout } from './tree-layout.ts'

export const overviewStyles = css`
  ${ledgerStyles}
  .moving { transition: translate 0.6s ease-in-out; }
  .block, .parent-link { animation: appear 0.6s ease-in; }
  @keyframes appear { from { opacity: 0; } }
  .block rect { fill: var(--ground); stroke: var(--hue); stroke-width: 2; }
  .block.abandoned rect { fill: var(--raised); stroke: var(--field); stroke-width: 1.5; stroke-dasharray: 5 4; }
  .block.abandoned text { fill: var(--quiet); }
  .block.abandoned .paid { text-decoration: line-through; }
  .block.undone rect { fill: var(--bad-ground); stroke: var(--vermillion); stroke-width: 2; }
  .block.undone text { fill: var(--ink); }
  .block[role='button'] { cursor: pointer; }
  .block[role='button']:hover rect { stroke-width: 4; }
  .drawing .parent-link { fill: none; stroke: var(--field); stroke-width: 1.5; transition: d 0.6s ease-in-out; }
  .drawing .parent-link.skips { stroke-dasharray: 1 5; stroke-linecap: round; stroke-width: 2; }
  .drawing :is(.narrow text, .tiny .member text, text.note) { font-size: 12px; }
  .partition line { stroke: var(--vermillion); stroke-width: 2; stroke-dasharray: 6 5; }
  .mining-ring { fill: none; stroke: var(--ink); stroke-width: 1.5; stroke-dasharray: 2 3; }
`

export interface OverviewOptions {
  /** A class leaves the ledger out, because it has a leaderboard. */
  readonly hasLedger?: boolean
  /** Makes the blocks buttons. */
  readonly select?: (block: ReportedBlock) => void
}

export function renderOverview(
  { scene, picture: tree }: Snapshot<MinerReport, BlockTree | null>,
  size: Size,
  { hasLedger = true, select }: OverviewOptions = {},
): Content {
  if (tree === null) return nothing
  const { t } = scene
  const treeHeight = size.height - (hasLedger ? ledgerHeightOf(tree, size) : 0)
  // A figure's text refers to the peers by name, so it gives up older blocks to show all of them.
  const discColumns = scene.isFigure ? Math.ceil(tree.reports.size / 4) : 0
  const crowdWidthMax = size.width < 600 ? 140 : 236
  const nameWidth = discColumns === 0 ? nameWidthMax : Math.max(nameWidthMax, crowdWidthMax / discColumns - 12)
  const names = [...tree.reports.keys()].map(id => scene.peers.nameOf(id))
  const discWidth = Math.max(...names.map(name => 2 * discHalfWidthOf(name, 9, nameWidth)))
  const crowdWidth = Math.min(crowdWidthMax, discColumns * (discWidth + 1))
  const layout = layOutTree(tree, { width: size.width, height: treeHeight }, discWidth, crowdWidth)
  const hasHint = select !== undefined && tree.rival === undefined && (tree.main.blocks[0]?.height ?? 0) > 0
  const hint = fitText(t('Select a block to inspect it or tamper with it.'), size.width * 1.15)
  return renderDrawing(
    size,
    t('The latest blocks, each peer’s tip, and the balances'),
    svg`<g class=${layout.block.width < 110 ? 'narrow' : ''}>${renderTree(scene, tree, layout, { width: size.width, nameWidth }, select)}</g>
      ${hasHint && layout.elsewhere.length === 0 ? svg`<text class="quiet note" x=${size.width / 2} y="22">${hint}</text>` : nothing}
      ${hasLedger ? renderLedger(scene, tree, size) : renderDeliveries(scene, tree, layout.discs, 16, false)}`,
  )
}

const moveTo = ({ x, y }: Point): string => `translate: ${x}px ${y}px`

function renderTree(
  scene: CardContext,
  tree: BlockTree,
  layout: TreeLayout,
  { width, nameWidth }: { readonly width: number; readonly nameWidth: number },
  select: OverviewOptions['select'],
): SVGTemplateResult {
  const { t, peers } = scene
  const { blocks, links, discs, counts, partition, mostWork, abandoned, elsewhere } = layout
  const label = (at: Point | null, text: string) =>
    at === null ? nothing : svg`<text class="quiet" x=${at.x} y=${at.y}>${text}</text>`
  const renderDisc = (id: PeerId) => {
    const { radius, ...point } = discs.get(id)!
    const { blocks, isMining } = tree.reports.get(id)!
    const notes = [t('height {height}', { height: blocks[0]!.height }), ...(isMining ? [t('mining')] : [])]
    return svg`<g class="moving ${radius < 16 ? 'tiny' : ''}" .style=${moveTo(point)}>
      ${isMining ? svg`<circle class="mining-ring" r=${radius + 2.5}></circle>` : nothing}
      ${renderPeer(peers, id, { x: 0, y: 0, radius, nameWidth, notes, notesAt: 'none' })}
    </g>`
  }
  const renderPartition = ({ x, y }: Point) => svg`<g class="partition">
    <line x1=${x} x2=${width - 6} y1=${y} y2=${y}></line>
    <text class="halo" x=${(x + width - 6) / 2} y=${y + 4}>${width - x > 170 ? t('network partition') : t('partition', {}, 'network')}</text>
  </g>`
  const drawn = [...tree.reports.keys()].filter(id => discs.has(id))
  return svg`${repeat(
    links,
    ({ key }) => key,
    ({ path, skipsBlocks }) => svg`<path class="parent-link ${skipsBlocks ? 'skips' : ''}" d=${path}></path>`,
  )}
    ${partition === null ? nothing : renderPartition(partition)}
    ${repeat(
      blocks,
      ({ block }) => block.hash,
      placed => renderBlock(scene, tree, placed, layout.block, select),
    )}
    <g class="most-work">${label(mostWork, t('most work'))}</g>${label(abandoned, t('abandoned'))}
    ${tree.reorganization && layout.afterAbandoned ? renderUndone(scene, tree.reorganization, layout.afterAbandoned) : nothing}
    ${elsewhere.length === 0 ? nothing : svg`<text class="start quiet note" x="10" y="14">${fitText(t('On other blocks: {names}', { names: peers.listOf(elsewhere) }), Math.min(width, mostWork?.x ?? width) - 40)}</text>`}
    ${repeat(drawn, id => id, renderDisc)}
    ${counts.map(({ x, y, count, isTotal }) => svg`<text class="peer-count strong" x=${x} y=${y + 4}>${isTotal ? t('{count, plural, one {# peer} other {# peers}}', { count }) : `+${count}`}</text>`)}`
}

/** Lists what the reorganization took back, next to the abandoned blocks. */
function renderUndone(
  scene: CardContext,
  { losses, abandoned }: Reorganization,
  { x, y, width }: NonNullable<TreeLayout['afterAbandoned']>,
): SVGTemplateResult {
  const { t, peers } = scene
  const isRoomy = width >= 230
  const payments = abandoned
    .filter(({ payments }) => payments.count > 0)
    .slice(0, 2)
    .map(({ payments }) => t('Undone: {payments}', { payments: paymentsText(scene, payments, width - 50) }))
  const lost = losses
    .slice(0, 3 - payments.length)
    .map(loss => (isRoomy ? lossText(loss, scene) : `${peers.nameOf(loss.peer)} −${loss.coins}`))
  const lines = [...lost, ...payments]
  const pitch = isRoomy ? 21 : 16
  return svg`<g class="undone-list" transform="translate(${x} ${y + 5 - ((lines.length - 1) * pitch) / 2})">
    ${lines.map((line, row) => svg`<text class="start ${row < lost.length ? 'loss' : ''}" y=${row * pitch}>${fitText(line, width * 1.1)}</text>`)}
  </g>`
}

function renderBlock(
  scene: CardContext,
  tree: BlockTree,
  placed: PlacedBlock,
  { width, height }: Size,
  select: OverviewOptions['select'],
): SVGTemplateResult {
  const { t, peers } = scene
  const { block, isAbandoned } = placed
  const { hash, payments, miner, reward } = block
  const pitch = Math.min(22, height / 3.4)
  // The text of a narrow block is smaller than `fitText` assumes.
  const room = width < 110 ? width * 1.08 : width - 4
  const digits = hash.slice(0, width < 110 ? 8 : 9)
  const zeros = /^0*/.exec(digits)![0]
  const title = block.height === 0 ? t('Genesis') : `#${block.height} · ${ownerName(scene, miner)}`
  const withoutPayments = isAbandoned
    ? t('{coins, plural, one {# coin} other {# coins}}', { coins: reward })
    : t('no payments')
  const content = payments.count === 0 ? withoutPayments : paymentsText(scene, payments, room)
  const state = isAbandoned ? `abandoned ${tree.reorganization === null ? '' : 'undone'}` : ''
  const selectByKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    select?.(block)
  }
  return svg`<g class="block moving ${state} ${miner === null ? 'hue-none' : peers.hueOf(miner)}" .style=${moveTo(placed)}
      role=${select ? 'button' : 'img'} tabindex=${select ? 0 : nothing} aria-label=${describe(scene, block, isAbandoned)}
      @click=${() => select?.(block)} @keydown=${selectByKey}>
    <title>${hash}</title>
    <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx="9"></rect>
    <text class="strong" y=${4 - pitch}>${fitText(title, room - 8)}</text>
    <text class="mono" y="4"><tspan class="quiet">${zeros}</tspan>${digits.slice(zeros.length)}…</text>
    <text class=${payments.count === 0 && !isAbandoned ? 'quiet' : 'paid'} y=${4 + pitch}>${fitText(content, room)}</text>
  </g>`
}

function describe(scene: CardContext, { height, miner, payments }: ReportedBlock, isAbandoned: boolean): string {
  const { t } = scene
  if (height === 0) return t('Genesis block')
  const parts = [
    t('Block {number}', { number: height }),
    ownerName(scene, miner),
    paymentsText(scene, payments, Infinity),
  ]
  return [...parts, isAbandoned ? t('abandoned') : ''].filter(part => part !== '').join(', ')
}
