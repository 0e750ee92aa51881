// View model of the network diagram at the current position.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { Translator } from '../../../locales/translator.ts'
import { MarkAssignment } from '../view/mark-assignment.ts'
import type { MessageTypeMark, RoleMark } from '../view/role-and-message-marks.ts'
import { type DiagramGeometry, diagramGeometryOf } from './layout/node-and-link-geometry.ts'
import { NodeLayout } from './layout/node-layout.ts'
import type { LinkIndices } from './rendering/message-shape.ts'
import { MessageArrivalTimes } from './state/message-arrival-times.ts'
import { type NetworkTraffic, networkTrafficAt } from './state/network-traffic.ts'
import { type NodeSnapshot, nodeSnapshotAt } from './state/node-snapshot.ts'

/** Above this count, messages are painted on a canvas. */
const messageElementsMax = 120

export interface NetworkViewModel {
  readonly session: LabSession
  readonly t: Translator
  readonly formatter: LocalizedFormatter
  readonly geometry: DiagramGeometry
  readonly nodes: readonly NodeSnapshot[]
  readonly traffic: NetworkTraffic
  readonly messageTypeMarks: ReadonlyMap<string, MessageTypeMark>
  /** The user prefers reduced motion. */
  readonly hasReducedMotion: boolean
  /** Too many items for SVG. */
  readonly usesCanvas: boolean
  roleMarkOf(node: NodeSnapshot): RoleMark | null
  /** Null if a sender or receiver is no longer a member. */
  linkIndicesOf(ends: LinkEnds): LinkIndices | null
}

interface LinkEnds {
  readonly from: PeerId
  readonly to: PeerId
}

/** Keeps node positions and marks stable between updates. */
export class NetworkViewModelBuilder {
  readonly #nodeLayout: NodeLayout
  readonly #arrivalTimes = new MessageArrivalTimes()
  readonly #markAssignment = new MarkAssignment()

  constructor(redraw: () => void) {
    this.#nodeLayout = new NodeLayout(redraw)
  }

  build(session: LabSession, width: number, t: Translator, formatter: LocalizedFormatter): NetworkViewModel {
    const messageTypeMarks = this.#markAssignment.messageTypeMarksOf(session, formatter)
    const geometry = diagramGeometryOf(width, this.#nodeLayout.positionsOf(session))
    const isCrowd = geometry.layoutStyle === 'crowd'
    const traffic = networkTrafficAt(session, message => this.#arrivalTimes.arrivalMsOf(session.run, message))
    return {
      session,
      t,
      formatter,
      geometry,
      nodes: session.members.map(peer => nodeSnapshotAt(session, peer, !isCrowd)),
      traffic,
      messageTypeMarks,
      hasReducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
      usesCanvas: isCrowd || traffic.messages.length > messageElementsMax,
      roleMarkOf: ({ role }) => this.#markAssignment.roleMarkOf(role),
      linkIndicesOf: ends => this.#linkIndicesOf(ends),
    }
  }

  #linkIndicesOf({ from, to }: LinkEnds): LinkIndices | null {
    const [start, end] = [this.#nodeLayout.indexOf(from), this.#nodeLayout.indexOf(to)]
    return start === undefined || end === undefined || start === end ? null : { from: start, to: end }
  }
}
