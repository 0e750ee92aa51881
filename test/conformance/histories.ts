// The linearizability checker against histories with known verdicts: etcd, key-value stores, and the tests of Knossos.

import { linearizable } from '../../src/engine/checkers/consistency/linearizable.ts'
import { models } from '../../src/engine/checkers/models/models.ts'
import { verdictOf } from '../../src/engine/checkers/time-slicing.ts'
import type { OperationHistory } from '../../src/engine/trace/operation-history/history.ts'
import { parseHistory } from '../../src/engine/trace/operation-history/serialization.ts'
import { trackFields } from './field-coverage.ts'
import { boolean, objectOf, parseJson, text } from './format.ts'
import { type CaseResult, compare, defineTopic, notCovered } from './topic.ts'

interface HistoryCase {
  readonly name: string
  readonly history: OperationHistory
  readonly isLinearizable: boolean
}

const checkHistories = (cases: readonly HistoryCase[]): CaseResult[] =>
  cases.map(({ name, history, isLinearizable }) => {
    const model = models.get(history.model!)
    if (model === undefined) return notCovered(`${name}: the model ${history.model}`)
    return compare(name, isLinearizable ? 'holds' : 'violated', () => verdictOf(linearizable(history, model)).type)
  })

const header = objectOf({ model: text, linearizable: boolean })

/** `parseHistory` works on text, so the fields that it reads have to be marked here. */
const parsedHeaderFields = ['history', 'model', 'initial']
const parsedEventFields = ['process', 'type', 'f', 'key', 'value', 'result']

/** A file is one case. */
export const histories = defineTopic<HistoryCase>({
  files: /^histories\/.*\.jsonl$/,
  parse(contents) {
    const source = contents.toString()
    const [first = '', ...events] = source.split('\n').filter(line => line.trim() !== '')
    const isLinearizable = parseJson(first, (value, path) => {
      const { linearizable } = header(value, path)
      parsedHeaderFields.forEach(trackFields(value as object, path))
      return linearizable
    })
    const history = parseHistory(source)
    for (const event of events) parsedEventFields.forEach(trackFields(JSON.parse(event), 'events.*'))
    return [{ name: `linearizable: ${isLinearizable}`, history, isLinearizable }]
  },
  check: checkHistories,
})
