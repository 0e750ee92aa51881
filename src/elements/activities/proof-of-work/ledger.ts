// Draws a row of peers with their balances, the blocks that travel between them, and the mempool.

import { css, nothing, type SVGTemplateResult, svg } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ReportedPayments } from '../../../services/activities/chains/miner-model.ts'
import { fitText } from '../../../services/activities/fit-text.ts'
import type { BlockTree, Delivery } from '../../../services/activities/proof-of-work/block-tree.ts'
import { ownerName } from '../../../services/activities/proof-of-work/captions.ts'
import { stepDurationMs } from '../../../services/activities/replay.ts'
import { type CardContext, namedPeersMax } from '../../../services/activities/scene.ts'
import type { Size } from '../frame/content.ts'
import type { Point } from '../frame/drawing.ts'

// A steady move combined with a quadratic rise and fall follows the route's curve exactly.
export const ledgerStyles = css`
  .balance .track { fill: var(--raised); }
  .balance .bar { fill: var(--hue); transition: width 0.6s ease-in-out; }
  .balance .vanished { fill: var(--bad-ground); stroke: var(--vermillion); stroke-width: 1.5; stroke-dasharray: 4 3; }
  .drawing .loss { fill: color-mix(in oklab, var(--vermillion) 75%, var(--ink)); font-weight: 700; }
  .drawing .undone-list text.loss { font-size: 16px; }
  .delivery .route { fill: none; stroke: var(--hue); stroke-width: 1.5; opacity: 0.6; }
  .delivery .head, .parcel rect { fill: var(--hue); }
  .drawing .parcel text { fill: var(--on-hue); font-size: 12px; font-weight: 700; }
  .parcel { opacity: 0; animation: deliver ${stepDurationMs}ms linear; pointer-events: none; }
  .parcel g { animation: rise ${stepDurationMs / 2}ms cubic-bezier(0.33, 0.67, 0.67, 1) 2 alternate; }
  @keyframes deliver { from { opacity: 1; } to { opacity: 1; translate: var(--dx) var(--dy); } }
  @keyframes rise { to { translate: 0 var(--rise); } }
`

interface Account {
  /** Null for the sum of the peers that have no room. */
  readonly id: PeerId | null
  readonly name: string
  readonly balance: number
  readonly side: number
}

const isShort = ({ height }: Size): boolean => height < 340
const columnsMaxIn = ({ width }: Size): number => (width < 600 ? 5 : width < 800 ? 6 : 8)
const hasOneRow = ({ reports }: BlockTree, size: Size): boolean => reports.size <= columnsMaxIn(size)

export const ledgerHeightOf = (tree: BlockTree, size: Size): number =>
  isShort(size) ? 88 : hasOneRow(tree, size) ? 134 : 124

/** "Yak → Owl 10", or only the number of payments if there are several or the names are too long. */
export function paymentsText(scene: CardContext, { count, first }: ReportedPayments, width: number): string {
  if (first === null) return ''
  const arrow = width < 105 ? '→' : ' → '
  const text = `${ownerName(scene, first.payer)}${arrow}${ownerName(scene, first.payee)} ${first.amount}`
  if (count === 1 && fitText(text, width) === text) return text
  return scene.t('{count, plural, one {# payment} other {# payments}}', { count })
}

/** Fills the bottom of an overview of this size. */
export function renderLedger(scene: CardContext, tree: BlockTree, size: Size): SVGTemplateResult {
  const { t } = scene
  const margin = size.width < 600 ? 10 : 20
  const width = size.width - 2 * margin
  const height = ledgerHeightOf(tree, size)
  const pending =
    tree.mempool.count === 0
      ? ''
      : t('Mempool: {payments}', { payments: paymentsText(scene, tree.mempool, width - 200) })
  const pillWidth = pending === '' ? 0 : pending.length * 7 + 20
  const heading = headingOf(scene, tree)
  const baseline = isShort(size) ? 14 : 22
  // Several rows leave no room for the routes, so only the moving blocks are drawn.
  const routesHeight = hasOneRow(tree, size) ? (isShort(size) ? 24 : 44) : 0
  const top = baseline + 10 + routesHeight
  return svg`<g transform="translate(${margin} ${size.height - height})">
    <text class="start ${isShort(size) ? 'strong' : 'heading'}" y=${baseline}>${fitText(heading, width - pillWidth) === heading ? heading : t('Balances')}</text>
    ${
      pending === ''
        ? nothing
        : svg`<g class="mempool" transform="translate(${width - pillWidth} ${baseline - 17})">
          <rect class="info" width=${pillWidth} height="23" rx="11.5"></rect><text x=${pillWidth / 2} y="16">${pending}</text>
        </g>`
    }
    <g transform="translate(0 ${top})">${renderBalances(scene, tree, columnsMaxIn(size), { width, height: height - top - 2 }, routesHeight)}</g>
  </g>`
}

function headingOf({ t, peers }: CardContext, { main, deliveries, isForked }: BlockTree): string {
  if (isForked) return t('Balances, each on its peer’s branch')
  const [tip] = main.blocks
  const reached = deliveries.filter(({ block }) => block.hash === tip?.hash).map(({ to }) => to)
  if (tip === undefined || reached.length === 0) return t('Balances')
  return t('Block {height} traveled to {names}', { height: tip.height, names: peers.listOf(reached) })
}

/** Each side of a partition stays together. A large swarm shows only its richest peers. */
function accountsOf({ t, peers }: CardContext, { reports, isPartitioned }: BlockTree, countMax: number): Account[] {
  const accounts = [...reports].map(([id, { balance, side }]) => ({
    id,
    name: peers.nameOf(id),
    balance,
    side: isPartitioned ? (side ?? 0) : 0,
  }))
  if (accounts.length <= namedPeersMax) return accounts.sort((a, b) => a.side - b.side)
  const others = accounts.sort((a, b) => b.balance - a.balance).splice(countMax - 1)
  const name = t('{count, plural, one {# other} other {# others}}', { count: others.length })
  return [...accounts, { id: null, name, balance: others.reduce((sum, { balance }) => sum + balance, 0), side: 0 }]
}

function renderBalances(
  scene: CardContext,
  tree: BlockTree,
  columnsMax: number,
  size: Size,
  routesHeight: number,
): SVGTemplateResult {
  const { t, peers } = scene
  const roomyColumns = Math.max(3, Math.floor(size.width / 150))
  const accounts = accountsOf(scene, tree, 2 * roomyColumns)
  const needsRoom = tree.reports.size > namedPeersMax || accounts.some(({ name }) => name.length > 8)
  const rows = routesHeight > 0 ? 1 : Math.min(3, Math.ceil(accounts.length / (needsRoom ? roomyColumns : columnsMax)))
  const columns = Math.max(3, Math.ceil(accounts.length / rows))
  const gap = size.width < 500 ? 8 : 16
  const width = (size.width + gap) / columns - gap
  const pitch = size.height / rows
  const thickness = pitch > 50 ? 12 : pitch > 25 ? 6 : 3
  const baseline = thickness + (pitch > 50 ? 17 : 13)
  const lossOf = (id: PeerId | null) => tree.reorganization?.losses.find(({ peer }) => peer === id)?.coins ?? 0
  const largest = Math.max(100, ...accounts.map(({ id, balance }) => balance + lossOf(id)))
  const cornerOf = (index: number): Point => ({
    x: (index % columns) * (width + gap),
    y: Math.floor(index / columns) * pitch,
  })
  const renderAccount = ({ id, name, balance }: Account, index: number) => {
    const { x, y } = cornerOf(index)
    const lost = lossOf(id)
    const note = id === null ? '' : peers.noteOf(id)
    const label = [
      t('{name}: {coins, plural, one {# coin} other {# coins}}', { name, coins: balance }),
      lost === 0 ? '' : t('{coins} lost in the reorganization', { coins: lost }),
      note,
    ]
    const coins =
      width >= 135 ? t('{coins, plural, one {# coin} other {# coins}}', { coins: balance }) : t.number(balance)
    const figures = svg`<tspan class="strong">${coins}</tspan>${lost === 0 ? nothing : svg` <tspan class="loss">−${lost}</tspan>`}`
    // A narrow column has no room for the coins next to the name, so they take the place of the note.
    const isStacked = rows === 1 && width < (needsRoom ? 135 : 100)
    const nameWidth = isStacked ? width + gap : width - (coins.length + (lost === 0 ? 0 : 3)) * 8.5
    return svg`<g class="balance ${id === null ? 'hue-none' : peers.hueOf(id)}" role="img"
        aria-label=${label.filter(part => part !== '').join(', ')} transform="translate(${x} ${y})">
      <rect class="track" width=${width} height=${thickness} rx="3"></rect>
      ${lost === 0 ? nothing : svg`<rect class="vanished" width=${(width * (balance + lost)) / largest} height=${thickness} rx="3"></rect>`}
      <rect class="bar" width=${(width * balance) / largest} height=${thickness} rx="3"></rect>
      <text class="start" y=${baseline}>${fitText(name, nameWidth)} ${isStacked ? nothing : figures}</text>
      ${isStacked ? svg`<text class="start" y=${baseline + 15}>${figures}</text>` : nothing}
      ${isStacked || pitch < 40 ? nothing : svg`<text class="start quiet note" y=${baseline + 15}>${fitText(note, width + 16)}</text>`}
    </g>`
  }
  const ends = new Map(
    accounts.flatMap(({ id }, index) => {
      const { x, y } = cornerOf(index)
      return id === null ? [] : [[id, { x: x + Math.min(width / 4, 24), y: y - 2 }] as const]
    }),
  )
  const firstCutOff = rows === 1 ? accounts.findIndex(({ side }) => side === 1) : -1
  const wallX = cornerOf(firstCutOff).x - gap / 2
  return svg`${accounts.map(renderAccount)}
    ${firstCutOff > 0 ? svg`<g class="partition"><line x1=${wallX} x2=${wallX} y1=${-routesHeight} y2=${size.height - 4}></line></g>` : nothing}
    ${renderDeliveries(scene, tree, ends, routesHeight || 20, routesHeight > 0)}`
}

/** Sends each peer's tip once along an arc from the peer that sent it. The longest arc is `riseMax` high. */
export function renderDeliveries(
  { peers }: CardContext,
  { deliveries, reports }: BlockTree,
  ends: ReadonlyMap<PeerId, Point>,
  riseMax: number,
  hasRoutes: boolean,
): unknown {
  if (reports.size > namedPeersMax) return nothing
  const xs = [...ends.values()].map(({ x }) => x)
  const span = Math.max(1, Math.max(...xs) - Math.min(...xs))
  const renderDelivery = ({ block, from, to }: Delivery) => {
    const start = ends.get(from)
    const end = ends.get(to)
    if (start === undefined || end === undefined) return nothing
    // A peer can both receive a block and pass it on, so routes start a little to the side of where they end.
    const x = start.x + (hasRoutes ? 18 : 0)
    const dx = end.x - x
    const dy = end.y - start.y
    const rise = riseMax * (0.35 + (0.6 * Math.abs(dx)) / span)
    const degrees = (Math.atan2(4 * rise, dx) * 180) / Math.PI
    const route = svg`<path class="route" d="M0 0Q${dx / 2} ${dy / 2 - 2 * rise} ${dx} ${dy}"></path>
      <path class="head" d="M0 0L-9 -4V4z" transform="translate(${dx} ${dy}) rotate(${degrees})"></path>`
    return svg`<g class="delivery ${block.miner === null ? 'hue-none' : peers.hueOf(block.miner)}" aria-hidden="true" transform="translate(${x} ${start.y})">
      ${hasRoutes ? route : nothing}
      <g class="parcel" .style=${`--dx: ${dx}px; --dy: ${dy}px; --rise: ${-rise}px`}><g>
        <rect x="-17" y="-11" width="34" height="22" rx="5"></rect><text y="4">#${block.height}</text>
      </g></g>
    </g>`
  }
  return repeat(deliveries, ({ block, to }) => `${block.hash} ${to}`, renderDelivery)
}
