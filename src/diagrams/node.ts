// Draws a node the same way in every part. Its shape shows its role, its hue and fill show its data, and its badge
// shows its status.

import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import { classMap } from 'lit/directives/class-map.js'
import { msg } from '../engine/core/text.ts'
import type { Translator } from '../locales/translator.ts'
import type { DiagramNode } from './model/marks.ts'
import { withNames, withShortName } from './model/node-names.ts'
import type { DiagramHeader } from './model/parts.ts'
import { renderOwner } from './owners.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'

const jaggedCircle = `M${Array.from({ length: 24 }, (_, corner) => {
  const [angle, radius] = [(corner * Math.PI) / 12, corner % 2 ? 24 : 31]
  return `${(32 + radius * Math.sin(angle)).toFixed(1)} ${(32 - radius * Math.cos(angle)).toFixed(1)}`
}).join('L')}Z`

/** Shapes in a 64 × 64 box. They are functions because each is drawn several times, for the body, ring and halo. */
const outlines = {
  member: () => svg`<circle cx="32" cy="32" r="27"/>`,
  leader: () => svg`<path d="M13 17 8 0l13 6L32-4 43 6 56 0l-5 17Q32 3 13 17Z"/><circle cx="32" cy="38" r="23"/>`,
  candidate: () => svg`<path d="M32 1 63 32 32 63 1 32Z"/>`,
  byzantine: () => svg`<path d=${jaggedCircle}/>`,
  client: () => svg`<rect x="7" y="7" width="50" height="50" rx="8"/>`,
} satisfies Record<string, () => SVGTemplateResult>

const badges = {
  crashed: 'M48 48l10 10M58 48l-10 10',
  paused: 'M49 47v12M57 47v12',
  slow: 'M53 46v8l6 3',
  isolated: 'M46 60l3-3M57 49l3-3',
  locked: 'M48 57h10M48 60h10M49 55v-4a4 4.5 0 0 1 8 0v4',
} as const

/** Labels longer than `lettersAtFullSize` shrink, and those longer than `lettersMax` are truncated. */
const [lettersAtFullSize, lettersMax] = [3.2, 6]

export function fitLabel(label: string): { readonly text: string; readonly scale: number } {
  const letters = Array.from(label)
  const text = letters.length > lettersMax ? `${letters.slice(0, lettersMax - 1).join('')}…` : label
  return { text, scale: Math.min(1, lettersAtFullSize / Math.min(letters.length, lettersMax)) }
}

const roleMessages = {
  member: msg(''),
  leader: msg('leader'),
  candidate: msg('candidate'),
  byzantine: msg('Byzantine'),
  client: msg('client'),
}

const badgeMessages = {
  crashed: msg('crashed'),
  paused: msg('paused'),
  slow: msg('slow'),
  locked: msg('locked'),
  isolated: msg('isolated'),
}

/** Describes a node for screen readers, such as "n1, leader, 2 of 5". */
export function describeNode(
  { id, role, caption, detail, badge, isChanged }: DiagramNode,
  t: Translator,
  owner?: string,
): string {
  const state = [
    caption ?? t(roleMessages[role ?? 'member']),
    detail,
    badge && t(badgeMessages[badge]),
    isChanged && t('changed'),
    owner,
  ]
  return [...new Set([id, ...state])].filter(Boolean).join(', ')
}

/** Returns a node's fill, applying the default if none is set. */
export const fillOf = ({ fill, badge, hue }: DiagramNode): NonNullable<DiagramNode['fill']> =>
  fill ?? (badge === 'crashed' ? 'absent' : hue ? 'full' : 'empty')

export function renderNode(node: DiagramNode, context: RenderContext): TemplateResult {
  const { selected, isStatic, t, labels, renderIcon } = context
  const { id, label = id, icon, iconRotation, role = 'member', hue, badge, isChanged } = node
  const outline = outlines[role]
  const isSelected = id === selected
  const classes = classMap({ node: true, selected: isSelected, [role]: true, [fillOf(node)]: true })
  const { text, scale } = fitLabel(withShortName(label, labels.names))
  const inside = html`<svg viewBox="0 0 64 64" aria-hidden="true">
      ${isSelected ? svg`<g class="halo">${outline()}</g>` : nothing}
      ${isChanged ? svg`<g class="ring">${outline()}</g><g class="gap">${outline()}</g>` : nothing}
      ${id === labels.ownNode && !isChanged ? svg`<g class="own">${outline()}</g><g class="gap">${outline()}</g>` : nothing}
      <g class="body">${outline()}</g>
      ${badge ? svg`<circle class="badge" cx="53" cy="53" r="14"/><path class="sign" d=${badges[badge]}/>` : nothing}
    </svg>
    ${icon ? renderIcon(icon, iconRotation) : html`<b ${styled({ '--fit': String(scale) })}>${text}</b>`}`
  if (isStatic) return html`<span class=${classes} data-node=${id} data-hue=${hue ?? 'none'}>${inside}</span>`
  return html`<button type="button" class=${classes} data-node=${id} data-hue=${hue ?? 'none'}
    aria-label=${describeNode({ ...node, id: withNames(id, labels.names) }, t, labels.owners?.get(id))} aria-pressed=${isSelected}>${inside}</button>`
}

const isNode = (header: DiagramNode | readonly DiagramNode[]): header is DiagramNode => 'id' in header

/** Renders a row or column header: its nodes and the text beside them. */
export function renderHeader(header: DiagramHeader, context: RenderContext): TemplateResult {
  if (typeof header === 'string') return html`<span class="header"><span class="words">${header}</span></span>`
  const nodes = isNode(header) ? [header] : header
  const hasWords = nodes.some(({ id, caption, detail }) => caption || detail || context.labels.owners?.has(id))
  return html`<span class="header">${nodes.map(node => renderNode(node, context))}${
    hasWords
      ? html`<span class="words beside" aria-hidden="true" data-obstacle>${nodes.map(
          node =>
            html`${renderOwner(node, context)}${node.caption}${node.detail ? html`<small>${node.detail}</small>` : nothing}`,
        )}</span>`
      : nothing
  }</span>`
}

/** `--node` is the node's size in rem, and `--node-text` is its label's font size. */
export const nodeStyles = css`
  .node {
    --size: calc(var(--node, 3) * 1rem * var(--scale));
    position: relative;
    display: inline-grid;
    place-items: center;
    flex: none;
    inline-size: var(--size);
    block-size: var(--size);
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: none;
    color: var(--ink);
    font: 700 var(--node-text, var(--text)) / 1 var(--font);
  }
  button.node { cursor: pointer; }
  .node > svg:first-child { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; overflow: visible; }
  .node > b { position: relative; font-size: calc(1em * var(--fit, 1)); letter-spacing: -0.02em; white-space: nowrap; }
  .node > .icon { position: relative; inline-size: 70%; block-size: 70%; }
  .node.leader > :is(b, .icon) { inset-block-start: 9%; }
  .node .body { fill: var(--ground); stroke: var(--hue); stroke-width: 4; stroke-linejoin: round; }
  .node.full { --hole: var(--hue); color: var(--on-hue); }
  .node.full .body { fill: var(--hue); }
  .node.light { --hole: var(--light); }
  .node.light .body { fill: var(--light); }
  .node.absent .body { stroke: var(--field); stroke-dasharray: 6 7; }
  .node.absent > b { color: var(--quiet); }
  .node .ring { fill: none; stroke: var(--ink); stroke-width: 20; stroke-linejoin: round; }
  .node .own { fill: none; stroke: var(--accent); stroke-width: 18; stroke-linejoin: round; }
  .node .gap { fill: var(--ground); stroke: var(--ground); stroke-width: 12; stroke-linejoin: round; }
  .node .halo {
    fill: none;
    stroke: color-mix(in oklab, var(--ink) 16%, transparent);
    stroke-width: 30;
    stroke-linejoin: round;
  }
  .node .badge { fill: var(--ink); stroke: var(--ground); stroke-width: 4; }
  .node .sign { fill: none; stroke: var(--ground); stroke-width: 4.5; stroke-linecap: round; }
  @container part (inline-size < 12em) {
    .node > b, .node .badge, .node .sign { display: none; }
    .node .body { stroke-width: 7; }
  }
  .header { display: inline-flex; align-items: center; gap: var(--space-2); text-align: start; }
  .words { line-height: 1.2; }
  .words small { display: block; font-size: var(--small); color: var(--quiet); }
`
