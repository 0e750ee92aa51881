// Styles of the frame that all swarm widgets share, and of the form controls inside it.

import { css } from 'lit'
import { personColorStyles } from '../../shared/person-colors.ts'
import { stepDurationMs } from './message-replay.ts'

export const widgetStyles = css`
  ${personColorStyles}
  .widget {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
  }
  .row { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: center; }
  .row > input:not([type='checkbox'], [type='radio'], [type='number']), .grow { flex: 1 1 6rem; min-inline-size: 0; }
  .small { font-size: var(--small); }
  input:not([type='checkbox'], [type='radio'], [type='range']), select {
    min-block-size: 2.25rem;
    padding-inline: var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  input { accent-color: var(--accent); }
  a { color: var(--accent); }
  .dot { flex: none; display: inline-block; inline-size: 10px; block-size: 10px; border-radius: 50%; background: var(--hue, var(--field)); }
  .top { column-gap: var(--space-3); }
  .status { display: flex; gap: var(--space-2); align-items: center; margin-inline-start: auto; font-size: var(--small); }
  .status.live .dot { background: var(--green); }
  .problem { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--vermillion); }
  .columns { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2) var(--space-3); align-items: start; }
  .summary, .peers, .below { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-2); }
  .caption { min-block-size: 3em; font-size: calc(1.125 * var(--text)); overflow-wrap: anywhere; }
  @container (width > 52rem) {
    .columns { grid-template: 'picture peers' 'summary peers' 'below peers' 1fr / minmax(0, 1fr) 25rem; }
    .picture { grid-area: picture; }
    .summary { grid-area: summary; }
    .peers { grid-area: peers; }
    .below { grid-area: below; }
  }
  /* Next to the graph, the results fit on a laptop screen without scrolling. */
  @container (width > 72rem) {
    .columns.split { grid-template: 'picture summary peers' 'below below peers' 1fr / minmax(0, 1fr) 20rem 25rem; }
    .split .caption { font-size: var(--text); }
  }
  .legend { flex-wrap: nowrap; min-block-size: 2rem; font-size: var(--small); line-height: 1.15; color: var(--quiet); }

  .peer { border: 1px solid var(--line); border-radius: var(--radius-surface); font-size: calc(0.9375 * var(--text)); }
  .peer > .head {
    padding: 0 var(--space-1) 0 var(--space-3);
    border-radius: var(--radius-surface) var(--radius-surface) 0 0;
    background: var(--raised);
    font-size: var(--small);
  }
  .peer.offline { border-style: dashed; border-color: var(--field); }
  .peer .body { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-1); padding: var(--space-2) var(--space-3); overflow-wrap: anywhere; }
  button.plain { min-block-size: 1.75rem; padding-inline: var(--space-2); border-color: transparent; background: none; color: var(--accent); }
  @media (pointer: coarse) { button.plain { min-block-size: 44px; } }
  button.add { border-style: dashed; border-color: var(--field); border-radius: var(--radius-surface); }

  .graph { display: block; inline-size: 100%; overflow: visible; }
  .graph text { font-size: 13px; text-anchor: middle; fill: var(--ink); }
  .graph .quiet { fill: var(--quiet); }
  .graph .you { font-weight: 700; }
  .graph .halo { paint-order: stroke; stroke: var(--ground); stroke-width: 5px; stroke-linejoin: round; }
  .graph marker { fill: var(--accent); }
  .link { stroke: var(--line); stroke-width: 2; }
  .link:not([data-route='direct']) { stroke-dasharray: 6 4; }
  .link.strong { stroke: var(--quiet); stroke-width: 3; }
  .link.cut { stroke: var(--vermillion); stroke-width: 1; stroke-dasharray: 2 8; }
  .message line { stroke: var(--accent); stroke-width: 1.75; opacity: 0.55; }
  .message.current line { stroke-width: 2.5; opacity: 1; }
  .message.duplicate line { stroke: var(--field); stroke-dasharray: 3 4; }
  .message circle { fill: var(--accent); animation: travel ${stepDurationMs * 0.85}ms ease-in-out forwards; }
  .message.duplicate circle { fill: var(--field); }
  @keyframes travel { to { translate: var(--dx) var(--dy); } }
  .member .disc { fill: var(--hue); }
  .member .name { fill: var(--on-hue); font-weight: 700; }
  .member .ring { fill: var(--ground); stroke-width: 2; }
  .member[data-place='you'] .ring { stroke: var(--ink); }
  .member.active .ring { stroke: var(--accent); stroke-width: 4; }
  .member.done .ring { stroke: var(--green); stroke-width: 4; }
  .member.faulty .ring { stroke: var(--vermillion); stroke-width: 4; stroke-dasharray: 5 3; }
  .member.offline .disc { fill: var(--ground); stroke: var(--hue); stroke-width: 2; stroke-dasharray: 4 4; }
  .member.offline .name { fill: var(--quiet); }
`
