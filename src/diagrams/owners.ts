// In a live run, every node is labeled with the participant who runs it. A part draws the label next to the node if it has
// room. All other nodes, including those that the diagram leaves out, are listed in a legend below it.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { DiagramNode } from './model/marks.ts'
import { withShortName } from './model/node-names.ts'
import type { RenderContext } from './render-context.ts'

export function renderOwner(
  { id, label = id, icon }: DiagramNode,
  { labels, labeledNodes }: RenderContext,
): TemplateResult | typeof nothing {
  const owner = labels.owners?.get(id)
  if (owner === undefined) return nothing
  labeledNodes.add(id)
  if (labels.names?.has(id) && !icon && owner === withShortName(label, labels.names)) return nothing // The node's symbol says so already.
  return html`<span class="owner" ?data-own=${id === labels.ownNode} aria-hidden="true">${owner}</span>`
}

/** Call this after all parts have been rendered. Nodes with the same label, such as bots, share an entry. */
export function renderOwnerLegend({ labels, labeledNodes, t }: RenderContext): TemplateResult | typeof nothing {
  const nodesByOwner = new Map<string, string[]>()
  for (const [id, owner] of labels.owners ?? [])
    if (!labeledNodes.has(id) && owner !== withShortName(id, labels.names))
      nodesByOwner.set(owner, [...(nodesByOwner.get(owner) ?? []), id])
  if (nodesByOwner.size === 0) return nothing
  return html`<ul class="owner-legend" aria-label=${t('Run by')}>${[...nodesByOwner].map(
    ([owner, ids]) =>
      html`<li><span class="owner" ?data-own=${ids.some(id => id === labels.ownNode)}>${owner}</span> ${ids.map(id => withShortName(id, labels.names)).join(', ')}</li>`,
  )}</ul>`
}

export const ownerStyles = css`
  .owner {
    display: block;
    max-inline-size: 11em;
    overflow: hidden;
    font-size: var(--small);
    font-weight: 700;
    line-height: 1.2;
    text-overflow: ellipsis;
  }
  .owner-legend {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
    margin-block-start: var(--space-3);
    color: var(--quiet);
    font-size: var(--small);
  }
  .owner-legend .owner { display: inline; color: var(--ink); overflow-wrap: anywhere; }
  span.owner[data-own] {
    inline-size: fit-content;
    padding-inline: 0.5em;
    border-radius: var(--radius-round);
    background: var(--ink);
    color: var(--ground);
  }
  @container part (inline-size < 12em) {
    .owner, .owner-legend { display: none; }
  }
`
