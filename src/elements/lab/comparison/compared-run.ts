// Opens the runs that a lab is compared with. They share its seed and faults, but differ in scenario, mutant, options
// or protocol.

import { actionAt } from '../../../engine/trace/manual-actions.ts'
import type { Lab } from '../../../lab/define-lab.ts'
import type { Experiment } from '../../../lab/experiment.ts'
import { experimentFromAttributes, type LabAttributes } from '../../../lab/experiment-from-attributes.ts'
import { LabSession } from '../../../lab/interactive/session.ts'
import { inputsFromTraceOf } from '../../../lab/interactive/share-link.ts'
import { InvalidAttributeError } from '../../../lab/invalid-attribute-error.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { type LabTexts, loadLabTexts } from '../../../lab/texts.ts'
import { requireLab } from '../session/open-from-attributes.ts'

/** The `beside` value that selects the protocol without the lab's mutant. */
export const withoutMutantName = 'correct'

/** What differs between the compared runs. */
type Difference = 'scenario' | 'mutant' | 'options' | 'protocol'

export interface ComparedRun {
  readonly difference: Difference
  readonly session: LabSession
  readonly labTexts: LabTexts
}

/** More would not fit side by side. */
const comparedRunsMax = 2

/**
 * `beside`: up to two names of scenarios, mutants or protocols, separated by spaces, or options as JSON. Throws
 * `InvalidAttributeError`.
 */
export async function openComparedRuns(
  beside: string,
  attributes: LabAttributes,
  run: SimulatedRun,
  language: string,
): Promise<readonly ComparedRun[]> {
  const isOptions = beside.trim().startsWith('{')
  const names = isOptions ? [beside] : beside.split(/\s+/).filter(name => name !== '')
  if (names.length > comparedRunsMax)
    throw new InvalidAttributeError('beside', `expected at most ${comparedRunsMax} names`)
  return await Promise.all(names.map(name => openComparedRun(name, attributes, run, language)))
}

async function openComparedRun(
  name: string,
  attributes: LabAttributes,
  { experiment, history }: SimulatedRun,
  language: string,
): Promise<ComparedRun> {
  const { lab } = experiment
  const difference = differenceOf(name, lab)
  const other = difference === 'protocol' ? await requireLab(name) : lab
  const compared = experimentFromAttributes(other, {
    ...attributes,
    scenario: experiment.scenario!,
    seed: `${experiment.seed}`,
    ...(difference === 'protocol' ? attributesForProtocol(other, experiment, history.membersAt(0).length) : {}),
    ...(difference === 'mutant' ? { mutant: name === withoutMutantName ? null : name } : {}),
    ...(difference === 'scenario' || difference === 'options' ? { [difference]: name } : {}),
  })
  const session = new LabSession(new SimulatedRun({ ...compared, ...sharedInputsOf(experiment) }))
  return { difference, session, labTexts: await loadLabTexts(other, language) }
}

function differenceOf(name: string, { scenarios, mutants }: Lab): Difference {
  if (name.startsWith('{')) return 'options'
  if (scenarios.some(scenario => scenario.name === name)) return 'scenario'
  return name === withoutMutantName || mutants.some(mutant => mutant.name === name) ? 'mutant' : 'protocol'
}

/**
 * Uses the scenario with the same name if there is one. Protocols that are meant to be compared share scenario names.
 */
function attributesForProtocol(
  { scenarios }: Lab,
  { scenario, nodeCount }: Experiment,
  memberCount: number,
): LabAttributes {
  const isShared = scenarios.some(({ name }) => name === scenario)
  // A shared scenario may need a different node count in each protocol.
  const nodes = isShared ? nodeCount : memberCount
  return { scenario: isShared ? scenario! : null, nodes: nodes?.toString() ?? null, mutant: null, options: null }
}

/**
 * Shares the faults and their timing, the duration, the disks and the clients. Requests are left out, since another
 * protocol may not understand them.
 */
const sharedInputsOf = (experiment: Experiment): Partial<Experiment> => ({
  ...inputsFromTraceOf(experiment),
  manualActions: (experiment.manualActions ?? []).flatMap(({ atMs, action }) =>
    action.type === 'fault' ? [actionAt(atMs, action)] : [],
  ),
})

/** Moves `session` to the same time as the other session. */
export function followTime(session: LabSession, { atMs }: LabSession): void {
  if (session.atMs === atMs) return
  if (session.run.nowMs < atMs) session.run.advanceTo(atMs)
  session.goToTime(atMs)
}
