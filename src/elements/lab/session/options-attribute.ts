// The `options` attribute of <swarm-lab> after the reader has changed an option.

import { deepEqual } from '../../../core/state-value.ts'
import { protocolOptionsOf } from '../../../lab/experiment.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'

/** The options that differ from those of the scenario; null if there are none. */
export function optionsWith({ lab, run }: LabSession, changes: object): string | null {
  const { scenario, mutant, options } = run.header
  const defaults = protocolOptionsOf(lab, { scenario, mutant }) as Readonly<Record<string, unknown>>
  const chosen = Object.entries({ ...options, ...changes }).filter(([option, set]) => !deepEqual(set, defaults[option]))
  return chosen.length === 0 ? null : JSON.stringify(Object.fromEntries(chosen))
}
