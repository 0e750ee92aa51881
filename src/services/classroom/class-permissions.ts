// Permissions in a class's run. They follow from the instructor's lesson and roster, so a student cannot grant any.

import type { PeerId } from '../../engine/core/ids.ts'
import type { ClusterPermissions } from '../cluster/options.ts'
import { groupOf, isSplit } from './groups.ts'
import { type Lesson, mayUseLab, roleOf } from './lesson.ts'

export function classPermissions(lesson: () => Lesson, runId: string): ClusterPermissions {
  const isInstructor = (peer: PeerId) => lesson().instructors.includes(peer)
  const isInGroup = (peer: PeerId) => !isSplit(lesson()) || groupOf(lesson(), peer)?.runId === runId
  return {
    mayStart: isInstructor,
    mayJoin: isInGroup,
    // A network adversary may disturb links, but not nodes.
    mayInject: (peer, fault) =>
      isInstructor(peer) || (isInGroup(peer) && !('node' in fault) && roleOf(lesson(), peer) === 'adversary'),
    mayRequest: peer => isInstructor(peer) || (isInGroup(peer) && mayUseLab(lesson(), peer)),
  }
}
