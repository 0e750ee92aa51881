// Performs the actions of <swarm-lab> with the same functions as the lab's own controls. Loads with the first action.

import type { LitElement } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import { msg } from '../../../engine/core/text.ts'
import type { Fault } from '../../../engine/faults/fault.ts'
import type { TraceEvent } from '../../../engine/trace/event.ts'
import type { OpenedSession } from '../../../lab/experiment-from-attributes.ts'
import type { Challenge } from '../../../lab/interactive/challenge.ts'
import { injectFaults } from '../../../lab/interactive/inject-faults.ts'
import { type SentRequest, statusOf } from '../../../lab/interactive/send-request.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import { mayInjectAll } from '../../../lab/permitted-faults.ts'
import { loadLabTexts } from '../../../lab/texts.ts'
import { ActionError, checkParameters } from '../../../services/activities/definition.ts'
import { type LabActionName, labActions } from '../../../services/activities/lab-actions.ts'
import type { LocalizeController } from '../../shared/localize-controller.ts'
import type { CaptionTexts } from '../caption.ts'
import { describeOutcome } from '../faults/request-outcomes.ts'
import { restartHint } from '../node-owners.ts'
import type { LabPanels } from '../panels/panels.ts'
import type { PlaybackController } from '../playback/controller.ts'
import { goToNextStep, goToPreviousStep } from '../playback/track.ts'
import { defaultRun } from '../scenario-choice.ts'
import { findKeyMoment } from '../session/find-key-moment.ts'
import { openAtMoment, type RunSource } from '../session/open-from-share-link-or-trace.ts'
import { faultsFor } from './faults.ts'
import { actionForRequest, type RequestParameters } from './requests.ts'
import { seekInRun } from './seek.ts'
import { attributesForSetting } from './settings.ts'
import { unknownNameError } from './values.ts'

const pollMs = 100
const joinMsMax = 30_000
/** The recording of a live run lags behind its nodes. */
const lagMsMax = 3_000
/** A button scrolls its lab into view. A lab that stays off screen any longer skips ahead to a request's outcome. */
const scrollMsMax = 1_500
const skipSliceMs = 10

interface LabElement extends LitElement {
  readonly session: LabSession | null
  readonly playback: PlaybackController
  openSession(opening: Promise<OpenedSession>): Promise<void>
}

/** The private parts of the element that actions need. */
interface LabInternals {
  readonly language: LocalizeController
  /** Resolves when no run is being opened, and rejects if there is none to show. */
  load(): Promise<LabPanels>
  open(source: RunSource): Promise<void>
  start(): RunSource
  error(): string | null
  challenge(): Challenge | null
  isAwaitingLiveRun(): boolean
}

interface ReadyLab {
  readonly session: LabSession
  readonly panels: LabPanels
  readonly texts: CaptionTexts
}

export class ActionPerformer {
  readonly #host: LabElement
  readonly #lab: LabInternals
  #queue: Promise<unknown> = Promise.resolve()

  constructor(host: LabElement, lab: LabInternals) {
    this.#host = host
    this.#lab = lab
  }

  /** Actions take effect in the order of their calls. The next one need not wait for a request's outcome. */
  async perform(name: LabActionName, given: unknown): Promise<unknown> {
    const parameters = checkParameters(name, labActions[name], given)
    const ready = this.#queue.then(() => this.#ready())
    const done = ready.then(lab => this.#perform(name, parameters, lab))
    this.#queue = (name === 'request' ? ready : done).catch(() => {})
    const result = await done
    await this.#host.updateComplete
    return result
  }

  async #ready(): Promise<ReadyLab> {
    const { language } = this.#lab
    const panels = await this.#lab.load()
    const hasJoined = () => !this.#lab.isAwaitingLiveRun() && !isStartingLive(this.#host.session!)
    if (!(await until(hasJoined, joinMsMax))) throw new ActionError(msg('The lab has not joined its live run yet.'))
    const labTexts = await loadLabTexts(this.#host.session!.lab, language.code)
    return { session: this.#host.session!, panels, texts: { labTexts, t: language.t, runCaptions: panels.runCaptions } }
  }

  #perform(name: LabActionName, parameters: Record<string, any>, lab: ReadyLab): unknown {
    const { playback } = this.#host
    const { session } = lab
    switch (name) {
      case 'play':
        return playback.playWhenVisible()
      case 'pause':
        return playback.pause()
      case 'step':
        return goToNextStep(session, playback)
      case 'stepBack':
        return goToPreviousStep(session, playback)
      case 'seek':
        return this.#seek(parameters.to.trim(), lab)
      case 'set':
        return this.#set(parameters.name, parameters.to, lab)
      case 'reset':
        return this.#reset(lab)
      case 'request':
        return this.#request(parameters as RequestParameters, lab)
      default:
        goToPresent(session)
        return this.#inject(faultsFor(name, parameters, session), lab)
    }
  }

  /** A key moment that this run lacks opens the scenario as it was written, as a link to that moment does. */
  async #seek(to: string, { session, texts }: ReadyLab): Promise<void> {
    const { lab, run } = session
    if (!session.isLive) this.#host.playback.pause() // Playback would interrupt a long seek.
    if (await seekInRun(session, to, texts)) return this.#host.playback.pause()
    if (session.isLive) throw new ActionError(msg('The live run has no step named “{name}”.', { name: to }))
    if (findKeyMoment(lab, to, undefined, texts.labTexts) === undefined) {
      const names = lab.scenarios.flatMap(({ keyMoments = [] }) => keyMoments.map(moment => moment.name))
      throw unknownNameError(to, ['start', 'end', ...new Set(names)])
    }
    const opening = openAtMoment(lab.name, { ...defaultRun, scenario: run.header.scenario }, to, texts.t.language)
    await opening
    await this.#host.openSession(opening)
  }

  async #set(name: string, value: unknown, { session, panels, texts }: ReadyLab): Promise<void> {
    if (!panels.mayRerun(session)) throw new ActionError(msg('This page cannot restart the run.'))
    const change = attributesForSetting(name, value, session, { ...texts, formatter: panels.formatter })
    if ('scenario' in change || 'mutant' in change)
      await panels.changeAttributes(session, change, this.#lab.challenge())
    else await panels.rerun(session, change, this.#lab.challenge())
    await this.#lab.load()
    if (!session.isLive && this.#host.session === session) throw new Error(this.#lab.error() ?? '')
  }

  async #reset({ session, panels }: ReadyLab): Promise<void> {
    const start = this.#lab.start()
    if (!session.isLive) return await this.#lab.open(start)
    if (!panels.mayRerun(session)) throw new ActionError(msg('This page cannot restart the run.'))
    await panels.changeAttributes(session, start.attributes, null)
  }

  async #inject(faults: readonly Fault[], { session, texts }: ReadyLab): Promise<void> {
    if (faults.length === 0) return
    if (!mayInjectAll(session.run, faults)) throw new ActionError(msg('You may not inject this fault in this run.'))
    for (const fault of faults) {
      const hint = fault.type === 'restart' ? restartHint(session, fault.node, texts.t) : null
      if (hint !== null) throw new Error(hint)
    }
    const lastEvent = session.history.events.at(-1)
    if (!injectFaults(session, { faults }))
      throw new ActionError(msg('This is no longer possible at this point of the run.'))
    this.#host.playback.playWhenVisible()
    // The next action must see the effect. A node that restarts is up only after its first step.
    const isStarting = () => faults.some(fault => fault.type === 'restart' && isDownAtEnd(session, fault.node))
    if (session.isLive)
      return void (await until(() => areRecorded(faults, session, lastEvent) && !isStarting(), lagMsMax))
    const { atMs } = session
    while (isStarting() && session.atMs === atMs && session.step());
  }

  async #request(parameters: RequestParameters, lab: ReadyLab) {
    const { formatter, mainActions } = lab.panels
    goToPresent(lab.session)
    const action = actionForRequest(parameters, lab.session, formatter)
    const { session, result } = await mainActions.perform(action, lab.session, formatter.t(action.label))
    const sent = typeof result === 'object' ? result[0] : undefined
    if (sent === undefined) throw new ActionError(msg('No node can do that right now.'))
    await this.#waitForOutcome(sent, session)
    const status = statusOf(sent, session)
    const described = describeOutcome(sent, { session, t: lab.texts.t, formatter }, status)
    return {
      peer: sent.action.node,
      outcome: described?.type ?? 'unknown',
      response: (status?.type === 'answered' ? structuredClone(status.response) : null) ?? null,
      text: described?.sentence ?? '',
    }
  }

  /** Gives up when a simulation stops playing, since the reader may never resume it. */
  async #waitForOutcome(sent: SentRequest, session: LabSession): Promise<void> {
    const { playback } = this.#host
    const isWaiting = () => this.#host.session === session && statusOf(sent, session)?.type === 'waiting'
    for (let waitedMs = 0; isWaiting(); waitedMs += pollMs) {
      if (playback.isWaitingToBeSeen && waitedMs >= scrollMsMax) {
        while (isWaiting() && !playback.isAtEnd && session.play(skipSliceMs));
        if (playback.isAtEnd) playback.pause() // Playing would start over.
        return
      }
      if (!session.isLive && !playback.isPlaying && !playback.isWaitingToBeSeen) return
      await sleep()
    }
  }
}

/** Real peers have moved on while the reader was looking at their past. */
function goToPresent(session: LabSession): void {
  if (session.run.isEnded) throw new ActionError(msg('This run is a recording and cannot be changed.'))
  if (session.isLive) session.goTo(session.history.length)
}

const isDownAtEnd = ({ history }: LabSession, node: PeerId): boolean =>
  history.nodeAt(node, history.length).status === 'down'

/** The nodes of a new live run count as crashed until their first steps are recorded. */
const isStartingLive = (session: LabSession): boolean =>
  session.isLive &&
  session.run.nowMs < lagMsMax &&
  session.run.actions.length === 0 &&
  session.members.some(node => isDownAtEnd(session, node))

function areRecorded(
  faults: readonly Fault[],
  { history: { events } }: LabSession,
  after: TraceEvent | undefined,
): boolean {
  const recent = events.slice(after === undefined ? 0 : events.lastIndexOf(after) + 1)
  return faults.every(fault => recent.some(event => event.type === 'fault' && deepEqual(event.fault, fault)))
}

/** Returns false if time ran out. */
async function until(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < timeoutMs && !isDone(); waitedMs += pollMs) await sleep()
  return isDone()
}

const sleep = (): Promise<void> => new Promise(resolve => setTimeout(resolve, pollMs))
