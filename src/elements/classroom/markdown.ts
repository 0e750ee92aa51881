// Renders the Markdown of a step. Plain text needs no parser, and a phone shows it while the parser loads.

import { css, html } from 'lit'
import { guard } from 'lit/directives/guard.js'
import { until } from 'lit/directives/until.js'

export const markdownStyles = css`
  .markdown { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.5em; overflow-wrap: anywhere; }
  .markdown :is(ul, ol) { padding-inline-start: 1.3em; list-style: revert; }
  .markdown :is(code, pre) { font-family: var(--mono); font-size: 0.9em; }
  .markdown pre { margin: 0; overflow-x: auto; }
  .markdown a { color: var(--accent); }
`

export const markdown = (source: string): unknown =>
  guard([source], () => {
    const plain = html`<div class="markdown"><p>${source.replace(/[*`]/g, '')}</p></div>`
    return /[*_`[\n]/.test(source)
      ? until(
          render(source).catch(() => plain),
          plain,
        )
      : plain
  })

async function render(source: string): Promise<Element> {
  const { renderMarkdown } = await import('../documents/editor/markdown-renderer.ts')
  const page = Object.assign(document.createElement('div'), { className: 'markdown' })
  renderMarkdown(page, source, null)
  return page
}
