// Defines the consistency models from strongest to weakest, each with a small history that violates it.

import { causal } from '../../../engine/checkers/consistency/causal-memory.ts'
import { linearizable } from '../../../engine/checkers/consistency/linearizable.ts'
import { sequential } from '../../../engine/checkers/consistency/sequential.ts'
import {
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../../../engine/checkers/consistency/session-guarantees.ts'
import { casRegister } from '../../../engine/checkers/models/cas-register.ts'
import type { Model } from '../../../engine/checkers/models/model.ts'
import { resultOf, type Sliced } from '../../../engine/checkers/time-slicing.ts'
import type { Verdict } from '../../../engine/checkers/verdict.ts'
import {
  type HistoryEvent,
  type OperationHistory,
  pairHistoryEvents,
} from '../../../engine/trace/operation-history/history.ts'
import type { TimedOperation } from './timed-operation.ts'

const checks = {
  linearizable,
  sequential,
  causal,
  readYourWrites,
  monotonicReads,
  monotonicWrites,
  writesFollowReads,
} as const
type Check = (history: OperationHistory, model: Model) => Sliced<Verdict<unknown>>
export type ConsistencyModel = keyof typeof checks
export const consistencyModels = Object.keys(checks) as readonly ConsistencyModel[]

/** An operation on one of two registers, which both start at 0. */
export interface ReadOrWrite extends TimedOperation {
  readonly type: 'read' | 'write'
  readonly key: 'x' | 'y'
  readonly value: number
}

/** The models under which this history is legal. */
export function allowedBy(operations: readonly ReadOrWrite[]): ReadonlySet<ConsistencyModel> {
  const history = historyOf(operations)
  const isAllowed = (check: Check) => resultOf(check(history, casRegister)).type !== 'violated'
  return new Set(consistencyModels.filter(name => isAllowed(checks[name])))
}

function historyOf(operations: readonly ReadOrWrite[]): OperationHistory {
  const events = operations.flatMap(({ client, type, key, value, start, end }) => {
    const event = { process: client, f: type, key, value }
    const invoked = type === 'read' ? { ...event, value: null } : event
    return [
      { time: start, event: { ...invoked, type: 'invoke' } satisfies HistoryEvent },
      { time: end, event: { ...event, type: 'ok' } satisfies HistoryEvent },
    ]
  })
  // Invocations sort before responses at the same time, so operations that touch count as concurrent.
  const inOrder = events.sort(
    (a, b) => a.time - b.time || Number(a.event.type === 'ok') - Number(b.event.type === 'ok'),
  )
  return pairHistoryEvents(
    inOrder.map(({ event }) => event),
    { model: casRegister.name, initial: 0 },
  )
}

const write = (client: string, key: 'x' | 'y', value: number, start: number): ReadOrWrite => ({
  client,
  type: 'write',
  key,
  value,
  start,
  end: start + 4,
})
const read = (client: string, key: 'x' | 'y', value: number, start: number): ReadOrWrite => ({
  ...write(client, key, value, start),
  type: 'read',
})

/** Each history violates the model it is named after, while satisfying as many of the weaker models as possible. */
export const examples: Readonly<Record<ConsistencyModel, readonly ReadOrWrite[]>> = {
  linearizable: [write('Ana', 'x', 1, 2), read('Ben', 'x', 0, 10)],
  sequential: [write('Ana', 'x', 1, 2), read('Ana', 'x', 2, 12), write('Ben', 'x', 2, 4), read('Ben', 'x', 1, 14)],
  causal: [write('Ana', 'x', 1, 4), write('Ben', 'x', 2, 2), read('Ben', 'x', 1, 10), read('Ben', 'x', 2, 17)],
  readYourWrites: [write('Ana', 'x', 1, 4), read('Ana', 'x', 0, 12)],
  monotonicReads: [write('Ana', 'x', 1, 2), read('Ben', 'x', 1, 9), read('Ben', 'x', 0, 16)],
  monotonicWrites: [write('Ana', 'x', 1, 1), write('Ana', 'y', 1, 7), read('Ben', 'y', 1, 13), read('Ben', 'x', 0, 19)],
  writesFollowReads: [
    write('Ana', 'x', 1, 0),
    read('Ben', 'x', 1, 5),
    write('Ben', 'y', 1, 10),
    read('Cleo', 'y', 1, 15),
    read('Cleo', 'x', 0, 20),
  ],
}

/** Eventual consistency is a liveness property: no finite history breaks it, so it has neither a check nor an example. */
export type ComparedModel = ConsistencyModel | 'eventual'
export const comparedModels: readonly ComparedModel[] = [...consistencyModels, 'eventual']

export interface SeparatingHistory {
  readonly operations: readonly ReadOrWrite[]
  readonly allowing: ComparedModel
  readonly forbidding: ComparedModel
}

/**
 * The shortest history that exactly one of the two models allows, or null if they are the same model. Searching the
 * examples is enough: a test checks that no shorter history exists.
 */
export function smallestSeparatingHistory(one: ComparedModel, other: ComparedModel): SeparatingHistory | null {
  for (const operations of Object.values(examples).toSorted((a, b) => a.length - b.length)) {
    const allowed = new Set<ComparedModel>(allowedBy(operations)).add('eventual')
    if (allowed.has(one) === allowed.has(other)) continue
    const [allowing, forbidding] = allowed.has(one) ? [one, other] : [other, one]
    return { operations, allowing, forbidding }
  }
  return null
}
