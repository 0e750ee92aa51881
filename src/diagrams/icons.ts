// Icons for use in nodes, in cells and between nodes.

import { css, html, type SVGTemplateResult, svg, type TemplateResult } from 'lit'
import type { IconName } from './model/marks.ts'
import type { PlacedIcon } from './model/parts.ts'
import { styled } from './style-map.ts'

/** Shapes use the text color. Cutouts use the background color, `--hole`. */
const icons: Readonly<Record<IconName, readonly [viewBox: string, shape: SVGTemplateResult]>> = {
  arrow: ['0 0 64 64', svg`<path class="stroke" d="M32 50V16M18 29 32 15l14 14"/>`],
  bed: [
    '0 0 64 64',
    svg`<path class="stroke" d="M7 15v35M7 43h50M57 50V36a8 8 0 0 0-8-8H26v14"/><circle cx="16.5" cy="32" r="5.5"/>`,
  ],
  bicycle: [
    '2 10 60 46',
    svg`<path class="stroke thin" d="M4 42a11 11 0 1 0 22 0 11 11 0 1 0-22 0M38 42a11 11 0 1 0 22 0 11 11 0 1 0-22 0M15 42 25 24h17l7 18M25 24l8 18H15M33 42l9-18M22 19h8M42 24l-2-7h6"/>`,
  ],
  car: [
    '0 0 64 64',
    svg`<path d="M4 46V33l10-3 7-12h22l8 12 9 3v13Z"/><path class="hole" d="M24 30l4-7h5v7Zm13 0v-7h4l4 7Z"/><circle class="rim" cx="19" cy="46" r="7"/><circle class="rim" cx="46" cy="46" r="7"/>`,
  ],
  castle: ['0 4 64 52', svg`<path d="M0 56V4h12v10h8V4h24v10h8V4h12v52H40V40a8 8 0 0 0-16 0v16Z"/>`],
  flame: ['0 0 20 28', svg`<path d="M10 0c1 6 8 9 8 17a8 9 0 0 1-16 1c0-4 2-6 3-9 1 2 2 3 3 3 1-4 0-8 2-12Z"/>`],
  person: ['0 0 20 40', svg`<circle cx="10" cy="9" r="6"/><path d="M2 38V25a8 8 0 0 1 16 0v13Z"/>`],
  pizza: ['0 0 32 32', svg`<circle cx="16" cy="16" r="15"/><path class="cut" d="M16 1v30M3 8.5l26 15M29 8.5l-26 15"/>`],
  plane: [
    '0 0 64 64',
    svg`<path d="M32 5c3 0 4.5 5 4.5 10v9L57 37v6l-20.5-6v12l6.500 5v5l-11-3-11 3v-5l6.500-5V37L7 43v-6l20.500-13v-9C27.500 10 29 5 32 5Z"/>`,
  ],
  room: ['-14 0 94 80', svg`<path class="stroke thin" d="M2 26V2h76v76H2V54M2 54l-16-12"/>`],
}

export function renderIcon(name: IconName, rotation = 0): TemplateResult {
  const [viewBox, shape] = icons[name]
  return html`<svg class="icon" viewBox=${viewBox} aria-hidden="true">
    <g transform="rotate(${Math.round(rotation) || 0} 32 32)">${shape}</g>
  </svg>`
}

/** Draws an icon between the nodes of a network. */
export const renderPlacedIcon = ({ icon, x, y, width, label }: PlacedIcon): TemplateResult =>
  html`<div class="thing" role="img" aria-label=${label}
    ${styled({ left: `${x - width / 2}%`, top: `${y}%`, width: `${width}%` })}><span data-obstacle>${renderIcon(icon)}</span></div>`

export const iconStyles = css`
  .network .thing { position: absolute; block-size: 0; display: flex; align-items: center; }
  .network .thing > span {
    flex: none;
    inline-size: calc(100% + 2 * var(--space-3));
    margin-inline: calc(-1 * var(--space-3));
    padding-inline: var(--space-3);
    background: var(--ground);
  }
  .icon { display: block; overflow: visible; fill: currentColor; }
  .cell.committed { --hole: var(--hue); }
  @container part (inline-size < 12em) {
    .cell.plain:has(> .icon) { background: var(--hue); } /* Too small for icons, so show a dot. */
  }
  .icon .stroke { fill: none; stroke: currentColor; stroke-width: 6; stroke-linecap: round; stroke-linejoin: round; }
  .icon .thin { stroke-width: 4; }
  .icon .hole { fill: var(--hole, var(--ground)); }
  .icon .rim { stroke: var(--hole, var(--ground)); stroke-width: 3; }
  .icon .cut { stroke: var(--hole, var(--ground)); stroke-width: 2; }
`
