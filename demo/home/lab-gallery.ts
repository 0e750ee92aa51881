// Shows the labs of one topic as cards, each with the diagram that the lab opens on.

import { html, render } from 'lit'
import { loadElement } from '../../src/elements/element-loaders.ts'
import { clusterMomentOf } from '../../src/elements/lab/diagram/cluster-moment.ts'
import { drawMoment } from '../../src/elements/lab/diagram/draw-moment.ts'
import { labNames, loadLab } from '../../src/elements/lab/protocol-loaders.ts'
import { openFromAttributes } from '../../src/elements/lab/session/open-from-attributes.ts'
import { MessageArrivalTimes } from '../../src/elements/network/state/message-arrival-times.ts'
import { msg } from '../../src/engine/core/text.ts'
import { loadLabTexts } from '../../src/lab/texts.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { language, loadPageTranslator } from '../shared/page-language.ts'
import { labTopics } from './lab-topics.ts'

/** For a lab without key moments: later than its first events, so that the diagram is not empty. */
const previewAtMs = 212

/** Of the frame of a card, by its diagram. */
const filledShare = 0.9

export function showLabCards(list: HTMLElement, topicBar: HTMLElement, t: Translator): void {
  const observer = new IntersectionObserver(entries => {
    for (const { target, isIntersecting } of entries) {
      if (!isIntersecting) continue
      observer.unobserve(target)
      void fillCard(target as HTMLElement)
    }
  })
  const cards = new Map<string, HTMLElement>()
  for (const name of new Set([...labTopics.flatMap(({ labs }) => labs), ...labNames])) {
    const card = document.createElement('li')
    card.className = 'card'
    card.dataset.lab = name
    card.innerHTML = cardHtml
    card.querySelector('h3')!.textContent = name
    cards.set(name, card)
    observer.observe(card)
  }
  const topics = [...labTopics, { title: msg('All topics'), labs: [...cards.keys()] }]
  const select = (selected: (typeof topics)[number]) => {
    list.replaceChildren(...selected.labs.map(name => cards.get(name)!))
    const buttons = topics.map(
      topic =>
        html`<button type="button" aria-pressed=${topic === selected} @click=${() => select(topic)}>${t(topic.title)}</button>`,
    )
    render(buttons, topicBar)
  }
  select(topics[0]!)
}

/** Static HTML; texts are inserted as text nodes. */
const cardHtml =
  '<div class="miniature" aria-hidden="true" inert></div><div class="words"><h3></h3><p></p></div><div class="ways"><a></a><span class="quiet"></span></div>'

async function fillCard(card: HTMLElement): Promise<void> {
  const name = card.dataset.lab!
  const lab = (await loadLab(name))!
  const labTexts = await loadLabTexts(lab, language)
  const t = await loadPageTranslator()
  card.querySelector('h3')!.textContent = labTexts.title
  card.querySelector('p')!.textContent = labTexts.description
  const link = card.querySelector('a')!
  link.textContent = t('Open the lab')
  link.setAttribute('aria-label', `${t('Open the lab')}: ${labTexts.title}`)
  link.href = `./demo/lab.html?protocol=${name}${language === 'en' ? '' : `&lang=${language}`}`
  card.querySelector('span')!.textContent = t('{count} properties, checked live', { count: lab.properties.length })
  const session = await openFromAttributes(name, {})
  if (session.atMs === 0) session.play(previewAtMs)
  const arrivalTimes = new MessageArrivalTimes()
  const moment = clusterMomentOf({ session, labTexts, language, arrivalTimes, selected: null, mentioned: new Set() })
  await loadElement('swarm-diagram')
  const diagram = document.createElement('swarm-diagram')
  Object.assign(diagram, { size: 'card', diagram: drawMoment(moment, lab.diagram).diagram })
  const frame = card.querySelector<HTMLElement>('.miniature')!
  frame.append(diagram)
  keepFitted(diagram, frame)
}

/** The size of a diagram changes when the code of its lazy parts arrives, and that of a frame with the window. */
function keepFitted(diagram: HTMLElement, frame: HTMLElement): void {
  const observer = new ResizeObserver(() => {
    const { offsetWidth, offsetHeight } = diagram
    diagram.style.scale = `${Math.min(frame.clientWidth / offsetWidth, frame.clientHeight / offsetHeight) * filledShare}`
  })
  for (const element of [diagram, frame]) observer.observe(element)
}
