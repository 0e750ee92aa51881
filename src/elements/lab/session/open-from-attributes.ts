// Opens a session from the attributes of <swarm-lab>.

import type { Lab } from '../../../lab/define-lab.ts'
import { experimentFromAttributes, type LabAttributes } from '../../../lab/experiment-from-attributes.ts'
import { LabSession } from '../../../lab/interactive/session.ts'
import { InvalidAttributeError } from '../../../lab/invalid-attribute-error.ts'
import { SimulatedRun } from '../../../lab/simulated-run.ts'
import { labNames, loadLab } from '../protocol-loaders.ts'
import { goToOpeningPosition, type Opening } from './opening-position.ts'

/** Throws `InvalidAttributeError`. */
export async function openFromAttributes(
  protocol: string,
  attributes: LabAttributes,
  opening: Opening = 'highlight',
): Promise<LabSession> {
  const experiment = experimentFromAttributes(await requireLab(protocol), attributes)
  const session = new LabSession(new SimulatedRun(experiment))
  goToOpeningPosition(session, opening)
  return session
}

/** Throws `InvalidAttributeError`. */
export async function requireLab(name: string): Promise<Lab> {
  const lab = await loadLab(name)
  if (lab === null)
    throw new InvalidAttributeError('protocol', `expected one of ${labNames.join(', ')}, got '${name.slice(0, 40)}'`)
  return lab
}
