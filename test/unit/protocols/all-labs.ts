// All labs, found by their folders, so that a new protocol is tested from the start.

import type { Lab } from '../../../src/lab/define-lab.ts'
import { isInSample } from '../../support/tiers.ts'

const found = import.meta.glob<Lab>('../../../src/protocols/*/lab.ts', { eager: true, import: 'default' })

export interface LabFolder {
  readonly folder: string
  readonly lab: Lab
}

/** For tests that compare runs: to check the properties takes about as long as the run itself. */
export const withoutRules = (lab: Lab): Lab => ({ ...lab, properties: [] })

export const labFolders: readonly LabFolder[] = Object.entries(found).map(([path, lab]) => ({
  folder: path.split('/').at(-2)!,
  lab,
}))

export const sampleLabFolders: readonly LabFolder[] = labFolders.filter(({ folder }) => isInSample(folder))
