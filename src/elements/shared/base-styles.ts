// These base styles give every element the design tokens, both themes and the form controls.

import { css } from 'lit'
import { tokens } from '../../diagrams/tokens.ts'

export const baseStyles = css`
  ${tokens}
  :host {
    color-scheme: var(--tabswarm-theme, inherit);
    container-type: inline-size;
    display: block;
    color: var(--ink);
    font: 400 var(--text) / 1.5 var(--font);
    /* The page's other text styles would be inherited too. */
    text-align: start;
    text-align-last: auto;
    text-indent: 0;
    text-transform: none;
    text-shadow: none;
    letter-spacing: normal;
    word-spacing: normal;
    word-break: normal;
    white-space: normal;
    text-wrap: wrap;
    hyphens: manual;
  }
  /* See guest-element.ts. These states apply where the page's colors differ from the scheme that it declares. */
  :host(:state(light)) { color-scheme: var(--tabswarm-theme, light); }
  :host(:state(dark)) { color-scheme: var(--tabswarm-theme, dark); }
  :host([hidden]) { display: none; }
  /* A custom property, so that nested elements inherit the theme. */
  :host([theme='light']) { --tabswarm-theme: light; }
  :host([theme='dark']) { --tabswarm-theme: dark; }
  /* The page's background may not suit a theme that the author has chosen. The shadow pads it without moving anything. */
  :host([theme]:not([theme=''])) { border-radius: var(--radius-surface); background: var(--ground); box-shadow: 0 0 0 var(--space-2) var(--ground); }
  *, ::before, ::after { box-sizing: border-box; }
  button, input, select, textarea { font: inherit; color: inherit; }
  /* Only WebKit matches this. It paints a native control over a select's background, so we turn that off and draw the
     arrow ourselves. The arrow is important so that it survives the elements' background and padding shorthands. */
  @supports (background: -webkit-named-image(any)) {
    select {
      appearance: none;
      padding-inline-start: var(--space-2);
      padding-inline-end: 1.75em !important;
      border: 1px solid var(--field);
      border-radius: var(--radius-cell);
      background-color: var(--ground);
      background-image: conic-gradient(from -45deg at bottom, currentColor 90deg, transparent 0) !important;
      background-position: right 0.6em center !important;
      background-size: 0.625em 0.3125em !important;
      background-repeat: no-repeat !important;
    }
  }
  button {
    min-block-size: 2.25rem;
    padding: 0 var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--ground);
    color: var(--ink);
    cursor: pointer;
  }
  button:hover:not(:disabled) { border-color: var(--field); background: var(--raised); }
  button:disabled { opacity: 0.5; cursor: default; }
  button.primary { border-color: transparent; background: var(--ink); color: var(--ground); font-weight: 600; }
  button.primary:hover:not(:disabled) { background: color-mix(in oklab, var(--ink), var(--ground) 20%); }
  @media (pointer: coarse) {
    button { min-block-size: 44px; min-inline-size: 44px; }
  }
  :focus-visible { outline: 3px solid var(--accent); outline-offset: 2px; }
  h2, h3, h4, p, ul, ol, dl, dd, figure { margin: 0; padding: 0; }
  ul, ol { list-style: none; }
  .heading { display: flex; gap: var(--space-2); align-items: center; justify-content: space-between; }
  .heading > button { font-size: var(--small); }
  .quiet { color: var(--quiet); }
  .number { font-variant-numeric: tabular-nums; }
  .field-name { display: block; }
  .field-name::first-letter { text-transform: uppercase; }
  .unseen { position: absolute; inline-size: 1px; block-size: 1px; overflow: hidden; clip-path: inset(50%); }
  /* Browsers leave out the page's background, so a dark theme's text would be unreadable. */
  @media print {
    :host { color-scheme: light !important; break-inside: avoid; print-color-adjust: exact; }
    .heading > button { display: none; }
  }
  @media (prefers-reduced-motion: reduce) {
    *, ::before, ::after { animation: none !important; transition: none !important; }
  }
`
