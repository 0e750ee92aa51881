// Dispatches `swarm-step` on the lab for each step that playback passes. A jump reports only the step at which it lands.

import { withNames } from '../../../diagrams/model/node-names.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { type CaptionTexts, setupCaptionOf, textsOfMoment, withHues } from '../caption.ts'
import type { LabStep } from '../events.ts'
import { classNamesOf } from '../node-owners.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { setupPositionOf } from '../playback/steps.ts'
import { currentStepOf, momentOfStep, type Step, stepsOf, titleOfStep } from '../playback/track.ts'

export class StepEvents {
  readonly #host: EventTarget
  readonly #playback: Pick<PlaybackController, 'isPlaying'>
  #last: { readonly session: LabSession; readonly key: unknown; readonly wasPlaying: boolean } | null = null

  constructor(host: EventTarget, playback: Pick<PlaybackController, 'isPlaying'>) {
    this.#host = host
    this.#playback = playback
  }

  update(session: LabSession, texts: CaptionTexts): void {
    const steps = stepsOf(session.run)
    const current = currentStepOf(session)
    const last = this.#last
    const { isPlaying } = this.#playback
    this.#last = { session, key: keyOf(steps[current] ?? null), wasPlaying: isPlaying }
    if (last === null) return // Loading the lab is not a step.
    const previous = last.session === session ? steps.findIndex(step => keyOf(step) === last.key) : -1
    if (previous === current) return
    // Playback stops by itself at the last step, whereas a jump that pauses it may land anywhere.
    const hasPlayed = isPlaying || (last.wasPlaying && steps[previous + 1]?.position === session.position)
    const first = hasPlayed && previous >= 0 && previous < current ? previous + 1 : current
    const passed = steps.slice(first, current + 1).filter(step => step?.type !== 'missing')
    for (const detail of passed.map(step => describeStep(step, session, texts)))
      this.#host.dispatchEvent(new CustomEvent('swarm-step', { detail, bubbles: true, composed: true }))
  }
}

/** Identifies a step across branches, and while the positions of a live run shift. */
function keyOf(step: Step): unknown {
  switch (step?.type) {
    case 'keyMoment':
      return `moment ${step.keyMoment.name}`
    case 'authored':
      return step.position
    case 'action':
      return step.actions[0]
    case 'fault':
      return step.fault
    case 'overruled':
      return `overruled ${step.position}`
    case 'reached':
    case 'violation':
      return `${step.type} ${step.property}`
    default:
      return step?.type
  }
}

const stepTypes = {
  keyMoment: 'moment',
  authored: 'moment',
  missing: 'moment',
  action: 'action',
  fault: 'fault',
  overruled: 'fault',
  reached: 'reached',
  violation: 'violation',
  outcome: 'outcome',
} as const

function describeStep(step: Step, session: LabSession, texts: CaptionTexts): LabStep {
  const { run } = session
  const moment = momentOfStep(step, run)
  const outcome = moment?.type === 'outcome' ? texts.runCaptions?.ofOutcome(session, texts.labTexts) : null
  const { text, isPlain } = outcome ?? (moment ? textsOfMoment(moment, session, texts) : setupCaptionOf(run, texts))
  return {
    id: moment !== null && 'keyMoment' in moment ? moment.keyMoment.name : null,
    type: moment === null ? 'setup' : stepTypes[moment.type],
    title: titleOfStep(step, session, texts),
    caption: isPlain ? text : withNames(withHues(text, [], texts.labTexts), classNamesOf(session, texts.t)),
    atMs: moment?.atMs ?? run.history.timeAt(setupPositionOf(run)),
  }
}
