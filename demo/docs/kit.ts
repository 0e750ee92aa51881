// Every part of a diagram, with moments of real runs.

import { css, html, render, type TemplateResult } from 'lit'
import { inlineMarkupStyles, renderInlineMarkup } from '../../src/diagrams/inline-markup.ts'
import type { Diagram } from '../../src/diagrams/model/parts.ts'
import { SwarmDiagram } from '../../src/diagrams/swarm-diagram.ts'
import { asGuest } from '../../src/elements/shared/guest-element.ts'
import { applyPageLanguage } from '../shared/page-language.ts'
import { agreement } from './kit/agreement.ts'
import { generals } from './kit/generals.ts'
import { gossip } from './kit/gossip.ts'
import { ledgers } from './kit/ledgers.ts'
import type { Moment, Story } from './kit/moment.ts'
import { ping } from './kit/ping.ts'
import { raft } from './kit/raft.ts'
import { replicatedData } from './kit/replicas.ts'
import { storage } from './kit/storage.ts'
import { time } from './kit/time.ts'

const pageStyles = css`
  main { display: grid; gap: var(--space-6); line-height: 1.5; }
  h1, h2, p, figure, main > section { margin: 0; }
  section { display: grid; gap: var(--space-5); min-inline-size: 0; }
  .moments { display: grid; gap: var(--space-5); }
  .moments.two { grid-template-columns: repeat(auto-fit, minmax(min(100%, calc(28rem * var(--scale))), 1fr)); }
  .moments.three { grid-template-columns: repeat(auto-fit, minmax(min(100%, calc(19rem * var(--scale))), 1fr)); }
  figure { display: grid; gap: var(--space-3); align-content: start; min-inline-size: 0; }
  h3 { margin: 0; font-size: var(--large); line-height: 1.1; }
  figcaption { max-inline-size: 34em; font-size: var(--large); line-height: 1.4; text-wrap: pretty; }
  time { display: block; color: var(--quiet); font-size: var(--small); }
  .verdict {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    margin-block-start: var(--space-2);
    font-weight: 700;
    line-height: 1.2;
  }
  .verdict::before {
    content: '';
    flex: none;
    inline-size: 1.25em;
    block-size: 1.25em;
    background: var(--vermillion);
    clip-path: polygon(18% 2%, 50% 34%, 82% 2%, 98% 18%, 66% 50%, 98% 82%, 82% 98%, 50% 66%, 18% 98%, 2% 82%, 34% 50%, 2% 18%);
  }
  .verdict.holds::before {
    background: var(--blue);
    clip-path: polygon(14% 50%, 38% 74%, 86% 20%, 100% 34%, 38% 100%, 0 64%);
  }
  .thumbnails { display: flex; flex-wrap: wrap; gap: var(--space-4); margin: 0; padding: 0; list-style: none; }
  .thumbnails li {
    display: grid;
    gap: var(--space-2);
    align-content: start;
    inline-size: 160px;
    font-size: var(--small);
    font-weight: 600;
    line-height: 1.3;
  }
  .thumbnails div { display: grid; align-content: center; block-size: 104px; }
  @media (max-width: 760px) {
    main { gap: var(--space-5); }
  }
`

const wide = { 1: '', 2: 'two', 3: 'three' } as const

const renderMoment = ({ title, time, sentence, verdicts = [], diagram }: Moment): TemplateResult => html`<figure>
  ${title ? html`<h3>${title}</h3>` : ''}
  <swarm-diagram .diagram=${diagram}></swarm-diagram>
  <figcaption>${time ? html`<time>${time}</time>` : ''}${renderInlineMarkup(sentence)}${verdicts.map(
    ({ holds, text }) => html`<span class="verdict ${holds ? 'holds' : ''}">${text}</span>`,
  )}</figcaption>
</figure>`

/** What is left of a diagram on a card: shapes and colours. */
const cards: readonly (readonly [title: string, diagram: Diagram])[] = [
  ['Many servers, one log', partOf(raft[1]!, 0)],
  ['Have you heard?', partOf(gossip[0]!, 1, 'swarm')],
  ['The Byzantine generals', partOf(generals[0]!, 2, 'network')],
  ['Edit first, agree later', partOf(replicatedData[0]!, 1)],
  ['What the last writer costs', partOf(replicatedData[2]!, 0)],
  ['Who is there?', partOf(ping, 1, 'network')],
  ['Paid, and then not', partOf(ledgers[0]!, 2)],
  ['Ask the next one', partOf(storage[1]!, 1)],
  ['Who has Lara’s number?', partOf(storage[2]!, 0)],
  ['Which platform?', partOf(storage[0]!, 1, 'quorum-overlap')],
  ['The sleeper who saves', partOf(time[1]!, 0)],
  ['Who was first?', partOf(time[0]!, 0)],
]

/** The whole diagram of a moment, or its part of one type. */
function partOf(story: Story, moment: number, type?: Diagram['type']): Diagram {
  const { diagram } = story.moments[moment]!
  return (diagram.type === 'column' && diagram.parts.find(part => part.type === type)) || diagram
}

const renderCards = (): TemplateResult => html`<section id="cards">
  <h2>On a card</h2>
  <ul class="thumbnails">${cards.map(([title, diagram]) => html`<li><div><swarm-diagram size="card" .diagram=${diagram}></swarm-diagram></div>${title}</li>`)}</ul>
</section>`

const renderStory = ({ name, title, columns, moments }: Story): TemplateResult => html`<section id=${name}>
  <h2>${title}</h2>
  <div class="moments ${wide[columns]}">${moments.map(renderMoment)}</div>
</section>`

applyPageLanguage()
document.adoptedStyleSheets.push(...[inlineMarkupStyles, pageStyles].map(({ styleSheet }) => styleSheet!))
customElements.define('swarm-diagram', asGuest(SwarmDiagram))

const stories = [
  ...raft,
  ...gossip,
  ...generals,
  ...replicatedData,
  ping,
  ...storage,
  ...ledgers,
  ...time,
  ...agreement,
]
render(html`<h1>Diagrams</h1>${renderCards()}${stories.map(renderStory)}`, document.querySelector('main')!)
