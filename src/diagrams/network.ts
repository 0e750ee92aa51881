// Draws positioned nodes along with any partitions and icons between them. This is the usual diagram for messages and
// elections.

import { css, html, nothing, type TemplateResult } from 'lit'
import { classMap } from 'lit/directives/class-map.js'
import type { NetworkPart } from './model/parts.ts'
import { renderNode } from './node.ts'
import { renderOwner } from './owners.ts'
import { renderPartition } from './partition.ts'
import { type RenderContext, reconnectText } from './render-context.ts'
import { styled } from './style-map.ts'

type PlacedNode = NetworkPart['nodes'][number] & { readonly x: number; readonly y: number }

/** Nodes with no position of their own go in one row per partition, or else evenly around a circle. */
function placeNodes({ nodes, partitions = [] }: NetworkPart): readonly PlacedNode[] {
  const rows = partitions.filter(ids => nodes.some(({ id }) => ids.includes(id)))
  return nodes.map((node, index) => {
    const row = rows.findIndex(ids => ids.includes(node.id))
    const members = rows[row]?.filter(id => nodes.some(node => node.id === id)) ?? []
    const angle = (2 * Math.PI * index) / nodes.length
    const [x, y] =
      row >= 0
        ? [(100 * (members.indexOf(node.id) + 0.5)) / members.length, (100 * (row + 0.5)) / rows.length]
        : [50 + 38 * Math.sin(angle), 50 - 36 * Math.cos(angle)]
    return { ...node, x: percent(node.x, x), y: percent(node.y, y) }
  })
}

/** Returns each partition divider's height in percent. Partitions that overlap vertically get no divider. */
function partitionHeights(nodes: readonly PlacedNode[], partitions: NetworkPart['partitions'] = []): number[] {
  const heights = partitions.map(ids => nodes.filter(({ id }) => ids.includes(id)).map(({ y }) => y))
  return heights.slice(1).flatMap((below, index) => {
    const [bottom, top] = [Math.max(...heights[index]!), Math.min(...below)]
    return bottom < top && Number.isFinite(top - bottom) ? [(bottom + top) / 2] : []
  })
}

/** The distance to the nearest node in the same row, in percent. A caption wraps before it reaches that node's caption. */
const spacingOf = (node: PlacedNode, nodes: readonly PlacedNode[]): number =>
  Math.min(100, ...nodes.filter(other => other !== node && other.y === node.y).map(({ x }) => Math.abs(x - node.x)))

const percent = (value: number | undefined, otherwise: number): number =>
  value !== undefined && Number.isFinite(value) ? Math.min(100, Math.max(0, value)) : otherwise

export function renderNetwork(part: NetworkPart, context: RenderContext): TemplateResult {
  const nodes = placeNodes(part)
  const classes = classMap({ network: true, dense: nodes.length > 6, crowded: nodes.length > 16 })
  return html`<div class=${classes} ${styled({ '--ratio': String(part.aspectRatio ?? 1.4), '--nodes': String(nodes.length) })}>
    ${partitionHeights(nodes, part.partitions).map(
      (y, index) =>
        html`<div class="cut" ${styled({ top: `${y}%` })} role="group" aria-label=${context.t('network partition')}>${renderPartition('', index === 0 ? reconnectText(context) : undefined)}</div>`,
    )}
    ${part.icons?.map(context.renderPlacedIcon)}
    <ul>${nodes.map(
      node =>
        html`<li ${styled({ '--x': `${node.x}%`, '--y': `${node.y}%`, '--spacing': `${spacingOf(node, nodes) / 100}` })}>${renderNode(node, context)}${renderCaption(node, context)}</li>`,
    )}</ul>
  </div>`
}

/** If the caption starts with the node's name, the name is shown in bold. */
function renderCaption(node: PlacedNode, context: RenderContext): TemplateResult | typeof nothing {
  const { id, caption, detail, isCaptionAbove = false, isCaptionBeside = false } = node
  const owner = renderOwner(node, context)
  if (!caption && !detail && owner === nothing) return nothing
  const text = caption?.startsWith(`${id} `) ? html`<b>${id}</b>${caption.slice(id.length)}` : caption
  return html`<span class=${classMap({ caption: true, above: isCaptionAbove, beside: isCaptionBeside })} aria-hidden="true"><span data-obstacle>${owner}${text}${
    detail ? html`<small>${detail}</small>` : nothing
  }</span></span>`
}

export const networkStyles = css`
  .network {
    --node: 4;
    --node-text: calc(0.62 * var(--half));
    --usual: calc(var(--node) * 0.5rem * var(--scale));
    --half: min(var(--usual), var(--height) / var(--nodes)); /* Keeps nodes apart in a short diagram. */
    position: relative;
    aspect-ratio: var(--ratio);
    --width-max: min(max(32rem * var(--scale), 1.1 * var(--height)), var(--height) * var(--ratio));
    max-inline-size: var(--width-max);
    margin-inline: auto;
  }
  .network.dense { --node: 3.25; --node-text: min(var(--text), 0.72 * var(--half)); }
  .network .node { --size: calc(2 * var(--half)); }
  .network li {
    position: absolute;
    left: calc(var(--x) - var(--half));
    top: calc(var(--y) - var(--half));
    inline-size: calc(2 * var(--half));
    block-size: calc(2 * var(--half));
  }
  .network li:has(.changed) { z-index: 1; }
  .network .caption {
    position: absolute;
    inset: calc(100% + var(--space-1)) auto auto 50%;
    translate: -50%;
    display: flex;
    justify-content: center;
    inline-size: max-content;
    max-inline-size: clamp(5.5rem, var(--spacing) * min(100cqi, var(--width-max)) - var(--space-2), 11rem);
    font-size: var(--small);
    line-height: 1.2;
    text-align: center;
    text-wrap: balance;
    pointer-events: none;
  }
  .network .caption.above { inset-block: auto calc(100% + var(--space-2)); }
  .network .caption.beside { inset: 50% auto auto calc(100% + var(--space-2)); translate: 0 -50%; max-inline-size: 28cqi; text-align: start; }
  .network .beside .owner { margin-inline: 0; white-space: nowrap; }
  .network:has(.beside) {
    --stack: calc(min(var(--nodes), 16) * 2.6 * var(--small)); /* Two lines of caption per node. */
    --half: min(var(--usual), max(var(--stack), min(var(--height), 100cqi / var(--ratio))) / var(--nodes) / 2);
    inline-size: 100%;
    min-block-size: var(--stack);
  }
  .network .caption > span { min-inline-size: 0; overflow-wrap: anywhere; }
  .network .caption small { display: block; color: var(--quiet); }
  .network .owner { max-inline-size: 7em; margin-inline: auto; }
  .network:has(.owner) { margin-block-end: calc(2 * var(--small)); } /* Owners make the lowest captions longer. */
  .network:has(.above .owner) { margin-block-start: var(--small); }
  .network .cut { position: absolute; inset-inline: 0; margin-block-start: calc(-6 * var(--px)); }
  .network .cut .partition { gap: 0; }
  .network .cut button ~ svg { flex: 0 0 5%; } /* Leave the middle clear for messages. */
  @container part (inline-size >= 32.5em) {
    .network { --half: min(clamp(var(--usual), 0.1 * var(--height), 1.25 * var(--usual)), var(--height) / var(--nodes)); }
  }
  @container part (inline-size < 32.5em) {
    .network:has(.thing, .cut, .owner) { --node: 3.25; }
    .network.dense { --node: 2.25; }
    .network.crowded { --node: 1.8125; }
  }
  @container part (inline-size < 12em) {
    .network, .network.dense, .network:has(.thing, .cut, .owner) { --node: 1.5; }
    .network .caption { display: none; }
  }
`
