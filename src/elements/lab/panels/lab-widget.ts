// Describes a lab in its current state for the Embed dialog.

import type { LabSession } from '../../../lab/interactive/session.ts'
import { serializeShareLink } from '../../../lab/interactive/share-link.ts'
import { registeredLab } from '../../../lab/registered-labs.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { walkthroughOf } from '../../../lab/walkthrough.ts'
import type { Widget } from '../../embed/snippets.ts'
import { setupPositionOf } from '../playback/steps.ts'

/** A walkthrough opens at its first caption, wherever its author is. */
export const sharedPositionOf = ({ run, position }: LabSession): number =>
  walkthroughOf(run).captions[0]?.position ?? position

export function labWidget(session: LabSession, beside: string | null, title: string): Widget {
  const { name, scenarios, alternatives } = session.lab
  // Some of these words name scenarios or mutants instead. The packer skips them.
  const compared = [beside, ...scenarios.map(scenario => scenario.beside)].flatMap(names => names?.split(' ') ?? [])
  const labs = registeredLab(name) ? [] : [name, ...(alternatives?.protocols ?? []), ...compared]
  return { tag: 'swarm-lab', title, labs, attributes: attributesOf(session, beside) }
}

/** A run at its setup needs only readable attributes. Anything that happened since goes into `state`. */
function attributesOf(session: LabSession, beside: string | null): Record<string, string> {
  const { lab, run, position } = session
  if (!(run instanceof SimulatedRun)) return { protocol: lab.name }
  const state = serializeShareLink(run, sharedPositionOf(session))
  const { v: _version, step: _step, ...fields } = Object.fromEntries(new URLSearchParams(state))
  const isAtSetup =
    position === setupPositionOf(run) && !(fields.edits || fields.inputs || fields.mutant || fields.walkthrough)
  return { ...(isAtSetup ? fields : { protocol: lab.name, state }), ...(beside === null ? {} : { beside }) }
}
