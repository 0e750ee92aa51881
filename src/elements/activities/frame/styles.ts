// Styles of the frame that all activities share, and of the controls inside it. Sizes are in em, so `--swarm-scale` enlarges
// the whole frame.

import { css, unsafeCSS } from 'lit'
import { figureHeights, narrowHeights } from '../../reserved-space.ts'
import { personColorStyles } from '../../shared/person-colors.ts'
import { drawingStyles } from './drawing.ts'
import { faultStripStyles } from './fault-strip.ts'
import { textViewStyles } from './text-view.ts'

export const controlStyles = css`
  .row { display: flex; gap: var(--space-2); align-items: center; }
  .row > input:not([type='checkbox'], [type='radio'], [type='number']), .grow { flex: 1; min-inline-size: 0; }
  .stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); align-content: start; }
  .small { font-size: var(--small); }
  .big { font-size: var(--title); font-weight: 700; line-height: 1.15; letter-spacing: -0.02em; }
  .mono { font-family: var(--mono); }
  .result { padding: var(--space-2) 0.85em; border-radius: var(--radius-control); background: var(--good-ground); }
  .result.bad { background: var(--bad-ground); }
  .result.neutral { background: var(--ground); }
  .problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
  :host > .problem { margin-block-end: var(--space-2); }
  .dot { flex: none; display: inline-block; inline-size: 0.7em; block-size: 0.7em; border-radius: 50%; background: var(--hue, var(--field)); }
  .hue-none { --hue: var(--field); --on-hue: var(--ground); }
  a { color: var(--accent); }
  input { accent-color: var(--ink); }
  input:not([type='checkbox'], [type='radio'], [type='range'], [type='file']), select {
    min-inline-size: 0;
    min-block-size: calc(2.25 * var(--text));
    padding-inline: var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-control);
    background: var(--ground);
  }
  input[type='number'] { inline-size: 4.5em; }
  label.check { display: flex; gap: var(--space-2); align-items: center; min-block-size: 2em; }
  label.check input { margin: 0; }
  button { padding-inline: 0.9em; border-color: var(--field); font-weight: 600; line-height: 1.15; }
  button[aria-disabled='true'] { color: var(--quiet); cursor: default; }
  button.plain { min-block-size: 2em; padding: 0; border: 0; background: none !important; font-weight: 400; text-align: start; text-decoration: underline; }
  .segments { display: flex; padding: 3px; border-radius: var(--radius-control); background: color-mix(in oklab, var(--line) 50%, transparent); }
  .segments button { flex: 1; min-block-size: 2em; padding-inline: var(--space-2); border-color: transparent; background: none; font-weight: 400; }
  .segments button[aria-pressed='true'] { background: var(--ground); box-shadow: 0 1px 3px #0003; font-weight: 700; }
`

const heightRules = [
  ...Object.entries(narrowHeights).map(([tag, em]) => `:host(${tag}) .frame { --narrow-height: ${em}em; }`),
  ...Object.entries(figureHeights).map(
    ([tag, [wide, narrow]]) =>
      `:host(${tag}) .figure { --figure-height: ${wide}em; --narrow-figure-height: ${narrow}em; }`,
  ),
]

export const frameStyles = css`
  ${personColorStyles}
  ${drawingStyles}
  ${controlStyles}
  ${faultStripStyles}
  ${textViewStyles}
  :host { box-shadow: none !important; }
  ${unsafeCSS(heightRules.join(''))}
  .frame {
    --control-text: calc(0.875 * var(--text));
    position: relative;
    display: grid;
    grid-template: 'top top' 3em 'overview card' minmax(0, 1fr) 'caption caption' 4.75em / minmax(0, 1fr) clamp(15.5em, 28cqi, 21.25em);
    block-size: 33.75em;
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
    background: var(--ground);
  }
  .frame[hidden] { display: none; }
  swarm-solo-challenge { display: block; min-block-size: 33.75em; }
  .top { grid-area: top; display: flex; gap: var(--space-2); align-items: center; padding-inline: var(--space-3) var(--space-2); border-block-end: 1px solid var(--line); font-size: var(--control-text); white-space: nowrap; }
  .top h2 { margin-inline-end: var(--space-2); overflow: hidden; font-size: var(--text); text-overflow: ellipsis; }
  .setting, .stepper { display: flex; gap: var(--space-1); align-items: center; }
  .top button.quiet-button { min-inline-size: 2.25em; padding-inline: var(--space-2); border-color: transparent; font-weight: 400; }
  .status { display: flex; gap: var(--space-2); align-items: center; margin-inline-start: auto; }
  .status .dot { --hue: var(--field); }
  .status.live .dot { --hue: var(--green); }
  .status.limited .dot { --hue: var(--vermillion); }
  .views { flex: none; }
  .views button { flex: none; min-block-size: 2em; padding-inline: 0.7em; }
  .pause svg { display: block; inline-size: 0.85em; margin: auto; fill: currentColor; }
  .paused .top button.pause { border-color: var(--accent); background: var(--info-ground); }
  .paused > .overview * { animation-play-state: paused !important; }
  .popup {
    position: absolute;
    z-index: 2;
    inset: calc(3 * var(--text)) var(--space-2) auto auto;
    inline-size: min(19em, 100% - var(--space-3));
    max-block-size: calc(100% - 4 * var(--text));
    overflow: auto;
    padding: var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-surface);
    background: var(--ground);
    box-shadow: 0 8px 30px #0003;
    white-space: normal;
  }
  .popup > :is(button, a) { display: flex; align-items: center; inline-size: 100%; min-block-size: 2.5em; padding-inline: var(--space-2); border: 0; border-radius: var(--radius-control); color: inherit; font-weight: 400; text-align: start; text-decoration: none; }
  .popup > a:hover { background: var(--raised); }
  .popup > :is(label, fieldset, div) { margin: 0; padding: var(--space-1) var(--space-2); border: 0; }
  .popup:has(> swarm-invite) { inline-size: max-content; max-inline-size: min(30em, 100% - var(--space-3)); }
  .popup hr { margin: var(--space-1) 0; border: 0; border-block-start: 1px solid var(--line); }
  .popup hr:first-child { display: none; }
  .popup :focus-visible { outline-offset: -2px; }

  .overview, .panel { grid-area: overview; min-inline-size: 0; min-block-size: 0; }
  .overview { position: relative; overflow: hidden; }
  .overview > .notice { display: grid; place-content: center; block-size: 100%; padding: var(--space-3); }
  .panel { z-index: 1; padding: var(--space-2) var(--space-3); overflow: auto; background: var(--ground); font-size: var(--control-text); }
  .panel h3 { flex: 1; font-size: var(--text); }
  .panel > .row > button { border-color: transparent; }
  .has-panel > .overview { visibility: hidden; }
  .network { grid-area: overview / overview / card / card; z-index: 1; min-inline-size: 0; min-block-size: 0; background: var(--ground); }
  .network[hidden] { display: none; }
  .shows-network > .overview { visibility: hidden; }
  .action { --swarm-editor-height: calc(4.375 * var(--text)); flex: none; gap: var(--space-1); padding-block: var(--space-2); border-block: 1px solid var(--line); font-size: var(--control-text); overflow-wrap: anywhere; }
  .action > .wide-only { display: none; }
  .network > swarm-inspector { display: block; block-size: 100%; border: 0; border-radius: 0; }

  .shows-network > .side { display: none; }
  .side { grid-area: card; display: flex; flex-direction: column; gap: var(--space-2); min-block-size: 0; padding: 0.85em 0.85em var(--space-1); background: var(--raised); font-size: var(--control-text); overflow-wrap: anywhere; }
  .card { display: contents; }
  /* The tour's button is the only primary one in a frame. */
  .card button.primary, .card button.primary:hover:not(:disabled) { border-color: var(--ink); background: var(--ground); color: var(--ink); }
  .details { flex: 1; min-block-size: 0; margin: -5px; padding: 5px; overflow: auto; }
  .chips { display: flex; flex-wrap: wrap; gap: var(--space-1); font-size: var(--small); }
  .chips button { min-block-size: 2.1em; min-inline-size: 2.1em; max-inline-size: 8em; padding-inline: 0.6em; overflow: hidden; border-color: var(--hue, var(--line)); border-radius: var(--radius-round); font-weight: 400; white-space: nowrap; text-overflow: ellipsis; }
  .chips button.offline { border-style: dashed; text-decoration: line-through; }
  .chips button[aria-pressed='true'], .chips button[aria-pressed='true']:hover:not(:disabled) { background: var(--hue); color: var(--on-hue); font-weight: 700; }
  .chips select { flex: 1; }
  .presence { justify-content: space-between; font-size: var(--small); white-space: nowrap; }
  .presence > :first-child { flex: none; }
  .presence > :last-child { overflow: hidden; text-overflow: ellipsis; }

  .caption-bar { grid-area: caption; display: flex; gap: var(--space-3); align-items: center; min-block-size: 0; padding-inline: var(--space-3); border-block-start: 1px solid var(--line); }
  .caption { flex: 1; max-block-size: 100%; overflow: auto; line-height: 1.35; overflow-wrap: anywhere; }
  .caption > p { display: inline; }
  .caption > button.plain { min-block-size: 0; }
  .steps { flex: none; display: grid; justify-items: stretch; }
  .alternatives { display: flex; gap: 0 var(--space-3); justify-content: center; font-size: var(--small); }
  .alternatives > button.plain { min-block-size: 24px; color: var(--quiet); }
  .next { max-inline-size: 18em; padding-block: var(--space-1); font-size: var(--control-text); }
  .next::after { content: '\\a0→' / ''; }
  .next[aria-busy='true'], .next[aria-busy='true']:hover:not(:disabled) { border-color: var(--field); color: var(--quiet); background: linear-gradient(90deg, transparent, var(--info-ground), transparent) -100% 0 / 50% 100% no-repeat; animation: working 1.2s linear infinite; }
  .next.instruction, .next.instruction:hover:not(:disabled) { border-color: transparent; background: none; color: var(--ink); font-style: italic; opacity: 1; cursor: default; }
  .next.instruction::after { content: none; }
  @keyframes working { to { background-position: 200% 0; } }

  ::slotted([slot='caption']) { margin: var(--space-2) 0 0 !important; color: var(--quiet); font-size: calc(0.9375 * var(--text)); text-align: center; }
  .figure { --control-text: calc(0.875 * var(--text)); position: relative; }
  .figure > .overview { block-size: var(--swarm-figure-height, var(--figure-height)); }
  /* The page must not move when the caption changes, so there is room for a long one. */
  .figure > .caption { max-inline-size: 44em; min-block-size: calc(2.5 * var(--text)); font-size: calc(0.9375 * var(--text)); line-height: 1.3; max-block-size: none; margin: var(--space-1) auto 0; overflow: visible; text-align: center; text-wrap: balance; }
  .describe { position: absolute; z-index: 1; inset: 0 0 auto auto; font-size: var(--small); }
  .describe:not(:focus-visible, [aria-pressed='true']) { clip-path: inset(50%); }

  @media print {
    .top > :is(button:not(.status), .popup), .steps, .presence { display: none; }
  }
  @container (width < 52em) {
    .caption { font-size: var(--control-text); line-height: 1.3; }
    .next { max-inline-size: 12em; }
    .top > .embed { display: none; }
    .status .words { position: absolute; inline-size: 1px; block-size: 1px; overflow: hidden; clip-path: inset(50%); }
    .status::after { content: attr(data-count) / ''; }
  }
  @container (width >= 52em) {
    .popup > .embed { display: none; }
  }
  /* The overview and the main action come first, and what is left of the card follows the caption. */
  @container (width < 37.5em) {
    .frame {
      grid-template: 'top' 2.875em 'overview' calc(16.25em + var(--strip, 0em)) 'chips' auto 'main' auto 'caption' 8.75em 'details' minmax(0, 1fr) 'presence' auto / minmax(0, 1fr);
      block-size: auto;
      min-block-size: var(--narrow-height);
      max-block-size: 50em;
      reading-flow: grid-rows;
    }
    swarm-solo-challenge { min-block-size: 50em; }
    .top { gap: 0; padding-inline: 0.85em 0; }
    .top h2 { margin-inline-end: 0; font-size: var(--control-text); }
    .top .status { gap: var(--space-1); }
    .top select.views { padding-inline: var(--space-1); }
    .frame.shows-network { grid-template: 'top' 2.875em 'overview' minmax(0, 1fr) 'caption' 8.75em / minmax(0, 1fr); block-size: 50em; }
    .shows-network > .network { grid-area: overview; }
    .side { display: contents; }
    .main, .chips, .details, .presence { margin: 0; padding: var(--space-2) calc(0.75 * var(--text)); background: var(--raised); }
    .main { grid-area: main; padding-block-start: 0.4em; }
    .chips { grid-area: chips; flex-wrap: nowrap; overflow-x: auto; padding-block-end: var(--space-1); }
    .chips button { flex: none; }
    .details { grid-area: details; padding-block: var(--space-1); }
    .presence { grid-area: presence; padding-block: 0; border-radius: 0 0 var(--radius-surface) var(--radius-surface); }
    .figure > .overview { block-size: var(--swarm-figure-height, var(--narrow-figure-height)); }
    .figure > .caption { min-block-size: calc(4.5625 * var(--text)); font-size: var(--control-text); }
    .wide-only { display: none; }
    /* Below the caption, the button would miss a phone's first screen. */
    .caption-bar { gap: var(--space-2); align-items: start; padding: var(--space-2) 0.75em; border: 0; }
    .next { inline-size: 8em; padding-inline: var(--space-1); }
    .panel { grid-area: overview / 1 / caption / 1; contain: size; }
    .has-panel :is(.chips, .main, .caption-bar) { visibility: hidden; }
    /* Smaller text makes iOS zoom in on a focused field. */
    input, select, textarea { font-size: var(--text); }
  }
`
