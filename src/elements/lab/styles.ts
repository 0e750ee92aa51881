// These styles lay out <swarm-lab>. The stage holds the diagram, caption, player and actions. The side column stands next
// to it if there is room, and below it otherwise.

import { css } from 'lit'

/** The header and the stage fit on one screen. */
export const labStyles = css`
  :host { max-inline-size: 100%; scroll-margin-block-start: var(--space-6); font: 400 var(--text) / 1.5 var(--font); }
  .lab {
    --diagram-height: var(--projected-height, clamp(17rem, 100svh - 31rem, 36rem));
    --control: calc(0.875 * var(--text));
    --radius-control: calc(2 * var(--radius-cell));
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }
  .loading { min-block-size: 36rem; }
  :host(:is([compact], [slide])) .loading { min-block-size: 26rem; }
  .loading > :last-child { display: none; }
  .lab:focus-visible { outline: 3px solid var(--accent); outline-offset: var(--space-2); }
  a { color: inherit; text-underline-offset: 0.2em; }
  a:hover { color: var(--ink); }
  .bar { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1) var(--space-2); }
  .title { flex: 1 1 16rem; }
  .breadcrumb, footer { min-block-size: 1lh; color: var(--quiet); font-size: var(--small); }
  h2 { font-size: var(--title); line-height: 1.15; letter-spacing: -0.02em; overflow-wrap: anywhere; }
  .description { flex-basis: 100%; min-block-size: 1lh; margin-block-end: var(--space-1); padding-inline-end: calc(100% - 64rem); color: var(--quiet); }
  header > button, .controls > button, .try-it button { padding: 0 calc(1.5 * var(--space-2)); border-color: var(--field); border-radius: var(--radius-control); font-size: var(--control); font-weight: 600; }
  header > button[hidden] { display: none; }
  .run-on { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--space-2); font-size: var(--small); color: var(--quiet); }
  .run-on > div { display: flex; padding: 3px; border-radius: var(--radius-surface); background: var(--raised); }
  .run-on button { padding: 0 calc(1.5 * var(--space-2)); border-color: transparent; border-radius: var(--radius-control); background: none; font-weight: 600; }
  .run-on button[aria-pressed='true'], .run-on button[aria-pressed='true']:hover { background: var(--ink); color: var(--ground); }

  .columns, .stage, .side { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  .stage { --inset: var(--space-3); row-gap: var(--space-2); padding-inline: var(--inset); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); }
  .settings, .try-it { margin-inline: calc(-1 * var(--inset)); padding: var(--space-1) var(--space-3); background: var(--raised); }
  .settings { min-block-size: 2.75rem; column-gap: var(--space-3); border-radius: var(--radius-surface) var(--radius-surface) 0 0; font-size: var(--control); }
  .settings select { field-sizing: content; max-inline-size: 100%; min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-control); background: var(--ground); cursor: pointer; }
  .settings option { background: var(--ground); color: var(--ink); }
  /* A long scenario title is shortened before the parameters wrap. The "Run on" switch already names the simulator. */
  .scenario { flex: 999 1 8rem; min-inline-size: 0; text-overflow: ellipsis; }
  .settings .scenario { max-inline-size: max-content; }
  .lab:has(.run-on):has(.parameters.declared) .badge.simulated { position: absolute; clip-path: inset(50%); }
  .parameters { flex: 1 1 auto; justify-content: end; column-gap: var(--space-3); min-inline-size: 0; }
  .try-it { order: 2; display: grid; grid-template-columns: minmax(0, 1fr); align-content: center; min-block-size: 3.25rem; border-radius: 0 0 var(--radius-surface) var(--radius-surface); }
  /* See diagram-height.ts. Chromium does not measure a stretched grid item with a minimum height again when its content grows. */
  swarm-diagram { align-self: start; }
  .stage swarm-diagram { scale: var(--diagram-scale); margin-block: calc(var(--diagram-trim, 0px) / -2); }
  .stage[hidden] { display: none; }
  .stage.waiting { place-content: center; min-block-size: 20rem; text-align: center; }
  .stage:where(:has(.badge:is(.tabs, .laptops))) { border-color: var(--green); box-shadow: 0 0 0 1px var(--green); }
  .side:not(:has(*)) { display: none; }
  @container (inline-size >= 68rem) {
    :host(:not([compact], :fullscreen)) .lab:where(:not(.fitted)) .columns:not(:has(.compared)) {
      grid-template-columns: minmax(0, 1fr) 25rem;
      /* The stage fills the screen, so a diagram can grow without moving the player. */
      min-block-size: calc(clamp(30rem, 100svh - 11.75rem, 48rem) - var(--diagram-trim, 0px));
      /* Code and timelines need width. The diagram's parts stay side by side, or they would push the player out of view. */
      &:has(swarm-code, swarm-timeline, swarm-inspector) { --network-column: 17.5rem; grid-template-columns: minmax(0, 1fr) 45%; }
      &:has(swarm-code, swarm-timeline, swarm-inspector) .caption { font-size: calc(0.9375 * var(--text)); }
      &:has(swarm-code, swarm-timeline, swarm-inspector) .about:has(.next, .main-action) .node-hint { display: none; } /* It would wrap. */
      & .stage:not(.waiting) { grid-template-rows: auto 1fr; }
      /* Parts of a diagram load lazily, so its space is reserved. */
      & swarm-diagram { align-self: center; align-content: center; min-block-size: var(--diagram-height); }
      /* The side column takes its height from the stage, so that nothing in it can push the diagram out of view. */
      & .side { display: flex; flex-direction: column; contain: size; overflow-y: auto; }
    }
  }
  .quiet-button { min-block-size: 2.75rem; padding: 0; border: 0; background: none; color: var(--quiet); }
  .quiet-button:hover:not(:disabled) { background: none; color: var(--ink); text-decoration: underline; text-underline-offset: 0.25em; }
  .badge { font-size: var(--small); font-weight: 700; }
  .badge:is(.tabs, .laptops)::before { content: ''; display: inline-block; inline-size: 0.75em; block-size: 0.75em; margin-inline-end: var(--space-2); border-radius: 50%; background: var(--green); }
  .error { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-3); overflow-wrap: anywhere; }

  .caption { font-size: calc(1.125 * var(--text)); line-height: 1.4; text-wrap: pretty; }
  .about { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--space-3); color: var(--quiet); font-size: var(--small); }
  .about time { font-variant-numeric: tabular-nums; }
  .sentences { display: grid; max-inline-size: var(--projected-width, 46em); min-block-size: 2lh; }
  .sentences > p { grid-area: 1 / 1; overflow-wrap: anywhere; }
  .reserved { visibility: hidden; }
  .sentences small { display: block; color: var(--quiet); font-size: var(--small); }
  .caption.past .sentences { color: var(--quiet); }
  ::slotted([slot='caption']) { margin: 0; color: var(--quiet); text-align: center; }

  .player { display: flex; flex-wrap: wrap; align-items: start; gap: 0 var(--space-2); --rail: calc(24 * var(--px)); }
  .controls { display: flex; flex-wrap: wrap; gap: 0 var(--space-2); }
  .controls > button { flex: auto; min-block-size: calc(2.5rem * var(--scale)); }
  .controls [aria-disabled='true'] { opacity: 0.45; cursor: default; }
  .controls > .play { flex: none; display: grid; place-items: center; }
  .place { display: none; } /* It appears with a side panel. See panels/styles.ts. */
  .play svg { inline-size: 1.15em; fill: currentColor; }
  .player-track { --thumb: calc(20 * var(--px)); position: relative; flex: 1 1 18rem; min-inline-size: 0; margin-inline: var(--space-4) calc(var(--thumb) / 2); }
  .player-track input {
    appearance: none;
    position: absolute;
    inset: 0 calc(var(--thumb) / -2) auto;
    z-index: 1;
    inline-size: calc(100% + var(--thumb));
    block-size: var(--rail);
    margin: 0;
    background: none;
    cursor: pointer;
  }
  .player-track::before {
    content: '';
    position: absolute;
    inset: calc(var(--rail) / 2 - 1.5 * var(--px)) 0 auto;
    block-size: calc(3 * var(--px));
    background: linear-gradient(to right, var(--ink) var(--progress), var(--line) 0);
  }
  .player-track input::-webkit-slider-thumb { appearance: none; inline-size: var(--thumb); block-size: var(--thumb); border-radius: 50%; background: var(--ink); }
  .player-track input::-moz-range-thumb { inline-size: var(--thumb); block-size: var(--thumb); border: 0; border-radius: 50%; background: var(--ink); }
  /* The setup is at the very start of the track, so it gets half a column. See track-scale.ts. */
  .player-track ol { display: grid; grid-template-columns: minmax(0, 1fr); grid-auto-flow: column; grid-auto-columns: minmax(0, 2fr); }
  .player-track li { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); justify-items: center; padding-block-start: var(--rail); }
  .player-track li.start { inline-size: 0; }
  .player-track li::before {
    content: '';
    position: absolute;
    inset: calc(var(--rail) / 2 - 6 * var(--px)) auto auto calc(50% - 6 * var(--px));
    inline-size: calc(12 * var(--px));
    block-size: calc(12 * var(--px));
    border: calc(2 * var(--px)) solid var(--field);
    border-radius: 50%;
    background: var(--ground);
  }
  .player-track :is(.past, .now)::before { border-color: var(--ink); background: var(--ink); }
  .player-track li button, .player-track li button:hover:not(:disabled) {
    display: grid;
    place-content: start center;
    min-block-size: 2lh;
    min-inline-size: 0;
    inline-size: 100%;
    padding: 0 2px;
    border: 0;
    background: none;
    font-size: var(--small);
    line-height: 1.2;
  }
  .player-track li.start > button:not(:disabled) { inline-size: max-content; max-inline-size: 5.5em; }
  .player-track li:not(.now) button:not(:hover) { color: var(--quiet); }
  .player-track li span { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow-y: clip; }
  .player-track .violation::before { border-color: var(--vermillion); border-radius: 0; rotate: 45deg; }
  .player-track .violation:is(.past, .now)::before { background: var(--vermillion); }
  .player-track ol:has(.authored, :nth-child(8)) span { overflow: hidden; text-overflow: ellipsis; }
  .player-track li.authored::before { border-color: var(--accent); }
  .player-track .now span { font-weight: 700; }
  .player-track .missed span { text-decoration: line-through; }
  @media (height < 49rem) { .caption { font-size: var(--text); } .description { font-size: var(--control); } }
  @media (pointer: coarse) { .player { --rail: calc(44 * var(--px)); } }

  :host([compact]) :is(header, slot:not([name]), .settings, .try-it, footer) { display: none; }
  :host(:is([compact], :fullscreen)) .stage { row-gap: var(--space-3); padding: 0; border: 0; background: none; box-shadow: none; }
  :host([compact]) .caption { font-size: var(--text); }
  /* On a slide, the lab has the frame of an activity. The diagram is scaled down to fit; see diagram-height.ts. */
  :host([slide]) { border-radius: var(--radius-surface); background: var(--ground); box-shadow: none !important; }
  :host([slide]:not(:fullscreen)) .lab { --diagram-height: 17rem; block-size: 33.75em; grid-auto-rows: max-content; padding: var(--space-2) var(--space-3); overflow: hidden auto; border: 1px solid var(--line); border-radius: inherit; }
  :host([slide]:not(:fullscreen)) .lab.fitted {
    display: block;
    padding: 0;
    & :is(header, .side, footer, .node-hint) { display: none; }
    & .columns { min-block-size: 100%; }
    & .stage:not(:has(.compared)) { grid-template-rows: auto 1fr; }
    & .stage { row-gap: var(--space-1); padding-inline: var(--space-3); overflow: clip; border: 0; }
    & swarm-diagram { align-self: center; }
    & h2, & .caption { font-size: var(--text); }
    & .sentences { max-inline-size: none; }
    & .player { margin-block-start: var(--space-1); }
    &:is(.playing, :has(.opened)) {
      & .side { display: flex; flex-direction: column; padding: var(--space-2); }
      @container (inline-size >= 48rem) {
        & .columns { grid-template-columns: minmax(0, 1fr) 22rem; gap: 0; }
        & .side { contain: size; overflow-y: auto; border-inline-start: 1px solid var(--line); }
        & :is(.parameters, .start-playing) { display: none; }
        & .caption { font-size: var(--control); }
      }
    }
  }
  :host([slide][compact]:not(:fullscreen)) .lab.fitted .stage { grid-template-rows: 1fr; padding-block: var(--space-2); }
  :host([slide]:not(:fullscreen)) .lab:not(.fitted) .columns { min-block-size: 0 !important; }
  .fit { margin-inline-start: auto; border-color: var(--field); font-weight: 600; }
  @media print {
    :is(header > button, .run-on, .fit, .controls, .about button, .node-hint, .try-it, .side, .loading > :first-child) { display: none !important; }
    .loading { min-block-size: 0 !important; }
    .loading > :last-child { display: inline; }
  }
  /* A narrower header would wrap. The share dialog has the same button. */
  @container (inline-size < 68rem) { #section-captions { display: none; } }
  @container (inline-size < 52rem) { .title { flex-basis: 11rem; } }
  @container (inline-size < 32rem) {
    .lab { --diagram-height: clamp(16rem, 50svh - 8rem, 24rem); }
    :host([slide]:not(:fullscreen)) .lab { block-size: 50em; }
    .title { flex-basis: 10rem; }
    h2 { font-size: var(--large); }
    .run-on { flex-basis: 100%; }
    .run-on, .description { order: 1; }
    .run-on > span { position: absolute; clip-path: inset(50%); }
    .run-on button, header > button { padding: 0 var(--space-2); font-size: var(--small); }
    .stage { --inset: 0px; border: 0; background: none; box-shadow: none; } /* The diagram needs the whole width. */
    .settings, .try-it { padding-inline: var(--space-2); border-radius: var(--radius-surface); }
    .parameters { justify-content: start; }
    /* These appear after a change, and must not push a stepper away from under the reader's finger. */
    .parameters :is(.changed-options, .reset) { order: 1; }
    .parameters.declared { flex-basis: 100%; min-block-size: 2.25rem; }
    .caption { font-size: var(--text); }
    .controls:has(.back) { flex-basis: 100%; }
    .player-track { flex-basis: 12rem; margin-block-start: var(--space-1); }
    .player-track ol:has(:nth-child(5)) li:not(.now) > button { block-size: 0; opacity: 0; overflow: clip; }
    .player-track ol:has(:nth-child(5)) .now > button { white-space: nowrap; }
    .player-track ol:has(:nth-child(5)) .now span { display: block; inline-size: max-content; max-inline-size: 40cqi; overflow: hidden; text-overflow: ellipsis; }
    .player-track ol:has(:nth-child(5)) .now:nth-child(2) span { max-inline-size: 30cqi; }
    .player-track ol:has(:nth-child(5)) .now.start > button { place-content: start; }
    .player-track ol:has(:nth-child(5)) .now:last-child > button { place-content: start end; }
    /* The stage is taller than a phone's screen, so the next action sticks to the bottom: Next, or a live run's buttons. */
    @media screen and (height >= 30rem) {
      :host(:not([compact], [slide], :fullscreen)) .lab:not(:has(.opened)) {
        & .player:has(.back) { display: contents; }
        & .controls:has(.back) { margin-block: calc(-1 * var(--space-1)); padding-block: var(--space-1); background: var(--ground); }
        & .controls:has(.back), &:has(swarm-live-cluster):not(:has(.back)) .try-it { position: sticky; inset-block-end: 0; z-index: 2; }
        & .stage :is(.caption *, .player-track *, swarm-diagram) { scroll-margin-block-end: 9rem; }
        /* Any more, and scrolling to the caption would move Next away from under the reader's finger. */
        & .stage > .caption { scroll-margin-block-end: 3.25rem; }
      }
    }
  }
`
