// These styles load with the lab's panels, after the first paint.

import { css } from 'lit'

export const panelsStyles = css`
  .parameter { display: flex; align-items: center; gap: var(--space-2); max-inline-size: 100%; min-block-size: 2.25rem; }
  .parameter select { min-inline-size: 0; }
  .parameter input { inline-size: 1.125rem; block-size: 1.125rem; margin: 0; accent-color: var(--accent); }
  .stepper { display: flex; align-items: center; border-radius: var(--radius-control); background: var(--ground); box-shadow: 0 0 0 1px var(--line); }
  .stepper button { inline-size: 1.75rem; padding: 0; border: 0; border-radius: var(--radius-control); background: none; }
  .stepper [aria-disabled='true'] { opacity: 0.35; cursor: default; }
  .stepper span { min-inline-size: 1.5ch; font-weight: 600; text-align: center; }
  .reset { min-block-size: 2.25rem; font-size: var(--small); text-decoration: underline; text-underline-offset: 0.25em; }
  /* It does not wrap in a simulation, so that the diagram stays in place while the reader drags a threshold in it. */
  .changed-options { flex: 1 1 0; inline-size: 0; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; font-size: var(--small); font-weight: 700; }
  .badge + .parameters .changed-options { flex: 1 1 auto; inline-size: auto; white-space: normal; }
  .about button { margin-block: calc((1lh - 2.75rem) / 2); color: var(--ink); font-weight: 700; text-decoration: underline; text-underline-offset: 0.25em; }
  .about .main-action { font-size: var(--text); }
  :host([compact]) :is(.node-hint, .next) { display: none; }
  @container (inline-size < 48rem) { .about:has(.main-action):has(.next) .node-hint { display: none; } }
  @container (inline-size < 32rem) {
    .about:has(.next, .main-action) .node-hint { display: none; }
    .about:has(.main-action, .next) button { margin-block: 0; text-align: start; } /* On two lines they would overlap. */
  }
  /* An outline around the whole track would cross the step labels. */
  .player-track input:focus-visible { outline: none; }
  /* These buttons are taller than their line, and would catch clicks meant for the line above. */
  @container (inline-size >= 32rem) { .about { row-gap: var(--space-3); } }
  .player-track input:focus-visible::-webkit-slider-thumb { outline: 3px solid var(--accent); outline-offset: 1px; }
  .player-track input:focus-visible::-moz-range-thumb { outline: 3px solid var(--accent); outline-offset: 1px; }
  /* The presentation layout shows only the diagram, caption and player, at a larger scale. */
  :host(:fullscreen) { --swarm-scale: 1.25; overflow: auto; padding: 2vh 4vw; background: var(--ground); }
  :host(:fullscreen) .lab { --diagram-height: calc(100svh - 15rem * var(--scale)); align-content: center; min-block-size: 96vh; }
  :host(:fullscreen) :is(header, slot, .settings, .try-it, .side, .node-hint, footer) { display: none; }
  :host(:fullscreen) .caption { font-size: var(--text); }
  :host(:fullscreen) .sentences { max-inline-size: none; }
  @media (min-width: 1600px) {
    :host(:fullscreen) { --swarm-scale: 2; }
  }
  :host(:fullscreen) .lab:focus-visible { outline: none; }
  .try-it .bar > b { margin-inline-end: var(--space-1); font-size: var(--small); }
  .try-it button { padding-inline: calc(1.25 * var(--space-2)); }
  .try-it [aria-expanded='true'], .try-it [aria-expanded='true']:hover:not(:disabled) { background: var(--ink); color: var(--ground); }
  .try-it .start-playing { margin-inline-start: auto; border-color: var(--accent); box-shadow: inset 0 0 0 1px var(--accent); }
  /* On a phone, the participants are two screens down, so their main button moves up here. */
  .another-tab { display: none; }
  @container (inline-size < 32rem) {
    .another-tab { display: contents; }
    .lab:has(.another-tab) { --another-tab-display: none; }
    /* A live run's buttons stick to the bottom of the screen, so they must take few rows. */
    .lab:has(swarm-live-cluster) .try-it {
      box-shadow: 0 0 0 var(--space-1) var(--ground);
      & .bar { gap: var(--space-1); }
      & .bar > b { display: none; }
      & button { flex: auto; margin: 0; padding-inline: var(--space-1); font-size: var(--small); }
    }
  }
  .main-actions { display: contents; }
  .action-outcome, .actions-of-others { font-size: var(--small); overflow-wrap: anywhere; }
  footer ul { display: flex; flex-wrap: wrap; gap: 0 var(--space-2); }
  footer li:not(:last-child)::after { content: '·' / ''; margin-inline-start: var(--space-2); }
  cite { font-style: normal; }

  swarm-diagram { scroll-margin-block: var(--space-3); }
  .side > * { flex: none; }
  .panel, .property-list, .challenge { border: 1px solid var(--line); border-radius: var(--radius-surface); }
  .panel { display: flex; flex-direction: column; }
  .panel > .tabs { display: flex; flex-wrap: wrap; padding-inline: var(--space-2); scroll-margin-block-end: 12rem; }
  .tabs button, .close { min-block-size: 2.75rem; padding: 0 var(--space-2); border: 0; border-radius: 0; background: none; color: var(--quiet); font-size: var(--control); font-weight: 600; outline-offset: -3px; }
  :is(.tabs button, .close):hover:not(:disabled) { background: none; color: var(--ink); }
  .tabs [aria-expanded='true'] { color: var(--ink); box-shadow: inset 0 -2px var(--ink); }
  .close { margin-inline-start: auto; }
  .opened { position: relative; padding-inline: var(--space-3); border-block-start: 1px solid var(--line); outline-offset: -3px; }
  .opened > * { padding-block: calc(1.5 * var(--space-2)); }
  .opened > * + * { border-block-start: 1px solid var(--line); }
  .opened h3 { margin-block-end: var(--space-2); font-size: var(--text); }
  .has-code .load-failure { padding: var(--space-2); }
  .load-failure button { margin-block-start: var(--space-2); }
  .opened swarm-faults { font-size: var(--control); }
  .property-list { max-block-size: 20rem; overflow-y: auto; padding: calc(1.5 * var(--space-2)) var(--space-3); outline-offset: -3px; }
  .introduce-bug { margin-block-start: var(--space-2); border-color: var(--accent); border-radius: var(--radius-control); font-size: var(--control); font-weight: 600; }
  .has-code ~ .property-list .introduce-bug { display: none; } /* The Code panel has the full menu. */
  /* Below the stage, the code takes the part of the window that the player leaves. */
  .has-code { --code-height: clamp(20rem, 100svh - 15rem, 48rem); }
  @container (inline-size < 32rem) { .has-code { --code-height: clamp(16rem, 100svh - 17.5rem, 48rem); } }
  .has-code > .tabs { scroll-margin-block-end: var(--code-height); }
  .has-code > .opened { block-size: var(--code-height); }
  .has-code > .opened, .has-code > .opened > div { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr); padding: 0; }
  .has-network { --network-height: clamp(26rem, 100svh - 15rem, 40rem); }
  .has-network > .tabs { scroll-margin-block-end: var(--network-height); }
  .has-network > .opened { padding: 0; }
  .opened > swarm-inspector { display: block; block-size: var(--network-height); padding: 0; border: 0; border-start-start-radius: 0; border-start-end-radius: 0; }
  @container (inline-size >= 68rem) {
    .columns:not(:has(.column-3)) {
      & .panel:has(.opened) { flex: 1 0 20rem; min-block-size: 0; }
      & .opened { flex: 1 1 0; overflow-y: auto; }
      /* The network view needs its height, so the participants scroll out of the column instead. */
      & .panel.has-network:has(.opened), & .has-network > .opened { flex: none; }
      & .property-list { flex: 0 1 auto; min-block-size: 7rem; max-block-size: none; }
      & .panel:has(.opened) ~ .property-list { max-block-size: 26%; }
      /* Beside the stage, the code takes the whole column except for the verdict and any violations. */
      & .has-code > .tabs { scroll-margin-block-end: 12rem; }
      & .has-code ~ .property-list { --unviolated-display: none; flex: none; min-block-size: 0; padding-block: var(--space-1) 0; }
    }
  }
  @container (inline-size < 30rem) { .opened { padding-inline: var(--space-2); } }
  /* These views draw only when they are visible, so their space is reserved. */
  :is(swarm-network, swarm-charts, swarm-operations, swarm-timeline) { display: block; min-block-size: 16rem; }
  /* The stepper takes the width of the buttons above it, so that a growing count does not move the track. */
  .lab:has(.opened) .place { display: flex; align-items: center; gap: 2px; inline-size: 0; min-inline-size: 100%; margin-block-start: var(--space-1); }
  .lab:has(.opened) .controls:not(:has(.back)) { inline-size: 15rem; }
  /* These are separate rules, because Firefox does not reevaluate a :has() that follows :host() when a panel opens. */
  :host(:fullscreen) .lab .place { display: none; }
  :host(:fullscreen) .lab .controls:not(:has(.back)) { inline-size: auto; }
  .place button { flex: none; inline-size: 1.625rem; padding: 0; border-color: var(--field); border-radius: var(--radius-control); font-weight: 600; line-height: 1; }
  .place span { flex: 1; overflow: hidden; color: var(--quiet); font-size: var(--small); text-align: center; text-overflow: ellipsis; white-space: nowrap; }
  /* On a phone, the actions would come between the player and the panel that follows it. */
  @container (inline-size < 32rem) { .lab:has(.tabs [aria-expanded='true']) .player { order: 3; } }
  @media (pointer: fine) { .place button { min-block-size: 1.5rem; } }
  .full { padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--purple); }
  .help label { display: flex; gap: var(--space-2); align-items: center; min-block-size: 2.25rem; }
  .help form { display: flex; justify-content: end; }
  .guess { display: flex; flex-wrap: wrap; gap: var(--space-2) var(--space-3); align-items: center; }
  .guess [role='status'] { font-weight: 600; overflow-wrap: anywhere; }
  .guess .candidates { display: flex; flex-wrap: wrap; gap: var(--space-1); }
  .challenge { display: grid; gap: var(--space-1); padding: var(--space-2) var(--space-3); border-inline-start: 4px solid var(--accent); font-size: var(--control); }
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
  .branches { display: grid; gap: var(--space-1); }
  .branches button { display: block; inline-size: 100%; text-align: start; }
  .branches button[aria-pressed='true'] { border-color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
  .branches ol { margin-inline-start: var(--space-3); }
  .challenges { display: grid; gap: var(--space-2); }
  .challenges li { display: grid; gap: var(--space-1); justify-items: start; }
  dialog { max-inline-size: min(30rem, 92vw); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: var(--ink); }
  dialog::backdrop { background: rgb(0 0 0 / 40%); }
  dialog dl { display: grid; grid-template-columns: auto 1fr; gap: var(--space-1) var(--space-3); margin-block: var(--space-3); }
  kbd { font-family: var(--mono); font-weight: 700; }
`
