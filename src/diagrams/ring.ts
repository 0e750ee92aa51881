// Draws a hash ring. Each node owns the key range that ends at its position, and lookups hop from node to node.

import { css, html, nothing, svg, type TemplateResult } from 'lit'
import type { Point } from './edge-routing.ts'
import { withShortName } from './model/node-names.ts'
import type { RingPart } from './model/parts.ts'
import { fitLabel, renderNode } from './node.ts'
import { renderOwner } from './owners.ts'
import type { RenderContext } from './render-context.ts'
import { labelledRanges, type RingRange, rangesOf } from './ring-ranges.ts'
import { styled } from './style-map.ts'

/** Within a 100 × 100 box, which leaves a margin for key labels. */
const radius = 38

/** Positions run clockwise from the top. */
function pointOnRing(position: number, size: number, distance = radius): Point {
  const angle = 2 * Math.PI * ((position / size) % 1 || 0)
  return { x: 50 + distance * Math.sin(angle), y: 50 - distance * Math.cos(angle) }
}

/** Returns a clockwise arc between two positions, or the full circle if they are equal. */
function arcBetween(from: number, to: number, size: number): string {
  const span = (((to - from) % size) + size) % size || size
  const [start, middle, end] = [from, from + span / 2, to].map(position => pointOnRing(position, size))
  const arc = ({ x, y }: Point) => `A${radius} ${radius} 0 0 1 ${x.toFixed(2)} ${y.toFixed(2)}`
  return `M${start!.x.toFixed(2)} ${start!.y.toFixed(2)}${arc(middle!)}${arc(end!)}`
}

export function renderRing({ size, nodes, keys = [], metric }: RingPart, context: RenderContext): TemplateResult {
  const ranges = rangesOf(nodes, size)
  const place = ({ x, y }: Point) => styled({ '--x': `${x.toFixed(2)}%`, '--y': `${y.toFixed(2)}%` })
  return html`<div class="ring">
    <svg viewBox=${nodes.length > 0 ? '0 0 100 100' : '14 14 72 72'} aria-hidden="true">
      ${ranges.map(range => renderRange(range, size, context))}
      ${ranges.map(({ node }) => (node.isVirtual ? renderBoundary(node.position, size) : nothing))}
      ${keys.map(({ position, text, holder, hue = 'none', fill = 'full', isChanged }, index) => {
        if (text !== undefined) return renderKey(pointOnRing(position, size))
        const { x, y } = pointOnRing(position, size, radius - 7.5 - 4 * (index % 3))
        const dotRadius = holder === context.selected ? 2.2 : 1.4
        return svg`${isChanged ? svg`<circle class="moved" cx=${x} cy=${y} r=${dotRadius + 0.9}/>` : nothing}<circle data-hue=${hue} cx=${x} cy=${y} r=${dotRadius}/>
          ${fill === 'light' ? svg`<circle class="hollow" data-hue=${hue} cx=${x} cy=${y} r=${dotRadius - 0.6}/>` : nothing}`
      })}
    </svg>
    ${keys.map(({ position, text }) =>
      text === undefined ? nothing : html`<b class="key" ${placeOutside(position, size)}>${text}</b>`,
    )}
    ${labelledRanges(ranges, size).map(
      ({ node, middle }) =>
        html`<span class="key range-name" aria-hidden="true" ${placeOutside(middle, size)}>${fitLabel(withShortName(node.id, context.labels.names)).text}</span>`,
    )}
    ${metric ? html`<p class="center"><b>${metric.value}</b><span>${metric.text}</span></p>` : nothing}
    <ul>${ranges.map(({ node }) =>
      node.isVirtual
        ? nothing
        : html`<li ?data-upper=${pointOnRing(node.position, size).y < 49} ${place(pointOnRing(node.position, size))}>${renderNode(node, context)}${renderOwner(node, context)}</li>`,
    )}</ul>
  </div>`
}

function renderRange({ node, start }: RingRange, size: number, { selected }: RenderContext): TemplateResult {
  const { id, position, rangeHue, rangeFill } = node
  const arc = arcBetween(start, position, size)
  if (rangeHue === undefined) return svg`<path data-hue="none" d=${arc}/>`
  return svg`<g class=${id === selected ? 'selected' : ''} data-hue=${rangeHue}>
    <path class="owned" d=${arc}/>${rangeFill === 'light' ? svg`<path class="hollow" d=${arc}/>` : nothing}
  </g>`
}

/** Draws a gap between ranges, so that they can be told apart without relying on color. */
function renderBoundary(position: number, size: number): TemplateResult {
  const [inner, outer] = [pointOnRing(position, size, radius - 3.2), pointOnRing(position, size, radius + 3.2)]
  return svg`<path class="boundary" d="M${inner.x} ${inner.y} ${outer.x} ${outer.y}"/>`
}

/** Positions a label so that its nearest edge is a constant distance from the ring. */
function placeOutside(position: number, size: number) {
  const { x, y } = pointOnRing(position, size)
  const [right, down] = [(x - 50) / radius, (y - 50) / radius]
  return styled({ '--x': `${x}%`, '--y': `${y}%`, '--right': String(right), '--down': String(down) })
}

const renderKey = ({ x, y }: Point) =>
  svg`<path class="diamond" d="M-2.4 0 0-2.4 2.4 0 0 2.4Z" transform="translate(${x} ${y})"/>`

export const ringStyles = css`
  .ring {
    --half: min(1.0625rem * var(--scale), 0.066 * var(--height)); /* Fits 16 nodes, even in a short diagram. */
    --node-text: calc(0.65 * var(--half));
    position: relative;
    max-inline-size: min(29rem * var(--scale), var(--height));
    aspect-ratio: 1;
    margin-inline: auto;
  }
  .ring > svg { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; }
  .ring > svg path { fill: none; stroke: var(--line); stroke-width: 0.8; }
  .ring > svg g { --width: 3.2px; }
  .ring > svg g.selected { --width: 6px; }
  .ring > svg path.owned { stroke: var(--hue); stroke-width: var(--width); }
  .ring > svg path.hollow { stroke: var(--light); stroke-width: calc(var(--width) - 1.4px); }
  .ring > svg path.boundary { stroke: var(--ground); stroke-width: 0.6; }
  .ring > svg path.diamond { fill: var(--ink); stroke: none; }
  .ring > svg circle { fill: var(--hue); }
  .ring > svg circle.hollow { fill: var(--light); }
  .ring > svg .moved { fill: var(--ground); stroke: var(--ink); stroke-width: 0.7; }
  .ring li {
    position: absolute;
    left: calc(var(--x) - var(--half));
    top: calc(var(--y) - var(--half));
    line-height: 0;
  }
  .ring .node { --size: calc(2 * var(--half)); }
  .ring .node .body { stroke-width: 6; }
  .ring .node.empty .body { stroke: var(--ink); }
  .ring .key {
    position: absolute;
    left: calc(var(--x) + 1.2 * var(--right) * var(--half));
    top: calc(var(--y) + 1.2 * var(--down) * var(--half));
    translate: calc((var(--right) - 1) * 50%) calc((var(--down) - 1) * 50%);
    font-size: var(--small);
    line-height: 1.2;
    white-space: nowrap;
  }
  .ring .range-name { --half: 0.03 * var(--height); font-weight: 700; }
  .ring .owner {
    position: absolute;
    z-index: 1;
    inset: 100% auto auto 50%;
    translate: -50%;
    inline-size: max-content;
    max-inline-size: 7em;
    border-radius: var(--radius-cell);
    background: var(--ground);
    text-align: center;
    pointer-events: none;
  }
  .ring [data-upper] .owner { inset: auto auto 100% 50%; } /* Keeps the label outside the ring. */
  .ring .center {
    position: absolute;
    inset: 0;
    display: grid;
    place-content: center;
    justify-items: center;
    margin: 0;
    font-size: var(--small);
    line-height: 1.2;
  }
  .ring .center b { font-size: var(--title); line-height: 1; }
  .ring-part .message-layer [data-hue='none'] { --hue: var(--ink); }
  .column > :is(.ring-part, .network-part):not(:only-child) { --height: calc(var(--diagram-height, 32rem * var(--scale)) - 3rem); }
  @container part (inline-size < 32.5em) {
    .column > :is(.ring-part, .network-part):not(:only-child) { --height: var(--diagram-height, 32rem * var(--scale)); }
  }
  @container part (inline-size < 12em) {
    .ring { --half: 0.2rem; max-inline-size: 104px; }
    .ring .key, .ring .center { display: none; }
  }
`
