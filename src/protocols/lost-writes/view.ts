// Node view of lost-writes: the cart of a replica, its metadata, and the number of lost edits.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { Dot } from '../../algorithms/crdt/dot.ts'
import type { NodeView } from '../../lab/node-view.ts'
import type { LostWritesNode } from './protocol.ts'
import type { Cart } from './shopping-cart.ts'

const textsByLanguage = {
  en: {
    lastWriterWins: 'Last writer wins',
    siblings: 'Siblings',
    orSet: 'Observed-remove set',
    overwritten: (count: number) => `${count} acknowledged edits lost`,
    empty: 'empty',
    at: (timeMs: number) => `timestamp ${timeMs} ms`,
    vectorClock: 'vector clock',
    causalContext: 'Causal context:',
    nothing: 'empty',
  },
  es: {
    lastWriterWins: 'Gana el último en escribir',
    siblings: 'Valores hermanos',
    orSet: 'Conjunto OR (observed-remove)',
    overwritten: (count: number) => `${count} ediciones confirmadas perdidas`,
    empty: 'vacío',
    at: (timeMs: number) => `marca de tiempo ${timeMs} ms`,
    vectorClock: 'reloj vectorial',
    causalContext: 'Contexto causal:',
    nothing: 'vacío',
  },
  pt: {
    lastWriterWins: 'O último a escrever vence',
    siblings: 'Valores irmãos',
    orSet: 'Conjunto OR (observed-remove)',
    overwritten: (count: number) => `${count} edições confirmadas perdidas`,
    empty: 'vazio',
    at: (timeMs: number) => `marca de tempo ${timeMs} ms`,
    vectorClock: 'relógio vetorial',
    causalContext: 'Contexto causal:',
    nothing: 'vazio',
  },
} as const

type Texts = (typeof textsByLanguage)[keyof typeof textsByLanguage]

const styles = css`
  .carts { display: grid; gap: 0.6rem; margin-block-end: 0.75rem; overflow-wrap: anywhere; }
  .carts .who { display: flex; flex-wrap: wrap; gap: 0.2rem 0.75rem; align-items: baseline; }
  .carts ol { display: grid; gap: 0.4rem; }
  .carts li { padding: 0.35rem 0.6rem; border: 2px solid var(--field); border-radius: 6px; }
  .carts .several li { border-style: dashed; }
  .carts .items { display: flex; flex-wrap: wrap; gap: 0.2rem 0.75rem; font-size: 1.05rem; }
  .carts small, .carts .quiet { font-size: 0.8rem; color: var(--quiet); }
`

export const view: NodeView<LostWritesNode> = {
  styles,

  render({ node, language }) {
    const texts = textsByLanguage[language]
    const { cart, causalContext } = node.cartState
    return html`<div class="carts" part="carts">
      <p class="who">
        <strong>${texts[cart.type]}</strong>
        ${node.overwrittenCount === 0 ? nothing : html`<span>${texts.overwritten(node.overwrittenCount)}</span>`}
      </p>
      ${renderCart(cart, texts)}
      <p class="quiet">${texts.causalContext} ${causalContext.size === 0 ? texts.nothing : formatVersionVector(causalContext)}</p>
    </div>`
  },
}

function renderCart(cart: Cart, texts: Texts): TemplateResult {
  switch (cart.type) {
    case 'lastWriterWins': {
      const { register } = cart
      if (register === null) return html`<p>${texts.empty}</p>`
      const { value, atMs, dot } = register
      return html`<ol><li>${renderItems(value.items, texts)}<small>${formatDot(dot)}, ${texts.at(atMs)}</small></li></ol>`
    }
    case 'siblings':
      if (cart.register.length === 0) return html`<p>${texts.empty}</p>`
      return html`<ol class=${cart.register.length > 1 ? 'several' : ''}>
        ${cart.register.map(
          ({ value, dot, clock }) =>
            html`<li>${renderItems(value, texts)}<small>${formatDot(dot)}, ${texts.vectorClock} ${formatVersionVector(clock)}</small></li>`,
        )}
      </ol>`
    case 'orSet':
      if (cart.set.length === 0) return html`<p>${texts.empty}</p>`
      return html`<ol>
        ${cart.set.map(({ element, dot }) => html`<li>${element} <small>${formatDot(dot)}</small></li>`)}
      </ol>`
  }
}

const renderItems = (items: readonly string[], texts: Texts): TemplateResult =>
  html`<p class="items">${items.length === 0 ? texts.empty : items.map(item => html`<span>${item}</span>`)}</p>`

const formatDot = ({ actor, count }: Dot): string => `${actor} ${count}`

const formatVersionVector = (vector: ReadonlyMap<string, number>): string =>
  [...vector].map(([actor, count]) => `${actor} ${count}`).join(', ')
