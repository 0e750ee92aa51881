// Draws votes as a row of slots, with a thick line at the quorum size.

import { css, html, nothing, type TemplateResult } from 'lit'
import { withShortName } from './model/node-names.ts'
import type { QuorumPart } from './model/parts.ts'
import type { RenderContext } from './render-context.ts'

/** Larger clusters should use the `swarm` part. */
const membersMax = 40

export function renderQuorum(
  { members, needed, tallies }: QuorumPart,
  { selected, t, labels }: RenderContext,
): TemplateResult {
  const places = Math.min(membersMax, Math.max(0, Math.round(members) || 0))
  return html`<div class="quorum">${tallies.map(
    ({ header, votes, hue }) => html`<span class="words">${header}</span>
      <span class="tally" data-hue=${hue ?? 'none'} role="img" aria-label=${needed === undefined ? t('{votes} of {members} votes', { votes: votes.length, members }) : t('{votes} of {members} votes, {needed} needed', { votes: votes.length, members, needed })}>${Array.from(
        { length: places },
        (_, place) =>
          html`${place === needed ? html`<span class="needed"></span>` : nothing}${
            place < votes.length
              ? html`<span class=${votes[place] === selected ? 'vote selected' : 'vote'} data-node=${votes[place]!}>${withShortName(votes[place]!, labels.names)}</span>`
              : html`<span></span>`
          }`,
      )}${places === needed ? html`<span class="needed"></span>` : nothing}</span>`,
  )}</div>`
}

export const quorumStyles = css`
  .row > :is(.quorum-part, .matrix-part) { display: grid; justify-content: center; }
  .quorum {
    display: grid;
    grid-template-columns: fit-content(40%) minmax(0, 1fr);
    gap: var(--space-2) var(--space-3);
    align-items: center;
  }
  .quorum .tally {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    font-size: var(--small);
    line-height: 1;
  }
  .quorum .tally > span {
    display: grid;
    place-items: center;
    inline-size: calc(2.25rem * var(--scale));
    block-size: calc(2.25rem * var(--scale));
    border: calc(2 * var(--px)) dashed var(--line);
    border-radius: var(--radius-cell);
    font-weight: 700;
    overflow: hidden;
  }
  .quorum .tally > .vote { border: 0; background: var(--hue); color: var(--on-hue); }
  .quorum .selected { box-shadow: 0 0 0 calc(5 * var(--px)) color-mix(in oklab, var(--ink) 16%, transparent); }
  .quorum .tally > .needed {
    inline-size: calc(5 * var(--px));
    block-size: calc(2.75rem * var(--scale));
    border: 0;
    border-radius: 0;
    background: var(--ink);
  }
  @container part (inline-size < 12em) {
    .quorum { grid-template-columns: minmax(0, 1fr); gap: 3px; }
    .quorum .words { display: none; }
    .quorum .tally { gap: 2px; font-size: 0; }
    .quorum .tally > span { inline-size: 14px; block-size: 14px; border-width: 1px; border-radius: 2px; }
    .quorum .tally > .needed { inline-size: 2px; block-size: 18px; }
  }
`
