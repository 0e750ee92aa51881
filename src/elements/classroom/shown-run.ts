// Serializes the run in the instructor's lab, and makes students' labs follow it.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { parseShareLink, serializeShareLink } from '../../lab/interactive/share-link.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { momentsOf } from '../../lab/player-moments.ts'
import { SimulatedRun } from '../../lab/simulated-run.ts'
import { besideBytesMax, linkBytesMax, type ShownRun } from '../../services/classroom/lesson.ts'
import { instructorActions } from '../lab/panels/instructor-actions.ts'
import type { OpenedSession } from '../lab/session/open-from-attributes.ts'
import { openFromShareLink } from '../lab/session/open-from-share-link-or-trace.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import type { ClassCluster } from './class-cluster.ts'

/**
 * Returns null while the lab is loading, and for runs that cannot be shared: recordings, and runs with too many manual
 * actions.
 */
export function shownRunOf(
  { session, beside, playback: { isPlaying } }: SwarmLab,
  classRun: ClassCluster | null,
  previous: ShownRun | null,
): ShownRun | null {
  if (session === null) return null
  if (classRun !== null && session === classRun.session)
    return previous?.type === 'live' ? { ...previous, atMs: isPlaying ? null : Math.round(session.atMs) } : null
  if (!(session.run instanceof SimulatedRun)) return null
  const link = serializeShareLink(session.run, session.position)
  const isTooLong = link.length > linkBytesMax || utf8Encode(beside ?? '').length > besideBytesMax
  return isTooLong ? null : { type: 'simulated', link, beside, isPlaying, isAtEnd: session.atMs === session.run.endMs }
}

/**
 * Whether this state needs publishing. Each page plays a run on its own, so during playback the instructor's position
 * is sent only at key moments, where everyone pauses.
 */
export function isNews(shown: ShownRun, previous: ShownRun | null, session: LabSession): boolean {
  if (JSON.stringify(shown) === JSON.stringify(previous)) return false
  if (shown.type === 'live' || previous?.type !== 'simulated' || !shown.isPlaying || !previous.isPlaying) return true
  const isSameRun = runIn(shown.link) === runIn(previous.link) && shown.beside === previous.beside
  return !isSameRun || momentsOf(session.run).some(({ position }) => position === session.position)
}

export const protocolOf = (shown: ShownRun): string =>
  shown.type === 'live' ? shown.attributes.protocol : (new URLSearchParams(shown.link).get('protocol') ?? '')

/** A lab may open at its highlight, which would give away the outcome that the class is meant to predict. */
export function goToFirstKeyMoment(session: LabSession): void {
  const [first] = keyMomentsOf(session.run).declared
  if (first === undefined || !session.goToKeyMoment(first.name)) session.goTo(0)
}

/** Shows a simulated run at the link's position, along with any runs that the instructor is comparing it with. */
export async function followSimulatedRun(
  lab: SwarmLab,
  { link, beside, isPlaying, isAtEnd }: Extract<ShownRun, { type: 'simulated' }>,
  isInstructor: boolean,
): Promise<void> {
  const { session } = lab
  const isOpen = session?.run instanceof SimulatedRun && runIn(serializeShareLink(session.run, 0)) === runIn(link)
  if (isOpen) advanceTo(session, parseShareLink(link).position)
  else await lab.openSession(isInstructor ? openFromShareLink(link) : openRunOfInstructor(link))
  if (isAtEnd && lab.session !== null) lab.session.play((lab.session.run.endMs ?? 0) - lab.session.atMs) // no event marks it
  lab.beside = beside
  play(lab, isPlaying)
}

/** Marks the run's actions as the instructor's, so that a student's captions do not attribute them to "you". */
export async function openRunOfInstructor(link: string): Promise<OpenedSession> {
  const opened = await openFromShareLink(link)
  const { run } = opened.session
  if (run instanceof SimulatedRun)
    for (const { action } of run.experiment.manualActions ?? []) instructorActions.add(action)
  return opened
}

/** Shows the live run at a given time, or follows it if `atMs` is null. */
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
