// Styles of <swarm-vote>.

import { css } from 'lit'
import { stepDurationMs } from '../../../services/activities/replay.ts'

const overviewStyles = css`
  /* The overview subtracts the heights of these rows from the drawing's. */
  .pbft { display: flex; flex-direction: column; block-size: 100%; --arrow-width: 1.6; }
  .pbft.dense { --arrow-width: 1; }
  .pbft > .drawing { flex: 1; min-block-size: 0; }
  .pbft > :not(.drawing) { flex: none; }
  .asked { block-size: calc(1.5 * var(--text)); overflow: hidden; font-weight: 700; text-align: center; text-overflow: ellipsis; white-space: nowrap; }
  .legend { display: flex; gap: var(--space-2); align-items: center; justify-content: center; block-size: calc(2.25 * var(--text)); padding-inline: var(--space-2); font-size: var(--small); white-space: nowrap; }
  .legend b { overflow: hidden; text-overflow: ellipsis; }
  .legend i { flex: none; inline-size: 1.6em; margin-inline-start: var(--space-1); border-block-start: 3px solid var(--accent); }
  .legend i.faulty { border-block-start: 3px dashed var(--vermillion); }
  .legend .key { margin-inline-start: var(--space-3); }
  .narrow .legend .key { display: none; }
  .bystanders { display: flex; gap: var(--space-3); justify-content: center; block-size: calc(1.375 * var(--text)); overflow: hidden; color: var(--quiet); font-size: var(--small); white-space: nowrap; }
  .verdict { display: grid; place-content: center; block-size: calc(3.25 * var(--text)); margin: calc(0.375 * var(--text)) var(--text) calc(0.625 * var(--text)); padding-inline: var(--space-1); overflow: hidden; border: 2px solid transparent; border-radius: var(--radius-control); background: var(--raised); line-height: 1.25; text-align: center; }
  .verdict span { font-size: var(--small); }
  .verdict.playing { background: var(--info-ground); }
  .verdict.holds { border-color: var(--green); background: var(--good-ground); }
  .verdict.stalled { border: 2px dashed var(--vermillion); background: var(--bad-ground); }
  .verdict.violated { background: light-dark(#a83500, #ffb088); color: var(--ground); }
  .narrow .verdict { margin-inline: calc(0.375 * var(--text)); }
  .small-picture .legend { block-size: calc(1.375 * var(--text)); }
  .small-picture .verdict { block-size: calc(2.5 * var(--text)); margin-block: calc(0.25 * var(--text)); font-size: calc(0.875 * var(--text)); line-height: 1.15; }
  .small-picture .verdict span { font-size: calc(0.75 * var(--text)); }

  .pbft .column { fill: transparent; }
  .pbft .column.odd { fill: var(--raised); }
  .pbft .column.playing { fill: var(--info-ground); }
  .pbft .drawing .phase { font-size: 14px; font-weight: 700; }
  .pbft .drawing :is(.phase.tight, .note, .member .halo) { font-size: 11px; }
  .pbft .drawing .role { font-size: 12px; font-weight: 700; }
  .pbft .drawing .role.former { fill: var(--quiet); font-weight: 400; }
  .pbft.narrow .drawing :is(.name, text.outcome) { font-size: 12px; }
  .pbft rect.outcome.open { fill: var(--ground); stroke: var(--line); }
  .pbft rect.outcome.wrong { fill: var(--ground); stroke: var(--vermillion); stroke-width: 2; }
  .pbft .drawing text.outcome { fill: var(--ink); }
  .pbft .drawing text.outcome:is(.good, .wrong) { font-weight: 700; }
  .count { color: var(--accent); }
  .count.faulty { color: var(--vermillion); }
  .count.empty { color: var(--line); }
  .count rect { fill: var(--ground); stroke: currentColor; stroke-width: 1.5; }
  .count:not(.complete) rect { stroke-dasharray: 3 2; }
  .count.complete rect { fill: color-mix(in oklab, currentColor 22%, var(--ground)); }
  .pbft .drawing .count text { font-size: 12px; font-weight: 700; }
  .pbft.narrow .drawing .count text { font-size: 11px; letter-spacing: -0.04em; }
  .pbft .drawing .count.empty text { fill: var(--quiet); font-weight: 400; }
  /* A count changes when the dots reach it. */
  .count.arriving { animation: arrive ${stepDurationMs * 0.8}ms step-end; }
  @keyframes arrive { from { opacity: 0; } }
  .miss { stroke: var(--ink); stroke-linecap: round; }
  .miss line { stroke-width: 1.5; stroke-dasharray: 1 4; }
  .miss path { stroke-width: 2.5; }
  .arrow.view-change { color: var(--quiet); }
  .arrow circle { r: 4px; }
  .arrow path:not(.shaft) { transform-box: fill-box; transform-origin: center; scale: 0.85; }
  .dense .arrow path:not(.shaft) { scale: 0.6; }
`

export const voteStyles = css`
  ${overviewStyles}
  #question { max-block-size: 5.2em; overflow: auto; font-size: var(--large); font-weight: 700; line-height: 1.3; letter-spacing: -0.01em; }
  #question.long { font-size: var(--text); }
  .choices { display: flex; flex-wrap: wrap; gap: var(--space-2); max-block-size: 10.5em; margin: -5px; padding: 5px; overflow: auto; }
  button.choice { position: relative; flex: 1 1 40%; min-inline-size: fit-content; min-block-size: 2.75em; padding-inline: 1.4em; }
  button.choice[aria-pressed='true']::after { content: '✓' / ''; position: absolute; margin-inline-start: 0.25em; }
  .ballot-status:empty { display: none; }
  .result { line-height: 1.35; }
  .preset { white-space: nowrap; }

  .field { display: grid; gap: var(--space-1); font-weight: 600; }
  .field input { font-weight: 400; }
  .draft fieldset { display: flex; flex-wrap: wrap; column-gap: var(--space-3); margin: 0; padding: 0; border: 0; }
  .draft legend { padding: 0; font-weight: 600; }
  .rounds { border-collapse: collapse; font-size: var(--small); }
  .rounds :is(th, td) { padding: 0 var(--space-2); border-block-end: 1px solid var(--line); text-align: start; }
  .rounds thead th { color: var(--quiet); font-weight: 400; }
  .rounds thead th:not(:first-child) { white-space: nowrap; }
  .equivocation { color: light-dark(#a12626, #ff9c9c); }
  .panel h4, .panel .result, .winner, .counts dt, .ballots li { overflow-wrap: anywhere; }
  .winner { font-size: var(--large); font-weight: 700; }
  .counts { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr) auto; gap: var(--space-2) var(--space-3); align-items: center; }
  .counts dd { display: contents; }
  .bar { display: block; block-size: 1.25em; overflow: hidden; border-radius: var(--radius-cell); background: var(--raised); }
  .bar svg { display: block; inline-size: 100%; block-size: 100%; fill: var(--blue); }
  summary { min-block-size: 2.25em; align-content: center; cursor: pointer; }
  .ballots li { display: flex; justify-content: space-between; gap: var(--space-3); padding-block: var(--space-1); border-block-end: 1px solid var(--line); }
  .previous { border-block-start: 1px solid var(--line); }

  @container (width < 37.5em) {
    #question { max-block-size: 2.6em; font-size: var(--text); }
    .choices { max-block-size: 7em; }
  }
`
