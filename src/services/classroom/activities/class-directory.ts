// The students of a class as an activity's cards, overview and captions see them.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { PeerDirectory, type Scene } from '../../activities/scene.ts'
import { colorCount } from '../../page/person.ts'
import type { SwarmMember } from '../../page/swarm-members.ts'
import { type Lesson, sideIndexOf } from '../lesson.ts'
import type { StageStudent } from '../projector-link.ts'

/** A student has the same color on every screen. */
export function membersOf(
  students: readonly Omit<StageStudent, 'codeStatus'>[],
  { activity }: Lesson,
  self: PeerId | null,
): SwarmMember[] {
  const group = activity?.groups.find(members => members.includes(students[0]?.id as PeerId))
  return students.map(({ id, name, isPresent }) => ({
    id,
    name,
    color: (group?.indexOf(id) ?? id.charCodeAt(id.length - 1)) % colorCount,
    place: id === self ? 'you' : 'device',
    window: null,
    isOnline: isPresent && !activity?.crashed.includes(id),
    widgets: [],
  }))
}

/** Every student is on another device, so notes say only what the instructor has done to them. */
export class ClassDirectory extends PeerDirectory {
  readonly #byId: ReadonlyMap<PeerId, SwarmMember>
  readonly #lesson: Lesson
  readonly #t: Translator

  constructor(
    members: readonly SwarmMember[],
    lesson: Lesson,
    t: Translator,
    nameOf: (id: PeerId) => string | undefined,
  ) {
    super(members, t, nameOf)
    this.#byId = new Map(members.map(member => [member.id, member]))
    this.#lesson = lesson
    this.#t = t
  }

  override get(id: PeerId): SwarmMember | undefined {
    return this.#byId.get(id)
  }

  override noteOf(id: PeerId): string {
    const [lesson, t] = [this.#lesson, this.#t]
    if (lesson.activity?.crashed.includes(id)) return t('crashed')
    if (sideIndexOf(lesson, id) === 1) return t('side {name}', { name: 'B' })
    return this.get(id)?.isOnline ? '' : t('offline')
  }
}

/** During a partition, the students on the second side count as offline. */
export function fromFirstSide<Report>(scene: Scene<Report>, lesson: Lesson): Scene<Report> {
  const { t, peers } = scene
  const members = peers.members.map(one => ({ ...one, isOnline: one.isOnline && sideIndexOf(lesson, one.id) === 0 }))
  return { ...scene, peers: new ClassDirectory(members, lesson, t, id => peers.nameOf(id)) }
}
