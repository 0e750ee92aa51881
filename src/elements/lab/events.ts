// DOM events of <swarm-lab>. Each bubbles and crosses shadow boundaries.

import type { OpenedSession } from '../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'

const bubblingAndComposed = { bubbles: true, composed: true } as const

/** Fired when the lab switches to another run. */
export class RunChangedEvent extends CustomEvent<{ readonly session: LabSession }> {
  constructor(session: LabSession) {
    super('swarm-run', { detail: { session }, ...bubblingAndComposed })
  }
}

/**
 * Fired for an invalid attribute, share link or trace file. `message` names the field, and the current run stays open.
 */
export class LabErrorEvent extends CustomEvent<{ readonly message: string }> {
  constructor(message: string) {
    super('swarm-error', { detail: { message }, ...bubblingAndComposed })
  }
}

/** Fired when a property becomes violated at the current position. */
export class PropertyViolatedEvent extends CustomEvent<ViolatedProperty> {
  constructor(property: ViolatedProperty) {
    super('swarm-property', { detail: property, ...bubblingAndComposed })
  }
}

export interface ViolatedProperty {
  /** Such as `leader-append-only`. */
  readonly id: string
  readonly verdict: 'violated'
  /** In English. */
  readonly evidence: string
}

/** A step on the player's track. */
export interface LabStep {
  /** The ID of a key moment, as in `seek`. Null for other steps. */
  readonly id: string | null
  /** `moment` is written into the scenario or a walkthrough, and `fault` comes from the script or another participant. */
  readonly type: 'setup' | 'moment' | 'action' | 'fault' | 'reached' | 'violation' | 'outcome'
  /** The label on the track, in the reader's language. */
  readonly title: string
  /** The caption, as plain text in the reader's language. */
  readonly caption: string
  /** The time in the run. */
  readonly atMs: number
}

/** Fired when the lab joins a live cluster. `session` holds the live run, and `attributes` describes its setup. */
export class LiveSessionOpenedEvent extends CustomEvent<OpenedSession> {
  constructor(opened: OpenedSession) {
    super('swarm-live', { detail: opened, ...bubblingAndComposed })
  }
}

/** Fired when the link to the lab's live run changes. `link` is null once the lab has left the run. */
export class LiveLinkEvent extends CustomEvent<{ readonly link: string | null }> {
  constructor(link: string | null) {
    super('swarm-link', { detail: { link }, ...bubblingAndComposed })
  }
}

/** @public The generated types of `tabswarm/elements` import this. */
export interface LabEventMap {
  'swarm-run': RunChangedEvent
  readonly 'swarm-error': CustomEvent<{ readonly message: string }>
  'swarm-property': PropertyViolatedEvent
  'swarm-step': CustomEvent<LabStep>
  'swarm-live': LiveSessionOpenedEvent
  'swarm-link': LiveLinkEvent
}

declare global {
  interface HTMLElementEventMap extends LabEventMap {}
}
