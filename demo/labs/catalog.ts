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
    sketch: {
      outlined:
        'M4 40h18M46 40h14M60 14v52M60 14h14M60 40h14M60 66h14M98 14h14M98 40h14M98 66h14M112 14v52M112 40h44M74 58h24v16H74zM80 62l12 8M92 62l-12 8',
      filled: 'M22 32h24v16H22zM74 6h24v16H74zM74 32h24v16H74z',
    },
    title: msg('Availability calculator'),
    description: msg('See how redundancy and dependencies affect a system’s uptime.'),
  },
  {
    chapter: 'consistency',
    anchor: 'models',
    sketch: {
      outlined: 'M4 14h12M68 14h88M4 40h48M108 40h48M4 66h92M144 66h12M52 33h56v14H52zM96 59h48v14H96z',
      filled: 'M16 7h52v14H16z',
    },
    title: msg('Consistency models'),
    description: msg('Drag reads and writes along a timeline, and see which consistency models allow the history.'),
  },
  {
    chapter: 'consistency',
    anchor: 'isolation',
    sketch: {
      outlined: 'M40 50h24v16H40zM100 50h24v16h-24zM4 58h36M64 58h36M124 58h32M4 22h6M34 22h36M94 22h36',
      filled: 'M10 14h24v16H10zM70 14h24v16H70zM130 14h24v16h-24z',
    },
    title: msg('Transaction isolation'),
    description: msg('Interleave transactions, and see whether the result is serializable.'),
  },
  {
    chapter: 'sharding',
    anchor: 'shard-key',
    sketch: { outlined: 'M4 74h152M16 74V56h22v18M86 74V50h22v24M121 74V60h22v14', filled: 'M51 74V6h22v68z' },
    title: msg('Shard keys'),
    description: msg('Choose a shard key for an online store, and look for hot spots.'),
  },
  {
    chapter: 'sharding',
    anchor: 'queueing',
    sketch: {
      outlined:
        'M4 40h14M82 40h14M96 40l28-26M96 40h28M96 40l28 26M124 4h20v20h-20zM124 30h20v20h-20zM124 56h20v20h-20z',
      filled: 'M24 30h12v20H24zM44 30h12v20H44zM64 30h12v20H64z',
    },
    title: msg('Queueing and load'),
    description: msg('Compare load balancing policies as the servers get busier.'),
  },
]

interface Card {
  readonly href: string
  readonly lab?: string
  /** SVG paths that stand in for the miniature of a lab's diagram. */
  readonly sketch?: { readonly outlined: string; readonly filled: string }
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
    .map(({ chapter, anchor, sketch, title, description }) => ({
      sketch,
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

const renderPicture = ({ sketch }: Card) =>
  sketch === undefined
    ? html`<div class="picture miniature" aria-hidden="true" inert></div>`
    : html`<div class="picture kind">
        <svg viewBox="0 0 160 80" aria-hidden="true"><path d=${sketch.outlined}></path><path class="filled" d=${sketch.filled}></path></svg>
        ${t('Interactive figure')}
      </div>`

const renderCard = (card: Card, isShown: boolean) =>
  html`<li class="card" data-lab=${card.lab ?? nothing} ?hidden=${!isShown}>
    ${renderPicture(card)}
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
