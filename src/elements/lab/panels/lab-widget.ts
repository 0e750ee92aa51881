// Describes a lab in its current state for the Embed dialog.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import { keyMomentsOf } from '../../../lab/key-moments.ts'
import { registeredLab } from '../../../lab/registered-labs.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import type { LabTexts } from '../../../lab/texts.ts'
import { walkthroughOf } from '../../../lab/walkthrough.ts'
import type { Widget } from '../../embed/snippets.ts'
import { setupPositionOf } from '../playback/steps.ts'

/** A walkthrough opens at its first caption, wherever its author is. */
export const sharedPositionOf = ({ run, position }: LabSession): number =>
  walkthroughOf(run).captions[0]?.position ?? position

export function labWidget(session: LabSession, beside: string | null, title: string, { t }: LabTexts): Widget {
  const { name, scenarios, alternatives } = session.lab
  // Some of these words name scenarios or mutants instead. The packer skips them.
  const compared = [beside, ...scenarios.map(scenario => scenario.beside)].flatMap(names => names?.split(' ') ?? [])
  const labs = registeredLab(name) ? [] : [name, ...(alternatives?.protocols ?? []), ...compared]
  const widget = { tag: 'swarm-lab', kind: 'lab', title, labs } as const
  const { run, position } = session
  if (!(run instanceof SimulatedRun)) return { ...widget, attributes: { protocol: name } }

  // The setup and the key moments of an unedited run need only readable attributes. Anything else goes into `state`.
  const { v: _version, step: _step, ...fields } = Object.fromEntries(new URLSearchParams(serializeShareLink(run, 0)))
  const isUnedited = !(fields.edits || fields.inputs || fields.walkthrough)
  const attributesAt = (at: number, readable: Widget['attributes'] | null) => ({
    ...(isUnedited && readable ? { ...fields, ...readable } : { protocol: name, state: serializeShareLink(run, at) }),
    ...(beside === null ? {} : { beside }),
  })
  // A walkthrough's captions replace the key moments.
  const found = fields.walkthrough ? [] : keyMomentsOf(run).findAll()
  const moments = found.map(({ moment, position: at }) => ({
    id: moment.name,
    title: t(moment.title),
    isCurrent: at === position,
    attributes: attributesAt(at, { moment: moment.name }),
  }))
  const isAtSetup = position === setupPositionOf(run) && !fields.mutant
  return { ...widget, moments, attributes: attributesAt(sharedPositionOf(session), isAtSetup ? {} : null) }
}
