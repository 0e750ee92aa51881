// Seeks within the run that a lab is showing.

import { msg } from '../../../engine/core/text.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { ActionError } from '../../../services/activities/definition.ts'
import type { CaptionTexts } from '../caption.ts'
import { playToEndInSlices } from '../playback/commands.ts'
import { secondsText } from '../playback/steps.ts'
import { goToStep, stepsOf, titleOfStep } from '../playback/track.ts'
import { isMomentCalled, isSameName } from '../session/find-key-moment.ts'

/** Returns false if the run has no such step. A number without a unit is in milliseconds. */
export async function seekInRun(session: LabSession, to: string, texts: CaptionTexts): Promise<boolean> {
  const { run } = session
  const [, amount, unit] = /^(\d+(?:\.\d+)?) ?(ms|s)?$/.exec(to) ?? []
  if (amount !== undefined) {
    const atMs = Number(amount) * (unit === 's' ? 1000 : 1)
    const endMs = Math.max(run.endMs ?? 0, run.nowMs)
    if (atMs > endMs)
      throw new ActionError(msg('The run ends at {time}.', { time: secondsText(endMs, texts.t.language) }))
    if (atMs > run.nowMs) run.advanceTo(atMs)
    session.goToTime(atMs)
    return true
  }
  if (run.backend === 'simulated') keyMomentsOf(run).findAll()
  const steps = stepsOf(run).filter(step => step?.type !== 'missing')
  const keyMoments = steps.filter(step => step?.type === 'keyMoment')
  const step =
    keyMoments.find(({ keyMoment }) => keyMoment.name === to) ??
    keyMoments.find(({ keyMoment }) => isMomentCalled(keyMoment, to, texts.labTexts)) ??
    steps.find(one => isSameName(titleOfStep(one, session, texts), to))
  if (step !== undefined) await goToStep(session, step)
  else if (to === 'start' || isSameName(to, 'setup')) await goToStep(session, null)
  else if (to === 'end' || isSameName(to, 'outcome')) await playToEndInSlices(session)
  else return false
  return true
}
