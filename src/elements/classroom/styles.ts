// These styles lay out <swarm-classroom> for a projector, with the class next to the lab, and for phones.

import { css } from 'lit'
import { connectionNoticeStyles } from '../room/connection-notice.ts'

export const classroomStyles = css`
  ${connectionNoticeStyles}
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h2 { font-size: var(--display); line-height: 1.1; letter-spacing: -0.03em; }
  h3 { font-size: var(--text); }
  .small { font-size: var(--small); }
  .lead { font-size: var(--large); line-height: 1.4; max-inline-size: 34em; text-wrap: pretty; }
  .error { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-3); overflow-wrap: anywhere; }
  .news { border-inline-start: 4px solid var(--ink); padding-inline-start: var(--space-3); font-weight: 600; }
  .bar, .row { display: flex; flex-wrap: wrap; align-items: end; gap: var(--space-2) var(--space-3); }
  .bar, .news.row, .error.row, .next-run.row { align-items: center; }
  .bar label { flex: 1 1 9rem; max-inline-size: 16rem; }
  .bar > details { max-inline-size: 26rem; }
  .bar:has(> details[open]) { align-items: baseline; }
  .bar > :last-child { margin-inline-start: auto; }
  label { display: grid; gap: var(--space-1); font-size: var(--small); font-weight: 600; min-inline-size: 0; }
  .check { display: flex; align-items: baseline; gap: var(--space-2); font-size: inherit; font-weight: 400; }
  input:not([type='checkbox']), select {
    inline-size: 100%;
    min-inline-size: 0;
    min-block-size: 2.75rem;
    padding: 0 var(--space-3);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
    font-size: var(--text);
    font-weight: 400;
  }
  .row > .check { padding-block: var(--space-2); }
  .check input { flex: none; inline-size: 1.125rem; block-size: 1.125rem; accent-color: var(--accent); }
  button { min-block-size: 2.75rem; }
  form, .start { display: grid; justify-items: start; gap: var(--space-2); }
  form.row { display: flex; }
  form > label:not(.nodes) { inline-size: 100%; max-inline-size: 26rem; }
  .restart { flex-basis: 100%; }
  .nodes input { inline-size: 6rem; }
  summary { min-block-size: 2.75rem; align-content: center; cursor: pointer; }
  details > * + * { margin-block-start: var(--space-2); }
  .code { font-family: var(--mono); text-transform: uppercase; }
  .ways { display: grid; gap: var(--space-4); align-items: end; }

  .lobby { grid-template-columns: minmax(0, 1fr); align-items: center; gap: var(--space-4); padding: var(--space-4); border-radius: var(--radius-surface); background: var(--raised); }
  .lobby svg { display: block; inline-size: min(100%, 80svh - 8rem, 34rem); min-inline-size: min(100%, 12rem); border-radius: var(--radius-cell); }
  .lobby p { overflow-wrap: anywhere; }
  .lobby .no-relay { margin-block: var(--space-3) var(--space-1); font-weight: 600; }
  .lobby .invitation { max-inline-size: none; }
  .address { font-size: clamp(var(--large), 2.4cqi, var(--display)); font-weight: 700; line-height: 1.3; margin-block-end: var(--space-3); }
  .class-code { font: 700 clamp(2rem, 9cqi, 6rem) / 1.2 var(--mono); letter-spacing: 0.02em; white-space: nowrap; }

  .lesson, .controls, .shown, .class, .followed { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: var(--space-3); }
  .lesson { grid-template-areas: 'controls' 'shown' 'class'; gap: var(--space-4) var(--space-5); }
  .controls { grid-area: controls; }
  .shown { grid-area: shown; }
  .class { grid-area: class; gap: var(--space-4); }
  swarm-lab.joining { visibility: hidden; }
  swarm-lab[keys='off'] { pointer-events: none; }
  swarm-lab[compact]::part(action) { display: none; }
  .projected .shown { grid-area: auto; }
  .projected swarm-lab { --projected-width: none; --projected-height: max(14rem, 100svh - (18rem + var(--extra-rows, 0) * 2.75rem) * var(--scale)); }
  .projected .shown:has(.play-status) { --extra-rows: 1; }
  .projected .shown:has(.group-name) { --extra-rows: 2; }
  .projected .shown:has(.group-name):has(.play-status) { --extra-rows: 3; }
  .projected .shown { gap: var(--space-2); }
  .projected .ballot > button { justify-self: start; }
  .tools, .play-status { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--space-1) var(--space-4); }
  .tools .row { align-items: baseline; gap: var(--space-1) var(--space-2); }
  .tools, :host([data-projecting]) header button { font-size: calc(var(--small) / var(--scale)); color: var(--quiet); }
  .tools [aria-pressed='true'] { border-color: var(--accent); color: var(--ink); font-weight: 600; }
  :host([data-projecting]) { padding-block-start: var(--space-2); }
  .past-poll { overflow-wrap: anywhere; }
  @media (width >= 80rem) and (height >= 44rem) { :host([data-projecting]) { --swarm-scale: 1.15; } }
  @media (width >= 100rem) and (height >= 56rem) { :host([data-projecting]) { --swarm-scale: 1.6; } }
  .connection-check .problem { font-weight: 600; }
  .rename { display: flex; flex-wrap: wrap; align-items: end; flex-basis: 100%; }
  .rename > label { flex: 1 1 8rem; }
  .details > strong { flex-basis: 100%; overflow-wrap: anywhere; }
  .waiting { display: grid; gap: var(--space-2); }
  .waiting .row { align-items: center; }
  .waiting span { flex: 1; font-weight: 600; overflow-wrap: anywhere; }
  .seat-map { position: relative; margin: calc(-1 * var(--space-3)); padding: var(--space-3); touch-action: none; user-select: none; }
  .seat-map ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 8.5rem), 1fr)); gap: var(--space-3); }
  .seat { display: grid; align-content: start; inline-size: 100%; block-size: 100%; min-block-size: 4rem; padding: var(--space-2); border-width: 2px; text-align: start; line-height: 1.3; overflow-wrap: anywhere; }
  .seat .small { color: var(--quiet); }
  .seat .name { font-weight: 600; }
  .seat .nodes { font-weight: 700; }
  .progress { font-size: var(--small); }
  .progress.asked { font-weight: 700; color: var(--accent); }
  .progress.wrong { font-weight: 700; }
  .progress.wrong::before { content: '✗ ' / ''; color: var(--vermillion); }
  .seat[aria-pressed='true'] { border-color: var(--ink); }
  .seat.left { border-style: dashed; color: var(--quiet); }
  .seat.reconnecting { border-style: dashed; }
  .seat.asleep { background: var(--hatching); }
  .seat[data-side='A'] { border-inline-start: 6px solid var(--ink); }
  .seat[data-side='B'] { border-inline-end: 6px double var(--ink); }
  .line { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; pointer-events: none; }
  .line line { stroke: var(--ink); stroke-width: 3; stroke-dasharray: 8 6; }
  .details { display: flex; flex-wrap: wrap; align-items: end; gap: var(--space-2) var(--space-3); padding: var(--space-3); border-radius: var(--radius-surface); background: var(--raised); }

  .run-summary { --diagram-height: clamp(18rem, 100svh - 26rem, 32rem); }
  .run-summary h2 { font-size: var(--large); letter-spacing: normal; }
  .run-summary table { border-collapse: collapse; inline-size: 100%; max-inline-size: 40rem; font-size: var(--small); }
  .run-summary :is(th, td) { padding: var(--space-1) var(--space-2); border-block-end: 1px solid var(--line); text-align: start; }
  .run-summary .who { overflow-wrap: anywhere; }
  .run-summary thead { color: var(--quiet); }
  .run-summary .own { background: var(--raised); }
  .run-summary :is(.paused, .down) { font-weight: 700; }
  .verdicts li { display: grid; grid-template-columns: 1.5rem minmax(0, 1fr); padding-block: var(--space-1); }

  .groups > .row { align-items: center; }
  .group-grid { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr)); gap: var(--space-3); }
  .group { display: flex; flex-direction: column; gap: var(--space-1); padding: var(--space-3); border: 2px solid var(--line); border-radius: var(--radius-surface); font-size: var(--small); overflow-wrap: anywhere; }
  .group[data-projected] { border-color: var(--ink); }
  .group h4 { margin: 0; font-size: var(--text); }
  .group > ul > li { display: flex; justify-content: space-between; gap: var(--space-3); }
  .group .name { flex: 1 1 0; }
  .group .name + span { display: grid; max-inline-size: 65%; text-align: end; }
  .group > .row { margin-block-start: auto; }
  .group [aria-pressed='true'] { border-color: var(--accent); box-shadow: inset 0 0 0 1px var(--accent); }
  .group [aria-disabled='true'] { opacity: 0.5; cursor: default; }
  .group-name { overflow-wrap: anywhere; }
  .group-name strong { font-size: var(--large); margin-inline-end: var(--space-2); }

  .ballot { padding: var(--space-3); border: 2px solid var(--ink); border-radius: var(--radius-surface); }
  .ballot h3, .question { font-size: var(--large); font-weight: 600; line-height: 1.3; overflow-wrap: anywhere; }
  .options { font-size: var(--large); list-style: disc inside; overflow-wrap: anywhere; }
  .choices { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr)); gap: var(--space-2); }
  .choices button { min-block-size: 3rem; padding-block: var(--space-2); text-align: start; overflow-wrap: anywhere; }
  .choices [aria-pressed='true'] { border-color: var(--accent); box-shadow: inset 0 0 0 1px var(--accent); font-weight: 600; }
  .counts { display: grid; grid-template-columns: fit-content(45%) minmax(0, 1fr) auto; gap: var(--space-2) var(--space-3); align-items: center; }
  .counts dt { overflow-wrap: anywhere; }
  .counts dd { display: contents; }
  .happened { display: block; font-size: var(--small); }
  .counts .bar { display: block; block-size: 1.25rem; border-radius: var(--radius-cell); background: var(--raised); overflow: hidden; }
  .counts .bar svg { display: block; inline-size: 100%; block-size: 100%; fill: var(--blue); }
  [role='status']:empty { display: none; }

  @container (min-width: 40rem) {
    .ways { grid-template-columns: auto auto; justify-content: start; gap: var(--space-6); }
    .lobby { grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); }
  }
  @container (min-width: 64rem) {
    /* The lab starts at the top, so that its caption and player fit on a 720p projector. */
    .lesson { grid-template: 'shown controls' auto 'shown class' 1fr / minmax(0, 5fr) minmax(0, 3fr); }
    /* The buttons of an open question stay in view, however many seats there are. */
    .poll:has(.question) { order: -1; }
    .lesson:not(:has(swarm-lab)) { grid-template-areas: 'controls class' 'shown class'; }
    /* On the projector, the class code stands next to the lab instead of pushing it off the screen. */
    section:has(> .lobby + .projected swarm-lab) { grid-template-columns: minmax(0, 1fr) minmax(0, 3fr); align-items: start; }
    section:has(> .lobby + .projected swarm-lab) > :not(.lobby, .projected) { grid-column: 1 / -1; }
    .lobby:has(+ .projected swarm-lab) { grid-template-columns: minmax(0, 1fr); gap: var(--space-2); padding: var(--space-3); }
    .lobby:has(+ .projected swarm-lab) :is(.lead, .address) { font-size: var(--text); }
    .lobby:has(+ .projected swarm-lab) .class-code { font-size: 3.4cqi; }
    .followed:has(.ballot + :is(swarm-lab:not([beside]), .run-summary), .ballot + .shown swarm-lab:not([beside])) { grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); align-items: start; gap: var(--space-5); }
    .followed:has(> swarm-own-node + .run-summary) { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); align-items: start; gap: var(--space-3) var(--space-5); }
    .followed:has(> swarm-own-node + .run-summary) > .ballot { grid-column: 1 / -1; }
  }
  /* Compared runs stand side by side only in a lab that is at least 60rem wide. */
  @container (64rem <= width < 100rem) {
    .lesson:has(swarm-lab[beside]) { grid-template: 'controls' 'shown' 'class' / minmax(0, 1fr); }
  }
`
