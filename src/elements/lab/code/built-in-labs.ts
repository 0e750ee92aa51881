// Loads the source code of the built-in labs on demand. src/tooling/lab-code/plugin.ts replaces this module with dynamic
// imports. A bundle without that plugin, such as the playground's sandbox, has no sources.

import type { Lab } from '../../../lab/define-lab.ts'

/** The text of `NAME/lab.ts` and of the protocol files that it imports, by path relative to src/protocols. */
export type LabSources = Readonly<Record<string, string>>

export interface SourceRange {
  readonly path: string
  readonly start: number
  readonly end: number
}

interface MutantChange {
  /** Absent for `afterRestart`, which replaces nothing. */
  readonly removed?: SourceRange
  readonly added: SourceRange
}

export interface InstrumentedLab {
  readonly lab: Lab
  /** Creates a copy of the lab's protocol that reports to `recordCoverage`. */
  readonly protocol: Lab['protocol']
  readonly mutantChanges: Readonly<Record<string, readonly MutantChange[]>>
}

export const loadLabSources = async (_name: string): Promise<LabSources | null> => null

export const loadInstrumentedLab = async (_name: string): Promise<InstrumentedLab | null> => null
