// Styles of the Notes app.

import { css } from 'lit'

export const notesStyles = css`
  :host { display: flex !important; }
  [hidden] { display: none !important; }
  button { border-color: var(--field); font-size: var(--small); font-weight: 600; }
  button.link { min-block-size: 24px; min-inline-size: 0; padding: 0; border: 0; background: none; color: var(--accent); font-weight: 400; text-decoration: underline; }
  input:not([type='checkbox']), textarea {
    inline-size: 100%;
    min-inline-size: 0;
    min-block-size: 2.25rem;
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-control);
    background: var(--ground);
  }
  ::placeholder { color: var(--quiet); opacity: 1; }
  .row { display: flex; align-items: center; gap: var(--space-2); }
  .icon { display: flex; justify-content: center; align-items: center; gap: var(--space-1); padding-inline: var(--space-2); border-color: transparent; }
  .icon svg { inline-size: 1.1rem; fill: none; stroke: currentColor; stroke-width: 1.4; stroke-linecap: round; }
  .more svg { stroke-width: 2.5; }

  nav { flex-direction: column; gap: var(--space-2); inline-size: 16rem; block-size: 100%; margin: 0; padding: var(--space-3) var(--space-2) var(--space-2); border: 0; border-inline-end: 1px solid var(--line); background: var(--raised); color: inherit; }
  nav > :not(.list) { margin-inline: var(--space-1); }
  nav > .row > button { flex: 1 1 auto; padding-inline: var(--space-2); }
  nav footer, .list > p, .trash { font-size: var(--small); }
  .list { flex: 1; min-block-size: 0; padding: var(--space-1); overflow-y: auto; }
  .notes a { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; padding: var(--space-2); border-radius: var(--radius-control); color: inherit; line-height: 1.35; text-decoration: none; outline-offset: -3px; }
  .notes a:hover, .notes a[aria-current] { background: color-mix(in oklab, var(--ink) 8%, transparent); }
  .notes a[aria-current] .name { font-weight: 600; }
  .name, .excerpt { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .notes small { grid-column: 1 / -1; color: var(--quiet); font-size: var(--small); }
  .notes .excerpt { color: inherit; }
  .news { inline-size: 0.5rem; block-size: 0.5rem; border-radius: 50%; background: var(--accent); forced-color-adjust: none; }
  .list > p, .trash { padding-inline: var(--space-2); }
  .trash li { margin-block-start: var(--space-2); }
  summary { padding-block: var(--space-1); color: var(--accent); cursor: pointer; }

  main { position: relative; display: flex; flex: 1; flex-direction: column; min-inline-size: 0; }
  .note { flex: 1; min-block-size: 0; --swarm-editor-height: 0; }
  .note::part(sheet) { border: 0; border-radius: 0; }
  .title { display: flex; align-items: center; gap: var(--space-2); min-inline-size: 0; margin-inline-end: auto; }
  .title input { inline-size: 12rem; border-color: var(--line); font-weight: 700; }
  .notice { display: flex; flex-wrap: wrap; justify-content: end; align-items: center; gap: var(--space-2); padding: var(--space-2) var(--space-3); background: var(--info-ground); font-size: var(--small); }
  .notice p { flex: 1 1 12rem; overflow-wrap: anywhere; }
  .notice input:not([type='checkbox']) { inline-size: 10rem; font-size: var(--text); }
  .notice.bad { background: var(--bad-ground); }
  #actions { inset: calc(var(--header-height) + 3rem) var(--space-2) auto auto; margin: 0; padding: var(--space-1); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); box-shadow: 0 8px 30px rgb(0 0 0 / 0.15); }
  #actions button { display: block; inline-size: 100%; border: 0; font-size: var(--text); font-weight: 400; text-align: start; }

  dialog { inline-size: min(36rem, 100vw - 1rem); max-inline-size: none; margin-block-start: min(12vh, 6rem); max-block-size: 86dvh; padding: clamp(var(--space-3), 4vw, var(--space-4)); border: 1px solid var(--line); border-radius: var(--radius-surface); background: var(--ground); color: inherit; }
  dialog label:not(.check) { display: grid; gap: var(--space-1); }
  dialog[open], dialog form { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  dialog::backdrop, nav::backdrop { background: rgb(0 0 0 / 0.5); }
  dialog .heading { align-items: start; }
  dialog h2 { font-size: var(--large); overflow-wrap: anywhere; }
  dialog button { flex: none; justify-self: start; }
  dialog .row { flex-wrap: wrap; }
  dialog .row :is(input, textarea) { flex: 1 1 14rem; inline-size: 0; }
  dialog textarea { font: var(--small) / 1.4 var(--mono); word-break: break-all; resize: vertical; }
  dialog svg { justify-self: center; inline-size: min(18rem, 100%); }
  dialog details > :not(summary) { margin-block-start: var(--space-2); }
  dialog details + details { margin-block-start: calc(-1 * var(--space-2)); }
  dialog .check { display: flex; align-items: center; gap: var(--space-2); }
  dialog [role='status'] { padding-inline-start: var(--space-2); border-inline-start: 4px solid var(--green); }
  dialog [role='status']:empty { position: absolute; }
  dialog .error { border-color: var(--vermillion); }
  .switch { display: flex; justify-self: start; border: 1px solid var(--line); border-radius: var(--radius-control); }
  .switch button { border: 0; }
  .switch button[aria-pressed='true'], .switch button[aria-pressed='true']:hover { background: var(--ink); color: var(--ground); }

  @media screen and (width >= 52rem) {
    nav { position: static; display: flex; flex: none; }
    .drawer { display: none; }
  }
  @media screen and (width < 52rem) {
    nav:popover-open { display: flex; inline-size: min(20rem, 85vw); }
  }
  @media screen and (width < 40rem) {
    .title { flex: 1 1 0; }
    .title:has(input) .drawer span { display: none; }
    [slot='actions'] > button { padding-inline: var(--space-2); }
  }
  @media (pointer: coarse) {
    button.link, summary, input:not([type='checkbox']) { min-block-size: 44px; }
    summary { align-content: center; }
  }
  @media print {
    :host, main { display: block !important; break-inside: auto; }
    .notice, .drawer, [slot='actions'] { display: none; }
  }
`
