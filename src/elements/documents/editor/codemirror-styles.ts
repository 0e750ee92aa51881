// Styles for a CodeMirror editor, its Markdown highlighting and other peers' cursors.

import { css } from 'lit'

export const codeMirrorStyles = css`
  .cm-editor { block-size: 100%; }
  .cm-editor.cm-focused { outline: 2px solid var(--accent); outline-offset: -2px; }
  .cm-editor .cm-scroller { overflow: hidden auto; font: var(--text) / 1.6 var(--font); }
  .cm-editor .cm-content { padding: var(--space-4) 0 var(--space-3); caret-color: var(--ink); }
  .cm-editor .cm-line { padding: 0 var(--space-3); }
  .cm-editor .cm-placeholder { color: var(--quiet); }
  .md-1 { font-size: 1.5em; font-weight: 700; line-height: 1.3; }
  .md-2 { font-size: 1.25em; font-weight: 700; line-height: 1.35; }
  .md-3, .md-strong { font-weight: 700; }
  .md-emphasis { font-style: italic; }
  .md-struck { text-decoration: line-through; }
  .md-code { font-family: var(--mono); font-size: 0.92em; }
  .md-quote, .md-mark { color: var(--quiet); font-weight: 400; }
  .md-link { color: var(--accent); }
  .md-task { padding: 0.25em 0.5em 0.25em 0.25em; margin-inline-start: -0.25em; cursor: pointer; }
  .md-task input[type='checkbox'] { inline-size: 1em; block-size: 1em; min-block-size: 0; margin: 0; vertical-align: -0.125em; accent-color: var(--accent); cursor: inherit; }
  .code-point { border: 1px solid var(--field); border-radius: var(--radius-cell); padding-inline: var(--space-1); font: 0.75em var(--mono); }
  .peer-selection { background: color-mix(in srgb, var(--hue) 24%, transparent); }
  .peer-caret {
    border-inline-start: 2px solid var(--hue);
    margin-inline: -1px;
    pointer-events: none;
    forced-color-adjust: none;
  }
  .peer-name {
    position: absolute;
    inset-block-end: 100%;
    inset-inline-start: -2px;
    z-index: 2;
    display: grid;
    inline-size: max-content;
    padding: 0 var(--space-1);
    border-radius: var(--radius-cell) var(--radius-cell) var(--radius-cell) 0;
    background: var(--hue);
    color: var(--on-hue);
    font: 600 var(--small) / 1.35 var(--font);
    white-space: nowrap;
    unicode-bidi: isolate;
    user-select: none;
  }
  .flipped > .peer-name { inset-inline: auto 0; border-radius: var(--radius-cell) var(--radius-cell) 0 var(--radius-cell); }
  .peer-name span { grid-area: 1 / 1; max-inline-size: 12rem; overflow: hidden; text-overflow: ellipsis; }
  .peer-name span + span { visibility: hidden; max-inline-size: 0; }
  @media (prefers-reduced-motion: no-preference) {
    .peer-name span { animation: letters 0.3s 3s forwards; }
    .peer-name span + span { animation-name: whole; }
  }
  @keyframes letters { to { max-inline-size: 0; visibility: hidden; } }
  @keyframes whole { to { max-inline-size: 2rem; visibility: visible; } }
`
