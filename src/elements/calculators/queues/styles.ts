// Styles of <swarm-queues>.

import { css } from 'lit'

export const queuesStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  .result { min-block-size: 3em; }
`
