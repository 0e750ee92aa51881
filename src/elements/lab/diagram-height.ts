// Keeps the caption, the player and the actions in place. The diagram never gets shorter during a run, and a tall one is scaled
// down until the stage fits in the window, on the slide, or within a compact lab's maximum height.

/** Below this, labels become too small to read. */
const scaleMin = 2 / 3
/** A projector enlarges the whole slide. */
const slideScaleMin = 0.4
/** Room for a page header above the lab. */
const pageHeaderPx = 56
/** Smaller windows scroll anyway. */
const fittedFrom = { labWidthPx: 1088, windowHeightPx: 760 }

export class DiagramHeight {
  #diagram: HTMLElement | null = null
  #shownFor: object | null = null
  #layoutKey = ''
  /** How much height the scaling saves. */
  #trimPx = 0
  readonly #observer = new ResizeObserver(() => this.#update())

  /** Starts over for each new session. */
  keep(diagram: HTMLElement | null, session: object): void {
    if (diagram === null || session === this.#shownFor) return
    this.#diagram = diagram
    this.#shownFor = session
    this.#layoutKey = ''
    this.#observer.disconnect()
    for (const element of [diagram, diagram.closest('.stage')!, hostOf(diagram)]) this.#observer.observe(element)
  }

  #update(): void {
    const diagram = this.#diagram!
    if (!diagram.isConnected) return
    const wanted = getComputedStyle(diagram).getPropertyValue('--diagram-height')
    const layoutKey = [diagram.offsetWidth, innerHeight, isOnSlide(diagram), heightLimitOf(diagram), wanted].join()
    if (layoutKey !== this.#layoutKey) diagram.style.minBlockSize = ''
    diagram.style.minBlockSize = `${diagram.offsetHeight}px`
    const isNewLayout = layoutKey !== this.#layoutKey
    this.#layoutKey = layoutKey
    // Scaling resizes the stage, which an observer must not do in its own callback.
    requestAnimationFrame(() => {
      if (!diagram.isConnected) return
      if (isNewLayout) this.#trim(diagram, 0)
      this.#trim(diagram, this.#trimPx + overflowOf(diagram))
    })
  }

  #trim(diagram: HTMLElement, wantedPx: number): void {
    const height = diagram.offsetHeight
    const isProjected = isOnSlide(diagram) || heightLimitOf(diagram) !== null
    this.#trimPx = Math.min(wantedPx, height * (1 - (isProjected ? slideScaleMin : scaleMin)))
    const style = diagram.closest<HTMLElement>('.lab')?.style
    style?.setProperty('--diagram-scale', this.#trimPx === 0 ? 'none' : `${1 - this.#trimPx / height}`)
    style?.setProperty('--diagram-trim', `${this.#trimPx}px`)
  }
}

const isOnSlide = (diagram: HTMLElement): boolean => diagram.closest('.fitted') !== null

const hostOf = (diagram: HTMLElement): Element => (diagram.getRootNode() as ShadowRoot).host

function heightLimitOf(diagram: HTMLElement): number | null {
  const host = hostOf(diagram)
  const { maxBlockSize } = getComputedStyle(host)
  return host.matches('[compact]') && maxBlockSize.endsWith('px') ? Number.parseFloat(maxBlockSize) : null
}

function overflowOf(diagram: HTMLElement): number {
  const [host, limitPx] = [hostOf(diagram), heightLimitOf(diagram)]
  if (host.matches(':fullscreen')) return 0
  if (isOnSlide(diagram))
    return Math.max(0, diagram.closest<HTMLElement>('.stage')!.offsetHeight - diagram.closest('.lab')!.clientHeight)
  if (limitPx !== null) return Math.max(0, diagram.closest<HTMLElement>('.lab')!.offsetHeight - limitPx)
  if (host.matches('[compact], [slide]')) return 0
  const lab = host.getBoundingClientRect()
  if (lab.width < fittedFrom.labWidthPx || innerHeight < fittedFrom.windowHeightPx) return 0
  const { bottom } = diagram.closest('.stage')!.getBoundingClientRect()
  return Math.max(0, Math.ceil(bottom - lab.top + pageHeaderPx - innerHeight))
}
