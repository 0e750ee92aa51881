// Renders what the editor's preview adds to Markdown. Code and math show their source until their library has loaded.

import type { Token } from 'markdown-it'
import { Lazy } from '../../shared/lazy-loading.ts'
import { noteParser } from './markdown-note-syntax.ts'
import { appendPlainText, breakLongWords, type MarkdownDialect } from './markdown-renderer.ts'
import { isChecked } from './markdown-task-box.ts'

const codeLibrary = new Lazy(() => import('./markdown-code.ts'))
const mathLibrary = new Lazy(() => import('./markdown-math.ts'))
const waitingForLibrary = new Set<Promise<unknown>>()

/** Resolves when everything rendered so far has its final form. */
export const librariesSettled = (): Promise<unknown> => Promise.all(waitingForLibrary)

function withLibrary<T>(library: Lazy<T>, use: (loaded: T) => void): void {
  if (library.value !== null) return use(library.value)
  const waiting = library
    .load()
    .then(use, () => {}) // The source stays.
    .finally(() => waitingForLibrary.delete(waiting))
  waitingForLibrary.add(waiting)
}

/** Tasks, list items and table rows get a `data-line`. It counts from their block's start, so that the block can move. */
export const noteDialect: MarkdownDialect = {
  parser: noteParser,
  createLeaf(token) {
    if (token.type === 'softbreak') return document.createElement('br')
    if (token.type === 'task') return createCheckbox(token)
    if (token.type === 'math') return createMath(token)
    return null
  },
  decorate(element, { type, map, info, attrs }, blockLine) {
    if (['task', 'list_item_open', 'tr_open'].includes(type)) element.dataset.line = `${map![0] - blockLine}`
    if (element.matches('table, pre')) element.tabIndex = 0 // It may scroll.
    if (type === 'th_open' || type === 'td_open') element.className = /center|right/.exec(`${attrs}`)?.[0] ?? 'left'
    if (type === 'fence' && info.trim() !== '') highlight(element, info.trim().split(/[\s=]/)[0]!)
  },
}

function createCheckbox({ content, meta }: Token): HTMLElement {
  const { children } = (meta as { text: Token }).text
  const label = children?.map(({ type, content }) => (type === 'softbreak' ? ' ' : content)).join('')
  return Object.assign(document.createElement('input'), {
    type: 'checkbox',
    defaultChecked: isChecked(content),
    ariaLabel: label || '…',
  })
}

function createMath({ content, block }: Token): HTMLElement {
  const isDisplayed = content.startsWith('$$')
  const element = document.createElement(block ? 'div' : 'span')
  element.className = isDisplayed ? 'math displayed' : 'math'
  const source = element.appendChild(document.createElement('code'))
  if (block) appendPlainText(source, content)
  else source.textContent = content
  withLibrary(mathLibrary, ({ renderMath }) => {
    const math = renderMath(isDisplayed ? content.slice(2, -2) : content.slice(1, -1), isDisplayed)
    if (math === null) element.classList.add('invalid')
    else source.replaceWith(math)
  })
  return element
}

/** Long code is highlighted in the parts that it is laid out in, because a grammar can take quadratic time. */
function highlight(pre: HTMLElement, language: string): void {
  withLibrary(codeLibrary, ({ highlightCode }) => {
    const hasWordBreaks = pre.querySelector('wbr') !== null
    for (const part of pre.querySelectorAll('div')) part.replaceChildren(...highlightCode(part.textContent, language))
    if (hasWordBreaks) breakLongWords(pre)
  })
}
