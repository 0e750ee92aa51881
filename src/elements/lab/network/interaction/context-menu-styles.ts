// Styles of the context menu in <swarm-network>.

import { css } from 'lit'

export const contextMenuStyles = css`
  .menu {
    position: fixed;
    inset: auto;
    margin: 0;
    inline-size: max-content;
    max-inline-size: min(22rem, calc(100vw - 1rem));
    max-block-size: min(30rem, calc(100vh - 1rem));
    overflow: auto;
    padding: var(--space-3);
    border: 1px solid var(--field);
    border-radius: var(--radius-surface);
    background: var(--ground);
    color: var(--ink);
    box-shadow: 0 8px 30px #0003;
    font-size: var(--text);
  }
  .menu .title { font-weight: 700; overflow-wrap: anywhere; margin-inline-end: var(--space-5); }
  .menu .verbs { display: flex; flex-wrap: wrap; gap: var(--space-1); margin-block-start: var(--space-2); }
  .menu .verbs button { min-block-size: 2rem; padding: 0 var(--space-2); font-size: var(--small); }
  .menu .list { display: grid; gap: 0; }
  .menu .list button { min-block-size: 2.25rem; margin-inline: calc(-1 * var(--space-2)); border: 0; background: none; font-size: var(--text); text-align: start; }
  .menu .list button:hover { background: var(--raised); }
  @media (pointer: coarse) {
    .menu :is(.list button, summary) { min-block-size: 2.75rem; }
  }
  .menu .close { position: absolute; inset-block-start: 0.4rem; inset-inline-end: 0.4rem; border: none; min-inline-size: 2rem; min-block-size: 2rem; padding: 0; }
  .menu label { display: flex; gap: var(--space-2); align-items: center; min-block-size: 2rem; }
  .menu label.field { display: grid; gap: var(--space-1); font-size: var(--small); margin-block-start: var(--space-1); }
  .menu input:not([type='checkbox']), .menu select { min-block-size: 2rem; inline-size: 100%; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  .menu fieldset { border: none; margin: 0; padding: 0; display: flex; flex-wrap: wrap; gap: 0 var(--space-3); max-block-size: 12rem; overflow: auto; }
  .menu legend { padding: 0; font-size: var(--small); }
  .menu dl { display: grid; grid-template-columns: auto 1fr; gap: var(--space-1) var(--space-3); margin-block-start: var(--space-2); font-size: var(--small); }
  .menu dd { overflow-wrap: anywhere; }
  .menu summary { min-block-size: 2rem; cursor: pointer; align-content: center; }
  .menu .error { border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); margin-block-start: var(--space-2); }
`
