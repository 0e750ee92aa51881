// Collects the moments that the player shows for a run. These are the scenario's key moments and, if the run has been
// modified, the reader's actions, the reachability properties reached and any violations.

import type { Text } from '../engine/core/text.ts'
import type { Fault } from '../engine/faults/fault.ts'
import type { StepTraceEvent } from '../engine/trace/event.ts'
import type { ManualAction } from '../engine/trace/manual-actions.ts'
import { keyMomentsOf } from './key-moments.ts'
import { planOf } from './planned-moments.ts'
import type { FoundMoment, RetoldStory } from './retold-story.ts'
import type { Run } from './run-interface.ts'
import type { KeyMoment } from './scenario.ts'
import { isPresented, walkthroughLimits, walkthroughOf } from './walkthrough.ts'

export type RunMoment = {
  /** The number of events up to and including this moment's event. */
  readonly position: number
  readonly atMs: number
} & (
  | ({ readonly type: 'keyMoment'; readonly keyMoment: KeyMoment } & Pick<FoundMoment, 'values' | 'quoted'>)
  /** A caption of the run's walkthrough. */
  | { readonly type: 'authored'; readonly title: string; readonly text: string }
  /**
   * `start` counts the events before the actions. Related actions, such as the cuts that isolate a node, are grouped.
   */
  | { readonly type: 'action'; readonly actions: readonly ManualAction<any>[]; readonly start: number }
  /** `overruled` is a scripted fault that would have undone an action. `fault` came from another participant. */
  | { readonly type: 'overruled' | 'fault'; readonly fault: Fault; readonly isDeparture?: boolean }
  /** A reachability property was satisfied. */
  | { readonly type: 'reached'; readonly property: string }
  | { readonly type: 'violation'; readonly property: string; readonly evidence: Text }
)

/** The most moments that fit on the track. */
export const runMomentsMax = 8

/** Returns the captions of the run's walkthrough, if it has one, followed by the run's own moments. */
export function momentsOf(run: Run): readonly RunMoment[] {
  const authored = walkthroughOf(run).captions.map(
    (caption): RunMoment => ({ type: 'authored', ...caption, atMs: run.history.timeAt(caption.position) }),
  )
  if (isPresented(run)) return authored
  return [...authored, ...ownMomentsOf(run).filter(({ position }) => position > (authored.at(-1)?.position ?? -1))]
}

/** Whether written captions tell the whole story, so that the run ends at the last of them. */
export const isFullyCaptioned = (run: Run): boolean =>
  isPresented(run) || (keyMomentsOf(run).describedLength === Infinity && !keyMomentsOf(run).hasOtherSettings)

/** The story of a run in which only the settings have changed. It ends with a comparison to the original run. */
export const comparedStoryOf = (run: Run): RetoldStory | null =>
  run.actions.length > 0 || isPresented(run) ? null : keyMomentsOf(run).retold

/** Returns the moments in order, keeping only the latest if there are too many. */
function ownMomentsOf(run: Run): readonly RunMoment[] {
  const { isTold, found, describedLength } = keyMomentsOf(run)
  const story = isTold
    ? found.map(({ moment, ...place }): RunMoment => ({ type: 'keyMoment', keyMoment: moment, ...place }))
    : []
  const retold = comparedStoryOf(run)
  if (retold !== null)
    return [...story, ...surprisesOf(run, retold)].toSorted((left, right) => left.position - right.position)
  if (describedLength === Infinity) return story
  const violations = violationsOf(run).filter(
    ({ position }, index, all) => position > describedLength && position !== all[index - 1]?.position,
  )
  const faults = (['overruled', 'fault'] as const).flatMap(type =>
    (type === 'fault' ? (run.faultsOfOthers ?? []) : run.overruledFaults)
      .filter(({ position }) => position <= run.history.length)
      .map((place): RunMoment => ({ type, ...place, atMs: run.history.timeAt(place.position) })),
  )
  return [...story, ...readerActionsOf(run), ...faults, ...reachedPropertiesOf(run, describedLength), ...violations]
    .toSorted((left, right) => left.position - right.position)
    .slice(-runMomentsMax)
}

/**
 * The violations and reachability properties that the original run does not have. Each needs an event of its own, and
 * they only get the room on the track that the steps and the outcome leave.
 */
function surprisesOf(run: Run, { original, steps, sameAs }: RetoldStory): readonly RunMoment[] {
  const verdictsOf = (one: Run) => [...violationsOf(one), ...reachedPropertiesOf(one, 0)]
  const known = verdictsOf(original.run).map(({ property }) => property)
  const endPosition = isOver(run) ? run.history.length : Infinity
  return (sameAs === undefined ? verdictsOf(run) : [])
    .filter(({ property, position }) => !known.includes(property) && position < endPosition)
    .filter((moment, _, all) => [...steps, ...all].find(({ position }) => position === moment.position) === moment)
    .slice(0, Math.max(0, runMomentsMax - 1 - steps.length))
}

function reachedPropertiesOf(
  { propertyVerdicts, history }: Run,
  start: number,
): readonly Extract<RunMoment, { type: 'reached' }>[] {
  return propertyVerdicts.reportsAt(history.length).flatMap(({ id, type, verdict }) => {
    const at = type === 'reachability' && verdict.type === 'holds' ? (verdict.at ?? -1) : -1
    return at < start
      ? []
      : [{ type: 'reached' as const, property: id, position: at + 1, atMs: history.timeAt(at + 1) }]
  })
}

/** A key moment that has not occurred yet, or never will if the scenario is over. */
interface MissingMoment {
  readonly type: 'missing'
  readonly keyMoment: KeyMoment
  /** Infinity while the moment can still occur. */
  readonly position: number
  /** When the moment is expected. */
  readonly atMs: number
}

/** The last step of a run with changed settings. It is a time rather than an event, so no position reaches it. */
interface OutcomeMoment {
  readonly type: 'outcome'
  readonly position: number
  readonly atMs: number
}

export type TrackMoment = RunMoment | MissingMoment | OutcomeMoment

/** Returns the moments for the player's track: those that occurred, followed by the missing ones. */
export function trackMomentsOf(run: Run): readonly TrackMoment[] {
  const { isTold, missing } = keyMomentsOf(run)
  const position = isOver(run) ? run.history.length : Infinity
  const remainingMs = Math.max(0, (run.endMs ?? 0) - run.nowMs)
  const planned = (isTold ? missing : []).map((keyMoment, index): MissingMoment => {
    // After an action the timing is unknown, so spread the moments over the remaining time.
    const atMs =
      run.actions.length > 0
        ? run.nowMs + (remainingMs * (index + 1)) / (missing.length + 1)
        : Math.max(planOf(keyMoment)!.atMs, run.nowMs)
    return { type: 'missing', keyMoment, position, atMs }
  })
  const outcome =
    comparedStoryOf(run) === null ? [] : [{ type: 'outcome', position: Infinity, atMs: run.endMs! } as const]
  const moments = [...momentsOf(run), ...(isPresented(run) ? [] : planned), ...outcome]
  // The first caption of a walkthrough takes the place of the setup, which is not a moment on the track.
  return moments[0]?.type === 'authored' ? moments.slice(1, walkthroughLimits.captions) : moments.slice(-runMomentsMax)
}

export const isOver = ({ backend, nowMs, endMs }: Run): boolean =>
  backend === 'simulated' && nowMs >= (endMs ?? Infinity)

/** Whether the reader is looking at the end of the scenario. */
export const isAtOutcome = ({ run, atMs }: { readonly run: Run; readonly atMs: number }): boolean =>
  isOver(run) && atMs >= run.endMs!

/** Returns the violations so far, in order. If one event causes several, the mutant's target property comes first. */
export function violationsOf(run: Run): readonly Extract<RunMoment, { type: 'violation' }>[] {
  const { propertyVerdicts, history } = run
  const mutantProperty = keyMomentsOf(run).mutant?.breaks
  const violations = propertyVerdicts.reportsAt(history.length).flatMap(({ id, verdict }) => {
    if (verdict.type !== 'violated') return []
    const position = verdict.at === null ? history.length : verdict.at + 1
    const atMs = history.timeAt(position)
    return [{ type: 'violation' as const, property: id, evidence: verdict.explanation, position, atMs }]
  })
  const isOfMutant = ({ property }: { property: string }) => Number(property === mutantProperty)
  return violations.toSorted((left, right) => left.position - right.position || isOfMutant(right) - isOfMutant(left))
}

/** Returns the reader's actions as moments, in order. */
export function readerActionsOf({
  actions,
  history,
}: Pick<Run, 'actions' | 'history'>): readonly Extract<RunMoment, { type: 'action' }>[] {
  const moments: Extract<RunMoment, { type: 'action' }>[] = []
  for (const { action, position: start } of actions) {
    const last = moments.at(-1)
    const event = history.events[start]
    // The effect may be deferred. For example, a paused node handles a request only when it resumes.
    const isFirst = event !== undefined && (event.type !== 'step' || isStepOf(action, event))
    const position = isFirst ? start + 1 : start
    const atMs = history.timeAt(position)
    // A live run records a fault some time after it is injected.
    const isNext = (last?.position === start || last?.start === start) && isPartOf(last.actions[0]!, action)
    if (last !== undefined && (isNext || (last.atMs === atMs && areFalseNodes(last.actions[0]!, action))))
      moments[moments.length - 1] = { ...last, actions: [...last.actions, action], position }
    else moments.push({ type: 'action', actions: [action], start, position, atMs })
  }
  return moments
}

const isStepOf = (action: ManualAction<any>, { node, input }: StepTraceEvent<any>): boolean =>
  action.type === 'choose' || (action.type === 'request' && action.node === node && input.type === 'request')

/** Whether two actions form one gesture: cutting several links, or delaying or delivering several events. */
const isPartOf = (first: ManualAction<any>, next: ManualAction<any>): boolean =>
  'pendingId' in first ? first.type === next.type : isCut(first) && isCut(next)

const isCut = (action: ManualAction<any>): boolean => isFault(action, 'cut')

/** Whether two actions belong to one Sybil attack, in which Byzantine nodes join one after another. */
const areFalseNodes = (first: ManualAction<any>, next: ManualAction<any>): boolean =>
  isFault(first, 'join') && (isFault(next, 'join') || isFault(next, 'byzantine'))

const isFault = (action: ManualAction<any>, type: Fault['type']): boolean =>
  action.type === 'fault' && action.fault.type === type
