// Validates commands and queries with the schema of the state machine.

import type { ReplicatedStateMachine } from '../../algorithms/replicated-state-machine.ts'
import { MalformedError } from '../../core/byte-reader-writer.ts'
import type { WireValue } from '../../core/wire-value.ts'

/** The error names the invalid field; null if there is none. */
export function commandError(command: WireValue, machine: ReplicatedStateMachine): string | null {
  try {
    machine.command.check(command, 'command')
    return null
  } catch (error) {
    if (error instanceof MalformedError) return error.message
    throw error
  }
}
