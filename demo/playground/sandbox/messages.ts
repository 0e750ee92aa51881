// Defines the messages between the page and its sandbox. The sandbox runs untrusted code, so its reports have a schema.

import { enumOf, type Infer, list, nullable, record, textOf, uint, variantOf } from '../../../src/engine/core/schema.ts'
import type { LabAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { shareLinkLengthMax } from '../../../src/lab/interactive/share-link.ts'
import type { Language } from '../../../src/locales/languages.ts'
import type { Catalog } from '../../../src/locales/translator.ts'
import type { Files } from '../edits.ts'

export interface Program {
  /** The compiled code of each file. */
  readonly modules: Files
  /** The file whose default export is the lab. */
  readonly entry: string
}

/** What the reader has changed in the scenario, as attributes of <swarm-lab>. */
export type RunSettings = Pick<LabAttributes, 'options' | 'nodes' | 'seed'>

export interface Task {
  /** `run` checks one scenario and shows it. `search` looks for a run that violates a property, and shows that run. */
  readonly type: 'run' | 'search'
  readonly program: Program
  /** Defaults to the lab's opening scenario. */
  readonly scenario: string | null
  readonly settings?: RunSettings
  readonly language: Language
  readonly catalog: Catalog
}

export type SandboxCommand =
  | Task
  | { readonly type: 'cancel' }
  | { readonly type: 'theme'; readonly colorScheme: string }

/** For `error` and `invalidModule`, the problem's `detail` is the message to show. The page has its own text for the others. */
const reason = enumOf('error', 'invalidModule', 'infiniteLoop', 'tooManySteps', 'largeState', 'noAnswer', 'noLab')

const text = textOf(10_000)

export const sandboxReport = variantOf({
  ready: {},
  heartbeat: {},
  height: { height: uint },
  /** `violated` has the titles of the properties that the scenario violated. `stall` is set if it made no progress. */
  running: {
    scenario: text,
    scenarioTitle: text,
    violated: list(text),
    stall: nullable(record({ missing: enumOf('responses', 'events'), atMs: uint })),
  },
  failed: { problem: record({ reason, detail: text, file: nullable(text), line: nullable(uint) }) },
  /** `total` is null while a counterexample is being minimized, since that takes an unknown number of runs. */
  progress: { runs: uint, total: nullable(uint) },
  noViolation: { runs: uint },
  /** `link` is a share link that opens the run at the violation. */
  violation: {
    title: text,
    description: text,
    explanation: text,
    scenario: text,
    nodes: uint,
    faults: uint,
    atMs: uint,
    link: textOf(shareLinkLengthMax),
  },
})

export type SandboxReport = Infer<typeof sandboxReport>
/** A report that the page shows to the reader. */
export type TaskReport = Exclude<SandboxReport, { readonly type: 'ready' | 'heartbeat' | 'height' }>
export type Problem = Extract<SandboxReport, { readonly type: 'failed' }>['problem']
