// Keeps the diagram as high as its tallest moment so far, so that caption and player stay in their place.

export class DiagramHeight {
  #width = 0
  #shownFor: object | null = null
  readonly #observer = new ResizeObserver(([entry]) => {
    const diagram = entry!.target as HTMLElement
    if (diagram.offsetWidth !== this.#width) diagram.style.minBlockSize = ''
    this.#width = diagram.offsetWidth
    diagram.style.minBlockSize = `${diagram.offsetHeight}px`
  })

  /** Starts anew with each session. */
  keep(diagram: HTMLElement | null, session: object): void {
    if (diagram === null || session === this.#shownFor) return
    this.#shownFor = session
    diagram.style.minBlockSize = ''
    this.#observer.disconnect()
    this.#observer.observe(diagram)
  }
}
