// Styles of <swarm-consistency> and <swarm-transactions>.

import { css } from 'lit'

export const consistencyStyles = css`
  section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h3 { font-size: var(--text); }
  .quiet { font-size: var(--small); }
  .clients { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: var(--space-2) var(--space-3); align-items: center; }
  .clients ul { position: relative; block-size: 2.75rem; border-block-end: 1px solid var(--line); }
  .clients li { position: absolute; inset-block: 2px; }
  .clients button {
    inline-size: 100%;
    block-size: 100%;
    min-block-size: 0;
    min-inline-size: 0;
    padding: 0 2px;
    border: 2px solid var(--blue);
    overflow: hidden;
    font-size: var(--small);
    line-height: 1.1;
    cursor: grab;
    touch-action: none;
  }
  .clients button.write { background: var(--hue); color: var(--on-hue); font-weight: 700; }
  .comparison { display: flex; flex-wrap: wrap; gap: var(--space-2); }
  .comparison select { min-block-size: 2.75rem; border: 1px solid var(--line); background: var(--ground); }
  .comparison p { flex-basis: 100%; }
  .models li { display: grid; grid-template-columns: 1.5rem minmax(0, 1fr) max-content; gap: var(--space-2); align-items: center; padding-block: var(--space-1); border-block-end: 1px solid var(--line); }
  .models div span { color: var(--quiet); }
  .models button { font-size: var(--small); }
  .sign { font-size: var(--large); font-weight: 700; line-height: 1; }
  .allowed .sign::before { content: '✓'; color: var(--blue); }
  .forbidden .sign::before { content: '✗'; color: var(--vermillion); }
  @container (inline-size < 30rem) {
    .clients { grid-template-columns: minmax(0, 1fr); gap: 0; }
    .models li { grid-template-columns: 1.5rem minmax(0, 1fr); }
    .models button { grid-column: 2; justify-self: start; }
  }
`

/** A Venn diagram of two overlapping sets, with a third set inside their intersection. */
export const regionStyles = css`
  .regions { display: grid; grid: repeat(3, auto) / repeat(3, minmax(0, 1fr)); gap: var(--space-3); padding: var(--space-2); }
  .regions span { margin: calc(-1 * var(--space-2)); border: 2px solid var(--hue); border-radius: var(--radius-surface); background: color-mix(in oklab, var(--hue) 12%, transparent); }
  .regions button { padding: var(--space-1); font-size: var(--small); line-height: 1.2; }
  .regions button[aria-pressed='true'] { border-color: transparent; background: var(--accent); color: var(--on-accent); font-weight: 700; }
  span.linearizable { grid-area: 1 / 1 / 3 / 3; }
  span.serializable { grid-area: 1 / 2 / 3 / 4; }
  span.strictlySerializable { grid-area: 2 / 2; }
  button.linearizable { grid-area: 1 / 1 / 3 / 2; }
  button.both { grid-area: 1 / 2; }
  button.strictlySerializable { grid-area: 2 / 2; }
  button.serializable { grid-area: 1 / 3 / 3 / 4; }
  button.neither { grid-area: 3 / 1 / 4 / 4; }
`
