// Outlines the replicas in a write quorum and in a read quorum. If the outlines overlap, the read sees the write.

import { css, html, nothing, type TemplateResult } from 'lit'
import { cellClasses, hueOf, renderCell } from './cell.ts'
import type { QuorumOverlapPart } from './model/parts.ts'
import { renderNode } from './node.ts'
import { renderOwner } from './owners.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'

/** Groups a quorum's replicas into runs of adjacent indexes, as `[first, last]`. Each run gets its own outline. */
function runsOf(
  replicas: QuorumOverlapPart['replicas'],
  ids: readonly string[],
): readonly (readonly [number, number])[] {
  const runs: [number, number][] = []
  replicas.forEach(({ node }, index) => {
    if (!ids.includes(node.id)) return
    const last = runs.at(-1)
    if (last && last[1] === index - 1) last[1] = index
    else runs.push([index, index])
  })
  return runs
}

export function renderQuorumOverlap(
  { replicas, written, read }: QuorumOverlapPart,
  context: RenderContext,
): TemplateResult {
  const outlines = (quorum: QuorumOverlapPart['read'], className: string) =>
    quorum
      ? runsOf(replicas, quorum.ids).map(
          ([first, last]) =>
            html`<b class="quorum-outline ${className}" ${styled({ 'grid-column': `${first + 1} / ${last + 2}` })}><span class="long">${quorum.text}</span><span class="short">${quorum.shortText ?? quorum.text}</span></b>`,
        )
      : nothing
  return html`<div class="quorum-overlap" ${styled({ '--replicas': String(replicas.length) })}>
    ${outlines(written, 'written')}
    ${replicas.map(
      (
        replica,
        index,
      ) => html`<div class=${cellClasses(replica, { selected: replica.node.id === context.selected })} data-hue=${hueOf(replica)} ${styled({ 'grid-column': String(index + 1) })}>
        ${renderNode(replica.node, context)}${renderOwner(replica.node, context)}${renderCell(replica, context)}</div>`,
    )}
    ${outlines(read, 'read')}
  </div>`
}

export const quorumOverlapStyles = css`
  .quorum-overlap {
    display: grid;
    grid-template: calc(1.75rem * var(--scale)) auto calc(1.75rem * var(--scale)) / repeat(var(--replicas), minmax(0, 1fr));
    gap: 0 calc(18 * var(--px));
    padding-inline: calc(9 * var(--px));
  }
  .quorum-outline {
    position: relative;
    z-index: 1;
    grid-row: 1 / 3;
    margin: 0 calc(-7 * var(--px)) calc(-7 * var(--px));
    padding: 0.3em 0.6em;
    border: calc(3 * var(--px)) solid var(--ink);
    border-radius: var(--radius-surface);
    font-size: var(--small);
    line-height: 1.2;
    white-space: nowrap;
    pointer-events: none;
    container: outline / inline-size;
  }
  .quorum-outline .short { display: none; }
  @container outline (inline-size < 14em) {
    .quorum-outline .long { display: none; }
    .quorum-outline .short { display: inline; }
  }
  .quorum-outline.read {
    grid-row: 2 / 4;
    display: grid;
    align-content: end;
    justify-content: end;
    margin-block: calc(-7 * var(--px)) 0;
  }
  .quorum-overlap .cell {
    grid-row: 2;
    --node: 2.25; /* Any smaller, and the crash badge would cover the name. */
    display: grid;
    align-content: start;
    justify-items: center;
    min-block-size: calc(6.5rem * var(--scale));
    gap: var(--space-1);
    padding: var(--space-2) 0;
    font-size: var(--small);
    line-height: 1.2;
  }
  .quorum-overlap .owner { max-inline-size: 100%; }
  .quorum-overlap .cell > b { font-size: var(--display); line-height: 1; }
  .quorum-overlap .selected { box-shadow: 0 0 0 calc(5 * var(--px)) color-mix(in oklab, var(--ink) 16%, transparent); }
  @container part (inline-size < 12em) {
    .quorum-overlap { grid-template-rows: 9px auto 9px; gap: 0 11px; padding-inline: 7px; }
    .quorum-outline { margin: 0 -6px -5px; border-width: 2px; border-radius: 6px; font-size: 0; }
    .quorum-outline.read { margin-block: -5px 0; }
    .quorum-overlap .cell { --node: 1.75; min-block-size: 34px; }
    .quorum-overlap .cell > b { display: block; font-size: var(--large); line-height: 1.1; }
  }
`
