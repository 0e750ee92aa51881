// Keeps the caption, the player and the actions in place. The diagram never gets shorter during a run, and a tall one is scaled
// down until the stage fits in the window or on the slide.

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
    for (const element of [diagram, diagram.closest('.stage')!]) this.#observer.observe(element)
  }

  #update(): void {
    const diagram = this.#diagram!
    const layoutKey = `${diagram.offsetWidth} ${innerHeight} ${isOnSlide(diagram)}`
    if (layoutKey !== this.#layoutKey) diagram.style.minBlockSize = ''
    diagram.style.minBlockSize = `${diagram.offsetHeight}px`
    const isNewLayout = layoutKey !== this.#layoutKey
    this.#layoutKey = layoutKey
    // Scaling resizes the stage, which an observer must not do in its own callback.
    requestAnimationFrame(() => {
      if (isNewLayout) this.#trim(diagram, 0)
      this.#trim(diagram, this.#trimPx + overflowOf(diagram))
    })
  }

  #trim(diagram: HTMLElement, wantedPx: number): void {
    const height = diagram.offsetHeight
    this.#trimPx = Math.min(wantedPx, height * (1 - (isOnSlide(diagram) ? slideScaleMin : scaleMin)))
    const style = diagram.closest<HTMLElement>('.lab')?.style
    style?.setProperty('--diagram-scale', this.#trimPx === 0 ? 'none' : `${1 - this.#trimPx / height}`)
    style?.setProperty('--diagram-trim', `${this.#trimPx}px`)
  }
}

const isOnSlide = (diagram: HTMLElement): boolean => diagram.closest('.fitted') !== null

function overflowOf(diagram: HTMLElement): number {
  if (!diagram.isConnected) return 0
  const { host } = diagram.getRootNode() as ShadowRoot
  if (host.matches(':fullscreen')) return 0
  if (isOnSlide(diagram))
    return Math.max(0, diagram.closest<HTMLElement>('.stage')!.offsetHeight - diagram.closest('.lab')!.clientHeight)
  if (host.matches('[compact], [slide]')) return 0
  const lab = host.getBoundingClientRect()
  if (lab.width < fittedFrom.labWidthPx || innerHeight < fittedFrom.windowHeightPx) return 0
  const { bottom } = diagram.closest('.stage')!.getBoundingClientRect()
  return Math.max(0, Math.ceil(bottom - lab.top + pageHeaderPx - innerHeight))
}
