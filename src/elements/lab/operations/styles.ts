// Styles of <swarm-operations>.

import { css } from 'lit'

export const operationsStyles = css`
  section { display: grid; gap: var(--space-2); min-inline-size: 0; }
  header { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); align-items: baseline; }
  h3 { font-size: var(--text); }
  .verdict { display: grid; grid-template-columns: 1.6rem minmax(0, 1fr); gap: var(--space-1) var(--space-2); padding: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-surface); overflow-wrap: anywhere; }
  .verdict > :not(.sign) { grid-column: 2; justify-self: start; }
  .sign { display: grid; place-items: center; inline-size: 1.5rem; block-size: 1.5rem; border-radius: 50%; border: 2px dashed var(--field); font-weight: 700; line-height: 1; }
  .holds .sign { border: 2px solid var(--blue); background: var(--blue); color: #fff; }
  .violated { border-color: var(--vermillion); border-inline-start-width: 5px; }
  .violated .sign { border: 2px solid var(--vermillion); border-radius: var(--radius-cell); }
  .verdict ol { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-2); font: var(--small) var(--mono); }
  .verdict li { padding: 0 var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-cell); }
  .diagram { display: grid; grid-template-columns: auto minmax(0, 1fr); max-block-size: 26rem; overflow-y: auto; border: 1px solid var(--line); border-radius: var(--radius-surface); }
  .scroll { overflow-x: auto; }
  .diagram svg { display: block; }
  .names { border-inline-end: 1px solid var(--line); }
  .lane { stroke: var(--line); }
  .tick { stroke: var(--line); stroke-dasharray: 1 5; }
  text { fill: var(--ink); font-family: var(--font); font-size: 12px; }
  .time { fill: var(--quiet); font-size: 11px; text-anchor: middle; }
  .client { font-weight: 650; }
  .now { stroke: var(--accent); stroke-width: 2; }
  .hatch { stroke: var(--field); stroke-width: 2; }
  .bar { cursor: pointer; }
  .bar rect { fill: color-mix(in oklab, var(--blue) 18%, var(--ground)); stroke: var(--blue); stroke-width: 1.5; }
  .bar text { font-family: var(--mono); font-size: 11px; text-anchor: middle; pointer-events: none; }
  .bar.refused rect { fill: url(#refused); stroke: var(--field); }
  .bar.unknown rect { fill: var(--ground); stroke: var(--purple); stroke-dasharray: 5 3; }
  .bar.waiting rect { fill: var(--ground); stroke: var(--field); stroke-dasharray: 2 3; }
  .bar.unexplained rect { fill: color-mix(in oklab, var(--vermillion) 22%, var(--ground)); stroke: var(--vermillion); stroke-width: 3; stroke-dasharray: none; }
  .bar.unexplained text { font-weight: 700; }
  .bar:hover rect { stroke-width: 3; }
  .key { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); font-size: var(--small); color: var(--quiet); }
  .key b { color: var(--ink); }
  summary { min-block-size: 2.25rem; align-content: center; cursor: pointer; font-weight: 600; }
  .table { overflow-x: auto; }
  table { border-collapse: collapse; font-size: var(--small); inline-size: 100%; }
  th, td { text-align: start; padding: var(--space-1) var(--space-2) var(--space-1) 0; border-block-end: 1px solid var(--line); vertical-align: baseline; }
  td.number { text-align: end; }
  td button { min-block-size: 1.75rem; padding: 0 var(--space-2); font: var(--small) var(--mono); overflow-wrap: anywhere; text-align: start; }
  tr.unexplained { box-shadow: inset 4px 0 var(--vermillion); }
  tr.unexplained td:first-child { padding-inline-start: var(--space-2); }
`
