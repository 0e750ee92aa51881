// The students of a rehearsal. All of them run on this page as real members. The visitor operates the first, and the rest are simulated.

import type { Translator } from '../../locales/translator.ts'
import type { GossipModel } from '../../services/activities/gossip/gossip-model.ts'
import { suggestedRumor } from '../../services/activities/gossip/rumors.ts'
import { emptyRecords } from '../../services/classroom/class-records.ts'
import { classRoomName } from '../../services/classroom/class-session.ts'
import { JoinedClass } from '../../services/classroom/joined-class.ts'
import { simulateStudent } from '../../services/classroom/simulated-student.ts'
import { openPageRoom } from '../room/room-from-attributes.ts'
import { classPortsIn } from './class-ports.ts'

/** Five are enough for a vote that tolerates a traitor, and for a partition with a majority. */
const names = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva'] as const

/** Resolves with the visitor's student. They all leave with the instructor. */
export async function joinRehearsalStudents(instructor: JoinedClass, t: () => Translator): Promise<JoinedClass> {
  const { keyHash } = instructor
  const attributes = { room: classRoomName, owner: keyHash, ignoresLink: true, startsPrivate: true }
  const pageRoom = await openPageRoom({ purpose: 'class', ...attributes })
  instructor.beforeLeave(() => pageRoom.close())
  const join = async (name: string, isSimulated: boolean) => {
    const room = await pageRoom.join({ identity: `rehearsal ${name}` })
    room.setName(name)
    const storage = { get: () => null, set() {} }
    const student = new JoinedClass({
      ...classPortsIn(t),
      room,
      keyHash,
      isSimulated,
      storage,
      recoveryCode: null,
      records: emptyRecords(),
      onSave() {},
    })
    instructor.beforeLeave(() => student.leave())
    return student
  }
  const textFor = (gossip: GossipModel | null) => (gossip === null ? t()('Friday 10:00') : suggestedRumor(gossip, t()))
  // The first to arrive gets a node in every live run.
  const visitor = await join(names[0], false)
  for (const name of names.slice(1))
    join(name, true).then(student => simulateStudent(student, { textFor }), reportError)
  return visitor
}
