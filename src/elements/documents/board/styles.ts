// Styles of <swarm-board>: columns side by side, or stacked on a phone.

import { css } from 'lit'

export const boardStyles = css`
  .content { overflow: hidden auto; }
  .board { position: relative; flex: 1 0 auto; min-inline-size: 0; overflow: clip; }
  .columns { display: grid; gap: var(--space-3); padding: var(--space-3); align-items: start; }
  .column {
    display: grid;
    gap: var(--space-2);
    align-content: start;
    min-inline-size: 0;
    padding: var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
    background: var(--raised);
  }
  .column header { display: flex; align-items: center; gap: var(--space-2); }
  .column-title {
    min-inline-size: 0;
    padding-inline: var(--space-2);
    border-color: transparent;
    background: none;
    font-weight: 700;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .column header .more { margin-inline-start: auto; }
  .cards { display: grid; gap: var(--space-2); min-block-size: 0.5rem; }
  .card {
    display: grid;
    grid-template-columns: auto 1fr auto auto;
    align-items: start;
    border: 1px solid var(--line);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  .card:has(> .line) { grid-template-columns: 1fr; padding: var(--space-2); }
  .card > .words {
    min-inline-size: 0;
    padding: var(--space-2) var(--space-1);
    border: 0;
    background: none;
    line-height: 1.35;
    text-align: start;
    overflow-wrap: anywhere;
  }
  .words, .words span { white-space: pre-line; unicode-bidi: isolate; }
  p.words:first-child { padding-inline: var(--space-2); grid-column: 1 / 3; }
  .grip {
    align-self: stretch;
    inline-size: 1.5rem;
    background: radial-gradient(circle, var(--field) 1.5px, transparent 2px) center / 6px 7px;
    background-clip: content-box;
    padding: var(--space-2) var(--space-1);
    cursor: grab;
    touch-action: none;
  }
  .faces { display: flex; padding-block: var(--space-1); }
  .faces .face { inline-size: 1.5rem; block-size: 1.5rem; margin-inline-start: calc(-1 * var(--space-1)); font-size: var(--small); }
  .more { display: grid; place-items: center; min-inline-size: 2.25rem; padding: 0; border-color: transparent; background: none; }
  .more svg { inline-size: 1.1rem; fill: none; stroke: currentcolor; stroke-width: 2.5; stroke-linecap: round; }
  .menu {
    grid-column: 1 / -1;
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    padding: var(--space-2);
    border-block-start: 1px solid var(--line);
  }
  .menu button { font-size: var(--small); }
  .carried { opacity: 0.35; }
  .ghost {
    position: absolute;
    inset: 0 auto auto 0;
    z-index: 3;
    border-color: var(--accent);
    box-shadow: 0 6px 20px rgb(0 0 0 / 0.25);
    pointer-events: none;
    rotate: 1.5deg;
  }
  .board:has(.ghost) { user-select: none; cursor: grabbing; }
  .drop { block-size: 3px; border-radius: var(--radius-cell); background: var(--accent); }
  .add { border-style: dashed; border-color: var(--field); background: none; color: var(--quiet); text-align: start; }
  .line { display: grid; gap: var(--space-2); }
  .more-cards, .keys { padding: var(--space-1) var(--space-3); font-size: var(--small); }
  .keys { border-block-start: 1px solid var(--line); }
  @media print {
    .controls, .badge, .company, .bar > button, .add, .more, .keys { display: none; }
    .content { overflow: visible; }
    .columns.columns { grid-auto-flow: row; grid-template-columns: repeat(3, 1fr); overflow: visible; }
  }
  @media (pointer: coarse) {
    .grip { inline-size: 44px; padding-inline: var(--space-3); }
  }
  @container (min-width: 38rem) {
    .columns { grid-auto-flow: column; grid-auto-columns: minmax(13rem, 1fr); overflow-x: auto; }
  }
`
