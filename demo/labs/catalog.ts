// The Labs page: every lab and standalone widget by topic, in course order, with a filter.

import { html, nothing, render } from 'lit'
import { labNames, loadLab } from '../../src/elements/lab/protocol-loaders.ts'
import { msg } from '../../src/engine/core/text.ts'
import { labTitleOf, labTopics } from '../../src/lab/catalog.ts'
import { loadGlossary } from '../../src/lab/glossary-terms.ts'
import { loadLabTexts } from '../../src/lab/texts.ts'
import { loadTranslator } from '../../src/locales/load-translator.ts'
import { applyPageLanguage, language } from '../shared/page-language.ts'
import { drawMiniaturesWhenSeen } from './miniature.ts'

/** These have no protocol behind them, and live in a chapter of the course. */
const widgets = [
  {
    chapter: 'failures',
    anchor: 'availability',
    title: msg('Availability calculator'),
    description: msg('See how redundancy and dependencies affect a system’s uptime.'),
  },
  {
    chapter: 'consistency',
    anchor: 'models',
    title: msg('Consistency models'),
    description: msg('Drag reads and writes along a timeline, and see which consistency models allow the history.'),
  },
  {
    chapter: 'consistency',
    anchor: 'isolation',
    title: msg('Transaction isolation'),
    description: msg('Interleave transactions, and see whether the result is serializable.'),
  },
  {
    chapter: 'sharding',
    anchor: 'shard-key',
    title: msg('Shard keys'),
    description: msg('Choose a shard key for an online store, and look for hot spots.'),
  },
  {
    chapter: 'sharding',
    anchor: 'queueing',
    title: msg('Queueing and load'),
    description: msg('Compare load balancing policies as the servers get busier.'),
  },
]

interface Card {
  readonly href: string
  readonly lab?: string
  title: string
  description: string
  /** The filter also matches these, although the card does not show them. */
  keywords: readonly string[]
}

applyPageLanguage()
const t = await loadTranslator(language, 'site', 'labs/shared')
const root = document.getElementById('catalog')!
let query = ''

const labCard = (lab: string): Card => ({
  lab,
  href: `./lab.html?protocol=${lab}${language === 'en' ? '' : `&lang=${language}`}`,
  title: t(labTitleOf(lab)),
  description: '',
  keywords: [],
})

const widgetCards = (topic: string): Card[] =>
  widgets
    .filter(({ chapter }) => chapter === topic)
    .map(({ chapter, anchor, title, description }) => ({
      href: `./course/${language}/${chapter}.html#${anchor}`,
      title: t(title),
      description: t(description),
      keywords: [],
    }))

const listed: readonly string[] = labTopics.flatMap(({ labs }) => labs)
const topics = [
  ...labTopics.map(({ chapter, title, labs }) => ({
    id: chapter,
    title: t(title),
    cards: [...labs.map(labCard), ...widgetCards(chapter)],
  })),
  { id: 'other', title: t('Other labs'), cards: labNames.filter(name => !listed.includes(name)).map(labCard) },
]

/** Ignores case and accents, so that "quorum" finds "quórum". */
const fold = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

function matches({ lab = '', title, description, keywords }: Card, topic: string): boolean {
  const text = fold([topic, lab, title, description, ...keywords].join(' '))
  return fold(query)
    .split(/\s+/)
    .every(word => text.includes(word))
}

const renderCard = (card: Card, isShown: boolean) =>
  html`<li class="card" data-lab=${card.lab ?? nothing} ?hidden=${!isShown}>
    ${card.lab ? html`<div class="picture miniature" aria-hidden="true" inert></div>` : html`<div class="picture kind">${t('Interactive figure')}</div>`}
    <h3><a href=${card.href}>${card.title}</a></h3>
    <p>${card.description}</p>
  </li>`

function update(): void {
  const found = topics.map(topic => ({ ...topic, shown: topic.cards.filter(card => matches(card, topic.title)) }))
  const count = found.flatMap(({ shown }) => shown).length
  const filter = ({ target }: Event) => {
    query = (target as HTMLInputElement).value
    update()
  }
  render(
    html`<div class="finder">
        <label>${t('Filter')} <input class="field" type="search" placeholder=${t('Quorum, Kafka, leader…')} @input=${filter} /></label>
        <p class="quiet" role="status">${query.trim() && t('{count, plural, =0 {Nothing matches.} one {# match} other {# matches}}', { count })}</p>
        <nav aria-label=${t('Topics')}>
          ${found.map(({ id, title, shown }) => html`<a href="#${id}" ?hidden=${shown.length === 0}>${title}</a>`)}
        </nav>
      </div>
      <div class="topics">
        ${found.map(
          ({ id, title, cards, shown }) => html`<section id=${id} ?hidden=${shown.length === 0}>
            <h2>${title}</h2>
            <ul class="cards">${cards.map(card => renderCard(card, shown.includes(card)))}</ul>
          </section>`,
        )}
      </div>`,
    root,
  )
}

update()
drawMiniaturesWhenSeen(root)
// The sections did not exist yet when the browser looked for this one.
document.getElementById(location.hash.slice(1))?.scrollIntoView()

const glossary = loadGlossary(language)
for (const card of topics.flatMap(({ cards }) => cards)) describe(card).catch(reportError)

async function describe(card: Card): Promise<void> {
  if (card.lab === undefined) return
  const lab = (await loadLab(card.lab))!
  const { title, description } = await loadLabTexts(lab, language)
  const terms = (await glossary).filter(({ id }) => lab.terms?.includes(id)).flatMap(({ forms }) => forms)
  Object.assign(card, { title, description, keywords: [...terms, ...(lab.usedBy ?? [])] })
  update()
}
