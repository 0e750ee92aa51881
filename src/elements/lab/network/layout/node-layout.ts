// Assigns positions to the nodes of a run. They stay the same until the membership changes.

import type { PeerId } from '../../../../engine/core/ids.ts'
import type { LabSession } from '../../../../lab/interactive/session.ts'
import type { LayoutEdge } from '../../../../lab/layout/force-directed.ts'
import { layoutFor, layoutStyleOf } from '../../../../lab/layout/ring-or-sunflower.ts'
import type { Point } from '../../../../lab/layout/unit-circle.ts'
import { Lazy } from '../../../shared/lazy-loading.ts'

/** The number of messages per node to observe before laying nodes out by their communication pattern. */
const messagesPerNode = 20

export class NodeLayout {
  readonly #forceLayout = new Lazy(() => import('../../../../lab/layout/force-directed.ts'))
  readonly #redraw: () => void
  #members: readonly PeerId[] = []
  #indices: ReadonlyMap<PeerId, number> = new Map()
  #positions: readonly Point[] = []
  #isFinal = false

  /** `redraw` is called when the force-directed layout is loaded. */
  constructor(redraw: () => void) {
    this.#redraw = redraw
  }

  positionsOf(session: LabSession): readonly Point[] {
    const { members } = session
    const isSame = members.length === this.#members.length && members.every((peer, at) => peer === this.#members[at])
    if (!isSame) {
      this.#members = members
      this.#indices = new Map(members.map((peer, index) => [peer, index]))
      this.#positions = layoutFor(members.length)
      this.#isFinal = layoutStyleOf(members.length) !== 'seats'
    }
    if (!this.#isFinal && hasEnoughMessages(session)) this.#applyForceLayout(session)
    return this.#positions
  }

  #applyForceLayout(session: LabSession): void {
    const force = this.#forceLayout.value
    if (force === null) return void this.#forceLayout.load().then(this.#redraw)
    this.#positions = force.forceDirectedLayout(this.#members.length, this.#communicatingPairsOf(session))
    this.#isFinal = true
  }

  indexOf(peer: PeerId): number | undefined {
    return this.#indices.get(peer)
  }

  #communicatingPairsOf({ history, members }: LabSession): readonly LayoutEdge[] {
    const pairs = new Map<string, LayoutEdge>()
    for (const { from, to } of history.messages.slice(0, members.length * messagesPerNode)) {
      const ends = [this.#indices.get(from), this.#indices.get(to)] as const
      if (ends[0] === undefined || ends[1] === undefined || ends[0] === ends[1]) continue
      const pair: LayoutEdge = [Math.min(...(ends as LayoutEdge)), Math.max(...(ends as LayoutEdge))]
      pairs.set(pair.join(' '), pair)
    }
    return [...pairs.values()]
  }
}

const hasEnoughMessages = ({ history, members }: LabSession): boolean =>
  history.messages.length >= members.length * messagesPerNode
