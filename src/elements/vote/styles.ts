// Styles of <swarm-vote>.

import { css } from 'lit'
import { connectionNoticeStyles } from '../room/connection-notice.ts'

export const voteStyles = css`
  ${connectionNoticeStyles}
  h2 { font-size: var(--large); line-height: 1.25; overflow-wrap: anywhere; }
  legend { padding: 0; margin-block-end: var(--space-1); font-size: var(--small); font-weight: 600; }
  h3 { font-size: var(--text); }
  form, fieldset, .part { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); justify-items: start; }
  fieldset { margin: 0; padding: 0; border: 0; gap: var(--space-2); inline-size: 100%; }
  .fields { display: grid; gap: var(--space-3); inline-size: 100%; }
  .fields label { display: grid; align-content: start; gap: var(--space-1); font-size: var(--small); font-weight: 600; }
  .fields small { color: var(--quiet); font-weight: 400; }
  .fields input { inline-size: 100%; min-block-size: 44px; padding: 0 var(--space-3); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); font-weight: 400; }
  label.choice {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    inline-size: 100%;
    min-block-size: 44px;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-cell);
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  label.choice:hover { background: var(--raised); }
  label.choice:has(:checked) { border-color: var(--accent); box-shadow: inset 0 0 0 1px var(--accent); }
  label.check { display: flex; gap: var(--space-2); align-items: baseline; }
  :is([type='radio'], [type='checkbox']) { flex: none; inline-size: 1.125rem; block-size: 1.125rem; margin: 0; accent-color: var(--accent); }
  label.check [type='checkbox'] { position: relative; inset-block-start: 0.15em; }
  .row { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  .small { font-size: var(--small); }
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
  .row { column-gap: var(--space-3); }
  details > * + * { margin-block-start: var(--space-2); }
  .ballots li { display: flex; justify-content: space-between; gap: var(--space-3); padding-block: var(--space-1); border-block-end: 1px solid var(--line); overflow-wrap: anywhere; }
  .file, .previous { border-block-start: 1px solid var(--line); padding-block-start: var(--space-2); }
  code { font: var(--text) var(--mono); }
  [role='status']:empty { display: none; }
  @container (min-width: 40rem) {
    .fields { grid-template-columns: 3fr 2fr; }
  }
`
