// Draws nodes in key order below a binary trie, in which each bit selects the left or right branch.

import { css, html, nothing, type TemplateResult } from 'lit'
import { classMap } from 'lit/directives/class-map.js'
import type { PrefixTreePart } from './model/parts.ts'
import { fillOf, renderNode } from './node.ts'
import { renderOwner } from './owners.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'

/** More nodes would not fit, even as dots. */
const nodesMax = 64

/**
 * Returns the branches as two SVG paths in a 100 × 100 box: `near` under the highlighted prefix, and `far` for the
 * rest.
 */
function drawBranches(
  keys: readonly string[],
  prefix: string | undefined,
): { readonly near: string; readonly far: string } {
  const lines = { near: '', far: '' }
  const digits = Math.max(1, ...keys.map(key => key.length))
  const grow = (from: number, to: number, digit: number): readonly [x: number, y: number] => {
    if (to - from <= 1 || digit >= digits) return [(100 * (from + to)) / 2 / keys.length, 100]
    const split = keys.findIndex((key, index) => index >= from && index < to && key[digit] === '1')
    if (split <= from) return grow(from, to, digit + 1)
    const ends = [grow(from, split, digit + 1), grow(split, to, digit + 1)] as const
    const [x, y] = [(ends[0][0] + ends[1][0]) / 2, 4 + (digit * 96) / digits]
    const side = prefix !== undefined && digit >= prefix.length && keys[from]!.startsWith(prefix) ? 'near' : 'far'
    for (const [endX, endY] of ends)
      lines[side] += `M${x.toFixed(2)} ${y.toFixed(1)}H${endX.toFixed(2)}V${endY.toFixed(1)}`
    return [x, y]
  }
  if (keys.length > 0) grow(0, keys.length, 0)
  return lines
}

export function renderPrefixTree(
  { nodes, prefix, shownDigits, buckets = [], messages }: PrefixTreePart,
  context: RenderContext,
): TemplateResult {
  const inOrder = nodes.slice(0, nodesMax).toSorted((a, b) => (a.key < b.key ? -1 : 1))
  const { near, far } = drawBranches(
    inOrder.map(({ key }) => key),
    prefix,
  )
  const isCrowded = inOrder.length > 8
  const classes = classMap({
    'prefix-tree': true,
    keyed: Boolean(shownDigits),
    many: isCrowded,
    hanging: (messages?.length ?? 0) > 0,
  })
  return html`<div class=${classes} ${styled({ '--nodes': String(inOrder.length) })}>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><path d=${far}/><path class="near" d=${near}/></svg>
    <ul class="leaves">${inOrder.map(node => {
      const isNamed = node.isChanged === true || node.badge !== undefined || fillOf(node) === 'full'
      const digits = shownDigits ? html`<span class="digits">${node.key.slice(0, shownDigits)}</span>` : nothing
      return html`<li class=${isNamed ? 'named' : ''}>${digits}${renderNode(node, context)}${isCrowded ? nothing : renderOwner(node, context)}${
        node.caption ? html`<small aria-hidden="true">${node.caption}</small>` : nothing
      }</li>`
    })}</ul>
    ${buckets.length > 0 ? html`<ol class="buckets">${buckets.map(({ size, text }) => html`<li ${styled({ 'grid-column': `span ${size}` })}>${text}</li>`)}</ol>` : nothing}
  </div>`
}

export const prefixTreeStyles = css`
  .prefix-tree { --node: 2.75; --node-text: calc(0.9375rem * var(--scale)); padding-block-end: var(--space-2); }
  .prefix-tree.hanging { padding-block-end: calc(4.75rem * var(--scale)); }
  .prefix-tree > svg { display: block; inline-size: 100%; block-size: calc(6.5rem * var(--scale)); overflow: visible; }
  .prefix-tree.keyed.hanging { padding-block-end: calc(4rem * var(--scale)); }
  .prefix-tree.keyed > svg { block-size: calc(3rem * var(--scale)); }
  .leaves .digits { font-size: var(--small); font-variant-numeric: tabular-nums; line-height: 1; }
  .prefix-tree > svg path {
    fill: none;
    stroke: var(--line);
    stroke-width: calc(2 * var(--px));
    vector-effect: non-scaling-stroke;
  }
  .prefix-tree .near { stroke: var(--blue); stroke-width: calc(4 * var(--px)); stroke-linecap: round; }
  .prefix-tree .leaves, .buckets {
    display: grid;
    grid-template-columns: repeat(var(--nodes), minmax(0, 1fr));
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .leaves { margin-block-start: var(--space-2) !important; }
  .leaves li { position: relative; display: grid; justify-items: center; align-content: start; gap: var(--space-1); }
  .leaves li > .node { margin-inline: -1rem; }
  .leaves .owner { max-inline-size: 100%; text-align: center; }
  .leaves small { font-size: var(--small); line-height: 1.2; text-align: center; white-space: pre-line; }
  .buckets { margin-block-start: var(--space-4) !important; }
  .buckets li {
    margin-inline: calc(4 * var(--px));
    padding-block-start: var(--space-1);
    border-block-start: calc(2 * var(--px)) solid var(--ink);
    font-weight: 700;
    text-align: center;
  }
  .buckets li:empty { border: 0; }
  @container part (inline-size < 47.5em) {
    .many:not(.keyed) .leaves { align-items: center; }
    .many .leaves .node { --size: min(calc(1rem * var(--scale)), calc(100cqi / var(--nodes) - 3px)); }
    .many .leaves .node > b { display: none; }
    .many .leaves .node .body { stroke-width: 7; }
    .many .leaves .named { z-index: 1; }
    .many .leaves .ring { stroke-width: 13; }
    .many .leaves .gap { stroke-width: 6; }
    .many .leaves .named .node { --size: min(calc(1.75rem * var(--scale)), calc(100cqi / var(--nodes) + 6px)); font-size: calc(0.625rem * var(--scale)); }
    .many .leaves .named .node > b { display: block; }
    .many .leaves small { writing-mode: vertical-rl; text-align: start; }
    .buckets li { margin-inline: 2px; font-size: var(--small); }
  }
  @container part (42em <= inline-size < 47.5em) {
    .many.keyed .leaves li > .node { --size: min(calc(2rem * var(--scale)), calc(100cqi / var(--nodes) - 4px)); font-size: calc(0.36 * var(--size)); }
    .many.keyed .leaves .node > b { display: block; }
    .many .leaves .digits { font-size: calc(0.6875rem * var(--scale)); }
  }
  @container part (inline-size < 42em) {
    .many .leaves .digits { writing-mode: vertical-rl; }
  }
  @container part (inline-size < 12em) {
    .prefix-tree, .prefix-tree.hanging, .prefix-tree.keyed.hanging { padding: 0; }
    .prefix-tree > svg, .prefix-tree.keyed > svg { block-size: 40px; }
    .prefix-tree > svg path { stroke-width: 1px; }
    .prefix-tree .near { stroke-width: 2px; }
    .prefix-tree .leaves li .node { --size: 7px !important; }
    .many .leaves .named .node > b, .leaves small, .leaves .digits, .buckets, .prefix-tree ~ .message-layer { display: none; }
  }
`
