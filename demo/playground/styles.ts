// Lays out the editor and the lab side by side, or stacked on small screens.

import { css } from 'lit'

/** The styles of `CodeEditor`, for the shadow root that contains it. */
export const editorStyles = css`
  .cm-editor { block-size: 60vh; min-block-size: 16rem; border: 1px solid var(--line); border-radius: var(--radius-surface); overflow: hidden; }
  .cm-editor.cm-focused { outline: 2px solid var(--accent); outline-offset: -1px; }
  .cm-editor .cm-scroller { font: var(--small) / 1.55 var(--mono); }
  .cm-editor .cm-content { caret-color: var(--ink); }
  .cm-editor .cm-gutters { border: 0; background: var(--ground); color: var(--quiet); }
  .cm-editor .cm-activeLine, .cm-editor .cm-activeLineGutter { background: color-mix(in srgb, var(--accent) 10%, transparent); }
  .cm-editor .cm-cursor { border-inline-start-color: var(--ink); }
  .cm-editor .cm-tooltip { border: 1px solid var(--line); border-radius: var(--radius-cell); background: var(--raised); color: var(--ink); }
  .cm-editor .cm-tooltip-autocomplete ul li[aria-selected] { background: var(--accent); color: var(--on-accent); }
  .cm-editor .cm-diagnostic { border-color: var(--vermillion); white-space: pre-wrap; }
  .description { max-inline-size: 34rem; max-block-size: 16rem; overflow: auto; padding: var(--space-2); font: var(--small) / 1.45 var(--mono); white-space: pre-wrap; }
  .code-comment { color: var(--quiet); }
  .code-keyword { color: var(--accent); font-weight: 600; }
  .code-value { color: light-dark(#8a3c00, #f0a36b); }
  .code-type { color: light-dark(#00694a, #5fd0a8); }
`

export const playgroundStyles = css`
  ${editorStyles}
  .bar { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-2); padding-block: var(--space-2); }
  label { display: flex; align-items: center; gap: var(--space-2); min-inline-size: 0; }
  .files { flex-wrap: nowrap; padding-block-start: 0; }
  .files label, .files select { flex: 1; }
  .files select { font: var(--small) var(--mono); text-overflow: ellipsis; }
  .files button { white-space: nowrap; }
  .notice { margin-block-end: var(--space-2); padding: var(--space-2) var(--space-3); border-radius: var(--radius-cell); background: var(--raised); overflow-wrap: anywhere; }
  .notice a { color: inherit; }
  progress { display: block; inline-size: 100%; max-inline-size: 42rem; accent-color: var(--accent); }
  select {
    min-block-size: 2.25rem;
    min-inline-size: 0;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  #project { max-inline-size: 15rem; text-overflow: ellipsis; }
  .run-verdict { min-inline-size: 8.5rem; } /* The buttons after it stay in place. */
  .run-verdict.passed { color: light-dark(#00694a, #5fd0a8); }
  .run-verdict.failed { color: light-dark(#a33b00, #f0a36b); }
  .work { display: grid; gap: var(--space-3) var(--space-4); }
  .work > * { min-inline-size: 0; }
  .keys { margin-block-start: var(--space-1); font-size: var(--small); }
  .status { min-block-size: 2.25rem; align-content: center; }
  .status p { max-inline-size: 42rem; margin-block-end: var(--space-1); }
  .status .quiet { font-size: var(--small); }
  .failure { padding-inline-start: var(--space-3); border-inline-start: 4px solid var(--vermillion); overflow-wrap: anywhere; }
  iframe { display: block; inline-size: 100%; block-size: 0; border: 0; }

  @container (min-width: 60rem) {
    .work { grid-template: 'code status' auto 'code lab' 1fr / minmax(0, 1fr) minmax(0, 1.15fr); }
    .status { grid-area: status; }
    .code { grid-area: code; position: sticky; inset-block-start: var(--space-3); align-self: start; }
    .cm-editor { block-size: calc(100vh - 13rem); }
  }
`
