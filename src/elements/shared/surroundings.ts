// What an element can find out about the page around it.

/** The element and its ancestors, across shadow boundaries. */
export function ancestorsOf(element: Element): Element[] {
  const ancestors: Element[] = []
  for (let ancestor: Node | null = element; ancestor !== null; ancestor = ancestor.parentNode ?? shadowHostOf(ancestor))
    if (ancestor instanceof Element) ancestors.push(ancestor)
  return ancestors
}

const shadowHostOf = (node: Node): Element | null => (node instanceof ShadowRoot ? node.host : null)

/** The nearest `lang` attribute. */
export const languageOf = (element: HTMLElement): string =>
  ancestorsOf(element)
    .map(ancestor => ancestor.getAttribute('lang'))
    .find(Boolean) ?? 'en'

/** How much CSS transforms and `zoom` enlarge the element. Divide a distance on the screen by this to get the element's own pixels. */
export const scaleOf = (element: HTMLElement): number =>
  element.getBoundingClientRect().width / element.offsetWidth || 1

/** Matches the slides of Marp and reveal.js. Quarto, R Markdown and Jupyter use the latter. */
export const slideSelector = ':is(.reveal .slides, [data-marpit-svg]) section'

/** Whether the page has put the element away. Decks keep the neighboring slides in place but transparent, to fade them in. */
export function isHidden(element: HTMLElement): boolean {
  const isTransparent = (ancestor: Element) =>
    getComputedStyle(ancestor).opacity === '0' && ancestor.getAnimations().length === 0
  return !element.checkVisibility({ visibilityProperty: true }) || ancestorsOf(element).slice(1).some(isTransparent)
}

export const darkSystemQuery = '(prefers-color-scheme: dark)'

/** Calls back before the next paint, and again whenever the styles around the element may have changed. */
export function watchSurroundings(element: HTMLElement, onChange: () => void, signal: AbortSignal): void {
  const ancestors = ancestorsOf(element).slice(1)
  let frame = 0
  const schedule = (): void => {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(onChange)
  }

  // A theme switch or a slide deck sets an attribute on an ancestor, or swaps a style sheet.
  const observer = new MutationObserver(schedule)
  observer.observe(element, { attributes: true })
  for (const ancestor of ancestors) observer.observe(ancestor, { attributes: true })
  observer.observe(document.head, { attributes: true, childList: true, subtree: true })
  // The new styles arrive later if the sheet has to load, or if the page fades to them.
  const onSettled = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement || ancestors.includes(target as Element)) schedule()
  }
  for (const type of ['load', 'transitionend', 'animationend'])
    document.addEventListener(type, onSettled, { capture: true, signal })
  matchMedia(darkSystemQuery).addEventListener('change', schedule, { signal })

  signal.addEventListener('abort', () => {
    observer.disconnect()
    cancelAnimationFrame(frame)
  })
  schedule()
}
