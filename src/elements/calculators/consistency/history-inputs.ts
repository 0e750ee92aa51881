// Reads and writes a history as text, such as `Ana write x=1 2-6; Ben read x=0 10-14`.

import { enumOf } from '../../../engine/core/schema.ts'
import { msg, type Text } from '../../../engine/core/text.ts'
import { formatSetting, parseValue, SettingError } from '../../../services/activities/definition.ts'
import type { Input } from '../inputs.ts'
import { type ComparedModel, comparedModels, examples, type ReadOrWrite } from './consistency-models.ts'
import { clients, type TimedOperation, timeMax } from './timed-operation.ts'
import { transactionExamples } from './transaction-examples.ts'
import type { Transaction } from './transaction-order.ts'

/** The checkers take exponential time, and run on every change. */
const operationsMax = 8
const shownLengthMax = 40

interface Operation extends TimedOperation {
  readonly type: 'read' | 'write'
  readonly values: Readonly<Record<string, number>>
}

function demand(condition: boolean, problem: Text): asserts condition {
  if (!condition) throw new SettingError(problem)
}

function parseOperation(name: string, text: string): Operation {
  const [, client = '', type, values = '', from, to] =
    /^(\w+) (read|write) ([xy]=\d(?: [xy]=\d)?) (\d+)-(\d+)$/.exec(text) ?? []
  const start = Number(from)
  const end = Number(to)
  demand(
    (type === 'read' || type === 'write') && clients.some(one => one === client) && start < end && end <= timeMax,
    msg(
      '“{name}” cannot contain “{text}”. Write each operation like “{example}”. The clients are {clients}, the registers are x and y, and time runs from 0 to {timeMax}.',
      { name, text: text.slice(0, shownLengthMax), example: 'Ana write x=1 2-6', clients: clients.join(', '), timeMax },
    ),
  )
  const entries = values.split(' ').map(value => [value[0], Number(value[2])])
  return { client, type, values: Object.fromEntries(entries), start, end }
}

function parseHistory(name: string, text: string): readonly Operation[] {
  const parts = text.split(';').map(part => part.trim().replace(/\s+/g, ' '))
  const operations = parts.filter(Boolean).map(part => parseOperation(name, part))
  demand(
    operations.length > 0 && operations.length <= operationsMax,
    msg('“{name}” must have 1 to {max} operations, separated by semicolons.', { name, max: operationsMax }),
  )
  const overlap = (one: Operation, other: Operation) =>
    one !== other && one.client === other.client && one.start <= other.end && other.start <= one.end
  demand(
    !operations.some(one => operations.some(other => overlap(one, other))),
    msg('In “{name}”, each of a client’s operations must end before its next one starts.', { name }),
  )
  // The checkers tell from a value which write a read has seen.
  const valuesOf = (type: Operation['type']) =>
    operations.filter(one => one.type === type).flatMap(({ values }) => assignmentsOf(values))
  const held = ['x=0', 'y=0', ...valuesOf('write')]
  demand(
    new Set(held).size === held.length && valuesOf('read').every(value => held.includes(value)),
    msg('In “{name}”, each write must store a new value, and each read must return 0 or a written value.', { name }),
  )
  return operations
}

const assignmentsOf = (values: Operation['values']): string[] =>
  Object.entries(values).map(([key, value]) => `${key}=${value}`)

const formatHistory = (operations: readonly Operation[]): string =>
  operations
    .map(
      ({ client, type, values, start, end }) => `${client} ${type} ${assignmentsOf(values).join(' ')} ${start}-${end}`,
    )
    .join('; ')

export const registerHistoryInput: Input<readonly ReadOrWrite[]> = {
  default: examples.linearizable,
  parse: (name, text) =>
    parseHistory(name, text).map(({ values: { x, y }, ...operation }) => {
      if (x !== undefined && y === undefined) return { ...operation, key: 'x', value: x }
      if (y !== undefined && x === undefined) return { ...operation, key: 'y', value: y }
      throw new SettingError(msg('In “{name}”, each operation must use only one register.', { name }))
    }),
  format: operations => formatHistory(operations.map(one => ({ ...one, values: { [one.key]: one.value } }))),
}

export const transactionHistoryInput: Input<readonly Transaction[]> = {
  default: transactionExamples.linearizable,
  parse(name, text) {
    const operations = parseHistory(name, text)
    demand(
      new Set(operations.map(({ client }) => client)).size === operations.length &&
        operations.every(({ values }) => Object.values(values).every(value => value <= 1)),
      msg('In “{name}”, a client can have only one transaction, and every value must be 0 or 1.', { name }),
    )
    return operations
  },
  format: formatHistory,
}

export const comparedModelsInput: Input<readonly ComparedModel[]> = {
  default: ['sequential', 'causal'],
  parse(name, text) {
    const models = text.split(',').map(model => parseValue(name, enumOf(...comparedModels), model.trim()))
    demand(models.length === 2, msg('“{name}” must name two models, separated by a comma.', { name }))
    return models
  },
  format: formatSetting,
}
