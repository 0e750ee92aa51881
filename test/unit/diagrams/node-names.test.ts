// Views in a class replace node IDs with the students' names.

import { expect, it } from 'vitest'
import {
  abbreviateName,
  clientNameOf,
  withNamedTexts,
  withNames,
  withShortName,
} from '../../../src/diagrams/model/node-names.ts'

const names = new Map(Object.entries({ n1: 'Alexandra', n2: 'Ben (n2)', n3: '$& *', n4: 'n4 (bot)' }))

it('replaces whole IDs and client names, only once', () => {
  const named = withNames(`n1, n12 and n2 pay ${clientNameOf('n3')} via n4 in turn1`, names)
  expect(named).toBe('Alexandra, n12 and Ben (n2) pay $& * via n4 (bot) in turn1')
  expect(withNames(named, names)).toBe(named)
})

it('shortens a name for a node’s symbol, and leaves other labels alone', () => {
  expect(['n1', '@n2', 'n5', 'origin'].map(label => withShortName(label, names))).toEqual([
    'Ale',
    'Ben',
    'n5',
    'origin',
  ])
})

it('names the text of a diagram, and keeps the IDs that its messages refer to', () => {
  const diagramWith = (name: string) => ({
    type: 'cells',
    rows: [{ header: { id: 'n1', caption: `voted for ${name}` }, cells: [name, { text: name }] }],
    messages: [{ from: 'n1', to: 'n2', text: name }],
  })
  expect(withNamedTexts(diagramWith('n1'), names)).toEqual(diagramWith('Alexandra'))
})

it('never abbreviates a name to a part of its number', () => {
  expect([6, 5, 3].map(lengthMax => abbreviateName('Lynx42', lengthMax))).toEqual(['Lynx42', 'Lynx', 'Lyn'])
})
