// This base class renders a diagram view at the element's width, again after each resize, and only while it is in the
// viewport.

import { VisibilityController } from '../../shared/visibility-controller.ts'
import { LabViewElement } from './base-element.ts'

export abstract class DiagramElement extends LabViewElement {
  static override readonly properties = {
    ...LabViewElement.properties,
    width: { state: true },
  }

  /** In pixels; 0 until measured. */
  declare protected width: number
  readonly #visibility = new VisibilityController(this)
  readonly #resizeObserver = new ResizeObserver(([entry]) => {
    this.width = Math.round(entry!.contentRect.width)
  })

  constructor() {
    super()
    this.width = 0
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#resizeObserver.observe(this)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    this.#resizeObserver.disconnect()
  }

  protected override shouldUpdate(): boolean {
    return this.#visibility.isVisible && this.width > 0
  }
}
