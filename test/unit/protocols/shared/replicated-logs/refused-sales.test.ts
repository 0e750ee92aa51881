// Checks that a sale is reported as refused exactly when its seat was taken, and by whom, even across retries and
// snapshots.

import { expect, test } from 'vitest'
import {
  type KeyValueCommand,
  keyValue,
} from '../../../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import { valueAtRefusal } from '../../../../../src/protocols/shared/replicated-logs/refused-sales.ts'
import { buySeat } from '../../../../../src/protocols/shared/replicated-logs/theatre-seats.ts'

const giveBack: KeyValueCommand = { type: 'put', key: 'seat A', value: '' }
const [ana, ben, cleo] = [buySeat('A', 'Ana'), buySeat('A', 'Ben'), buySeat('B', 'Cleo')]

/** The same object twice is a retry. */
function refusals(all: readonly KeyValueCommand[], { snapshotIndex = 0, compactedIndex = 0 } = {}) {
  const machine = all
    .slice(0, snapshotIndex)
    .reduce((state, command) => keyValue.apply(state, command).state, keyValue.initialState)
  const commands = all
    .map((command, place) => ({ index: place + 1, id: `${all.indexOf(command)}`, command }))
    .slice(compactedIndex)
  const log = { snapshot: { index: snapshotIndex, machine }, commands }
  return commands.flatMap(({ index }) => {
    const buyer = valueAtRefusal(log, index)
    return buyer === null ? [] : `${index} ${buyer}`
  })
}

test.each([
  ['a second buyer is refused', [ana, cleo, ben], ['3 Ana']],
  ['a second sale to the same buyer is refused', [ana, { ...ana }], ['2 Ana']],
  ['a retry has the result of its original', [ana, ben, ana, giveBack, ben], ['2 Ana', '5 Ana']],
  ['a seat that was given back is sold again', [ana, giveBack, ben], []],
])('%s', (_, commands, refused) => expect(refusals(commands)).toEqual(refused))

test.each([
  [1, 1],
  [2, 0],
  [3, 0],
  [3, 1],
])('a snapshot up to %i changes nothing, with the log compacted up to %i', (snapshotIndex, compactedIndex) =>
  expect(refusals([ana, cleo, ben], { snapshotIndex, compactedIndex })).toEqual(['3 Ana']),
)
