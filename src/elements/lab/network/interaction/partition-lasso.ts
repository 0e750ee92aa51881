// Lasso selection: the user draws around some nodes to partition them from the others.

import { nothing, svg, type TemplateResult } from 'lit'
import type { Point } from '../../../../lab/layout/unit-circle.ts'
import type { NetworkViewModel } from '../view-model.ts'
import { partitionFaultAround } from './partition-fault.ts'

export class PartitionLasso {
  #points: readonly Point[] = []

  /** Handles a pointer event at a point of the diagram. True when the drawing is finished. */
  handlePointer({ type, pointerId, currentTarget }: PointerEvent, at: Point, viewModel: NetworkViewModel): boolean {
    if (type === 'pointerdown') {
      this.#points = [at]
      ;(currentTarget as Element).setPointerCapture(pointerId)
      return false
    }
    if (this.#points.length === 0) return false
    if (type === 'pointermove') this.#points = [...this.#points, at]
    else this.#injectPartition(viewModel)
    return this.#points.length === 0
  }

  #injectPartition({ session, geometry }: NetworkViewModel): void {
    const fault = partitionFaultAround(this.#points, session.members, geometry.nodePositions)
    this.#points = []
    if (fault !== null) session.perform({ type: 'fault', fault })
  }

  render(): TemplateResult | typeof nothing {
    if (this.#points.length < 2) return nothing
    return svg`<polygon class="lasso" points=${this.#points.map(({ x, y }) => `${x},${y}`).join(' ')} />`
  }
}
