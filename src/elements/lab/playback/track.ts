// The steps on the player's track, and the moves between them. The player's buttons and the lab's actions share these.

import { withNames } from '../../../diagrams/model/node-names.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { isAtOutcome, momentsOf, type TrackMoment, trackMomentsOf } from '../../../lab/player-moments.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { type CaptionTexts, textsOfMoment } from '../caption.ts'
import { classNamesOf } from '../node-owners.ts'
import type { PlaybackController } from './controller.ts'
import { setupPositionOf, stepToMoment } from './steps.ts'

/** Null stands for the setup. */
export type Step = TrackMoment | null

export const stepsOf = (run: Run): readonly Step[] => [null, ...trackMomentsOf(run)]

/** The index of the last step that the session has reached. */
export const currentStepOf = (session: LabSession): number =>
  trackMomentsOf(session.run).findLastIndex(({ type, position }) =>
    type === 'outcome' ? isAtOutcome(session) : type !== 'missing' && position <= session.position,
  ) + 1

/** The first caption of a walkthrough takes the place of the setup. */
export function momentOfStep(step: Step, run: Run): Step {
  if (step !== null) return step
  const [first] = momentsOf(run)
  return first?.type === 'authored' ? first : null
}

export function titleOfStep(step: Step, session: LabSession, texts: CaptionTexts): string {
  const moment = momentOfStep(step, session.run)
  if (moment === null) return texts.t('Setup')
  return withNames(textsOfMoment(moment, session, texts).title, classNamesOf(session, texts.t))
}

export async function goToStep(session: LabSession, step: Step): Promise<void> {
  if (step?.type === 'outcome') await playToEnd(session)
  else if (step?.type !== 'missing') session.goTo(step?.position ?? setupPositionOf(session.run))
  else if (!session.goToKeyMoment(step.keyMoment.name)) await playToEnd(session)
}

export async function goToNextStep(session: LabSession, playback: PlaybackController): Promise<void> {
  playback.pause()
  if (!playback.isAtEnd && !stepToMoment(session, true)) await playToEnd(session)
}

export function goToPreviousStep(session: LabSession, playback: PlaybackController): void {
  playback.pause()
  stepToMoment(session, false)
}

const playToEnd = (session: LabSession): Promise<void> =>
  import('./commands.ts').then(({ playToEndInSlices }) => playToEndInSlices(session))
