// Tabswarm's design tokens: light and dark colors, six font sizes, six spacing steps and four corner radii. The same
// sheet serves pages (`:root`) and elements (`:host`). A page can override any color through its `--swarm-` property,
// and `--swarm-scale: 2` enlarges text, spacing and lines together for a lecture hall.
//
// Hues are meant for shapes. Text on a solid hue is white on blue and near-black on the others, for a contrast of at
// least 4.5:1.

import { css } from 'lit'

export const tokens = css`
  :root { color-scheme: light dark; }
  :root, :host {
    --scale: var(--swarm-scale, 1);
    --small: calc(0.8125rem * var(--scale));
    --text: calc(1rem * var(--scale));
    --large: calc(1.25rem * var(--scale));
    --title: calc(1.75rem * var(--scale));
    --display: calc(2.75rem * var(--scale));
    --space-1: calc(0.25rem * var(--scale));
    --space-2: calc(0.5rem * var(--scale));
    --space-3: calc(1rem * var(--scale));
    --space-4: calc(1.5rem * var(--scale));
    --space-5: calc(2.5rem * var(--scale));
    --space-6: calc(4rem * var(--scale));
    --radius-cell: calc(4px * var(--scale));
    --radius-control: calc(8px * var(--scale));
    --radius-surface: var(--swarm-radius, calc(12px * var(--scale)));
    --radius-round: 999px;
    --px: calc(1px * var(--scale));

    --ground: var(--swarm-ground, var(--page-ground, light-dark(#fff, #11151c)));
    --raised: var(--swarm-raised, light-dark(#f4f6f8, #1a202b));
    --ink: var(--swarm-ink, light-dark(#17202b, #e8ecf2));
    --quiet: var(--swarm-quiet, light-dark(#52606f, #a8b3c1));
    --line: var(--swarm-line, light-dark(#d5dbe2, #354052));
    --field: var(--swarm-field, light-dark(#76838f, #7d8a9b));
    --accent: var(--swarm-accent, light-dark(#005a8f, #7cc4f2));
    --on-accent: var(--swarm-on-accent, light-dark(#fff, #0b1a26));
    --blue: var(--swarm-blue, #0072b2);
    --vermillion: var(--swarm-vermillion, #d55e00);
    --green: var(--swarm-green, #009e6b);
    --purple: var(--swarm-purple, #cc79a7);
    --good-ground: color-mix(in oklab, var(--green) 15%, var(--ground));
    --bad-ground: color-mix(in oklab, var(--vermillion) 16%, var(--ground));
    --info-ground: color-mix(in oklab, var(--blue) 15%, var(--ground));
    --font: var(--swarm-font, -apple-system, 'Segoe UI Variable Text', 'Segoe UI', Inter, Roboto, 'Helvetica Neue', Arial, system-ui, sans-serif);
    --mono: var(--swarm-mono, ui-monospace, 'Cascadia Mono', Menlo, monospace);
    --hatching: repeating-linear-gradient(135deg, var(--line) 0 2px, transparent 2px 8px);
  }
  [data-hue] { --hue: var(--field); --light: var(--raised); --on-hue: var(--ground); }
  [data-hue='blue'] { --hue: var(--blue); --on-hue: #fff; }
  [data-hue='vermillion'] { --hue: var(--vermillion); --on-hue: #11151c; }
  [data-hue='green'] { --hue: var(--green); --on-hue: #11151c; }
  [data-hue='purple'] { --hue: var(--purple); --on-hue: #11151c; }
  [data-hue]:not([data-hue='none']) { --light: color-mix(in oklab, var(--hue) 20%, var(--ground)); }
`
