// Styles of <swarm-vote>.

import { css } from 'lit'

export const voteStyles = css`
  legend { padding: 0; margin-block-end: var(--space-1); font-size: var(--small); font-weight: 600; }
  h3 { font-size: var(--text); }
  form, fieldset, .part { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); justify-items: start; }
  fieldset { margin: 0; padding: 0; border: 0; gap: var(--space-2); inline-size: 100%; }
  .fields { display: grid; gap: var(--space-3); inline-size: 100%; }
  .fields label { display: grid; align-content: start; gap: var(--space-1); font-size: var(--small); font-weight: 600; }
  .fields small { color: var(--quiet); font-weight: 400; }
  .fields input { inline-size: 100%; min-block-size: 44px; padding: 0 var(--space-3); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); font-weight: 400; }
  fieldset[hidden] { display: none; }
  #question { font-size: var(--large); overflow-wrap: anywhere; }
  button.choice { min-inline-size: 5rem; overflow-wrap: anywhere; border-color: transparent; background: var(--accent); color: var(--on-accent); font-weight: 600; }
  button.choice:hover:not(:disabled) { background: color-mix(in oklab, var(--accent), var(--ink) 20%); }
  button.choice[aria-disabled='true']:not(:disabled) { border-color: var(--line); background: var(--ground); color: var(--quiet); cursor: default; }
  button.choice[aria-pressed='true']:not(:disabled) { border: 2px solid var(--accent); color: var(--ink); }
  .settings { justify-content: space-between; }
  .settings select { min-block-size: 1.75rem; max-inline-size: 10rem; }
  .outcome { display: flex; flex-wrap: wrap; align-items: center; column-gap: var(--space-2); min-block-size: 1.5em; }
  .tally { font-weight: 600; }
  .equivocation { color: light-dark(#a12626, #ff9c9c); font-weight: 600; }
  .more { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-1); }
  .part { gap: var(--space-2); }
  .rounds { max-block-size: 20rem; overflow: auto; font-size: var(--small); }
  .rounds table { inline-size: 100%; border-collapse: collapse; }
  .rounds caption { text-align: start; font-weight: 600; }
  .rounds :is(th, td) { padding: var(--space-1) var(--space-2); border-block-end: 1px solid var(--line); text-align: start; }
  .rounds thead th { color: var(--quiet); font-weight: 400; white-space: nowrap; }
  .rounds thead th:first-child { white-space: normal; }
  label.check { display: flex; gap: var(--space-2); align-items: baseline; }
  [type='checkbox'] { flex: none; inline-size: 1.125rem; block-size: 1.125rem; margin: 0; accent-color: var(--accent); }
  label.check [type='checkbox'] { position: relative; inset-block-start: 0.15em; }
  .warning { overflow-wrap: anywhere; border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); }
  .genuine { border-inline-start: 4px solid var(--green); padding-inline-start: var(--space-2); }
  .winner { font-size: var(--large); font-weight: 700; overflow-wrap: anywhere; }
  .counts { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr) auto; gap: var(--space-2) var(--space-3); align-items: center; inline-size: 100%; }
  .counts dt { overflow-wrap: anywhere; }
  .counts dd { display: contents; }
  .bar { display: block; block-size: 1.25rem; border-radius: var(--radius-cell); background: var(--raised); overflow: hidden; }
  .bar svg { display: block; inline-size: 100%; block-size: 100%; fill: var(--blue); }
  summary { min-block-size: 2.25rem; align-content: center; cursor: pointer; }
  details { inline-size: 100%; }
  details > * + * { margin-block-start: var(--space-2); }
  .ballots li { display: flex; justify-content: space-between; gap: var(--space-3); padding-block: var(--space-1); border-block-end: 1px solid var(--line); overflow-wrap: anywhere; }
  .draft, .file, .previous { border-block-start: 1px solid var(--line); padding-block-start: var(--space-2); }
  [role='status']:empty { display: none; }
  @container (min-width: 40rem) {
    .fields { grid-template-columns: 3fr 2fr; }
  }
`
