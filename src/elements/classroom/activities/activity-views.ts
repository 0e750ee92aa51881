// What a class needs in order to show an activity. Each kind has a module that builds this from the activity's own parts.

import type { CSSResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { CardContext } from '../../../services/activities/scene.ts'
import type { AnySession, SnapshotOf } from '../../../services/activities/session.ts'
import type { ClassActivity } from '../../../services/classroom/class-activity.ts'
import type { Lesson } from '../../../services/classroom/lesson.ts'
import type { Card, Content, Size } from '../../activities/frame/content.ts'

export interface StudentContext extends CardContext {
  readonly self: PeerId
  readonly lesson: Lesson
  readonly activity: ClassActivity
}

export interface ActivityViews<Session extends AnySession = any> {
  readonly styles: readonly CSSResult[]
  /** The card's `details` are folded away. */
  renderCard(session: Session, context: StudentContext): Card
  renderOverview(snapshot: SnapshotOf<Session>, size: Size, activity: ClassActivity): Content
}
