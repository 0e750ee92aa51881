// Exports a lab's diagrams as self-contained SVG files, and rasterizes those to PNG.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { loadElement } from '../../element-loaders.ts'
import { nextPaint } from '../../shared/lazy-loading.ts'
import type { SwarmTimeline } from '../timeline/swarm-timeline.ts'
import { svgTag, vectorize } from './vectorize.ts'

/** Twice the CSS size stays sharp on a projector. */
const pixelRatio = 2
const marginPx = 24
const legendLinePx = 18
const timelineHeightMaxPx = 640
const paintsWaitedMax = 300

function svgFile(content: string, width: number, height: number, source: Element): string {
  const [outerWidth, outerHeight] = [Math.ceil(width) + 2 * marginPx, Math.ceil(height) + 2 * marginPx]
  const ground = svgTag('rect', { width: outerWidth, height: outerHeight, fill: groundOf(source) })
  return `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="${outerWidth}" height="${outerHeight}" viewBox="0 0 ${outerWidth} ${outerHeight}">${ground}<g transform="translate(${marginPx} ${marginPx})">${content}</g></svg>`
}

/** Resolves the background color's token inside this element's shadow root. */
function groundOf({ shadowRoot }: Element): string {
  const probe = shadowRoot!.appendChild(document.createElement('div'))
  probe.style.color = 'var(--ground)'
  const { color } = getComputedStyle(probe)
  probe.remove()
  return color
}

/** The lab scales a tall diagram down to fit the window, but the file has it at full size. */
export function diagramImage(diagram: HTMLElement): string {
  diagram.style.scale = 'none'
  try {
    return svgFile(vectorize(diagram), diagram.offsetWidth, diagram.offsetHeight, diagram)
  } finally {
    diagram.style.scale = ''
  }
}

/** Draws the space-time diagram inside `container`. A long run is cropped to the part around the current position. */
export async function spaceTimeImage(session: LabSession, container: HTMLElement): Promise<string> {
  await loadElement('swarm-timeline')
  const timeline = document.createElement('swarm-timeline') as SwarmTimeline
  timeline.session = session
  timeline.inert = true
  container.append(timeline)
  try {
    const scroller = await scrollerOf(timeline)
    Object.assign(scroller.style, { blockSize: 'auto', maxBlockSize: `${timelineHeightMaxPx}px` })
    timeline.requestUpdate()
    await nextPaint()
    const [header, body] = scroller.querySelectorAll('svg')
    for (const playhead of body!.querySelectorAll<SVGElement>('.to-come, .here, .here-flag'))
      playhead.style.opacity = '0'
    const [width, headerHeight] = [header!.width.baseVal.value, header!.height.baseVal.value]
    const bottom = headerHeight + body!.height.baseVal.value
    // The arrows are labeled with abbreviations, so explain those that appear.
    const labels = new Set(Array.from(body!.querySelectorAll('.arrow text'), label => label.textContent))
    const entries = [...timeline.shadowRoot!.querySelectorAll('.legend b')].filter(label =>
      labels.has(label.textContent),
    )
    const legend = entries.map(({ parentElement }, index) => {
      const text = parentElement!.textContent.trim().replace(/\s+/, ': ')
      return svgTag('text', { y: bottom + (index + 1) * legendLinePx }, text)
    })
    const content = `${vectorize(header!)}<g transform="translate(0 ${headerHeight})">${vectorize(body!)}</g>
      <g font-family="sans-serif" font-size="12" fill="${getComputedStyle(timeline).color}">${legend.join('')}</g>`
    return svgFile(content, width, bottom + legend.length * legendLinePx, timeline)
  } finally {
    timeline.remove()
  }
}

/** The timeline renders once it has measured itself, which takes a few frames. */
async function scrollerOf({ shadowRoot }: SwarmTimeline): Promise<HTMLElement> {
  for (let paints = 0; paints < paintsWaitedMax; paints++) {
    await nextPaint()
    const scroller = shadowRoot!.querySelector<HTMLElement>('.scroll')
    if (scroller !== null) return scroller
  }
  throw new Error('The space-time diagram did not render.')
}

export async function toPng(svg: string): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const canvas = new OffscreenCanvas(image.width * pixelRatio, image.height * pixelRatio)
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob()
}
