// DOM events of <swarm-classroom>.

/** Fired when the user joins or starts a class. */
export class ClassJoinedEvent extends CustomEvent<{ readonly classCode: string; readonly isInstructor: boolean }> {
  constructor(classCode: string, isInstructor: boolean) {
    super('swarm-class-joined', { detail: { classCode, isInstructor }, bubbles: true, composed: true })
  }
}

declare global {
  /** Applies to elements and to the document, which the events bubble up to. */
  interface GlobalEventHandlersEventMap extends ClassroomEventMap {}
}

/** @public The generated types of `tabswarm/elements` import this. */
export interface ClassroomEventMap {
  readonly 'swarm-class-joined': ClassJoinedEvent
}
