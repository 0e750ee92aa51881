// Styles of <swarm-inspector>. Sizes are in em, so `--swarm-scale` enlarges all of it.

import { css } from 'lit'

export const inspectorStyles = css`
  :host { block-size: 28em; border: 1px solid var(--line); border-radius: var(--radius-surface); overflow: hidden; background: var(--ground); }
  .inspector { display: grid; grid-template: 'map card' minmax(0, 1fr) 'messages card' 36% / minmax(0, 1fr) clamp(15.5em, 28cqi, 21.25em); block-size: 100%; }
  .inspector.crowded { grid-template-rows: minmax(0, 1fr) 29%; }
  .waiting { display: grid; place-content: center; block-size: 100%; padding: var(--space-3); }
  .hue-none { --hue: var(--field); --on-hue: var(--ground); }
  code { font-family: var(--mono); font-size: 0.95em; }
  h3 { font-size: var(--text); line-height: 1.25; overflow-wrap: anywhere; }
  h3:focus-visible { outline-offset: 0; }
  button { border-color: var(--field); font-weight: 600; line-height: 1.15; }
  button[aria-disabled='true'] { border-color: var(--line); color: var(--quiet); cursor: default; }
  button.plain, button.plain:hover:not(:disabled) { min-block-size: 1.85em; padding: 0; border: 0; background: none; font-weight: 400; text-align: start; text-decoration: underline; }
  button.close { flex: none; min-block-size: 1.85em; min-inline-size: 1.85em; padding: 0; border-color: transparent; background: none; font-weight: 400; }
  input { accent-color: var(--ink); }
  input[type='search'], select { min-inline-size: 0; min-block-size: 2em; padding-inline: var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }

  .map { grid-area: map; position: relative; min-block-size: 0; overflow: hidden; }
  svg { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; user-select: none; -webkit-user-select: none; }
  svg.breakable { cursor: crosshair; }
  svg.drawing { touch-action: none; background: var(--info-ground); }
  svg text { font-size: 12px; text-anchor: middle; fill: var(--ink); }
  svg polyline, svg path { fill: none; stroke-linecap: round; stroke-linejoin: round; }
  .notes, .stroke { pointer-events: none; }
  .halo { paint-order: stroke; stroke: var(--ground); stroke-width: 4px; stroke-linejoin: round; }
  svg .title { text-anchor: start; }
  svg .route { font-size: 11.5px; fill: var(--quiet); }
  svg .route:is(.strong, .faulty) { fill: var(--ink); font-weight: 700; }
  .backing rect { fill: var(--ground); }
  .window rect { fill: var(--ground); stroke: var(--field); }
  .window.own rect { stroke: var(--ink); stroke-width: 1.5; }
  .window path { stroke: var(--line); }
  .relay rect { fill: var(--raised); stroke: var(--field); stroke-width: 1.5; }
  .link, .member { cursor: pointer; }
  .target { stroke: transparent; stroke-width: 14; }
  .wire { stroke: var(--field); stroke-width: 1.5; }
  .link:not([data-route='direct']) .wire { stroke-dasharray: 7 5; stroke-opacity: 1; }
  .faint .wire { stroke-width: 1; stroke-opacity: 0.45; }
  .faint .target { stroke-width: 7; }
  .link:is(.cut, .degraded) .wire { stroke: var(--vermillion); stroke-opacity: 1; }
  .link.degraded .wire { stroke-width: 2.5; }
  .link.cut .wire { stroke-dasharray: 1 5; }
  .link:hover .wire { stroke: var(--accent); stroke-width: 3; }
  .link[aria-pressed='true'] .wire { stroke: var(--accent); stroke-width: 4.5; }
  .link.cut[aria-pressed='true'] .wire { stroke-dasharray: 1 8; }
  .cut-mark { stroke: var(--vermillion); stroke-width: 3; }
  .partition { stroke: var(--vermillion); stroke-width: 3; stroke-dasharray: 10 7; }
  .member { outline: none; }
  .member > rect { fill: var(--hue); stroke: var(--hue); stroke-width: 2; }
  .member > text { fill: var(--on-hue); font-weight: 700; }
  .member.offline > rect { fill: var(--ground); stroke-dasharray: 4 4; }
  .member.offline > text { fill: var(--ink); }
  .ring rect { fill: transparent; stroke-width: 2; }
  .member[aria-pressed='true'] .ring rect { stroke: var(--ink); }
  .member.parted .ring rect { stroke: var(--vermillion); }
  .member:focus-visible .ring rect { stroke: var(--accent); stroke-width: 4; }
  .badge rect { fill: var(--ground); stroke: var(--vermillion); stroke-width: 1.5; }
  svg .badge text { font-size: 11px; font-weight: 700; }
  .packets { position: absolute; inset: 0; pointer-events: none; contain: strict; }
  .packet { position: absolute; top: 0; left: 0; z-index: 1; max-inline-size: 14em; padding: 0.15em 0.65em; overflow: hidden; border-radius: var(--radius-round); background: var(--ink); color: var(--ground); font-size: 0.6875em; font-weight: 600; white-space: nowrap; opacity: 0; }
  .packet:empty { z-index: 0; padding: 0.42em; background: var(--hue); box-shadow: 0 0 0 1.5px var(--ground); }
  .packet.dropped { background: var(--vermillion); color: #11151c; text-decoration: line-through; }

  .messages { grid-area: messages; display: flex; flex-direction: column; min-block-size: 0; border-block-start: 1px solid var(--line); font-size: var(--small); }
  .tools { display: flex; gap: var(--space-3); align-items: center; padding: var(--space-1) var(--space-2) 0; white-space: nowrap; }
  .tools input[type='search'] { flex: 1; max-inline-size: 18em; margin-inline-end: auto; }
  .tools label { display: flex; gap: var(--space-1); align-items: center; }
  .pause { min-block-size: 2em; padding-inline: var(--space-2); border-color: transparent; font-weight: 400; }
  .pause::before { content: '❚❚\\a0' / ''; font-size: 0.8em; }
  .pause.paused { border-color: var(--field); font-weight: 700; }
  .pause.paused::before { content: '▶\\fe0e\\a0' / ''; }
  .rows { flex: 1; min-block-size: 0; overflow: auto; overflow-anchor: none; scroll-padding-block-start: 2em; }
  table { inline-size: 100%; table-layout: fixed; border-spacing: 0; font-variant-numeric: tabular-nums; }
  th, td { block-size: 1.85em; padding: 0 var(--space-2); overflow: hidden; border-block-end: 1px solid var(--line); text-align: start; text-overflow: ellipsis; white-space: nowrap; }
  th { position: sticky; top: 0; background: var(--ground); color: var(--quiet); font-weight: 400; }
  th.time { inline-size: 5.25em; }
  th.ends { inline-size: 9.5em; }
  th.name { inline-size: 11.5em; }
  th.size { inline-size: 5.25em; }
  .size { text-align: end; }
  tbody tr { cursor: pointer; }
  tbody tr:hover { background: var(--raised); }
  tr.dropped { background: var(--bad-ground); }
  tr.dropped button { text-decoration: line-through; }
  tbody tr.selected { background: var(--info-ground); }
  td button, td button:hover:not(:disabled) { display: block; max-inline-size: 100%; min-block-size: 1.75em; padding: 0; overflow: hidden; border: 0; border-radius: 0; background: none; text-align: start; text-overflow: ellipsis; outline-offset: -2px; }
  .empty { padding: var(--space-2); }

  .card { grid-area: card; display: flex; flex-direction: column; gap: var(--space-2); min-block-size: 0; padding: 1em; overflow: auto; background: var(--raised); font-size: var(--small); line-height: 1.4; }
  .card > * { flex: none; }
  .card h4 { font-size: calc(0.875 * var(--text)); }
  .problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
  dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0.25em var(--space-2); overflow-wrap: anywhere; }
  dt { color: var(--quiet); }
  .traffic { margin-inline-end: var(--space-1); white-space: nowrap; }
  .more { display: flex; flex-wrap: wrap; column-gap: var(--space-2); justify-content: space-between; }
  .choices { display: grid; gap: var(--space-1); }
  .choice, .routes li, .injected li, .links button { display: flex; gap: var(--space-2); align-items: center; justify-content: space-between; }
  .choice select { inline-size: 7em; }
  .routes i { inline-size: 1.5em; border-block-start: 2px dashed var(--field); }
  .routes [data-route='direct'] i { border-block-start-style: solid; }
  .routes span { margin-inline-start: auto; }
  .injected { display: grid; gap: var(--space-1); }
  .injected li { padding-inline-start: var(--space-2); border-radius: var(--radius-control); background: var(--bad-ground); overflow-wrap: anywhere; }
  .links button.plain, .links button.plain:hover:not(:disabled) { inline-size: 100%; text-decoration: none; }
  .links button > :first-child { text-decoration: underline; }
  .chips { display: flex; flex-wrap: wrap; gap: var(--space-1); max-block-size: 10em; margin: -5px; padding: 5px; overflow: auto; }
  .chips button { min-block-size: 2.1em; padding-inline: 0.6em; border-color: var(--hue); border-radius: var(--radius-round); font-weight: 400; }
  .chips button[aria-pressed='true'], .chips button[aria-pressed='true']:hover:not(:disabled) { background: var(--hue); color: var(--on-hue); font-weight: 700; }
  .card > .fields { flex: 0 1 auto; min-block-size: 3.7em; max-block-size: 13em; margin-inline: -0.3em; overflow: auto; }
  .fields button { display: flex; gap: var(--space-2); align-items: center; justify-content: space-between; inline-size: 100%; min-block-size: 1.85em; padding-inline: 0.3em; border: 0; border-radius: var(--radius-cell); background: none; font-weight: 400; white-space: nowrap; outline-offset: -3px; }
  .fields button > * { overflow: hidden; text-overflow: ellipsis; }
  .fields button > :first-child { flex: none; max-inline-size: 75%; }
  .fields li:not(:has(.envelope)) + li:has(.envelope) { border-block-start: 1px solid var(--line); }
  .fields button[aria-pressed='true'], .fields button[aria-pressed='true']:hover:not(:disabled), mark { background: color-mix(in oklab, var(--blue) 24%, var(--ground)); color: var(--ink); }
  .card > .bytes { position: relative; flex: 0 1000 auto; min-block-size: 5.6em; overflow: auto; }
  @media not (any-pointer: coarse) { .touch-only { display: none; } }
  .touch-only[aria-pressed='true'] { background: var(--info-ground); }

  .timeline { grid-area: map / map / messages / map; display: flex; flex-direction: column; min-block-size: 0; padding: var(--space-3); overflow: auto; font-size: calc(0.875 * var(--text)); }
  .timeline ol { flex: 1; display: grid; gap: var(--space-2); align-content: space-evenly; }
  .timeline li { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr); gap: 0 var(--space-2); align-items: center; line-height: 1.35; }
  .timeline li b { display: block; }
  .track { display: flex; gap: var(--space-2); align-items: center; white-space: nowrap; font-variant-numeric: tabular-nums; }
  .track i { flex: none; inline-size: max(4px, (var(--to) - var(--from)) * (100% - 5.5em) / 100); block-size: 1.75em; margin-inline-start: calc(var(--from) * (100% - 5.5em) / 100); border-radius: var(--radius-cell); background: var(--hue); }
  .timed > :is(.map, .messages, .panes) { display: none; }

  .panes { grid-area: panes; display: none; border-block: 1px solid var(--line); font-size: var(--small); }
  .panes button { flex: 1; border: 0; border-radius: 0; font-weight: 400; outline-offset: -3px; }
  .panes button[aria-pressed='true'] { box-shadow: inset 0 -3px var(--ink); font-weight: 700; }
  @container (width < 46em) { .summary { display: none; } th.name { inline-size: auto; } }
  @container (width < 37.5em) {
    .inspector, .inspector.crowded { grid-template: 'map' minmax(0, 1fr) 'panes' auto 'card' 42% / minmax(0, 1fr); }
    .panes { display: flex; }
    .messages { grid-area: card; border: 0; }
    .timeline { grid-area: map / map / card / map; }
    .timeline li { grid-template-columns: minmax(0, 1fr); }
    .shows-messages > .card, .shows-details > .messages, .timed > .card { display: none; }
    .tools { gap: var(--space-2); }
    .choices { grid-template-columns: 1fr 1fr; gap: var(--space-3); }
    /* Smaller text makes iOS zoom in on a focused field. */
    input[type='search'], select { font-size: var(--text); }
    .choice select { inline-size: 6em; }
  }
`
