// Styles shared by elements that show a document.

import { css } from 'lit'
import { connectionNoticeStyles } from '../room/connection-notice.ts'
import { inviteStyles } from '../room/styles.ts'
import { historyStyles } from './version-history-panel.ts'

export const documentStyles = css`
  ${connectionNoticeStyles}
  .connection-notice, .sheet > .invitation { padding: var(--space-2) var(--space-3); }
  ${inviteStyles}
  [hidden] { display: none !important; }
  /* The sheet fills the element if the page gives that a height. */
  .sheet {
    display: flex;
    flex-direction: column;
    block-size: 100%;
    overflow: clip;
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
    background: var(--ground);
  }
  .content { display: flex; flex: 1 1 auto; flex-direction: column; min-block-size: 0; }
  .waiting { padding: var(--space-5) var(--space-4); }
  .awaited { justify-content: center; align-items: center; gap: var(--space-2); padding: var(--space-6) var(--space-4); text-align: center; }
  .awaited h2 { font-size: var(--large); }
  .awaited p { max-inline-size: 28rem; }
  .error { margin: var(--space-3); border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); }
  .bar {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-block-end: 1px solid var(--line);
  }
  .bar > button, .bar slot > button { font-size: var(--small); font-weight: 600; }
  .bar button[aria-expanded='true']:not(.person) { border-color: var(--accent); color: var(--accent); }
  [aria-disabled='true'] { opacity: 0.45; cursor: default; }
  .title { margin-inline-end: auto; overflow-wrap: anywhere; font-size: var(--text); line-height: 1.3; }
  .badge { flex: 1 1 12rem; min-inline-size: 0; color: var(--quiet); font-size: var(--small); line-height: 1.3; }
  .badge > span + span:not(:empty)::before { content: '· '; }
  /* The dot is filled once another device has the document too. */
  .storage::before { content: ''; display: inline-block; inline-size: 0.65em; block-size: 0.65em; margin-inline-end: var(--space-2); border: 2px solid var(--green); border-radius: 50%; }
  :is([data-sharing='synced'], [data-sharing='alwaysOn']) .storage::before { background: var(--green); }
  :is([data-sharing='offline'], [data-sharing='reconnecting']) .storage::before { border-color: var(--field); }
  [data-sharing^='unsent'] [aria-live] { color: var(--ink); }
  [data-sharing^='unsent'] .storage::before { border-color: var(--vermillion); }
  [data-storage='memory'] .storage { color: var(--ink); font-weight: 700; }
  [data-storage='memory'] .storage::before { border-color: var(--vermillion); background: var(--vermillion); }
  .company { position: relative; min-inline-size: 0; }
  .people { display: flex; flex-wrap: wrap; align-items: center; min-inline-size: 0; }
  .person {
    position: relative;
    display: flex;
    justify-content: center;
    align-items: center;
    gap: var(--space-1);
    max-inline-size: 12rem;
    min-block-size: 2.25rem;
    padding: 0 var(--space-1);
    border-color: transparent;
    border-radius: var(--radius-round);
    font-size: var(--small);
  }
  .person.absent .face { border: 2px dashed var(--hue); background: none; color: var(--hue); }
  .who { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; unicode-bidi: isolate; }
  .pen { flex: none; inline-size: 0.9rem; block-size: 0.9rem; fill: none; stroke: currentcolor; stroke-width: 2; }
  .face {
    display: grid;
    place-items: center;
    flex: none;
    inline-size: 1.75rem;
    block-size: 1.75rem;
    border-radius: 50%;
    background: var(--hue);
    color: var(--on-hue);
    font-size: var(--small);
    font-weight: 700;
    letter-spacing: 0.02em;
    forced-color-adjust: none;
  }
  .naming, .row { display: flex; flex-wrap: wrap; align-items: end; gap: var(--space-2); }
  .naming {
    position: absolute;
    inset-block-start: 100%;
    inset-inline-start: 0;
    z-index: 3;
    flex-wrap: nowrap;
    inline-size: 16rem;
    padding: var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
    background: var(--ground);
    box-shadow: 0 8px 30px rgb(0 0 0 / 0.15);
  }
  .naming label { display: grid; gap: var(--space-1); font-size: var(--small); }
  input:not([type='checkbox']), textarea, select {
    min-block-size: 2.25rem;
    inline-size: 100%;
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  ::placeholder { color: var(--quiet); opacity: 1; }
  .controls { display: flex; align-items: center; gap: var(--space-2); padding-inline: var(--space-2) var(--space-3); }
  .toolbar { display: flex; flex: 1; min-inline-size: 0; padding-block: var(--space-1); overflow-x: auto; scrollbar-width: none; }
  .tool {
    display: grid;
    flex: none;
    place-items: center;
    min-inline-size: 2.25rem;
    outline-offset: -3px;
    padding: 0 var(--space-1);
    border-color: transparent;
    background: none;
    font-weight: 700;
  }
  .tool.apart:not(:first-child) { margin-inline-start: var(--space-2); }
  .tool svg {
    inline-size: 1.3rem;
    block-size: 1.3rem;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .panel { display: grid; gap: var(--space-3); padding: var(--space-3); border-block-end: 1px solid var(--line); }
  .invite { justify-items: start; }
  .invite h3, dialog h3 { font-size: var(--text); }
  .invite .invitation svg { inline-size: min(11rem, 100%); justify-self: start; }
  .invite svg { display: block; border: 1px solid var(--line); border-radius: var(--radius-cell); }
  .command { display: grid; gap: var(--space-1); inline-size: 100%; }
  .command textarea { field-sizing: content; resize: vertical; word-break: break-all; font: var(--small) / 1.4 var(--mono); }
  ${historyStyles}
  .version :is(ins, del) { border-radius: var(--radius-cell); text-decoration-thickness: 2px; }
  .version ins { background: color-mix(in oklab, var(--hue, var(--green)) 16%, transparent); text-decoration-color: var(--hue, var(--green)); }
  .version del { background: var(--bad-ground); text-decoration-color: var(--vermillion); }
  .key { padding: var(--space-2) var(--space-3); font-size: var(--small); }
  @container (max-width: 40rem) {
    .bar { position: relative; row-gap: 0; padding-block: var(--space-1) 0; }
    /* The status and the avatars get a line of their own. */
    .bar::after { content: ''; flex-basis: 100%; }
    .badge, .company { order: 1; }
    .badge { flex-basis: 8rem; }
    .bar > button, .bar slot > button { padding-inline: var(--space-2); }
    .toolbar { padding-inline-end: var(--space-4); mask: linear-gradient(to left, transparent, #000 var(--space-4)); }
    .who { position: absolute; inline-size: 1px; block-size: 1px; clip-path: inset(50%); }
    .company { position: static; }
  }
  @media (pointer: coarse) {
    .tool, .person { min-block-size: 44px; }
    .tool { min-inline-size: 44px; }
    /* A touch keyboard has no shortcut for it. */
    .tool[data-tool='undo'] { order: -1; margin: 0 !important; }
  }
`
