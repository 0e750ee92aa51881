// The result of a check. It is `unknown` if the checker hit a limit or the history lacks the information to decide.

import type { Text } from '../core/text.ts'

export type Verdict<Evidence> = Holds | Violated<Evidence> | Unknown

export interface Holds {
  readonly type: 'holds'
}

export interface Violated<Evidence> {
  readonly type: 'violated'
  readonly evidence: Evidence
  readonly explanation: Text
}

export interface Unknown {
  readonly type: 'unknown'
  readonly reason: string
}

export const holds: Holds = { type: 'holds' }

export const unknown = (reason: string): Unknown => ({ type: 'unknown', reason })
