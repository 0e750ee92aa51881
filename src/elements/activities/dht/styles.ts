// The styles of `<swarm-dht>` that the widget frame does not provide.

import { css } from 'lit'

export const dhtStyles = css`
  .caption { min-block-size: 4.5em; }
  .peer .row > input:not([type='checkbox']) { flex-basis: 4rem; inline-size: 4rem; }
  .peer .row > input[name='value']:not([type='checkbox']) { flex-grow: 4; }
  .peer form button { padding-inline: var(--space-2); }
  .activity { min-block-size: 1.5em; }
  .details {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--space-3) var(--space-4);
    align-items: start;
    font-size: var(--small);
  }
  table { font-size: var(--small); inline-size: 100%; border-collapse: collapse; }
  caption { font-weight: 700; text-align: start; overflow-wrap: anywhere; }
  th, td { padding: var(--space-1) var(--space-2) var(--space-1) 0; border-block-end: 1px solid var(--line); font-weight: 400; text-align: start; vertical-align: baseline; }
  th[scope='col'] { color: var(--quiet); }
  th[scope='row'] { overflow-wrap: anywhere; }
  code { font-family: var(--mono); }
  .details p { margin-block-start: var(--space-1); }
`
