// Styles of <swarm-editor>.

import { css } from 'lit'
import { codeMirrorStyles } from './codemirror-styles.ts'
import { previewStyles } from './preview-styles.ts'

export const editorStyles = css`
  ${codeMirrorStyles}
  ${previewStyles}
  .work { display: grid; flex: 1 1 auto; grid-auto-rows: minmax(0, 1fr); block-size: var(--swarm-editor-height, 22rem); min-block-size: 0; }
  .work > * { min-inline-size: 0; min-block-size: 0; }
  .work[data-view='write'] .preview, .work[data-view='read'] .text { display: none; }
  /* The whole width scrolls and takes clicks, but lines stay short enough to read. */
  .work .cm-editor .cm-content, .preview { padding-inline: max(0px, 50% - 23 * var(--text)); }
  .work[data-view='split'] .preview { padding-inline: 0; border-block-start: 1px solid var(--line); }
  .work .cm-editor.cm-focused { outline: 0; }
  .preview { overflow: auto; outline-offset: -3px; }
  .preview > * { padding: var(--space-4) var(--space-3) var(--space-3); }
  .written, .author { border-radius: var(--radius-cell); background: color-mix(in oklab, var(--hue) 16%, transparent); }
  .author { padding-inline: var(--space-1); }
  .views { display: flex; margin: var(--space-1) 0; margin-inline-start: auto; border: 1px solid var(--line); border-radius: var(--radius-control); }
  .views button { min-block-size: 1.75rem; padding-inline: calc(1.5 * var(--space-2)); border: 0; font-size: var(--small); }
  .views button[aria-pressed='true'], .views button[aria-pressed='true']:hover { background: var(--ink); color: var(--ground); font-weight: 600; }
  .below { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--space-2); padding-inline: var(--space-3); font-size: var(--small); }
  .below label { display: flex; align-items: center; gap: var(--space-1); min-block-size: 1.75rem; }
  .below input { accent-color: var(--accent); }
  .keys { margin-inline-start: auto; padding-block: var(--space-1); }
  .work:not(:focus-within) + .below .keys { visibility: hidden; }
  @media (pointer: coarse) {
    .keys { display: none; }
    .views button, .below label { min-block-size: 44px; }
  }
  @container (width < 30rem) {
    .keys { display: none; }
  }
  @container (width < 46rem) {
    .views [data-view='split'][aria-pressed='false'] { display: none; }
  }
  @container (width >= 46rem) {
    .work:not([data-view='split']) :is(.cm-editor .cm-scroller, .preview) { font-size: calc(1.125 * var(--text)); }
    .work[data-view='split'] { grid-template-columns: 1fr 1fr; }
    .work[data-view='split'] .preview { border-block-start: 0; border-inline-start: 1px solid var(--line); }
  }
`
