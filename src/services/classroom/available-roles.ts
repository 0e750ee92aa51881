// Determines which student roles have an effect in a lab.

import { traitorFaults } from '../../lab/interactive/inject-faults.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { type StudentRole, studentRoles } from './lesson.ts'

export function rolesIn(session: LabSession | null): readonly StudentRole[] {
  const node = session?.members[0]
  const hasEffect: Readonly<Record<StudentRole, boolean>> = {
    client: true,
    adversary: true,
    traitor: session !== null && node !== undefined && traitorFaults(session, node).length > 0,
    miner: session?.lab.hasMiners === true,
  }
  return studentRoles.filter(role => hasEffect[role])
}
