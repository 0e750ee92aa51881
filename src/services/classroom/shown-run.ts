// Serializes the run in the instructor's lab, and makes students' labs follow it.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { OpenedSession } from '../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { parseShareLink, serializeShareLink } from '../../lab/interactive/share-link.ts'
import { keyMomentsOf } from '../../lab/key-moments.ts'
import { momentsOf } from '../../lab/player-moments.ts'
import { SimulatedRun } from '../../lab/simulated-run.ts'
import type { ClassCluster } from './class-cluster.ts'
import { besideBytesMax, linkBytesMax, type RunAttributes, type ShownRun } from './lesson.ts'

/** The lab that a class's page shows. Each `open` method replaces its session. */
export interface ClassLab {
  readonly session: LabSession | null
  /** The setup that the user has chosen. The session has the scenario. */
  readonly attributes: Pick<RunAttributes, 'protocol' | 'mutant' | 'options'>
  /** The other runs that are shown for comparison. */
  beside: string | null
  isPlaying: boolean
  openSimulation(attributes: Pick<RunAttributes, 'protocol' | 'scenario' | 'mutant' | 'options'>): Promise<void>
  /** `isFromInstructor` attributes the run's manual actions to the instructor rather than to the user. */
  openLink(link: string, isFromInstructor: boolean): Promise<void>
  openLive(opened: OpenedSession): Promise<void>
  /** `onRun` is called when the session is replaced, and `onChange` after any change. Returns a function that unsubscribes. */
  watch(listeners: { onRun(session: LabSession): void; onChange(): void }): () => void
}

/**
 * Returns null while the lab is loading, and for runs that cannot be shared: recordings, and runs with too many manual
 * actions.
 */
export function shownRunOf(
  { session, beside, isPlaying }: ClassLab,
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

/** A lab may open at its highlight, which would give away the outcome that the class is meant to predict. */
export function goToFirstKeyMoment(session: LabSession): void {
  const [first] = keyMomentsOf(session.run).declared
  if (first === undefined || !session.goToKeyMoment(first.name)) session.goTo(0)
}

/** Shows a simulated run at the link's position, along with any runs that the instructor is comparing it with. */
export async function followSimulatedRun(
  lab: ClassLab,
  { link, beside, isPlaying, isAtEnd }: Extract<ShownRun, { type: 'simulated' }>,
  isInstructor: boolean,
): Promise<void> {
  const { session } = lab
  const isOpen = session?.run instanceof SimulatedRun && runIn(serializeShareLink(session.run, 0)) === runIn(link)
  if (isOpen) advanceTo(session, parseShareLink(link).position)
  else await lab.openLink(link, !isInstructor)
  if (isAtEnd && lab.session !== null) lab.session.play((lab.session.run.endMs ?? 0) - lab.session.atMs) // no event marks it
  lab.beside = beside
  lab.isPlaying = isPlaying
}

/** Shows the live run at a given time, or follows it if `atMs` is null. */
export function followClassRun(lab: ClassLab, atMs: number | null): void {
  if (atMs !== null) lab.session?.goToTime(atMs)
  lab.isPlaying = atMs === null
}

function advanceTo(session: LabSession, position: number): void {
  while (session.history.length < position && session.run.advance());
  session.goTo(position)
}

/** The position is the last field of a link. */
const runIn = (link: string): string => link.slice(0, link.lastIndexOf('&step='))
