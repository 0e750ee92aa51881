// Renders a diagram by walking its tree of parts.

import { type CSSResult, css, html, nothing, type TemplateResult } from 'lit'
import { cellStyles } from './cell.ts'
import { cellsStyles, renderCells } from './cells.ts'
import type { Curve } from './edge-routing.ts'
import { lanesStyles, renderLanes } from './lanes.ts'
import { limitText } from './limit-text.ts'
import { messageLayer, messageStyles } from './message-layer.ts'
import type { DiagramMessage } from './model/marks.ts'
import { withNamedTexts, withNames } from './model/node-names.ts'
import { type Diagram, lazyPartTypes } from './model/parts.ts'
import { networkStyles, renderNetwork } from './network.ts'
import { nodeStyles, renderHeader } from './node.ts'
import { ownerStyles, renderOwnerLegend } from './owners.ts'
import { partitionStyles } from './partition.ts'
import { contextOf, type RenderContext, type RenderOptions } from './render-context.ts'

/** Larger networks have no room for names, and are drawn as a swarm. */
const namedNodesMax = 20

const isCrowd = (part: Diagram): boolean => part.type === 'network' && part.nodes.length > namedNodesMax

/** Returns a template for any Lit element that includes `diagramStyles`. */
export function renderDiagram(diagram: Diagram, options: RenderOptions = {}): TemplateResult {
  const part = renderPart(
    limitText(withNamedTexts(diagram, options.labels?.names)),
    contextOf(options, lazyParts ?? undefined),
    true,
  )
  return options.isStatic ? html`<div aria-hidden="true">${part}</div>` : part
}

const curves: Partial<Record<Diagram['type'], Curve>> = {
  ring: 'inward',
  'prefix-tree': 'below',
  lanes: 'straight',
  'space-time': 'straight',
}

function renderPart(part: Diagram, context: RenderContext, isRoot = false): TemplateResult {
  const { messages, label } = part
  return html`<div class="part ${part.type}-part" role=${label ? 'group' : nothing} aria-label=${label ?? nothing}>
    ${renderContent(part, context)}${isRoot ? renderOwnerLegend(context) : nothing}
    ${
      messages && part.type !== 'swarm' && !isCrowd(part)
        ? html`${renderMessageList(messages, context)}<div class="message-layer" aria-hidden="true" ${messageLayer(messages, curves[part.type] ?? 'free')}></div>`
        : nothing
    }
  </div>`
}

function renderContent(part: Diagram, context: RenderContext): TemplateResult | typeof nothing {
  switch (part.type) {
    case 'row':
      return html`<div class="row">${part.parts.map(one => renderPart(one, context))}</div>`
    case 'column':
      return html`<div class="column">${part.title ? html`<p class="title">${part.title}</p>` : nothing}${part.parts.map(one => renderPart(one, context))}</div>`
    case 'metric':
      return html`<p class="metric">${part.value === undefined ? nothing : html`<b>${typeof part.value === 'number' ? context.t.number(part.value) : part.value}</b>`} ${part.hue ? html`<i data-hue=${part.hue}></i>` : nothing}${part.text}</p>`
    case 'nodes':
      return html`<p class="nodes">${part.title ? html`<span class="quiet">${part.title}</span>` : nothing}${part.nodes.map(
        (node, index) =>
          html`${part.separator && index > 0 ? html`<span>${part.separator}</span>` : nothing}${renderHeader(node, context)}`,
      )}</p>`
    case 'network':
      return isCrowd(part) ? renderContent({ ...part, type: 'swarm' }, context) : renderNetwork(part, context)
    case 'cells':
      return renderCells(part, context)
    case 'lanes':
      return renderLanes(part, context)
    default:
      return lazyParts?.renderLazyPart(part, context) ?? nothing
  }
}

let lazyParts: typeof import('./lazy-parts.ts') | null = null

/** Whether a diagram contains a lazy part or an icon anywhere in its data. */
export const hasLazyPart = (data: unknown): boolean =>
  typeof data === 'object' && data !== null
    ? 'icon' in data || isCrowd(data as Diagram) || Object.values(data).some(hasLazyPart)
    : data === 'slashed' || lazyPartTypes.some(type => type === data)

/** Call this before rendering a diagram that has a lazy part. Returns the styles for all lazy parts. */
export async function loadLazyParts(): Promise<readonly CSSResult[]> {
  lazyParts = await import('./lazy-parts.ts')
  return lazyParts.lazyPartStyles
}

function renderMessageList(messages: readonly DiagramMessage[], { t, labels, isStatic }: RenderContext) {
  if (isStatic || messages.length === 0) return nothing
  return html`<ul class="unseen" aria-label=${labels.messages ?? t('Messages')}>${messages.map(
    ({ from, to, text, isLost }) =>
      html`<li>${withNames(`${from} → ${to}`, labels.names)}${text ? `: ${text}` : ''}${isLost ? ` (${t('lost', {}, 'message')})` : ''}</li>`,
  )}</ul>`
}

/**
 * Each part responds to its own width rather than the window's, since it may be in a card, in a column or on a
 * projector. The container sets the available height with `--diagram-height`. In a narrow row, parts stack vertically
 * and only metrics stay side by side.
 */
const layoutStyles = css`
  *, ::before, ::after { box-sizing: border-box; }
  .part {
    --height: var(--diagram-height, 32rem * var(--scale));
    position: relative;
    container: part / inline-size;
    min-inline-size: 0;
  }
  .row {
    display: grid;
    --column: 16rem;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, var(--column) * var(--scale)), 1fr));
    gap: var(--space-4) var(--space-5);
    align-items: center;
  }
  .row:has(> .part > .network) { --column: var(--network-column, 22rem); }
  .column, .title, .metric, .header { overflow-wrap: break-word; min-inline-size: 0; }
  .column { display: grid; gap: var(--space-3); align-content: start; }
  .column > .title {
    margin: 0;
    font-size: var(--large);
    font-weight: 700;
    line-height: 1.1;
    letter-spacing: -0.02em;
    text-wrap: balance;
  }
  .cells-part:has(> .message-layer) { padding-inline-start: calc(1.75rem * var(--scale)); }
  @container part (inline-size < 32.5em) {
    .cells-part:has(> .message-layer) { padding-inline-start: var(--space-3); }
    .nodes { --node: 2.5; gap: var(--space-2); }
    .row > :not(.metric-part) { grid-column: 1 / -1; }
    .row > .network-part:has(.caption small):not(:last-child) { padding-block-end: var(--space-3); } /* The lowest caption overhangs. */
    .row > * { --height: calc(var(--diagram-height, 32rem * var(--scale)) * 0.8); --plot: 4.5rem; }
  }
  .metric-part { container-type: normal; } /* Half a row on a phone must not trigger the card styles. */
  .metric { margin: 0; color: var(--quiet); }
  .metric b { color: var(--ink); font-size: var(--display); letter-spacing: -0.03em; line-height: 1; }
  .column > .metric-part:has(+ :is(.ring-part, .network-part)) { text-align: center; }
  .nodes { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-2) var(--space-3); margin: 0; }
  .column > .cells-part:not(:only-child) { --height: calc(var(--diagram-height, 32rem * var(--scale)) / 2); --node: 2.25; --node-text: var(--small); }
  .column > .network-part { padding-block-end: var(--space-2); }
  .quiet { color: var(--quiet); }
  .unseen { position: absolute; inline-size: 1px; block-size: 1px; overflow: hidden; clip-path: inset(50%); }
  ul { margin: 0; padding: 0; list-style: none; }
  :focus-visible { outline: 3px solid var(--accent); outline-offset: 3px; }
  @container part (inline-size < 12em) {
    :is(.row, .column) { gap: 4px; }
    .nodes { --node: 1.25; }
    .cells-part:has(> .message-layer) { padding: 0; }
    .column > .title, .metric, .nodes > :not(.header), .nodes .words { display: none; }
  }
`

export const diagramStyles = [
  layoutStyles,
  nodeStyles,
  ownerStyles,
  cellStyles,
  messageStyles,
  partitionStyles,
  networkStyles,
  cellsStyles,
  lanesStyles,
]
