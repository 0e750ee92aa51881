// Renders an activity's Text view as ordinary headings, lists and tables.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { TextSection } from '../../../services/activities/text-view.ts'

export const textViewStyles = css`
  .text-view { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); align-content: start; block-size: 100%; padding: var(--space-3); overflow: auto; font-size: var(--control-text); outline-offset: -2px; }
  .text-view section { display: grid; gap: var(--space-1); }
  .text-view h3 { font-size: var(--text); }
  .text-view ol { margin: 0; padding-inline-start: 2em; }
  .text-view table { inline-size: 100%; border-collapse: collapse; }
  .text-view :is(th, td) { padding: 0.3em 0.75em 0.3em 0; border-block-start: 1px solid var(--line); text-align: start; vertical-align: top; }
  .text-view thead th { border: 0; color: var(--quiet); font-weight: 400; }
`

/** The region scrolls, so it must be able to take the focus. */
export const renderTextView = (label: string, sections: readonly TextSection[]): TemplateResult =>
  html`<div class="text-view" role="region" aria-label=${label} tabindex="0">${sections.map(renderSection)}</div>`

const renderSection = ({ heading, text, steps, table }: TextSection): TemplateResult =>
  html`<section>
    <h3>${heading}</h3>
    ${text ? html`<p>${text}</p>` : nothing}
    ${steps?.length ? html`<ol>${steps.map(step => html`<li>${step}</li>`)}</ol>` : nothing}
    ${table?.rows.length ? renderTable(heading, table) : nothing}
  </section>`

const renderTable = (label: string, { columns, rows }: NonNullable<TextSection['table']>): TemplateResult =>
  html`<table aria-label=${label}>
    <thead><tr>${columns.map(column => html`<th scope="col">${column}</th>`)}</tr></thead>
    <tbody>${rows.map(([header, ...cells]) => html`<tr><th scope="row">${header}</th>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody>
  </table>`
