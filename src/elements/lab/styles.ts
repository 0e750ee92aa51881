// These styles lay out <swarm-lab>. The stage holds the diagram, caption, player and actions. The side column stands next
// to it if there is room, and below it otherwise.

import { css } from 'lit'

/** The header and the stage fit on one screen. */
export const labStyles = css`
  :host { max-inline-size: 100%; background: var(--ground); font: 400 var(--text) / 1.5 var(--font); }
  .lab {
    --diagram-height: clamp(18rem, 100svh - 30rem, 40rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }
  .lab:focus-visible { outline: 3px solid var(--accent); outline-offset: var(--space-2); }
  .bar { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1) var(--space-4); }
  header.bar { column-gap: var(--space-2); }
  header > button, .placeholder { padding: 0 var(--space-3); border: 1px solid var(--field); font-weight: 600; }
  .placeholder { visibility: hidden; }
  .description { flex-basis: 100%; min-block-size: 1lh; color: var(--quiet); }
  .run-on { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--space-2); font-size: var(--small); color: var(--quiet); }
  .run-on > div { display: flex; padding: 3px; border-radius: var(--radius-surface); background: var(--raised); }
  .run-on button { padding: 0 calc(1.5 * var(--space-2)); border-color: transparent; border-radius: var(--radius-surface); background: none; font-weight: 600; }
  .run-on button[aria-pressed='true'], .run-on button[aria-pressed='true']:hover { background: var(--ink); color: var(--ground); }
  .columns, .stage, .side { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  .stage { --inset: var(--space-3); align-content: space-between; padding-inline: var(--inset); border: 1px solid var(--line); border-radius: var(--radius-surface); }
  .settings, .try-it { margin-inline: calc(-1 * var(--inset)); padding: var(--space-1) var(--space-3); background: var(--raised); }
  .settings { min-block-size: 2.75rem; column-gap: var(--space-3); border-radius: var(--radius-surface) var(--radius-surface) 0 0; }
  .try-it { order: 2; display: grid; grid-template-columns: minmax(0, 1fr); align-content: center; min-block-size: 3.25rem; border-radius: 0 0 var(--radius-surface) var(--radius-surface); }
  .stage[hidden] { display: none; }
  .stage.waiting { place-content: center; min-block-size: 20rem; text-align: center; }
  .stage:where(:has(.badge:is(.tabs, .laptops))) { border-color: var(--green); box-shadow: 0 0 0 1px var(--green); }
  .side:not(:has(*)) { display: none; }
  @container (inline-size >= 68rem) {
    :host(:not([compact], :fullscreen)) .columns:not(:has(.compared)) { grid-template-columns: minmax(0, 1fr) 24rem; }
    /* The side column scrolls by itself, so that nothing in it can push the diagram out of view. */
    :host(:not([compact], :fullscreen)) .columns:not(:has(.compared)) .side { display: flex; flex-direction: column; contain: size; min-block-size: 30rem; overflow-y: auto; }
  }
  h2 { flex: 1 1 16rem; font-size: var(--title); line-height: 1.25; letter-spacing: -0.02em; overflow-wrap: anywhere; }
  .quiet-button {
    min-block-size: 2.75rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--quiet);
    cursor: pointer;
  }
  .quiet-button:hover:not(:disabled, [aria-disabled='true']) { background: none; color: var(--ink); text-decoration: underline; text-underline-offset: 0.25em; }
  .scenario { field-sizing: content; max-inline-size: 100%; min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-cell); background: var(--ground); cursor: pointer; }
  .scenario option { background: var(--ground); color: var(--ink); }
  .badge { font-size: var(--small); font-weight: 700; }
  .badge:is(.tabs, .laptops)::before { content: ''; display: inline-block; inline-size: 0.75em; block-size: 0.75em; margin-inline-end: var(--space-2); border-radius: 50%; background: var(--green); }
  .error { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-3); overflow-wrap: anywhere; }
  .caption { font-size: var(--large); line-height: 1.4; text-wrap: pretty; }
  .about { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--space-3); color: var(--quiet); font-size: var(--small); }
  .about time { font-variant-numeric: tabular-nums; }
  .sentences { display: grid; max-inline-size: 40em; min-block-size: 2lh; }
  .sentences > p { grid-area: 1 / 1; }
  .reserved { visibility: hidden; }
  .sentences small { display: block; color: var(--quiet); font-size: var(--small); }
  .caption.past .sentences { color: var(--quiet); }

  .player { display: flex; align-items: start; gap: var(--space-3); --button: calc(2.75rem * var(--scale)); }
  .play {
    flex: none;
    display: grid;
    place-items: center;
    inline-size: var(--button);
    block-size: var(--button);
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: var(--ink);
    color: var(--ground);
  }
  .play:hover:not(:disabled) { background: var(--quiet); }
  .play svg { inline-size: 45%; fill: currentColor; }
  .player-track {
    --thumb: calc(20 * var(--px));
    position: relative;
    flex: 1;
    min-inline-size: 0;
    margin-inline-end: calc(var(--thumb) / 2); /* at the end half of the thumb is beyond the track */
  }
  .player-track input {
    appearance: none;
    position: absolute;
    inset: 0 calc(var(--thumb) / -2) auto;
    z-index: 1;
    inline-size: calc(100% + var(--thumb));
    block-size: var(--button);
    margin: 0;
    background: none;
    cursor: pointer;
  }
  .player-track::before {
    content: '';
    position: absolute;
    inset: calc(var(--button) / 2 - 1.5 * var(--px)) 0 auto;
    block-size: calc(3 * var(--px));
    background: linear-gradient(to right, var(--ink) var(--progress), var(--line) 0);
  }
  .player-track input::-webkit-slider-thumb {
    appearance: none;
    inline-size: var(--thumb);
    block-size: var(--thumb);
    border: calc(3 * var(--px)) solid var(--ink);
    border-radius: 50%;
    background: radial-gradient(var(--ink) 48%, var(--ground) 54%);
  }
  .player-track input::-moz-range-thumb {
    box-sizing: border-box;
    inline-size: var(--thumb);
    block-size: var(--thumb);
    border: calc(3 * var(--px)) solid var(--ink);
    border-radius: 50%;
    background: radial-gradient(var(--ink) 48%, var(--ground) 54%);
  }
  .player-track ol { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); min-block-size: var(--button); }
  .player-track li { display: grid; justify-items: center; align-content: start; padding-block-start: calc(var(--button) / 2 + 14 * var(--px)); position: relative; }
  .player-track li::before {
    content: '';
    position: absolute;
    inset-block-start: calc(var(--button) / 2 - 7 * var(--px));
    inline-size: calc(14 * var(--px));
    block-size: calc(14 * var(--px));
    border: calc(3 * var(--px)) solid var(--field);
    border-radius: 50%;
    background: var(--ground);
  }
  .player-track :is(.past, .now)::before { border-color: var(--ink); background: var(--ink); }
  .player-track li button {
    min-block-size: max(2.75rem, 3lh); /* a title may need two lines only while it is bold */
    min-inline-size: 0;
    inline-size: 100%;
    padding: 0 var(--space-1);
    border: 0;
    background: none;
    color: var(--quiet);
    font-size: var(--small);
    line-height: 1.2;
    display: grid;
    justify-items: center;
    align-content: start;
  }
  .player-track li span { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }
  .player-track .violation::before { border-color: var(--vermillion); border-radius: 0; rotate: 45deg; }
  .player-track .violation:is(.past, .now)::before { background: var(--vermillion); }
  .player-track .now button { color: var(--ink); font-weight: 700; }
  .player-track time { display: block; min-block-size: 1lh; color: var(--quiet); font-weight: 400; font-variant-numeric: tabular-nums; }
  .below { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-4); min-block-size: 2.75rem; }
  :host([compact]) :is(header, slot, .settings, .try-it, .below) { display: none; }
  :host(:is([compact], :fullscreen)) .stage { padding: 0; border: 0; box-shadow: none; }
  :host([compact]) .caption { font-size: var(--text); }
  @container (inline-size < 32rem) {
    .lab { --diagram-height: clamp(16rem, 50svh - 8rem, 24rem); }
    h2 { flex-basis: 100%; font-size: var(--large); }
    .run-on { flex: 1; }
    .run-on > span { position: absolute; clip-path: inset(50%); }
    .run-on button { padding: 0 var(--space-2); }
    header > button, .placeholder { padding: 0 var(--space-2); font-size: var(--small); }
    .stage { --inset: 0px; border: 0; box-shadow: none; } /* The diagram needs the whole width. */
    .caption { font-size: var(--text); }
    .player-track ol:has(:nth-child(5)) li:not(.now) > button { block-size: 0; opacity: 0; overflow: clip; }
    .player-track ol:has(:nth-child(5)) .now > button { justify-content: center; white-space: nowrap; }
    .player-track ol:has(:nth-child(5)) .now span { display: block; max-inline-size: 55cqi; text-overflow: ellipsis; }
    .player-track ol:has(:nth-child(5)) .now:nth-last-child(-n + 2) > button { place-content: start end; justify-items: end; }
  }
`
