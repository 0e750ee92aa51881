// Draws the end of the block tree with each peer at its tip, and below it the mempool and the balances.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { MinerReport, ReportedBlock, ReportedPayments } from '../../../services/activities/chains/miner-model.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { BlockTree } from '../../../services/activities/proof-of-work/block-tree.ts'
import { type CardContext, namedPeersMax } from '../../../services/activities/scene.ts'
import type { Snapshot } from '../../../services/activities/session.ts'
import type { Content, Size } from '../frame/content.ts'
import { type Point, renderDrawing, renderPeer } from '../frame/drawing.ts'
import { layOutTree, type PlacedBlock, type TreeLayout } from './tree-layout.ts'

const shortHeightMax = 340

export const overviewStyles = css`
  .moving { transition: translate 0.6s ease-in-out; }
  .block, .parent-link { animation: appear 0.6s ease-in; }
  @keyframes appear { from { opacity: 0; } }
  .block rect { fill: var(--ground); stroke: var(--hue); stroke-width: 2; }
  .block.abandoned rect { fill: var(--raised); stroke: var(--field); stroke-width: 1.5; stroke-dasharray: 5 4; }
  .block.abandoned text { fill: var(--quiet); }
  .block.abandoned .paid { text-decoration: line-through; }
  .drawing .parent-link { fill: none; stroke: var(--field); stroke-width: 1.5; transition: d 0.6s ease-in-out; }
  .drawing .parent-link.skips { stroke-dasharray: 1 5; stroke-linecap: round; stroke-width: 2; }
  .drawing :is(.narrow text, .tiny .member text, text.note) { font-size: 12px; }
  .partition line { stroke: var(--vermillion); stroke-width: 2; stroke-dasharray: 6 5; }
  .mining-ring { fill: none; stroke: var(--ink); stroke-width: 1.5; stroke-dasharray: 2 3; }
  .balance .track { fill: var(--raised); }
  .balance .bar { fill: var(--hue); transition: width 0.6s ease-in-out; }
`

/** A class leaves the ledger out, because it has a leaderboard. */
export function renderOverview(
  { scene, picture: tree }: Snapshot<MinerReport, BlockTree | null>,
  size: Size,
  hasLedger = true,
): Content {
  if (tree === null) return nothing
  const hasOneRow = tree.reports.size <= balanceColumnsMax(size)
  const ledgerHeight = size.height < shortHeightMax ? (hasOneRow ? 72 : 88) : hasOneRow ? 102 : 124
  const treeHeight = size.height - (hasLedger ? ledgerHeight : 0)
  const layout = layOutTree(tree, { width: size.width, height: treeHeight })
  const margin = size.width < 600 ? 10 : 20
  return renderDrawing(
    size,
    scene.t('The latest blocks, each peer’s tip, and the balances'),
    svg`<g class=${layout.block.width < 110 ? 'narrow' : ''}>${renderTree(scene, tree, layout, size.width)}</g>
      <g transform="translate(${margin} ${treeHeight})">${hasLedger ? renderLedger(scene, tree, size, { width: size.width - 2 * margin, height: ledgerHeight }) : nothing}</g>`,
  )
}

const balanceColumnsMax = ({ width }: Size): number => (width < 600 ? 4 : 6)

const moveTo = ({ x, y }: Point): string => `translate: ${x}px ${y}px`

function renderTree(scene: CardContext, tree: BlockTree, layout: TreeLayout, width: number): SVGTemplateResult {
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
      ${renderPeer(peers, id, { x: 0, y: 0, radius, notes, notesAt: 'none' })}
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
      placed => renderBlock(scene, placed, layout.block),
    )}
    <g class="most-work">${label(mostWork, t('most work'))}</g>${label(abandoned, t('abandoned'))}
    ${elsewhere.length === 0 ? nothing : svg`<text class="start quiet note" x="10" y="14">${fitText(t('On other blocks: {names}', { names: peers.listOf(elsewhere) }), Math.min(width, mostWork?.x ?? width) - 40)}</text>`}
    ${repeat(drawn, id => id, renderDisc)}
    ${counts.map(({ x, y, count, isTotal }) => svg`<text class="peer-count strong" x=${x} y=${y + 4}>${isTotal ? t('{count, plural, one {# peer} other {# peers}}', { count }) : `+${count}`}</text>`)}`
}

function renderBlock(scene: CardContext, placed: PlacedBlock, { width, height }: Size): SVGTemplateResult {
  const { t, peers } = scene
  const { block, isAbandoned } = placed
  const { hash, payments, miner } = block
  const pitch = Math.min(22, height / 3.4)
  // The text of a narrow block is smaller than `fitText` assumes.
  const room = width < 110 ? width * 1.08 : width - 4
  const digits = hash.slice(0, width < 110 ? 8 : 9)
  const zeros = /^0*/.exec(digits)![0]
  const title = block.height === 0 ? t('Genesis') : `#${block.height} · ${labelOf(scene, miner)}`
  const content = payments.count === 0 ? t('no payments') : paymentsText(scene, payments, room)
  return svg`<g class="block moving ${isAbandoned ? 'abandoned' : ''} ${miner === null ? 'hue-none' : peers.hueOf(miner)}"
      .style=${moveTo(placed)} role="img" aria-label=${describe(scene, block, isAbandoned)}>
    <title>${hash}</title>
    <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx="9"></rect>
    <text class="strong" y=${4 - pitch}>${fitText(title, room - 8)}</text>
    <text class="mono" y="4"><tspan class="quiet">${zeros}</tspan>${digits.slice(zeros.length)}…</text>
    <text class=${payments.count === 0 ? 'quiet' : 'paid'} y=${4 + pitch}>${fitText(content, room)}</text>
  </g>`
}

function describe(scene: CardContext, { height, miner, payments }: ReportedBlock, isAbandoned: boolean): string {
  const { t } = scene
  if (height === 0) return t('Genesis block')
  const parts = [
    t('Block {number}', { number: height }),
    labelOf(scene, miner),
    paymentsText(scene, payments, Infinity),
  ]
  return [...parts, isAbandoned ? t('abandoned') : ''].filter(part => part !== '').join(', ')
}

const labelOf = ({ t, peers }: CardContext, id: PeerId | null): string => (id === null ? t('Guest') : peers.nameOf(id))

/** "Yak → Owl 10", or only the number of payments if there are several or the names are too long. */
function paymentsText(scene: CardContext, { count, first }: ReportedPayments, width: number): string {
  if (first === null) return ''
  const arrow = width < 105 ? '→' : ' → '
  const text = `${labelOf(scene, first.payer)}${arrow}${labelOf(scene, first.payee)} ${first.amount}`
  if (count === 1 && fitText(text, width) === text) return text
  return scene.t('{count, plural, one {# payment} other {# payments}}', { count })
}

function renderLedger(scene: CardContext, tree: BlockTree, whole: Size, { width, height }: Size): SVGTemplateResult {
  const { t } = scene
  const isShort = whole.height < shortHeightMax
  const pending =
    tree.mempool.count === 0
      ? ''
      : t('Mempool: {payments}', { payments: paymentsText(scene, tree.mempool, width - 200) })
  const pillWidth = pending.length * 7 + 20
  const heading = tree.isForked && pending === '' ? t('Balances, each on its peer’s branch') : t('Balances')
  const top = isShort ? 24 : 32
  return svg`<text class="start ${isShort ? 'strong' : 'heading'}" y=${top - 10}>${heading}</text>
    ${
      pending === ''
        ? nothing
        : svg`<g class="mempool" transform="translate(${width - pillWidth} ${top - 27})">
          <rect class="info" width=${pillWidth} height="23" rx="11.5"></rect><text x=${pillWidth / 2} y="16">${pending}</text>
        </g>`
    }
    <g transform="translate(0 ${top})">${renderBalances(scene, tree, balanceColumnsMax(whole), { width, height: height - top - 2 })}</g>`
}

function renderBalances(
  { t, peers }: CardContext,
  { reports }: BlockTree,
  columnsMax: number,
  size: Size,
): SVGTemplateResult[] {
  let accounts = [...reports].map(([id, { balance }]) => ({
    name: peers.nameOf(id),
    note: peers.noteOf(id),
    hue: peers.hueOf(id),
    balance,
  }))
  const isAggregated = accounts.length > namedPeersMax
  const roomyColumns = Math.max(3, Math.floor(size.width / 150))
  if (isAggregated) {
    const others = accounts.sort((a, b) => b.balance - a.balance).splice(2 * roomyColumns - 1)
    const name = t('{count, plural, one {# other} other {# others}}', { count: others.length })
    accounts = [
      ...accounts,
      { name, note: '', hue: 'hue-none', balance: others.reduce((sum, a) => sum + a.balance, 0) },
    ]
  }
  const needsRoom = accounts.length > columnsMax && accounts.some(({ name }) => name.length > 8)
  const rows = isAggregated ? 2 : Math.min(3, Math.ceil(accounts.length / (needsRoom ? roomyColumns : columnsMax)))
  const columns = Math.max(3, Math.ceil(accounts.length / rows))
  const gap = size.width < 500 ? 8 : 16
  const [width, pitch] = [(size.width + gap) / columns - gap, size.height / rows]
  const thickness = pitch > 60 ? 14 : pitch > 25 ? 6 : 3
  const baseline = thickness + (pitch > 60 ? 18 : pitch > 40 ? 15 : 13)
  const largest = Math.max(100, ...accounts.map(({ balance }) => balance))
  return accounts.map(({ name, note, hue, balance }, index) => {
    const coins = balance.toLocaleString(t.language)
    const label = [t('{name}: {coins, plural, one {# coin} other {# coins}}', { name, coins: balance }), note]
    return svg`<g class="balance ${hue}" role="img" aria-label=${label.filter(part => part !== '').join(', ')}
        transform="translate(${(index % columns) * (width + gap)} ${Math.floor(index / columns) * pitch})">
      <rect class="track" width=${width} height=${thickness} rx="3"></rect>
      <rect class="bar" width=${(width * balance) / largest} height=${thickness} rx="3"></rect>
      <text class="start" y=${baseline}>${fitText(name, width - 4 - coins.length * 8)} <tspan class="strong">${coins}</tspan></text>
      ${pitch < 40 ? nothing : svg`<text class="start quiet note" y=${baseline + 15}>${fitText(note, width + 16)}</text>`}
    </g>`
  })
}
