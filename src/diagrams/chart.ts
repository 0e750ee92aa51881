// Draws a line chart. The lines stretch with the plot, while the text keeps its size.

import { css, html, nothing, svg, type TemplateResult } from 'lit'
import { type ChartPoint, type ChartScale, chartScale, finitePoints, placeTexts } from './chart-scale.ts'
import { chartTable } from './chart-table.ts'
import type { ChartPart, ThresholdOption } from './model/parts.ts'
import type { RenderContext } from './render-context.ts'
import { styled } from './style-map.ts'

/** Letter widths as a percentage of a 300 px and a 700 px plot. Labels are placed for both, and CSS picks one. */
const letterWidths = [
  ['narrow', 2.8],
  ['wide', 1.2],
] as const

/** Fired when the reader drags a threshold. `isFinal` is false until the pointer is released. */
export class OptionChanged extends CustomEvent<{
  readonly name: string
  readonly value: number
  readonly isFinal: boolean
}> {
  constructor(name: string, value: number, isFinal: boolean) {
    super('swarm-option', { detail: { name, value, isFinal }, bubbles: true, composed: true })
  }
}

export function renderChart(part: ChartPart, { isStatic, t }: RenderContext): TemplateResult {
  const { x, y, series, now, threshold, thresholdOption, bands = [] } = part
  const scale = chartScale(part)
  const at = (left: number, top: number) => styled({ left: `${left}%`, top: `${top}%` })
  return html`<div class="chart">
    <p class="y-name" aria-hidden="true">${y.text}</p>
    <div class="plot">
      <div aria-hidden="true">
        ${bands.map(
          ({ start, end, text }) =>
            html`<div class="band" ${styled({ left: `${scale.x(start)}%`, right: `${100 - scale.x(end)}%` })}>${text}</div>`,
        )}
        ${scale.yTicks.map(tick => html`<div class="y-tick" ${at(0, scale.y(tick))}><span>${t.number(tick)}</span></div>`)}
        ${scale.xTicks.map(tick => html`<span class="x-tick" ${at(scale.x(tick), 100)}>${t.number(tick)}</span>`)}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">${series.map(one => renderLine(one, scale, now))}</svg>
        ${threshold === undefined ? nothing : html`<div class="threshold" ${at(0, scale.y(threshold))}><b>${thresholdOption?.text}</b></div>`}
        ${now === undefined ? nothing : series.map(one => renderTip(one, scale, now))}
        ${letterWidths.map(([name, width]) =>
          placeTexts(part, scale, width).map(placed =>
            placed
              ? html`<b class="series-name ${name} ${placed.alignment}" ${at(placed.x, placed.y)}>${placed.text}</b>`
              : nothing,
          ),
        )}
      </div>
      ${threshold === undefined || thresholdOption === undefined || isStatic ? nothing : renderThresholdSlider(threshold, thresholdOption, scale, t.number)}
    </div>
    <p class="x-name" aria-hidden="true">${x.text}</p>
    ${renderTable(part, t.number)}
  </div>`
}

function renderThresholdSlider(
  threshold: number,
  { name, text, perUnit, step }: ThresholdOption,
  { yTicks }: ChartScale,
  format: (value: number) => string,
): TemplateResult {
  const change = ({ type, target }: Event) => {
    const input = target as HTMLInputElement
    input.dispatchEvent(new OptionChanged(name, Math.round(input.valueAsNumber * perUnit), type === 'change'))
  }
  return html`<input type="range" min=${Math.max(step, yTicks[0]!)} max=${yTicks.at(-1)!} step=${step} .value=${String(threshold)}
    aria-label=${text} aria-valuetext=${`${format(threshold)}`} @input=${change} @change=${change}>`
}

const upTo = (points: readonly ChartPoint[], now: number): readonly ChartPoint[] => points.filter(([x]) => x <= now)

const pathOf = (points: readonly ChartPoint[], { x, y }: ChartScale): string =>
  points.length === 0 ? '' : `M${points.map(([a, b]) => `${x(a).toFixed(2)} ${y(b).toFixed(2)}`).join('L')}`

function renderLine(series: ChartPart['series'][number], scale: ChartScale, now: number | undefined) {
  const points = finitePoints(series)
  const { hue = 'none', isDashed, isArea } = series
  if (isArea) return svg`<path class="area" data-hue=${hue} d="${pathOf(points, scale)}Z"/>`
  return svg`<g data-hue=${hue}>
    ${now === undefined ? nothing : svg`<path class="ahead" d=${pathOf(points, scale)}/>`}
    <path class=${isDashed ? 'dashed' : ''} d=${pathOf(now === undefined ? points : upTo(points, now), scale)}/>
  </g>`
}

function renderTip(
  series: ChartPart['series'][number],
  scale: ChartScale,
  now: number,
): TemplateResult | typeof nothing {
  const last = upTo(finitePoints(series), now).at(-1)
  if (!last || series.isArea) return nothing
  const place = styled({ left: `${scale.x(last[0])}%`, top: `${scale.y(last[1])}%` })
  return html`<i class="tip" data-hue=${series.hue ?? 'none'} ${place}></i>`
}

function renderTable(part: ChartPart, format: (value: number) => string): TemplateResult {
  const { caption, headings, rows } = chartTable(part)
  return html`<table class="unseen"><caption>${caption}</caption>
    <thead><tr>${headings.map(heading => html`<th scope="col">${heading}</th>`)}</tr></thead>
    <tbody>${rows.map(
      ([position, ...values]) =>
        html`<tr><th scope="row">${format(position)}</th>${values.map(value => html`<td>${value === null ? '–' : format(value)}</td>`)}</tr>`,
    )}</tbody>
  </table>`
}

export const chartStyles = css`
  .chart { font-size: var(--small); line-height: 1.2; }
  .chart p { margin: 0; }
  .chart .y-name { margin-inline-start: calc(2.25rem * var(--scale)); }
  .chart .x-name {
    margin: calc(1.5rem * var(--scale)) calc(0.75rem * var(--scale)) 0 0;
    color: var(--quiet);
    text-align: end;
  }
  .plot {
    position: relative;
    block-size: var(--plot, clamp(8rem, var(--height) * 0.45, 16rem * var(--scale)));
    margin: var(--space-1) calc(0.75rem * var(--scale)) 0 calc(2.25rem * var(--scale));
  }
  .plot svg { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; overflow: visible; }
  .plot path {
    fill: none;
    stroke: var(--hue);
    stroke-width: calc(3 * var(--px));
    stroke-linejoin: round;
    stroke-linecap: round;
    vector-effect: non-scaling-stroke;
  }
  .plot .ahead { stroke: var(--field); stroke-width: calc(2 * var(--px)); stroke-dasharray: 2 6; }
  .plot .dashed { stroke-dasharray: 8 7; }
  .plot .area { fill: var(--hue); stroke: none; }
  .plot .band {
    position: absolute;
    inset-block: 0;
    padding-block-start: var(--space-1);
    background: color-mix(in oklab, var(--line) 55%, var(--ground));
    color: var(--quiet);
    text-align: center;
  }
  .y-tick { position: absolute; inline-size: 100%; border-block-start: 1px solid var(--line); color: var(--quiet); }
  .y-tick span { position: absolute; inset: -0.6em calc(100% + var(--space-2)) auto auto; white-space: nowrap; }
  .x-tick {
    position: absolute;
    inline-size: 0;
    display: flex;
    justify-content: center;
    margin-block-start: var(--space-1);
    color: var(--quiet);
    white-space: nowrap;
  }
  .series-name {
    position: absolute;
    inline-size: 0;
    block-size: 0;
    display: flex;
    justify-content: center;
    align-items: end;
    white-space: nowrap;
  }
  .series-name.start { justify-content: start; }
  .series-name.end { justify-content: end; }
  .threshold {
    position: absolute;
    inline-size: 100%;
    margin-block-start: calc(-1 * var(--px));
    border-block-start: calc(2 * var(--px)) solid var(--ink);
  }
  .threshold > b { position: absolute; inset: var(--space-1) var(--space-3) auto auto; line-height: 1; }
  .threshold::after {
    content: '';
    position: absolute;
    inset: calc(-9 * var(--px)) calc(-8 * var(--px)) auto auto;
    inline-size: calc(16 * var(--px));
    aspect-ratio: 1;
    border: calc(3 * var(--px)) solid var(--ink);
    border-radius: 50%;
    background: var(--ground);
  }
  /* Covers the threshold handle, and extends half a thumb past each end of the axis. */
  .plot input {
    appearance: none;
    position: absolute;
    inset: calc(-12 * var(--px)) calc(-12 * var(--px)) auto auto;
    width: calc(24 * var(--px));
    height: calc(100% + 24 * var(--px));
    margin: 0;
    writing-mode: vertical-lr;
    direction: rtl;
    background: none;
    cursor: ns-resize;
  }
  .plot input::-webkit-slider-thumb { appearance: none; width: calc(24 * var(--px)); height: calc(24 * var(--px)); }
  .plot input::-moz-range-thumb { width: calc(24 * var(--px)); height: calc(24 * var(--px)); border: 0; background: none; }
  .plot .tip {
    position: absolute;
    inline-size: calc(12 * var(--px));
    aspect-ratio: 1;
    margin: calc(-6 * var(--px));
    border-radius: 50%;
    background: var(--hue);
    box-shadow: 0 0 0 calc(2 * var(--px)) var(--ground);
  }
  .series-name.narrow { display: none; }
  @container part (inline-size < 47.5em) {
    .series-name.narrow { display: flex; }
    .series-name.wide { display: none; }
  }
  @container part (inline-size < 12em) {
    .chart :is(p, .x-tick, .series-name, .y-tick span, .band, .threshold) { font-size: 0; }
    .chart .y-name, .chart .x-name { display: none; }
    .plot { --plot: 4.5rem; margin: 0; }
    .plot path { stroke-width: 2; }
  }
`

declare global {
  interface HTMLElementEventMap {
    'swarm-option': OptionChanged
  }
}
