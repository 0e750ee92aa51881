// A challenge is a goal that a student must reach within a budget, using manual actions or protocol options. Labs
// declare challenges as data.

import { peerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { ManualAction } from '../../engine/trace/manual-actions.ts'
import { defaultSeed } from '../define-lab.ts'
import { matchesEvent } from '../event-patterns.ts'
import { type Experiment, protocolOptionsOf } from '../experiment.ts'
import { type Settings, settingsOf } from '../moment-facts.ts'
import type { Run } from '../run-interface.ts'
import { SimulatedRun } from '../simulated-run.ts'
import { violatedSafetyProperties } from './manual-delivery.ts'
import { type OperationCost, operationCostOf } from './operation-cost.ts'
import { LabSession } from './session.ts'

export interface Challenge {
  readonly name: string
  /** One sentence that states the goal and the allowed means. */
  readonly description: string
  readonly scenario: string
  /** The mutant to run, if the goal is impossible with the correct protocol. */
  readonly mutant?: string
  readonly goal: ChallengeGoal
  readonly rules?: ChallengeRules
  readonly actionsMax: number
  readonly timeLimitMs: number
}

/** Rules out the means that would make a goal trivial. Anything that is not mentioned is allowed. */
export interface ChallengeRules {
  /**
   * The only actions allowed until the goal is reached: `network` for anything done to messages and links, `request` for
   * any request, or the type of one request or node fault, such as `crash`. Random faults are then not allowed either.
   */
  readonly actions?: readonly string[]
  /** How many settings may differ from the scenario's. */
  readonly changesMax?: number
  /** The values that options, `nodes` or `scenario` must have. */
  readonly keeps?: Settings
}

export type ChallengeGoal =
  /** The ID of a property to violate. */
  { readonly violated: string } | EventGoal | CostGoal

/** An event that a node must emit, with the given fields. */
interface EventGoal {
  readonly emitted: string
  readonly by?: string
  readonly fields?: Readonly<Record<string, unknown>>
  /** A node that must be down when the event is emitted. */
  readonly whileDown?: string
}

/** Requires a number of answered operations within a cost limit, without violating any safety property. */
export interface CostGoal {
  readonly answered: number
  readonly messagesPerOperationMax: number
  readonly p99LatencyMsMax: number
}

export interface ChallengeProgress {
  /** `reachedAnyway` does not count, because the run also reaches the goal without the reader's changes. */
  readonly status: 'open' | 'reached' | 'reachedAnyway' | 'reachedAgainstRules' | 'missed'
  readonly actionCount: number
  readonly remainingMs: number
  /** Null unless the goal is a `CostGoal`. */
  readonly costProgress: { readonly cost: OperationCost; readonly goal: CostGoal } | null
}

/** Protocol options that someone other than the reader chose, such as the link in an exercise's solution. */
export type GivenOptions = NonNullable<Experiment['options']>

/** A course exercise is a challenge without a budget, in any scenario. */
export const challengeWithoutLimits = (goal: ChallengeGoal, rules: ChallengeRules = {}): Challenge => ({
  name: '',
  description: '',
  scenario: '',
  goal,
  rules,
  actionsMax: Infinity,
  timeLimitMs: Infinity,
})

/** Evaluates a challenge at the session's current position. */
export function challengeProgress(
  challenge: Challenge,
  session: LabSession,
  given: GivenOptions = {},
): ChallengeProgress {
  const manualActions = session.run instanceof SimulatedRun ? (session.run.experiment.manualActions ?? []) : []
  const remainingMs = Math.max(0, challenge.timeLimitMs - session.atMs)
  const isWithinBudget = manualActions.length <= challenge.actionsMax
  const { goal, rules = {} } = challenge
  const costProgress = isCostGoal(goal) ? { cost: operationCostOf(session), goal } : null
  const at = isWithinBudget ? goalReachedAtMs(goal, session) : null
  const isReached = at !== null && at <= challenge.timeLimitMs
  const isFair = followsRules(rules, session.run, at ?? Infinity)
  const unreached = isWithinBudget && isFair && remainingMs > 0 ? 'open' : 'missed'
  const reached = (atMs: number) =>
    isReachedAnyway(challenge, session.run, atMs, given) ? 'reachedAnyway' : isFair ? 'reached' : 'reachedAgainstRules'
  return {
    status: isReached ? reached(at) : unreached,
    actionCount: manualActions.length,
    remainingMs,
    costProgress,
  }
}

/** Whether the reader has acted on the run, or changed its options or its number of nodes. */
export function isChangedByReader(run: Run, given: GivenOptions = {}): boolean {
  const { scenario, options, nodes } = run.header
  const preset: GivenOptions = { ...(run.backend === 'simulated' ? {} : run.lab.onRealPeers?.options), ...given }
  if (run.actions.length > 0 || Object.entries(options).some(([name, value]) => !deepEqual(value, preset[name])))
    return true
  // A live run has as many nodes as it has participants, and closing a tab is a fault that is not among the actions.
  if (run.backend !== 'simulated') return (run.faultsOfOthers ?? []).length > 0
  return nodes.length !== run.lab.scenarios.find(({ name }) => name === scenario)?.nodeCount
}

/** Playback evaluates a challenge on every frame, so each run is judged only once. */
const judged = new WeakMap<Run, Map<Challenge, boolean>>()

function isReachedAnyway(challenge: Challenge, run: Run, reachedAtMs: number, given: GivenOptions): boolean {
  const results = judged.get(run) ?? new Map<Challenge, boolean>()
  judged.set(run, results)
  if (!results.has(challenge))
    results.set(challenge, !isChangedByReader(run, given) || isReachedInControlRun(challenge, run, reachedAtMs, given))
  return results.get(challenge)!
}

/** The control run is the same scenario without the reader's changes. A live run is compared with its simulated scenario. */
function isReachedInControlRun(challenge: Challenge, run: Run, reachedAtMs: number, options: GivenOptions): boolean {
  const isSimulated = run instanceof SimulatedRun
  const experiment: Experiment = isSimulated
    ? run.experiment
    : { lab: run.lab, scenario: run.header.scenario, seed: defaultSeed }
  const { nodeCount, manualActions, ...unchanged } = experiment
  const control = new LabSession(new SimulatedRun({ ...unchanged, options }))
  // An action makes a run longer, and merely waiting for the goal is not a change either.
  const timesMs = [Math.min(control.run.endMs!, challenge.timeLimitMs), ...(isSimulated ? [reachedAtMs] : [])]
  return timesMs.some(atMs => {
    control.play(atMs - control.atMs)
    return goalReachedAtMs(challenge.goal, control) !== null
  })
}

/** Whether these parameters may change during the challenge. Only options may, and only for a cost goal. */
export const isChangeAllowed = ({ goal }: Challenge, chosen: object): boolean =>
  Object.keys(chosen).every(name => name === 'options' && isCostGoal(goal))

const isCostGoal = (goal: ChallengeGoal): goal is CostGoal => 'answered' in goal

function followsRules(
  { actions, changesMax = Infinity, keeps = {} }: ChallengeRules,
  run: Run,
  untilMs: number,
): boolean {
  const { header, history } = run
  const settings: Settings = { ...settingsOf(run), scenario: header.scenario }
  if (Object.entries(keeps).some(([name, value]) => !deepEqual(settings[name], value))) return false
  if (changedSettingsOf(run).length > changesMax) return false
  if (actions === undefined) return true
  if (header.faultSchedule !== null || header.faults.length > 0) return false
  const ofOthers = (run.faultsOfOthers ?? []).map(({ fault, position }) => ({
    action: { type: 'fault', fault } as const,
    position,
  }))
  // An action at the instant of the goal may have caused it, so it counts too.
  return [...run.actions, ...ofOthers]
    .filter(({ position }) => (history.events[position]?.atMs ?? Infinity) <= untilMs)
    .every(({ action }) => kindsOf(action).some(kind => actions.includes(kind)))
}

function kindsOf(action: ManualAction<any>): readonly string[] {
  if (action.type === 'request') return ['request', action.request.type]
  if (action.type === 'fault') return ['node' in action.fault ? action.fault.type : 'network']
  return ['pendingId' in action ? 'network' : action.type]
}

/** The reader does not choose the size of a live run, or the options that it sets by itself. */
function changedSettingsOf(run: Run): readonly string[] {
  const { lab, header, backend } = run
  const isSimulated = backend === 'simulated'
  const options = (isSimulated ? undefined : lab.onRealPeers?.options) ?? {}
  const planned: Settings = {
    ...protocolOptionsOf(lab, { scenario: header.scenario, mutant: header.mutant, options }),
    nodes: isSimulated ? lab.scenarios.find(({ name }) => name === header.scenario)?.nodeCount : header.nodes.length,
  }
  return Object.entries(settingsOf(run)).flatMap(([name, value]) => (deepEqual(value, planned[name]) ? [] : name))
}

/** Returns when the goal was reached, or null if it has not been reached by the current position. */
function goalReachedAtMs(goal: ChallengeGoal, session: LabSession): number | null {
  if (isCostGoal(goal)) return isCostGoalReached(goal, operationCostOf(session), session) ? session.atMs : null
  if ('violated' in goal) {
    const verdict = session.propertyReports.find(({ id }) => id === goal.violated)?.verdict
    return verdict?.type === 'violated' ? session.history.timeAt((verdict.at ?? session.position - 1) + 1) : null
  }
  return eventEmittedAtMs(goal, session)
}

function eventEmittedAtMs(goal: EventGoal, { history, position }: LabSession): number | null {
  const { emitted, by, fields = {}, whileDown } = goal
  const pattern = { emits: emitted, fields, ...(by === undefined ? {} : { node: peerId(by) }) }
  const found = history.events
    .slice(0, position)
    .filter(event => matchesEvent(event, pattern))
    .find(({ index }) => whileDown === undefined || history.nodeAt(peerId(whileDown), index).status === 'down')
  return found?.atMs ?? null
}

function isCostGoalReached(
  { answered, messagesPerOperationMax, p99LatencyMsMax }: CostGoal,
  cost: OperationCost,
  session: LabSession,
): boolean {
  const isCheap = cost.messagesPerOperation! <= messagesPerOperationMax && cost.p99LatencyMs! <= p99LatencyMsMax
  return cost.operationsAnswered >= answered && isCheap && violatedSafetyProperties(session)?.length === 0
}
