// Styles shared by elements that show a document.

import { css } from 'lit'
import { connectionNoticeStyles } from '../room/connection-notice.ts'
import { inviteStyles } from '../room/styles.ts'

export const documentStyles = css`
  ${connectionNoticeStyles}
  .connection-notice { padding: 0 var(--space-3) var(--space-2); }
  ${inviteStyles}
  .sheet {
    display: grid;
    overflow: clip;
    border: 1px solid var(--line);
    border-radius: var(--radius-surface);
    background: var(--ground);
  }
  .waiting { padding: var(--space-5) var(--space-4); }
  .error { margin: var(--space-3); border-inline-start: 4px solid var(--vermillion); padding-inline-start: var(--space-2); }
  .bar {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-3) var(--space-3) var(--space-2);
  }
  .title { overflow-wrap: anywhere; font-size: var(--text); line-height: 1.3; }
  .badge { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--space-2); color: var(--quiet); font-size: var(--small); }
  .badge span + span::before { content: '·'; margin-inline-end: var(--space-2); }
  .badge svg {
    inline-size: 1rem;
    block-size: 1rem;
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .company { display: grid; gap: var(--space-2); justify-items: end; align-content: start; min-inline-size: 0; }
  .people { display: flex; flex-wrap: wrap; align-items: center; gap: var(--space-1); min-inline-size: 0; }
  .person {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    max-inline-size: 14rem;
    min-block-size: 2.25rem;
    padding: 0 var(--space-2) 0 var(--space-1);
    font-size: var(--small);
  }
  button.person { border-radius: var(--radius-round); }
  .person:has(.reconnecting) { max-inline-size: none; }
  .reconnecting { padding-inline-end: var(--space-1); font-style: italic; }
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
  .naming, .keeping, .row { display: flex; flex-wrap: wrap; align-items: end; gap: var(--space-2); }
  .naming label, .keeping label { display: grid; gap: var(--space-1); font-size: var(--small); }
  input:not([type='range']), textarea {
    min-block-size: 2.25rem;
    inline-size: 100%;
    padding: var(--space-1) var(--space-2);
    border: 1px solid var(--field);
    border-radius: var(--radius-cell);
    background: var(--ground);
  }
  ::placeholder { color: var(--quiet); opacity: 1; }
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    padding: var(--space-1) var(--space-3);
    border-block: 1px solid var(--line);
    background: var(--raised);
  }
  .tool {
    display: grid;
    place-items: center;
    min-inline-size: 2.25rem;
    padding: 0 var(--space-1);
    border-color: transparent;
    background: none;
    font-weight: 700;
  }
  .tool.apart:not(:first-child) { margin-inline-start: var(--space-2); }
  .tool:hover:not([aria-disabled='true']) { background: var(--ground); }
  .tool[aria-disabled='true'] { opacity: 0.45; cursor: default; }
  .tool[aria-pressed='true'] { border-color: var(--accent); background: var(--ground); color: var(--accent); }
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
  .slider { display: grid; gap: var(--space-1); font-size: var(--small); }
  .slider input { inline-size: 100%; min-block-size: 24px; accent-color: var(--accent); }
  .older {
    max-block-size: 20rem;
    overflow: auto;
    padding: var(--space-3);
    border: 1px dashed var(--field);
    border-radius: var(--radius-cell);
    overflow-wrap: anywhere;
  }
  @container (max-width: 34rem) {
    .company { justify-items: start; inline-size: 100%; }
    li.person .who { position: absolute; inline-size: 1px; block-size: 1px; clip-path: inset(50%); }
  }
  @media (pointer: coarse) {
    .tool, .person { min-block-size: 44px; }
    .tool { min-inline-size: 44px; }
  }
`
