// Opens a session from a link, from a trace file, or by simulating a recorded run again. All input is validated.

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
import { loadLabTexts } from '../../../lab/texts.ts'
import { loadLab } from '../protocol-loaders.ts'
import type { LabLink } from '../url-hash-controller.ts'
import { findKeyMoment } from './find-key-moment.ts'
import { openFromAttributes, requireLab } from './open-from-attributes.ts'

/** Everything that determines a run and the position at which it opens. */
export interface RunSource {
  readonly protocol: string
  readonly attributes: LabAttributes
  readonly link: LabLink | { readonly type: 'moment'; readonly moment: string } | null
}

export function openFromLink(
  link: NonNullable<RunSource['link']>,
  protocol: string,
  attributes: LabAttributes,
  language: string,
): Promise<OpenedSession> {
  if (link.type === 'moment') return openAtMoment(protocol, attributes, link.moment, language)
  return link.type === 'share' ? openFromShareLink(link.fields) : openFromTextLink(link.fields, protocol, language)
}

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
export async function openFromTextLink(
  text: string,
  currentProtocol: string,
  language: string,
): Promise<OpenedSession> {
  const fields = parseLinkFields(text, ['moment', ...shareLinkParameters])
  const { protocol = currentProtocol, ...parameters } = parametersIn(fields)
  const moment = fields.get('moment')
  const attributes = attributesIn(parameters)
  if (moment !== undefined) return await openAtMoment(protocol, attributes, moment, language)
  return { session: await openFromAttributes(protocol, attributes), attributes }
}

/** Opens a run at the key moment with this ID or title, in another scenario if need be. Throws `InvalidAttributeError`. */
export async function openAtMoment(
  protocol: string,
  given: LabAttributes,
  moment: string,
  language: string,
): Promise<OpenedSession> {
  const lab = await requireLab(protocol)
  const preferred = given.scenario ? experimentFromAttributes(lab, given).scenario : undefined
  const found = findKeyMoment(lab, moment, preferred, await loadLabTexts(lab, language))
  if (found === undefined) {
    const names = new Set(lab.scenarios.flatMap(({ keyMoments = [] }) => keyMoments.map(({ name }) => name)))
    throw new InvalidAttributeError('moment', `expected one of ${[...names].join(', ')}, got '${moment.slice(0, 40)}'`)
  }
  const attributes = { ...given, scenario: found.scenario }
  const session = await openFromAttributes(protocol, attributes)
  if (!session.goToKeyMoment(found.name)) throw new InvalidAttributeError('moment', 'does not happen in this run')
  return { session, attributes }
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
