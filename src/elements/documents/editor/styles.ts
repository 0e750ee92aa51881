// Styles of <swarm-editor>.

import { css } from 'lit'
import { codeMirrorStyles } from './codemirror-styles.ts'

export const editorStyles = css`
  ${codeMirrorStyles}
  .work { display: grid; min-inline-size: 0; }
  .text, .preview { min-inline-size: 0; block-size: var(--swarm-editor-height, 22rem); }
  .preview {
    overflow: auto;
    padding: var(--space-3) var(--space-4);
    border-block-start: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .preview-page > * { content-visibility: auto; contain-intrinsic-block-size: auto 1.6rem; }
  .preview-page > *, .preview-page blockquote > * { margin-block: 0; }
  .preview-page > * + *, .preview-page blockquote > * + * { margin-block-start: var(--space-3); }
  .preview-page :is(h2, h3, h4, h5, h6) { line-height: 1.25; }
  .preview-page .h1 { font-size: var(--title); letter-spacing: -0.02em; }
  .preview-page .h2 { font-size: var(--large); }
  .preview-page .h3 { font-size: var(--text); }
  .preview-page :is(.h4, .h5, .h6) { font-size: var(--text); }
  .preview-page ul { padding-inline-start: var(--space-4); list-style: disc; }
  .preview-page ol { padding-inline-start: var(--space-4); list-style: decimal; }
  .preview-page a { color: var(--accent); }
  .preview-page .diagram::before { content: '▧ '; }
  .preview-page blockquote { margin-inline: 0; padding-inline-start: var(--space-3); border-inline-start: 3px solid var(--line); color: var(--quiet); }
  .preview-page code { font: 0.92em var(--mono); }
  .preview-page pre { overflow: auto; padding: var(--space-3); border-radius: var(--radius-cell); background: var(--raised); line-height: 1.45; }
  .preview-page table { border-collapse: collapse; }
  .preview-page :is(th, td) { padding: var(--space-1) var(--space-2); border: 1px solid var(--line); text-align: start; }
  .preview-page hr { border: 0; border-block-start: 1px solid var(--line); }
  .keys { padding: var(--space-1) var(--space-3); border-block-start: 1px solid var(--line); font-size: var(--small); }
  .older pre { margin: 0; font: inherit; white-space: pre-wrap; }
  .older pre::before { display: inline-block; inline-size: 1.2rem; content: ''; font-family: var(--mono); }
  .older .then::before { content: '+'; }
  .older .since::before { content: '−'; }
  .older ins { text-decoration: underline; text-decoration-color: var(--green); text-decoration-thickness: 2px; }
  .older del { color: var(--quiet); text-decoration-color: var(--vermillion); text-decoration-thickness: 2px; }
  @container (min-width: 46rem) {
    .work:has(.preview) { grid-template-columns: 1fr 1fr; }
    .preview { border-block-start: 0; border-inline-start: 1px solid var(--line); }
  }
`
