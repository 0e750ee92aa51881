// Draws a space-time diagram, with real time running left to right and one line per process. Messages slant because
// they take time to arrive.

import { css, html, nothing, type TemplateResult } from 'lit'
import { classMap } from 'lit/directives/class-map.js'
import { cellClasses, hueOf } from './cell.ts'
import { timeShare } from './lanes.ts'
import type { SpaceTimePart } from './model/parts.ts'
import { renderNode } from './node.ts'
import { renderOwner } from './owners.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'

type Event = SpaceTimePart['processes'][number]['events'][number]

export function renderSpaceTime({ end, processes }: SpaceTimePart, context: RenderContext): TemplateResult {
  const pointed = processes.flatMap(({ events }) => events).find(({ id, past }) => past && id === context.selected)
  return html`<div class="space-time">${processes.map(
    ({ node, events }) =>
      html`<span class="process-head">${renderNode(node, context)}${renderOwner(node, context)}</span><ol class="process">${events.map(
        event => {
          const place = styled({ '--x': `${timeShare(event.time, end)}%` })
          if (event.isFuture) return html`<li class="future" data-node=${event.id} aria-hidden="true" ${place}></li>`
          const hue = event.hue ?? node.hue
          const isMinor = event.fill !== undefined && event.fill !== 'full'
          const classes = classMap({ minor: isMinor, ...(pointed ? { [orderOf(event, pointed)]: true } : {}) })
          return html`<li class=${classes} ${place}>${renderNode({ label: '', ...event, ...(hue ? { hue } : {}) }, context)}${renderVectorClock(event)}</li>`
        },
      )}</ol>`,
  )}</div>`
}

/** Relates an event to the one that the reader is pointing at, using happens-before. */
function orderOf({ id, past }: Event, pointed: Event): 'before' | 'after' | 'concurrent' {
  if (id === pointed.id || pointed.past?.includes(id)) return 'before'
  return past?.includes(pointed.id) ? 'after' : 'concurrent'
}

const renderVectorClock = ({ vectorClock }: Event): TemplateResult | typeof nothing =>
  vectorClock
    ? html`<span class="vector-clock">${vectorClock.map(cell => html`<i class=${cellClasses(cell)} data-hue=${hueOf(cell)}><b>${cell.text}</b></i>`)}</span>`
    : nothing

export const spaceTimeStyles = css`
  .space-time {
    --event: 2.25;
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: calc(3rem * var(--scale)) var(--space-4);
    align-items: center;
    padding-block-end: var(--space-5);
  }
  .process-head { display: grid; justify-items: center; text-align: center; }
  .process-head .owner { max-inline-size: 5.5em; }
  .process {
    position: relative;
    block-size: calc(3rem * var(--scale));
    margin: 0 calc(1.5rem * var(--scale)) 0 0;
    padding: 0;
    list-style: none;
  }
  .process::before {
    content: '';
    position: absolute;
    inset: calc(50% - var(--px)) calc(-1.5rem * var(--scale)) auto 0;
    block-size: calc(2 * var(--px));
    background: var(--line);
  }
  .process li {
    --node: var(--event);
    --half: calc(var(--event) * 0.5rem * var(--scale));
    position: absolute;
    left: calc(var(--x) - var(--half));
    top: calc(50% - var(--half));
    inline-size: calc(2 * var(--half));
    block-size: calc(2 * var(--half));
    line-height: 0;
  }
  .process .after { opacity: 0.4; }
  .process .concurrent::after {
    content: '';
    position: absolute;
    inset: calc(2 * var(--px));
    border-radius: 50%;
    background: var(--hatching), var(--ground);
    pointer-events: none;
  }
  .vector-clock {
    position: absolute;
    z-index: 3;
    inset: calc(100% + var(--space-1)) -3rem auto;
    display: flex;
    justify-content: center;
    gap: calc(2 * var(--px));
    font-size: var(--small);
  }
  .vector-clock .cell {
    display: grid;
    place-items: center;
    inline-size: calc(1.25rem * var(--scale));
    block-size: calc(1.25rem * var(--scale));
    border-width: 1px;
    font-style: normal;
  }
  @container part (inline-size < 32.5em) {
    .space-time {
      --node: 2.25;
      --node-text: var(--small);
      --event: 1.625;
      row-gap: calc(2.5rem * var(--scale));
      column-gap: var(--space-3);
    }
    .minor .vector-clock { display: none; }
    .vector-clock .cell { inline-size: calc(0.95rem * var(--scale)); font-size: calc(0.6875rem * var(--scale)); }
  }
  @container part (inline-size < 12em) {
    .space-time { --node: 1; --event: 0.6875; gap: 8px; padding: 0; }
    .process { block-size: 16px; }
    .vector-clock { display: none; }
  }
`
