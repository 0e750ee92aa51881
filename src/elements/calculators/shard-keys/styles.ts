// Styles of <swarm-shard-keys>.

import { css } from 'lit'

export const shardKeyStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  table { inline-size: 100%; table-layout: fixed; border-collapse: collapse; }
  th, td { padding: 0 var(--space-3) var(--space-2) 0; text-align: start; vertical-align: top; }
  tbody th { padding-block-start: var(--space-2); border-block-start: 1px solid var(--line); font-weight: 400; }
  td { font-size: var(--small); }
  .shards { display: flex; gap: var(--space-1); max-inline-size: calc(3 * var(--space-5)); block-size: var(--space-4); margin-block-end: var(--space-1); }
  .writes .shards { block-size: var(--space-6); }
  .shards > div { flex: 1; display: grid; align-items: end; overflow: hidden; border: 1px solid var(--field); border-radius: var(--radius-cell); }
  .shards > div > div { background: var(--hue); forced-color-adjust: none; }
  label { display: grid; inline-size: min(22rem, 100%); font-size: var(--small); }
  input { min-block-size: 1.75rem; margin: 0; accent-color: var(--accent); }
`
