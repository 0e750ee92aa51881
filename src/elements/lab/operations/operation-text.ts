// Text form of an operation with its answer: `write seat-C Cleo`, `read seat-C → Cleo`.

import type { LocalizedFormatter } from '../../../lab/localized-formatter.ts'
import type { RecordedOperation } from '../../../lab/recording/client-operations.ts'
import { operationRequestText } from '../event-log/trace-event-sentences.ts'

export type OperationStatus = 'answered' | 'refused' | 'unknown' | 'waiting'

export const operationStatusSigns: Readonly<Record<OperationStatus, string>> = {
  answered: '✓',
  refused: '✗',
  unknown: '?',
  waiting: '…',
}

export const operationStatusOf = ({ completion }: RecordedOperation): OperationStatus =>
  completion?.outcome.type ?? 'waiting'

export function operationText({ operation, completion }: RecordedOperation, formatter: LocalizedFormatter): string {
  const outcome = completion?.outcome
  const response = outcome?.type === 'answered' ? outcome.response : null
  const request = operationRequestText(operation, formatter)
  return response == null ? request : `${request} → ${formatter.value(response)}`
}
