// The students of a rehearsal. All of them run on this page as real members. The visitor operates the first, and the rest are simulated.

import type { Translator } from '../../locales/translator.ts'
import { emptyRecords } from '../../services/classroom/class-records.ts'
import { classRoomName } from '../../services/classroom/class-session.ts'
import { JoinedClass } from '../../services/classroom/joined-class.ts'
import { simulateStudent } from '../../services/classroom/simulated-student.ts'
import { suggestedRumor } from '../activities/gossip/card.ts'
import { openPageRoom } from '../room/room-from-attributes.ts'
import { ClassLabs } from './class-labs.ts'

/** Five are enough for a vote that tolerates a traitor, and for a partition with a majority. */
const names = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva']

/** Resolves with the visitor's student. They all leave with the instructor. */
export async function joinRehearsalStudents(instructor: JoinedClass, t: () => Translator): Promise<JoinedClass> {
  const { keyHash, words } = instructor
  const attributes = { room: classRoomName, owner: keyHash, ignoresLink: true, startsPrivate: true }
  const pageRoom = await openPageRoom({ purpose: 'class', ...attributes })
  instructor.beforeLeave(() => pageRoom.close())
  const join = async (name: string) => {
    const room = await pageRoom.join({ identity: `rehearsal ${name}` })
    room.setName(name)
    const storage = { get: () => null, set() {} }
    const student = new JoinedClass({
      room,
      keyHash,
      words,
      storage,
      recoveryCode: null,
      records: emptyRecords(),
      onSave() {},
    })
    instructor.beforeLeave(() => student.leave())
    return student
  }
  // The first to arrive gets a node in every live run.
  const visitor = await join(names[0]!)
  for (const name of names.slice(1)) join(name).then(student => simulate(student, t), reportError)
  return visitor
}

function simulate(student: JoinedClass, t: () => Translator): void {
  const labs = new ClassLabs(student, t)
  student.subscribe(() => labs.update(null))
  simulateStudent(student, {
    textFor: gossip => (gossip === null ? t()('Friday 10:00') : suggestedRumor(gossip, t())),
    player: () => labs.synchronizer.run?.player,
  })
}
