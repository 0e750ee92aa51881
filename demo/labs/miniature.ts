// Draws a lab's diagram at its most telling moment, scaled to fit a card in the catalog.

import { loadElement } from '../../src/elements/element-loaders.ts'
import { clusterMomentOf } from '../../src/elements/lab/diagram/cluster-moment.ts'
import { drawMoment } from '../../src/elements/lab/diagram/draw-moment.ts'
import { MessageArrivalTimes } from '../../src/elements/lab/network/state/message-arrival-times.ts'
import { openFromAttributes } from '../../src/elements/lab/session/open-from-attributes.ts'
import { loadLabTexts } from '../../src/lab/texts.ts'
import { language } from '../shared/page-language.ts'

/** A lab with no key moments is shown after its first events, so that the diagram is not empty. */
const previewAtMs = 212

/** How much of the frame the diagram fills. */
const filledShare = 0.9

/** Draws each `.miniature` when it scrolls into view. Its card names the lab in `data-lab`. */
export function drawMiniaturesWhenSeen(root: ParentNode): void {
  const observer = new IntersectionObserver(entries => {
    for (const { target, isIntersecting } of entries) {
      if (!isIntersecting) continue
      observer.unobserve(target)
      drawMiniature(target.closest<HTMLElement>('[data-lab]')!.dataset.lab!, target as HTMLElement).catch(reportError)
    }
  })
  for (const frame of root.querySelectorAll('.miniature')) observer.observe(frame)
}

export async function drawMiniature(name: string, frame: HTMLElement): Promise<void> {
  const session = await openFromAttributes(name, {})
  const labTexts = await loadLabTexts(session.lab, language)
  if (session.atMs === 0) session.play(previewAtMs)
  const arrivalTimes = new MessageArrivalTimes()
  const moment = clusterMomentOf({ session, labTexts, language, arrivalTimes, selected: null, mentioned: new Set() })
  await loadElement('swarm-diagram')
  const diagram = document.createElement('swarm-diagram')
  Object.assign(diagram, { size: 'card', diagram: drawMoment(moment, session.lab.diagram).diagram })
  frame.append(diagram)
  keepFitted(diagram, frame)
}

/** The diagram resizes when its lazy parts load, and the frame resizes with the window. */
function keepFitted(diagram: HTMLElement, frame: HTMLElement): void {
  const observer = new ResizeObserver(() => {
    const { offsetWidth, offsetHeight } = diagram
    diagram.style.scale = `${Math.min(frame.clientWidth / offsetWidth, frame.clientHeight / offsetHeight) * filledShare}`
  })
  for (const element of [diagram, frame]) observer.observe(element)
}
