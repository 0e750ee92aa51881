// Styles of what opens below the player of a lab.

import { css } from 'lit'

export const panelsStyles = css`
  /* In a simulation it never wraps, so that the diagram stays in place while a reader changes an option in it. */
  .changed-options { flex: 1 1 0; min-inline-size: 0; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; font-size: var(--small); font-weight: 700; }
  .badge + .changed-options { flex: initial; white-space: normal; }
  .about button { margin-block: calc((1lh - 2.75rem) / 2); color: var(--ink); font-weight: 700; text-decoration: underline; text-underline-offset: 0.25em; }
  .about .main-action { font-size: var(--text); }
  :host([compact]) :is(.node-hint, .next) { display: none; }
  @container (inline-size < 48rem) { .about:has(.main-action):has(.next) .node-hint { display: none; } }
  @container (inline-size < 32rem) {
    .about:has(.next, .main-action) .node-hint { display: none; }
    .about:has(.main-action) button { margin-block: 0; } /* on two lines they would cover each other */
  }
  /* A frame around the whole track would strike through the titles of the moments. */
  .player-track input:focus-visible { outline: none; }
  /* A button is higher than its line, and would take the clicks on the text of one in the line above. */
  @container (inline-size >= 32rem) { .about { row-gap: var(--space-3); } }
  .player-track input:focus-visible::-webkit-slider-thumb { outline: 3px solid var(--accent); outline-offset: 1px; }
  .player-track input:focus-visible::-moz-range-thumb { outline: 3px solid var(--accent); outline-offset: 1px; }
  /* On a wall everything grows, and only diagram, caption and player are left. */
  :host(:fullscreen) { --swarm-scale: 1.25; overflow: auto; padding: 2vh 4vw; background: var(--ground); }
  :host(:fullscreen) .lab { --diagram-height: calc(100svh - 15rem * var(--scale)); align-content: center; min-block-size: 96vh; }
  :host(:fullscreen) :is(header, slot, .settings, .try-it, .side, .node-hint, .below > :not(.menu)) { display: none; }
  :host(:fullscreen) .below { display: contents; }
  :host(:fullscreen) .caption { font-size: var(--text); }
  :host(:fullscreen) .sentences { max-inline-size: none; }
  @media (min-width: 1600px) {
    :host(:fullscreen) { --swarm-scale: 2; }
  }
  :host(:fullscreen) .lab:focus-visible { outline: none; }
  .sections .verdict { min-block-size: 2.75rem; margin-inline-end: auto; }
  @container (inline-size < 46rem) {
    .sections { justify-content: space-between; gap: 0 var(--space-2); font-size: var(--small); }
    .sections .verdict { flex: 1 0 100%; font-size: var(--text); }
  }
  @container (inline-size < 30rem) {
    .sections button { flex: 1 0 40%; text-align: start; }
  }
  .verdict { display: flex; align-items: center; gap: var(--space-2); line-height: 1.2; }
  .verdict::before { content: ''; flex: none; inline-size: 1.25em; block-size: 1.25em; }
  .verdict.holds::before { background: var(--blue); clip-path: polygon(14% 50%, 38% 74%, 86% 20%, 100% 34%, 38% 100%, 0 64%); }
  .verdict.broken::before {
    background: var(--vermillion);
    clip-path: polygon(18% 2%, 50% 34%, 82% 2%, 98% 18%, 66% 50%, 98% 82%, 82% 98%, 50% 66%, 18% 98%, 2% 82%, 34% 50%, 2% 18%);
  }
  .verdict.unknown::before { border: 2px solid var(--field); border-radius: var(--radius-cell); background: var(--hatching); }
  .broken-properties { display: grid; gap: var(--space-2); }
  .broken-properties button { text-align: start; }
  .broken-properties small { display: block; }
  [aria-expanded='true'] { color: var(--ink); font-weight: 700; }
  .opened {
    display: grid;
    grid-auto-flow: dense;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    align-items: start;
    scroll-margin-block: 17rem var(--space-3); /* with the caption and the player above it */
  }
  .try-it .bar { gap: var(--space-1) var(--space-2); }
  .try-it .bar > b { margin-inline-end: var(--space-1); font-size: var(--small); }
  .try-it button { padding-inline: calc(1.25 * var(--space-2)); border-color: var(--field); font-size: calc(0.875 * var(--text)); font-weight: 600; }
  .main-actions { display: contents; }
  .main-actions button:first-child, .main-actions button:first-child:hover { border-color: transparent; background: var(--accent); color: var(--on-accent); }
  .action-outcome { font-size: var(--small); overflow-wrap: anywhere; }
  .try-it swarm-faults { margin-block: var(--space-2); }
  .side > * { flex: none; }
  .side .opened { grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  .property-list { flex: 1 1 0; min-block-size: 12rem; max-block-size: 16rem; overflow-y: auto; padding: var(--space-3); border: 1px solid var(--line); border-radius: var(--radius-surface); outline-offset: -3px; }
  .property-list ::part(summary) { display: none; } /* The verdict below the stage says the same. */
  @container (inline-size >= 68rem) {
    .columns:not(:has(.compared)) .property-list { max-block-size: none; }
    .columns:not(:has(.compared)) .side .opened { scroll-margin-block: 0; }
    .columns:not(:has(.compared)) .side .surface { padding: var(--space-3); }
    .columns:has(.compared) .side .opened { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  }
  .opened:focus-visible { outline: none; }
  .surface { min-inline-size: 0; padding: var(--space-4); border-radius: var(--radius-surface); background: var(--raised); }
  @container (inline-size < 30rem) {
    .surface { padding: var(--space-3) var(--space-2); }
  }
  .surface h3 { margin-block-end: var(--space-2); font-size: var(--text); }
  /* Views that are drawn only in sight have their space from the start, so that nothing shifts. */
  :is(swarm-network, swarm-charts, swarm-operations) { display: block; min-block-size: 16rem; }
  swarm-timeline { display: block; min-block-size: 24rem; }
  .invisible { visibility: hidden; }
  .transport { display: grid; gap: var(--space-2) var(--space-3); align-items: center; }
  .buttons { display: flex; flex-wrap: wrap; gap: var(--space-1); }
  .buttons button { display: grid; place-items: center; inline-size: 2.75rem; min-block-size: 2.75rem; padding: 0; }
  .buttons svg {
    inline-size: 1.25rem;
    block-size: 1.25rem;
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  .place { display: flex; gap: var(--space-2); align-items: center; font-size: var(--small); min-inline-size: 0; }
  .track { flex: 1; display: grid; min-inline-size: 3rem; min-block-size: 2.3rem; align-content: start; }
  .place input { flex: 1; min-inline-size: 3rem; accent-color: var(--accent); block-size: 1.75rem; }
  .place span:last-child { white-space: nowrap; }
  /* Aligned with the track of the range input, whose thumb is 16px wide. */
  .ticks { display: block; inline-size: calc(100% - 16px); margin: calc(-1 * var(--space-1)) 8px 0; block-size: 11px; }
  .ticks .decision { stroke: var(--field); stroke-width: 1.5; }
  .ticks .fault { stroke: var(--purple); stroke-width: 2.5; }
  .ticks .violation { stroke: var(--vermillion); stroke-width: 4; }
  .full { padding: var(--space-2) var(--space-3); border-block-end: 1px solid var(--line); border-inline-start: 4px solid var(--purple); }
  .help label { display: flex; gap: var(--space-2); align-items: center; min-block-size: 2.25rem; }
  .help form { display: flex; justify-content: end; }
  .guess { display: flex; flex-wrap: wrap; gap: var(--space-2) var(--space-3); align-items: center; padding: var(--space-2) var(--space-3); border-block-end: 1px solid var(--line); }
  .guess [role='status'] { font-weight: 600; overflow-wrap: anywhere; }
  .guess .candidates { display: flex; flex-wrap: wrap; gap: var(--space-1); }
  .challenge { display: grid; gap: var(--space-1); padding: var(--space-2) var(--space-3); border-block-end: 1px solid var(--line); border-inline-start: 4px solid var(--accent); }
  .opened summary { min-block-size: 2.75rem; display: flex; align-items: center; cursor: pointer; font-weight: 600; }
  .opened summary::before { content: '▸'; inline-size: 1.2rem; color: var(--quiet); }
  .opened details[open] > summary::before { content: '▾'; }
  .setup { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: var(--space-2); align-items: end; }
  .setup .wide { grid-column: 1 / -1; }
  .setup label, .setup .field { display: grid; gap: var(--space-1); font-size: var(--small); min-inline-size: 0; }
  .setup :invalid { outline: 2px solid var(--vermillion); }
  .setup input:not([type='checkbox']), .setup select {
    min-block-size: 2.25rem;
    inline-size: 100%;
    min-inline-size: 0;
    padding: 0 var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  .check, .setup .check { display: flex; align-items: center; gap: var(--space-2); min-block-size: 2.25rem; }
  .with-button { display: flex; gap: var(--space-1); align-items: end; }
  .with-button > label { flex: 1; }
  .column { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-4); align-content: start; }
  .branches { display: grid; gap: var(--space-1); }
  .branches button { display: block; inline-size: 100%; text-align: start; }
  .branches button[aria-pressed='true'] { border-color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
  .branches ol { margin-inline-start: var(--space-3); }
  .challenges { display: grid; gap: var(--space-2); }
  .challenges li { display: grid; gap: var(--space-1); justify-items: start; }
  .share { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  .share .link { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); align-items: end; }
  .share .link label { display: grid; gap: var(--space-1); font-size: var(--small); }
  .share .link input {
    min-block-size: 2.25rem;
    min-inline-size: 0;
    padding: 0 var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  .share .link p, .share .code, .share [role='status'] { grid-column: 1 / -1; }
  .share .code svg { display: block; inline-size: min(14rem, 100%); border-radius: var(--radius-cell); }
  .share .files { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: center; }
  .share .file { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-1); font-size: var(--small); flex: 1 1 100%; min-inline-size: 0; }
  .share .file input { inline-size: 100%; min-inline-size: 0; min-block-size: 2.25rem; }
  .share .file input::file-selector-button {
    min-block-size: 2.25rem;
    padding: 0 var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-cell);
    background: var(--ground);
    color: var(--ink);
    font: inherit;
  }
  dialog { max-inline-size: min(30rem, 92vw); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: var(--ink); }
  dialog dl { display: grid; grid-template-columns: auto 1fr; gap: var(--space-1) var(--space-3); margin-block: var(--space-3); }
  kbd { font-family: var(--mono); font-weight: 700; }
  @container (min-width: 30rem) {
    .share .link { grid-template-columns: minmax(0, 1fr) auto; }
  }
  @container (min-width: 60rem) {
    .below .opened { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); }
    .steps, .swarm-timeline, .swarm-manual-delivery, .swarm-mining, .swarm-double-spend { grid-column: 1 / -1; }
  }
`
