// The styles of the DHT activity that the frame does not provide.

import { css } from 'lit'
import { stepDurationMs } from '../../../services/activities/replay.ts'

const overviewStyles = css`
  .branches, .key-path { fill: none; stroke-linecap: round; stroke-linejoin: round; }
  .branches { stroke: color-mix(in oklab, var(--line), var(--field)); stroke-width: 1.5; }
  .key-path { stroke: var(--ink); stroke-width: 3.5; }
  .root { fill: var(--ink); }
  .sum { stroke: var(--ink); }
  .drawing .note { font-size: 11px; }
  .drawing .away { fill: var(--quiet); text-decoration: line-through; }
  .replica { animation: appear 0.3s; }
  .replica rect { fill: var(--good-ground); stroke: var(--green); stroke-width: 1.5; }
  .replica text { font-size: 12px; }
  .replica.idle rect { fill: var(--ground); stroke: var(--field); stroke-dasharray: 3 3; }
  .replica.idle text { fill: var(--quiet); }
  .contact { fill: var(--ground); stroke: var(--hue); stroke-width: 2; }
  .sample { fill: var(--field); }
  .drawing text.acquaintance { font-size: 12px; }
  .drawing text.acquaintance:not(.quiet) { fill: var(--hue); font-weight: 700; }
  .drawing .step.muted text { fill: var(--quiet); }
  .arc { color: var(--hue); fill: currentColor; }
  .arc.muted { color: var(--field); }
  .arc .line { fill: none; stroke: currentColor; stroke-width: 2.5; }
  .arc.muted .line { stroke-width: 1.5; stroke-dasharray: 5 4; }
  .hop circle { fill: var(--hue); stroke: var(--ground); stroke-width: 1.5; }
  .hop text { fill: var(--on-hue); font-size: 12px; font-weight: 700; }
  .message { opacity: 0; animation: follow-arc ${stepDurationMs * 0.9}ms ease-in-out; }
  .message.round-trip { animation: follow-arc ${stepDurationMs * 0.48}ms ease-in-out 2 alternate; }
  @keyframes follow-arc { from { opacity: 1; offset-distance: 0%; } to { opacity: 1; offset-distance: 100%; } }
  @keyframes appear { from { opacity: 0; } }
`

const cardStyles = css`
  :is(.main, .action) form { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); }
  :is(.main, .action) form .row > input[name] { inline-size: 0; }
  :is(.main, .action) form .row > input[name='value'][name] { flex-grow: 1.5; }
  .result > * { display: block; line-height: 1.35; text-wrap: pretty; }
  .visit { line-height: 1.35; }
  table { inline-size: 100%; border-collapse: collapse; }
  caption { font-weight: 700; text-align: start; }
  th, td { padding: var(--space-1) var(--space-2) var(--space-1) 0; border-block-end: 1px solid var(--line); text-align: start; vertical-align: baseline; }
  th { color: var(--quiet); font-weight: 400; }
  .panel code { font-family: var(--mono); overflow-wrap: anywhere; }
  @container (width < 37.5em) {
    :is(.main, .action) form { grid-template-columns: minmax(0, 1fr) auto; }
  }
`

export const dhtStyles = [overviewStyles, cardStyles]
