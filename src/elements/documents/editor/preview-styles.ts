// Styles of the rendered Markdown in <swarm-editor>, on screen and on paper.

import { css } from 'lit'

/** The rules of Temml's style sheet that common formulas need. The full sheet would also load a font. */
const mathStyles = css`
  .math.displayed { display: block; overflow: auto hidden; padding-block: var(--space-1); }
  .math code { white-space: pre-wrap; }
  .math.invalid code { text-decoration: underline wavy var(--vermillion); }
  math { font-family: 'Cambria Math', 'STIX Two Math', 'Noto Sans Math', 'DejaVu Math TeX Gyre', math; line-height: normal; overflow-wrap: normal; }
  math * { box-sizing: content-box; }
  math [class*='-vec'] { scale: 0.75; }
  math .tml-left { text-align: left; text-align: -webkit-left; }
  math .tml-right { text-align: right; text-align: -webkit-right; }
  math .tml-jot > * > mtd { padding-block: 0.7ex; }
  math .tml-fbox { padding: 0.25em; border: 1px solid; }
  math .tml-eqn::before { counter-increment: equation; content: '(' counter(equation) ')'; }
  .preview-page { counter-reset: equation; }
  /* Style containment would restart the numbering in each block. */
  .preview-page > :has(.tml-eqn) { content-visibility: visible; }
  /* Only Chromium lacks <menclose>, and raises primes twice. */
  @supports (not (-webkit-backdrop-filter: blur(1px))) and (not (-moz-appearance: none)) {
    math .tml-prime { translate: 0 0.35em; }
    menclose { position: relative; }
    math .tml-overline { padding-block-start: 0.1em; border-block-start: 0.065em solid; }
    math .tml-underline { padding-block-end: 0.1em; border-block-end: 0.065em solid; }
    math .tml-cancel { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; background: linear-gradient(to top left, transparent 47%, currentcolor 0 53%, transparent 0); }
  }
`

/** Mixing a hue with the text color gives it enough contrast in both themes. */
const codeStyles = css`
  .hljs-comment, .hljs-quote, .hljs-meta { color: var(--quiet); font-style: italic; }
  .hljs-keyword, .hljs-name, .hljs-deletion { color: color-mix(in oklab, var(--vermillion) 70%, var(--ink)); }
  .hljs-string, .hljs-regexp, .hljs-addition { color: color-mix(in oklab, var(--green) 65%, var(--ink)); }
  .hljs-title, .hljs-section, .hljs-type, .hljs-selector-tag, .hljs-selector-class { color: color-mix(in oklab, var(--purple) 60%, var(--ink)); }
  .hljs-number, .hljs-literal, .hljs-built_in, .hljs-attr, .hljs-attribute, .hljs-variable { color: var(--accent); }
  .hljs-subst { color: var(--ink); }
`

/** Whatever the view and the layout, only the preview and its ancestors remain, as plain blocks. */
const printStyles = css`
  @media print {
    :host { --ink: #000; --ground: #fff; break-inside: auto; box-shadow: none !important; }
    :host(:not([hidden])), :has(.preview), .preview {
      display: block !important;
      position: static !important;
      block-size: auto !important;
      min-block-size: 0 !important;
      max-block-size: none !important;
      overflow: visible !important;
      padding: 0 !important;
      border: 0 !important;
      outline: 0 !important;
    }
    :has(.preview) > :not(.preview, :has(.preview)) { display: none !important; }
    .preview-page > *, .preview-page div { content-visibility: visible !important; }
    .preview-page :is(h2, h3, h4, h5, h6) { break-after: avoid; }
    .preview-page :is(tr, .math) { break-inside: avoid; }
    .preview-page pre { overflow: visible; white-space: pre-wrap; }
    .preview-page pre div { inline-size: auto; }
    .preview-page table { display: table; overflow: visible; }
    .preview-page :is(th, td) { overflow-wrap: anywhere; }
  }
`

export const previewStyles = css`
  .preview-page { overflow-wrap: anywhere; }
  .preview-page > * { content-visibility: auto; contain-intrinsic-block-size: auto 1.6rem; }
  /* The parts of a very long paragraph or code block. */
  .preview-page > * div + div { content-visibility: auto; contain-intrinsic-block-size: auto 40rem; }
  .preview-page pre div { inline-size: max-content; }
  .preview-page > *, .preview-page blockquote > * { margin-block: 0; }
  .preview-page > * + *, .preview-page blockquote > * + * { margin-block-start: var(--space-3); }
  .preview-page :is(h2, h3, h4, h5, h6) { line-height: 1.25; }
  .preview-page .h1 { font-size: 1.75em; letter-spacing: -0.02em; }
  .preview-page .h2 { font-size: 1.25em; }
  .preview-page :is(.h3, .h4, .h5, .h6) { font-size: 1em; }
  .preview-page :is(ul, ol) { padding-inline-start: 1.75em; }
  .preview-page ul { list-style: disc; }
  .preview-page ol { list-style: decimal; }
  .preview-page input[type='checkbox'] { inline-size: 1em; block-size: 1em; min-block-size: 0; margin: 0; margin-inline-end: 0.4em; vertical-align: -0.125em; accent-color: var(--accent); }
  .preview-page input:focus-visible { outline-offset: 0; }
  .preview-page ul > li:has(> * > input) { list-style: none; }
  .preview-page ul > li > * > input[type='checkbox'] { margin-inline-start: -1.4em; }
  .preview-page a { color: var(--accent); }
  .preview-page .image::before { content: '▧ ' / ''; }
  .preview-page blockquote { margin-inline: 0; padding-inline-start: var(--space-3); border-inline-start: 3px solid var(--line); color: var(--quiet); }
  .preview-page code { font: 0.92em var(--mono); }
  .preview-page pre { overflow: auto; padding: var(--space-3); border-radius: var(--radius-cell); background: var(--raised); line-height: 1.45; }
  .preview-page table { display: block; overflow-x: auto; border-collapse: collapse; }
  .preview-page :is(th, td) { padding: var(--space-1) var(--space-2); border: 1px solid var(--line); overflow-wrap: normal; text-align: start; }
  .preview-page :is(th, td).center { text-align: center; }
  .preview-page :is(th, td).right { text-align: end; }
  .preview-page hr { border: 0; border-block-start: 1px solid var(--line); }
  @media (pointer: coarse) {
    .preview-page li:has(> * > input) { padding-block: var(--space-1); }
  }
  ${mathStyles}
  ${codeStyles}
  ${printStyles}
`
