// Styles of <swarm-manual-delivery>.

import { css } from 'lit'

export const manualDeliveryStyles = css`
  section { display: grid; gap: var(--space-2); min-inline-size: 0; justify-items: stretch; }
  section > button { justify-self: start; }
  h3 { font-size: var(--text); }
  .count { font-weight: 650; }
  .verbs { display: flex; flex-wrap: wrap; gap: var(--space-2); align-items: end; }
  label { display: grid; gap: var(--space-1); font-size: var(--small); }
  select { min-block-size: 2.25rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  ol { display: grid; gap: var(--space-1); max-block-size: 20rem; overflow-y: auto; }
  li { display: flex; flex-wrap: wrap; gap: var(--space-1) var(--space-3); justify-content: space-between; align-items: center; padding: var(--space-1) var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-cell); }
  li:focus-within { border-color: var(--accent); box-shadow: inset 3px 0 var(--accent); }
  li button { min-block-size: 1.85rem; padding: 0 var(--space-2); font-size: var(--small); }
  .what { overflow-wrap: anywhere; font-size: var(--small); flex: 1 1 12rem; }
  .safety { padding: var(--space-2); border: 1px solid var(--line); border-radius: var(--radius-surface); overflow-wrap: anywhere; }
  .safety .sign { display: inline-grid; place-items: center; inline-size: 1.4rem; block-size: 1.4rem; margin-inline-end: var(--space-1); border-radius: 50%; background: var(--blue); color: #fff; }
  .safety.violated { border-color: var(--vermillion); border-inline-start-width: 5px; }
  .safety.violated .sign { border-radius: var(--radius-cell); border: 2px solid var(--vermillion); background: none; color: var(--ink); }
  dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(8rem, 45%), 1fr)); gap: var(--space-2); }
  dl div { padding: var(--space-1) var(--space-2); background: var(--raised); border-radius: var(--radius-cell); }
  dt { font-size: var(--small); color: var(--quiet); }
  dd { font-weight: 650; }
`
