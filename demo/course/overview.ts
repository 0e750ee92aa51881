// Draws the pictures on the opening page of the course or the assignments, and shows the reader's progress there.

import { loadTranslator } from '../../src/locales/load-translator.ts'

// The pictures need the simulator, and the progress should not wait for it.
import('../labs/miniature.ts').then(({ drawMiniaturesWhenSeen }) => drawMiniaturesWhenSeen(document), reportError)

export const t = await loadTranslator(document.documentElement.lang, 'site')

/** The chapters or assignments by name, in their order. */
export const cards = new Map(
  Array.from(document.querySelectorAll<HTMLElement>('.contents > .card'), card => [card.dataset.name!, card]),
)

const nextStep = document.querySelector<HTMLAnchorElement>('.next-step')!
const startLabel = nextStep.textContent

/** Points the main button at a card. It is hidden once everything is finished, which leaves no `name`. */
export function showNextStep(name: string | undefined, hasStarted: boolean): void {
  nextStep.hidden = name === undefined
  for (const [other, card] of cards) card.ariaCurrent = hasStarted && other === name ? 'step' : null
  if (name === undefined) return
  const link = cards.get(name)!.querySelector('a')!
  nextStep.href = link.href
  nextStep.textContent = hasStarted ? t('Continue: {title}', { title: link.textContent }) : startLabel
}

export function showProgressOf(name: string, lines: readonly HTMLElement[]): void {
  cards
    .get(name)!
    .querySelector('.progress')!
    .replaceChildren(...lines)
}

export const showTotal = (...content: HTMLElement[]): void =>
  document.querySelector('.total')!.replaceChildren(...content)

export function meter(label: string, value: number, max: number): HTMLElement {
  const element = Object.assign(document.createElement('label'), { className: 'done' })
  element.append(label, Object.assign(document.createElement('progress'), { max, value }))
  return element
}

export const statusLine = (text: string, isFinished = false): HTMLElement =>
  Object.assign(document.createElement('span'), { textContent: text, className: isFinished ? 'finished' : '' })
