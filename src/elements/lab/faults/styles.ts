// Styles of <swarm-faults>.

import { css } from 'lit'

export const faultStyles = css`
  section { display: grid; gap: var(--space-2); }
  h3, summary { font-size: var(--text); font-weight: 700; }
  label + .verbs { margin-block-start: var(--space-2); }
  summary { min-block-size: 2.25rem; display: flex; align-items: center; cursor: pointer; }
  summary::before { content: '▸'; inline-size: 1.2rem; color: var(--quiet); }
  details[open] > summary::before { content: '▾'; }
  details + details { border-block-start: 1px solid var(--line); }
  form, .verbs { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: end; }
  form { margin-block-end: var(--space-3); }
  .link .verbs { flex-basis: 100%; }
  label { display: grid; gap: var(--space-1); flex: 1 1 8rem; min-inline-size: 0; font-size: var(--small); }
  input, select {
    min-block-size: 2.25rem;
    min-inline-size: 0;
    inline-size: 100%;
    padding: 0 var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  fieldset { display: flex; flex: 1 0 100%; flex-wrap: wrap; gap: 0 var(--space-3); padding: 0; border: 0; font-size: var(--small); }
  .check, fieldset label { display: flex; flex: none; align-items: center; min-block-size: 2.25rem; }
  input[type='checkbox'] { inline-size: auto; min-block-size: 0; }
  .next { display: grid; gap: var(--space-1); max-block-size: 20rem; overflow-y: auto; }
  .next li {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    justify-content: space-between;
    align-items: center;
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-cell);
  }
  .next button { min-block-size: 1.75rem; padding: 0 var(--space-2); font-size: var(--small); }
  .what { overflow-wrap: anywhere; font-size: var(--small); }
  .what small { margin-inline-start: var(--space-2); }
  .outcomes { display: grid; gap: var(--space-2); }
  .outcomes p { display: grid; border-inline-start: 4px solid var(--green); padding-inline-start: var(--space-2); overflow-wrap: anywhere; }
  .outcomes p:first-of-type > span { font-weight: 700; }
  .outcomes p:last-of-type { margin-block-end: var(--space-2); }
  .outcomes small { font-size: var(--small); }
  .outcomes .refused { border-color: var(--vermillion); }
  .outcomes .unknown { border-color: var(--field); }
  .outcomes .waiting { border-inline-start: 4px dotted var(--field); }
  .error:not(:empty) { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); }
`
