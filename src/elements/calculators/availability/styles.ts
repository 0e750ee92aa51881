// Styles of <swarm-availability>.

import { css } from 'lit'

export const availabilityStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  .sliders, fieldset { display: flex; flex-wrap: wrap; gap: var(--space-2) var(--space-4); margin: 0; padding: 0; border: 0; }
  legend { padding: 0; font-weight: 700; }
  label { display: grid; grid-template-columns: minmax(0, 1fr) 2.5rem; gap: 0 var(--space-2); inline-size: min(18rem, 100%); font-size: var(--small); }
  input { grid-row: 2; min-block-size: 1.75rem; inline-size: 100%; margin: 0; accent-color: var(--accent); }
  label .number { grid-row: 2; align-self: center; }
  .result { font-size: var(--large); font-weight: 700; }
`
