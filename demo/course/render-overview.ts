// Renders the opening page of the course or the assignments: the next step, the reader's progress and a card for each part.

import { escapeHtml } from '../shared/escape-html.ts'

interface OverviewCard {
  /** The name of the page that it links to. */
  readonly name: string
  readonly title: string
  readonly text: string
  /** The lab whose diagram is the card's picture. */
  readonly lab: string
  /** A chapter's questions and exercises. */
  readonly taskCount?: number
}

interface Overview {
  /** A title, a lead paragraph and sections, as HTML. The sections are folded away below the cards. */
  readonly text: string
  /** Labels the link to the first card, until the reader has made progress. */
  readonly start: string
  /** The HTML of the links next to it. */
  readonly links: string
  readonly cards: readonly OverviewCard[]
}

export function renderOverview({ text, start, links, cards }: Overview): string {
  const [opening, ...sections] = text.split('<h2>')
  const folded = sections.map(section => `<details><summary>${section.replace('</h2>', '</summary>')}</details>`)
  return `${opening}
    <div class="actions" data-pagefind-ignore>
      <a class="button primary next-step" href="./${cards[0]!.name}.html">${escapeHtml(start)}</a>
      ${links}
      <p class="total"></p>
    </div>
    <ol class="cards contents" data-pagefind-ignore>${cards.map(renderCard).join('\n')}</ol>
    <div class="explanations">${folded.join('\n')}</div>`
}

const renderCard = ({ name, title, text, lab, taskCount = 0 }: OverviewCard, index: number): string =>
  `<li class="card" data-name="${name}" data-lab="${lab}" data-task-count="${taskCount}">
    <div class="picture miniature" aria-hidden="true" inert></div>
    <h2><span class="number">${index + 1}</span> <a href="./${name}.html">${escapeHtml(title)}</a></h2>
    <p>${escapeHtml(text)}</p>
    <div class="progress"></div>
  </li>`
