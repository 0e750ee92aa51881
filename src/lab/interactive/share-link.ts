// Encodes a run's parameters, manual actions and position in a URL, so that a link restores the same moment of the same
// run. Links are untrusted input.

import type { Sliced } from '../../engine/checkers/time-slicing.ts'
import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { bool, intBetween, list, record, textOf, uint } from '../../engine/core/schema.ts'
import { fromJson, toJson } from '../../engine/trace/extended-json.ts'
import { optionalField, type ValidatorsOf, validateRecord } from '../../engine/trace/field-validators.ts'
import { rangeMs, timedFaults } from '../../engine/trace/header-validator.ts'
import { manualActionsValidator, type TimedManualAction } from '../../engine/trace/manual-actions.ts'
import { type Experiment, prepareExperiment } from '../experiment.ts'
import { withCurrentNames } from '../former-names.ts'
import { SimulatedRun } from '../simulated-run.ts'
import {
  isEmptyWalkthrough,
  setWalkthrough,
  type Walkthrough,
  walkthroughLimits,
  walkthroughOf,
} from '../walkthrough.ts'
import { LabSession } from './session.ts'

/** The parser rejects any other version. */
const shareLinkVersion = 1
export const shareLinkLengthMax = 200_000
/** Far more steps than anyone takes by hand. */
export const shareLinkPositionMax = 100_000
/** In a large cluster, each event takes about a millisecond. */
const eventsPerSlice = 100

/** The values are kept as strings for the lab element to interpret. */
export const shareLinkParameters = [
  'protocol',
  'scenario',
  'seed',
  'nodes',
  'mutant',
  'random-faults',
  'options',
] as const
type ShareLinkParameter = (typeof shareLinkParameters)[number]

/** Experiment inputs that have no parameter of their own. Only a run loaded from a trace has them. */
export type InputsFromTrace = Pick<
  Experiment,
  'durationMs' | 'plannedEndMs' | 'faults' | 'saveMs' | 'isWithoutClients' | 'isWithoutScript'
>

export interface ShareLink {
  readonly parameters: { readonly [C in ShareLinkParameter]?: string }
  readonly inputsFromTrace: InputsFromTrace
  /** Not validated yet, because that requires the lab's schema. */
  readonly manualActions: unknown
  readonly position: number
  readonly walkthrough?: Walkthrough
}

/** Produces text such as `v=1&protocol=raft&scenario=split-vote&seed=7&step=93`, omitting default values. */
export function serializeShareLink(run: SimulatedRun, step: number): string {
  const { experiment } = run
  const { manualActions = [] } = experiment
  const chosen = shareLinkParametersOf(experiment)
  const fields: [string, string][] = [['v', `${shareLinkVersion}`]]
  for (const choice of shareLinkParameters) if (chosen[choice]) fields.push([choice, chosen[choice]])
  const inputsFromTrace = inputsFromTraceOf(experiment)
  if (Object.keys(inputsFromTrace).length > 0) fields.push(['inputs', JSON.stringify(toJson(inputsFromTrace))])
  if (manualActions.length > 0) fields.push(['edits', JSON.stringify(toJson(manualActions))])
  if (!isEmptyWalkthrough(walkthroughOf(run))) fields.push(['walkthrough', JSON.stringify(walkthroughOf(run))])
  fields.push(['step', `${step}`])
  return fields.map(([field, value]) => `${field}=${encodeURIComponent(value)}`).join('&')
}

export const inputsFromTraceOf = ({
  durationMs,
  plannedEndMs,
  faults = [],
  saveMs,
  isWithoutClients,
  isWithoutScript,
}: Experiment): InputsFromTrace => ({
  ...(durationMs === undefined ? {} : { durationMs }),
  ...(plannedEndMs === undefined ? {} : { plannedEndMs }),
  ...(faults.length === 0 ? {} : { faults }),
  ...(saveMs === undefined ? {} : { saveMs }),
  ...(isWithoutClients ? { isWithoutClients } : {}),
  ...(isWithoutScript ? { isWithoutScript } : {}),
})

/** Converts an experiment's parameters to `<swarm-lab>` attributes. */
function shareLinkParametersOf({
  lab,
  seed,
  scenario,
  nodeCount,
  mutant,
  faultSchedule,
  options,
}: Experiment): ShareLink['parameters'] {
  const isPlain = options === undefined || Object.keys(options).length === 0
  return {
    protocol: lab.name,
    seed: `${seed}`,
    ...(scenario === undefined ? {} : { scenario }),
    ...(nodeCount === undefined ? {} : { nodes: `${nodeCount}` }),
    ...(mutant === undefined ? {} : { mutant }),
    ...(faultSchedule == null ? {} : { 'random-faults': 'yes' }),
    ...(isPlain ? {} : { options: JSON.stringify(options) }),
  }
}

/** Parses text such as `scenario=calm&seed=7`. Throws `MalformedError` for an unknown or repeated field. */
export function parseLinkFields(text: string, names: readonly string[]): ReadonlyMap<string, string> {
  if (text.length > shareLinkLengthMax)
    throw new MalformedError(`link: expected at most ${shareLinkLengthMax} characters`)
  const fields = new Map<string, string>()
  for (const part of text.split('&')) {
    const [name = '', ...value] = part.split('=')
    const field = name === 'storm' ? 'random-faults' : name // Older links use `storm`.
    if (!names.includes(field)) throw new MalformedError(`link.${field.slice(0, 40)}: no such field`)
    if (fields.has(field)) throw new MalformedError(`link.${field}: expected once`)
    fields.set(field, decodeField(field, value.join('=')))
  }
  return fields
}

/** Throws a `MalformedError` that names the field. */
export function parseShareLink(text: string): ShareLink {
  const fields = parseLinkFields(text, ['v', 'inputs', 'edits', 'walkthrough', 'step', ...shareLinkParameters])
  const version = fields.get('v')
  if (version !== `${shareLinkVersion}`)
    throw new MalformedError(`link.v: expected ${shareLinkVersion}, the version of this page`)
  return {
    parameters: parametersIn(fields),
    inputsFromTrace: parseInputsFromTrace(fields.get('inputs')),
    manualActions: parseExtendedJson('edits', fields.get('edits') ?? '[]'),
    position: parsePosition(fields.get('step')),
    ...(fields.has('walkthrough') ? { walkthrough: parseWalkthrough(fields.get('walkthrough')!) } : {}),
  }
}

/**
 * Replays the run up to the link's position, which can take up to a minute. Throws `MalformedError` if the link does
 * not match the experiment.
 */
export function* sessionFromShareLink(experiment: Experiment, link: Omit<ShareLink, 'parameters'>): Sliced<LabSession> {
  const { inputsFromTrace, manualActions, position, walkthrough } = withCurrentNames(experiment.lab.name, link)
  const { schema } = prepareExperiment(experiment).simulator.protocol
  const checked = manualActionsValidator(schema).check(manualActions, 'link.edits') as readonly TimedManualAction[]
  const run = new SimulatedRun({ ...experiment, ...inputsFromTrace, manualActions: checked })
  const session = new LabSession(run)
  const lastCaptioned = walkthrough?.captions.at(-1)?.position ?? 0
  while (run.history.length < Math.max(position, lastCaptioned) && run.advance())
    if (run.history.length % eventsPerSlice === 0) yield
  if (lastCaptioned > run.history.length)
    throw new MalformedError(`link.walkthrough: expected positions up to ${run.history.length}, got ${lastCaptioned}`)
  if (walkthrough !== undefined) setWalkthrough(run, walkthrough, { isPresented: true })
  if (!session.goTo(position))
    throw new MalformedError(`link.step: expected at most ${run.history.length}, got ${position}`)
  return session
}

export const parametersIn = (fields: ReadonlyMap<string, string>): ShareLink['parameters'] =>
  Object.fromEntries(shareLinkParameters.flatMap(name => (fields.has(name) ? [[name, fields.get(name)!]] : [])))

function decodeField(field: string, value: string): string {
  try {
    return decodeURIComponent(value)
  } catch {
    throw new MalformedError(`link.${field}: expected URL-encoded text`)
  }
}

const inputsFromTraceFields: ValidatorsOf<InputsFromTrace> = {
  durationMs: optionalField(uint),
  plannedEndMs: optionalField(uint),
  faults: optionalField(timedFaults),
  saveMs: optionalField(rangeMs),
  isWithoutClients: optionalField(bool),
  isWithoutScript: optionalField(bool),
}

const parseInputsFromTrace = (text = '{}'): InputsFromTrace =>
  validateRecord(parseExtendedJson('inputs', text), 'link.inputs', inputsFromTraceFields)

/** One UTF-16 code unit takes at most three bytes in UTF-8. */
const textUpTo = (length: number) => textOf(3 * length)

const walkthroughSchema = record({
  title: textUpTo(walkthroughLimits.titleLength),
  captions: list(
    record({
      position: intBetween(0, shareLinkPositionMax),
      title: textUpTo(walkthroughLimits.captionTitleLength),
      text: textUpTo(walkthroughLimits.textLength),
    }),
    walkthroughLimits.captions,
  ),
})

function parseWalkthrough(text: string): Walkthrough {
  const walkthrough = walkthroughSchema.check(parseExtendedJson('walkthrough', text), 'link.walkthrough')
  if (walkthrough.captions.some(({ position }, index, all) => position <= (all[index - 1]?.position ?? -1)))
    throw new MalformedError('link.walkthrough: expected captions in order of position')
  return walkthrough
}

function parseExtendedJson(field: string, text: string): unknown {
  try {
    return fromJson(JSON.parse(text), `link.${field}`)
  } catch (error) {
    if (error instanceof MalformedError) throw error
    throw new MalformedError(`link.${field}: expected JSON`)
  }
}

function parsePosition(text: string | undefined): number {
  const step = text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN
  if (step <= shareLinkPositionMax) return step
  throw new MalformedError(`link.step: expected a whole number from 0 to ${shareLinkPositionMax}`)
}
