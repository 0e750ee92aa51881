// Records which parts of an instrumented protocol run. src/tooling/lab-code/instrument.ts inserts the probes.

/** The offsets of a statement, branch or function body. A body also has the offset and name of its function. */
export type Probe = readonly [start: number, end: number, functionStart?: number, functionName?: string]

export interface InstrumentedFile {
  readonly path: string
  /** A probe comes before the probes inside it. */
  readonly probes: readonly Probe[]
}

/** The probes that were reached, in order of first use. */
export type Coverage = ReadonlyMap<Probe, InstrumentedFile>

let recording: Map<Probe, InstrumentedFile> | null = null

/** @public Generated code calls this once per file. */
export function probesFor(path: string, probes: readonly Probe[]): (index: number) => void {
  const file = { path, probes }
  return index => void recording?.set(probes[index]!, file)
}

export function recordCoverage<Result>(run: () => Result): { readonly result: Result; readonly coverage: Coverage } {
  const coverage = new Map<Probe, InstrumentedFile>()
  recording = coverage
  try {
    return { result: run(), coverage }
  } finally {
    recording = null
  }
}
