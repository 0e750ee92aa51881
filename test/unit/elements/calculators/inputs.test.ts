// A calculator's inputs survive the trip through attributes, and invalid ones say what is allowed.

import { expect, test } from 'vitest'
import { machinesInput } from '../../../../src/elements/calculators/availability/machines-input.ts'
import { allowedBy, examples } from '../../../../src/elements/calculators/consistency/consistency-models.ts'
import {
  comparedModelsInput,
  registerHistoryInput,
  transactionHistoryInput,
} from '../../../../src/elements/calculators/consistency/history-inputs.ts'
import { transactionExamples } from '../../../../src/elements/calculators/consistency/transaction-examples.ts'
import { attributesOfInputs, numberInput, readInputs } from '../../../../src/elements/calculators/inputs.ts'
import { paymentsInput } from '../../../../src/elements/calculators/mining/payments-input.ts'
import { english } from '../../../../src/locales/translator.ts'

const inputs = {
  share: numberInput(0, 60, 30),
  database: machinesInput({ needed: 2, count: 3 }),
  payments: paymentsInput,
  history: registerHistoryInput,
  transactions: transactionHistoryInput,
  compare: comparedModelsInput,
}
const read = (attributes: Record<string, unknown>) => readInputs(inputs, name => attributes[name])

test('only the inputs that differ from their defaults become attributes', () => {
  const changed = {
    share: '0',
    database: '3 of 7',
    payments: '["a; \\"b\\"",""]',
    history: 'Ana write y=2 0-4; Cleo read y=2 20-24',
    compare: 'linearizable, eventual',
  }
  const { values, problems } = read(changed)
  expect(problems).toEqual([])
  expect(attributesOfInputs(inputs, values)).toEqual(changed)
  expect(attributesOfInputs(inputs, read({ share: 30 }).values)).toEqual({})
})

test('every example history can be written as an attribute', () => {
  for (const history of Object.values(examples))
    expect(read({ history: registerHistoryInput.format(history) }).values.history).toEqual(history)
  for (const history of Object.values(transactionExamples))
    expect(read({ transactions: transactionHistoryInput.format(history) }).values.transactions).toEqual(history)
})

test('the longest history is checked', () => {
  const history = `Ana write x=1 0-7; Ana write y=1 8-15; Ana read x=2 16-24; Ben write x=2 0-7; Ben read y=0 8-15;
    Ben read x=1 16-24; Cleo read x=0 0-11; Cleo read y=1 12-24`
  const { values, problems } = read({ history })
  expect(problems).toEqual([])
  expect([...allowedBy(values.history)]).not.toContain('linearizable')
  expect(english(read({ history: `${history}; Cleo read x=0 1-2` }).problems[0]!)).toContain('1 to 8 operations')
})

test.each([
  ['share', '61', 'whole number from 0 to 60'],
  ['share', 'half', 'whole number from 0 to 60'],
  ['database', '4 of 3', 'such as “2 of 3”'],
  ['database', '1 of 8', 'at most 7'],
  ['payments', '["one"]', 'JSON array of 2 to 6 strings'],
  ['payments', 'Ana pays Ben', 'JSON array of 2 to 6 strings'],
  ['history', 'Dan read x=0 1-2', 'cannot contain “Dan read x=0 1-2”'],
  ['history', 'Ana read x=0 20-25', 'time runs from 0 to 24'],
  ['history', 'Ana read x=0 1-5; Ana read y=0 5-9', 'must end before'],
  ['history', 'Ana read x=1 1-5', 'return 0 or a written value'],
  ['history', 'Ana write x=1 1-5; Ben write x=1 1-5', 'store a new value'],
  ['history', 'Ana write x=1 y=1 1-5', 'only one register'],
  ['transactions', 'Ana write x=2 1-5', 'must be 0 or 1'],
  ['compare', 'causal', 'two models'],
  ['compare', 'causal, strong', 'one of these: linearizable'],
] as const)('%s="%s" is reported, and has its default', (name, text, message) => {
  const { values, problems } = read({ [name]: text })
  expect(problems.map(problem => english(problem))).toEqual([expect.stringContaining(message)])
  expect(values[name]).toEqual(inputs[name].default)
})
