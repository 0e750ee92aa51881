// The run that the lecturer's lab shows, as a value, and labs of students that follow it.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { parseShareLink, serializeShareLink } from '../../lab/interactive/share-link.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { momentsOf } from '../../lab/player-moments.ts'
import { SimulatedRun } from '../../lab/simulated-run.ts'
import { besideBytesMax, linkBytesMax, type ShownRun } from '../../services/classroom/lesson.ts'
import { lecturerActions } from '../lab/panels/lecturer-actions.ts'
import type { OpenedSession } from '../lab/session/open-from-attributes.ts'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import type { ClassCluster } from './class-cluster.ts'

/** Null while the lab loads, and for a run that the others cannot have: a recording, or one with too many manual actions. */
export function shownRunOf(
  { session, beside, playback: { isPlaying } }: SwarmLab,
  classRun: ClassCluster | null,
): ShownRun | null {
  if (session === null) return null
  if (classRun !== null && session === classRun.session) {
    const { runId, attributes, hosts } = classRun
    return { type: 'live', runId, attributes, hosts, atMs: isPlaying ? null : Math.round(session.atMs) }
  }
  if (!(session.run instanceof SimulatedRun)) return null
  const link = serializeShareLink(session.run, session.position)
  const isTooLong = link.length > linkBytesMax || utf8Encode(beside ?? '').length > besideBytesMax
  return isTooLong ? null : { type: 'simulated', link, beside, isPlaying, isAtEnd: session.atMs === session.run.endMs }
}

/**
 * While a run plays, each page plays it by itself. The lecturer's position is needed when that changes, and at key moments, where
 * all of them rest.
 */
export function isNews(shown: ShownRun, previous: ShownRun | null, session: LabSession): boolean {
  if (JSON.stringify(shown) === JSON.stringify(previous)) return false
  if (shown.type === 'live' || previous?.type !== 'simulated' || !shown.isPlaying || !previous.isPlaying) return true
  const isSameRun = runIn(shown.link) === runIn(previous.link) && shown.beside === previous.beside
  return !isSameRun || momentsOf(session.run).some(({ position }) => position === session.position)
}

export const protocolOf = (shown: ShownRun): string =>
  shown.type === 'live' ? shown.attributes.protocol : (new URLSearchParams(shown.link).get('protocol') ?? '')

/** A lab opens at its most telling moment, which is what a class should predict. */
export function goToFirstKeyMoment(session: LabSession): void {
  const [first] = keyMomentsOf(session.run).declared
  if (first === undefined || !session.goToKeyMoment(first.name)) session.goTo(0)
}

/** Shows a simulated run at the position of the link, with those that the lecturer compares it with. */
export async function followSimulatedRun(
  lab: SwarmLab,
  { link, beside, isPlaying, isAtEnd }: Extract<ShownRun, { type: 'simulated' }>,
  isLecturer: boolean,
): Promise<void> {
  const { session } = lab
  const isOpen = session?.run instanceof SimulatedRun && runIn(serializeShareLink(session.run, 0)) === runIn(link)
  if (isOpen) advanceTo(session, parseShareLink(link).position)
  else await lab.openSession(isLecturer ? openFromShareLink(link) : openRunOfLecturer(link))
  if (isAtEnd && lab.session !== null) lab.session.play((lab.session.run.endMs ?? 0) - lab.session.atMs) // no event marks it
  lab.beside = beside
  play(lab, isPlaying)
}

/** For a student, whose captions must not say “you” of what the lecturer did. */
export async function openRunOfLecturer(link: string): Promise<OpenedSession> {
  const opened = await openFromShareLink(link)
  const { run } = opened.session
  if (run instanceof SimulatedRun)
    for (const { action } of run.experiment.manualActions ?? []) lecturerActions.add(action)
  return opened
}

/** Shows the run of the class at a time of its recording, or as it goes on. */
export function followClassRun(lab: SwarmLab, atMs: number | null): void {
  if (atMs !== null) lab.session?.goToTime(atMs)
  play(lab, atMs === null)
}

function play({ playback }: SwarmLab, isPlaying: boolean): void {
  if (isPlaying) playback.play()
  else playback.pause()
}

function advanceTo(session: LabSession, position: number): void {
  while (session.history.length < position && session.run.advance());
  session.goTo(position)
}

/** The position is the last field of a link. */
const runIn = (link: string): string => link.slice(0, link.lastIndexOf('&step='))
