// Trace files: reads a trace with the lab that it names, and writes one during a run.

import { closeSync, openSync, writeSync } from 'node:fs'
import type { Protocol } from '../engine/core/protocol.ts'
import type { TraceEvent } from '../engine/trace/event.ts'
import { parseTrace, parseTraceHeader, serializeTraceEvent, serializeTraceHeader } from '../engine/trace/json-lines.ts'
import { MalformedTraceError } from '../engine/trace/malformed-error.ts'
import type { Trace, TraceHeader } from '../engine/trace/trace.ts'
import type { Lab } from '../lab/define-lab.ts'
import { protocolFromUntrustedHeader } from '../lab/experiment-from-trace.ts'
import { withCurrentNames } from '../lab/former-names.ts'
import { BadArgument } from './arguments.ts'
import { loadLab } from './protocol-loader.ts'
import { readTextFile } from './read-text-file.ts'

export interface LoadedTrace {
  readonly lab: Lab
  readonly protocol: Protocol<any, any>
  readonly trace: Trace
}

export async function loadTraceFile(path: string): Promise<LoadedTrace> {
  const text = readTextFile('TRACE', path)
  try {
    const header = parseTraceHeader(text, withCurrentNames)
    const lab = await loadLab(header.protocol, 'TRACE: line 1: protocol')
    const protocol = protocolFromUntrustedHeader(header, lab)
    return { lab, protocol, trace: parseTrace(text, protocol.schema, withCurrentNames) }
  } catch (error) {
    throw error instanceof MalformedTraceError ? new BadArgument('TRACE', error.message) : error
  }
}

const writeBufferLength = 1 << 20

/** Writes during the run, so that a run that ends with an exception is recorded too. */
export function writeTraceFileDuring<T>(
  path: string,
  header: TraceHeader,
  run: (listen: (event: TraceEvent) => void) => T,
): T {
  const file = createFile(path)
  let buffered = serializeTraceHeader(header)
  try {
    return run(event => {
      buffered += serializeTraceEvent(event)
      if (buffered.length < writeBufferLength) return
      writeSync(file, buffered)
      buffered = ''
    })
  } finally {
    writeSync(file, buffered)
    closeSync(file)
  }
}

function createFile(path: string): number {
  try {
    return openSync(path, 'w')
  } catch (error) {
    throw new BadArgument('--trace', `cannot write '${path}': ${(error as NodeJS.ErrnoException).code}`)
  }
}
