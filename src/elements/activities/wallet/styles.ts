// Styles of <swarm-wallet>.

import { css } from 'lit'

export const walletStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h4 { font-size: var(--text); }
  .row { display: flex; flex-wrap: wrap; align-items: end; gap: var(--space-2) var(--space-3); }
  .row > p { align-self: center; }
  table { inline-size: fit-content; border-collapse: collapse; font-size: var(--small); }
  th { color: var(--quiet); font-weight: 400; text-align: start; }
  th, td { padding: var(--space-1) var(--space-3) var(--space-1) 0; overflow-wrap: anywhere; }
  td.number { white-space: nowrap; }
  .self { font-weight: 700; }
  meter { inline-size: min(10rem, 25vw); block-size: 0.75rem; vertical-align: middle; }
  meter::-webkit-meter-optimum-value { background: var(--accent); }
  meter::-moz-meter-bar { background: var(--accent); }
  label { display: grid; gap: var(--space-1); font-size: var(--small); }
  input, select { min-block-size: 2.25rem; min-inline-size: 0; max-inline-size: 16rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-cell); background: var(--ground); }
  input { inline-size: 6rem; }
  .compact { font-size: calc(0.9375 * var(--text)); }
  .compact .balance { font-weight: 600; }
  .compact .row { align-items: center; gap: var(--space-2); }
  .compact label { position: relative; display: flex; gap: var(--space-2); align-items: center; font-size: inherit; }
  .compact select { max-inline-size: 8rem; }
  .compact input { inline-size: 4.5rem; }
  .compact .payments { font-size: var(--small); }
  .payments li { overflow-wrap: anywhere; }
`
