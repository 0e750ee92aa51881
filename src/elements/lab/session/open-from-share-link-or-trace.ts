// Opens a session from a link, from a trace file, or by simulating a recorded run again. All input is validated.

import type { Lab } from '../../../lab/define-lab.ts'
import {
  experimentFromAttributes,
  findPlannedMoments,
  type LabAttributes,
  type OpenedSession,
} from '../../../lab/experiment-from-attributes.ts'
import { experimentFromTrace } from '../../../lab/experiment-from-trace.ts'
import { LabSession } from '../../../lab/interactive/session.ts'
import {
  parametersIn,
  parseLinkFields,
  parseShareLink,
  type ShareLink,
  sessionFromShareLink,
  shareLinkParameters,
} from '../../../lab/interactive/share-link.ts'
import { InvalidAttributeError } from '../../../lab/invalid-attribute-error.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { parseRecordedRun, traceTextLengthMax } from '../../../lab/recorded-run.ts'
import type { Run } from '../../../lab/run-interface.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { loadLab } from '../protocol-loaders.ts'
import { openFromAttributes, requireLab } from './open-from-attributes.ts'

/** Throws an error that names the field. */
export async function openFromShareLink(text: string): Promise<OpenedSession> {
  const shareLink = parseShareLink(text)
  const { protocol = '' } = shareLink.parameters
  const attributes = attributesIn(shareLink.parameters)
  const experiment = experimentFromAttributes(await requireLab(protocol), attributes)
  const opening = sessionFromShareLink(experiment, shareLink)
  let slice = opening.next()
  for (; slice.done !== true; slice = opening.next()) await new Promise(resolve => setTimeout(resolve))
  const session = slice.value
  if (session.isUndoable) findPlannedMoments(experiment)
  keyMomentsOf(session.run).findAll()
  return { session, attributes }
}

/**
 * Opens a link from the text around a lab, which holds either `moment=two-leaders` or attribute values. Throws an error
 * that names the invalid field.
 */
export async function openFromTextLink(text: string, currentProtocol: string): Promise<OpenedSession> {
  const fields = parseLinkFields(text, ['moment', ...shareLinkParameters])
  const { protocol = currentProtocol, ...parameters } = parametersIn(fields)
  const lab = await requireLab(protocol)
  const moment = fields.get('moment')
  const scenario = moment === undefined ? parameters.scenario : scenarioWithMoment(lab, moment)
  const attributes = { ...attributesIn(parameters), ...(scenario === undefined ? {} : { scenario }) }
  const session = await openFromAttributes(protocol, attributes)
  if (moment !== undefined && !session.goToKeyMoment(moment))
    throw new InvalidAttributeError('moment', 'does not happen in this run')
  return { session, attributes }
}

function scenarioWithMoment({ scenarios }: Lab, moment: string): string {
  const found = scenarios.find(({ keyMoments = [] }) => keyMoments.some(({ name }) => name === moment))
  if (found !== undefined) return found.name
  const names = scenarios.flatMap(({ keyMoments = [] }) => keyMoments.map(({ name }) => name))
  throw new InvalidAttributeError('moment', `expected one of ${names.join(', ')}, got '${moment.slice(0, 40)}'`)
}

/** Throws `MalformedTraceError`, which names the line and the field. */
export async function openFromTraceFile(file: File): Promise<OpenedSession> {
  const text = await file.slice(0, traceTextLengthMax + 1).text()
  const run = await parseRecordedRun(text, loadLab)
  return { session: new LabSession(run), attributes: attributesOfRun(run) }
}

/** Simulates a recorded run again, so that it can be changed. */
export async function openResimulated({ header, lab, history }: Run): Promise<OpenedSession> {
  const run = new SimulatedRun(experimentFromTrace(header, history.events, lab))
  return { session: new LabSession(run), attributes: attributesOfRun(run) }
}

function attributesOfRun({ header }: Run): Required<LabAttributes> {
  const { scenario, seed, nodes, mutant, faultSchedule, options } = header
  const isPlain = Object.keys(options).length === 0
  return {
    scenario,
    seed: `${seed}`,
    nodes: `${nodes.length}`,
    mutant,
    hasRandomFaults: faultSchedule !== null,
    options: isPlain ? null : JSON.stringify(options),
  }
}

const attributesIn = ({
  protocol: _,
  'random-faults': randomFaults,
  ...parameters
}: ShareLink['parameters']): LabAttributes => ({
  scenario: null,
  seed: null,
  nodes: null,
  mutant: null,
  options: null,
  ...parameters,
  hasRandomFaults: randomFaults !== undefined,
})
