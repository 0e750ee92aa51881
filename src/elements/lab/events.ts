// DOM events of <swarm-lab>. Each bubbles and crosses shadow boundaries.

import type { LabSession } from '../../lab/interactive/session.ts'
import type { OpenedSession } from './session/open-from-attributes.ts'

const bubblingAndComposed = { bubbles: true, composed: true } as const

/** The lab shows another run. */
export class RunChangedEvent extends CustomEvent<{ readonly session: LabSession }> {
  constructor(session: LabSession) {
    super('swarm-run', { detail: { session }, ...bubblingAndComposed })
  }
}

/** An attribute, share link or trace file is invalid; `message` names the field. The run that was shown stays. */
export class LabErrorEvent extends CustomEvent<{ readonly message: string }> {
  constructor(message: string) {
    super('swarm-error', { detail: { message }, ...bubblingAndComposed })
  }
}

/** A property broke at the current position of the run. */
export class PropertyBrokenEvent extends CustomEvent<BrokenProperty> {
  constructor(property: BrokenProperty) {
    super('swarm-property', { detail: property, ...bubblingAndComposed })
  }
}

export interface BrokenProperty {
  /** Such as `leader-append-only`. */
  readonly id: string
  readonly verdict: 'broken'
  /** In English. */
  readonly evidence: string
}

/** The lab has joined a cluster of real peers; `session` shows its live run, and `attributes` are its set-up. */
export class LiveSessionOpenedEvent extends CustomEvent<OpenedSession> {
  constructor(opened: OpenedSession) {
    super('swarm-live', { detail: opened, ...bubblingAndComposed })
  }
}

/** @public The generated types of `tabswarm/elements` import this. */
export interface LabEventMap {
  'swarm-run': RunChangedEvent
  readonly 'swarm-error': CustomEvent<{ readonly message: string }>
  'swarm-property': PropertyBrokenEvent
  'swarm-live': LiveSessionOpenedEvent
}

declare global {
  interface HTMLElementEventMap extends LabEventMap {}
}
