// Draws a cluster that is too large to label. Nodes are dots, messages are lines, and one node's name appears on
// demand.

import { css, html, nothing, svg, type TemplateResult } from 'lit'
import type { DiagramMessage, DiagramNode } from './model/marks.ts'
import { withNames } from './model/node-names.ts'
import type { SwarmPart } from './model/parts.ts'
import { describeNode } from './node.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'
import { dotAt, dotRadius, dots, square } from './swarm-canvas.ts'

/** More lines would be unreadable and slow to draw. */
const messagesMax = 1000

/** A hidden slider lets keyboard and screen reader users move from node to node. */
export function renderSwarm(part: SwarmPart, { selected, isStatic, t, labels }: RenderContext): TemplateResult {
  const nodesLabel = labels.nodes ?? t('Nodes')
  const { nodes, messages = [], label = `${nodes.length} ${nodesLabel}` } = part
  const index = selected === null ? -1 : nodes.findIndex(({ id }) => id === selected)
  const focused = nodes[Math.max(0, index)]
  return html`<div class="swarm">
    ${
      isStatic || focused === undefined
        ? nothing
        : html`<input type="range" min="0" max=${nodes.length - 1} .value=${String(Math.max(0, index))}
      data-node=${focused.id} aria-label=${nodesLabel} aria-valuetext=${describeNode({ ...focused, id: withNames(focused.id, labels.names) }, t)}
      @input=${({ target }: Event) => nameSlider(target as HTMLInputElement, nodes)}>`
    }
    ${messages.length > 0 ? renderLines(messages, nodes) : nothing}
    <canvas role="img" aria-label=${label} ${dots(nodes)}></canvas>
    ${index >= 0 ? renderName(withNames(nodes[index]!.id, labels.names), index, nodes.length) : nothing}
  </div>`
}

/** Sets the slider's `data-node` to the node at its current value. */
function nameSlider(slider: HTMLInputElement, nodes: readonly DiagramNode[]): void {
  slider.dataset.node = nodes[Number(slider.value)]!.id
}

function renderLines(messages: readonly DiagramMessage[], nodes: readonly DiagramNode[]): TemplateResult {
  const indices = new Map(nodes.map(({ id }, index) => [id, index]))
  const paths = new Map<string, string>()
  for (const { from, to, hue = 'none' } of messages.slice(0, messagesMax)) {
    const [start, end] = [indices.get(from), indices.get(to)]
    if (start === undefined || end === undefined) continue
    const [a, b] = [dotAt(start, nodes.length), dotAt(end, nodes.length)]
    paths.set(hue, `${paths.get(hue) ?? ''}M${a.x.toFixed(1)} ${a.y.toFixed(1)}L${b.x.toFixed(1)} ${b.y.toFixed(1)}`)
  }
  return html`<svg viewBox="0 0 ${square} ${square}" aria-hidden="true">${[...paths].map(
    ([hue, path]) => svg`<path data-hue=${hue} d=${path}/>`,
  )}</svg>`
}

function renderName(name: string, index: number, count: number): TemplateResult {
  const { x, y } = dotAt(index, count)
  const percent = (value: number) => `${(100 * value) / square}%`
  const place = styled({ left: percent(x), top: percent(y), '--dot': percent(2 * dotRadius(count)) })
  return html`<i class="pointed-dot" ${place}></i><b aria-hidden="true" class=${y < square / 4 ? 'below' : ''} ${place}>${name}</b>`
}

export const swarmStyles = css`
  .swarm { position: relative; max-inline-size: min(44rem * var(--scale), var(--height)); margin-inline: auto; }
  .swarm canvas { position: relative; display: block; inline-size: 100%; aspect-ratio: 1; }
  .swarm canvas[data-node] { cursor: pointer; }
  .swarm > svg { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; fill: none; stroke-width: 1.5; }
  .swarm > svg path { stroke: var(--hue); }
  .swarm > i {
    position: absolute;
    inline-size: calc(var(--dot) + 8 * var(--px));
    aspect-ratio: 1;
    translate: -50% -50%;
    border: calc(3 * var(--px)) solid var(--ink);
    border-radius: 50%;
    pointer-events: none;
  }
  .swarm > b {
    position: absolute;
    max-inline-size: 60%;
    translate: -50% calc(-100% - 1rem);
    padding: 0.2em 0.6em;
    border-radius: var(--radius-round);
    background: var(--ink);
    color: var(--ground);
    font-size: var(--small);
    line-height: 1.4;
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
    pointer-events: none;
  }
  .swarm > b.below { translate: -50% 1rem; }
  .swarm input {
    position: absolute;
    inset: 0;
    inline-size: 100%;
    block-size: 100%;
    margin: 0;
    opacity: 0;
    pointer-events: none;
  }
  .swarm input:focus-visible ~ canvas { outline: 3px solid var(--accent); border-radius: 50%; }
  @container part (inline-size < 12em) {
    .swarm { max-inline-size: 104px; }
    .swarm > svg { stroke-width: 3; }
  }
`
