// A key moment's diagram must match its caption. These regression tests cover moments where they once differed.

import { expect, test } from 'vitest'
import type { ColumnPart, NetworkPart } from '../../../../../src/diagrams/model/parts.ts'
import { labFolders, withoutRules } from '../../../protocols/all-labs.ts'
import { drawKeyMoment } from './draw-session.ts'

function partsAt(name: string, scenario: string, moment: string): ColumnPart['parts'] {
  const { lab } = labFolders.find(({ lab }) => lab.name === name)!
  return (drawKeyMoment(withoutRules(lab), scenario, moment, 1).diagram as ColumnPart).parts
}

test.each([
  ['saga', 'agent-crashes', 'no-car-left', ['n3 n1 OK', 'n4 n1 FAILED']],
  ['two-phase-commit', 'car-taken', 'car-is-taken', ['n2 n1 YES', 'n3 n1 YES', 'n4 n1 NO']],
  ['two-phase-commit', 'agent-crashes', 'agent-is-back', ['n1 n2 COMMIT', 'n1 n3 COMMIT', 'n1 n4 COMMIT']],
  ['concurrent-updates', 'version-number', 'second-refused', ['n1 n2 OK', 'n1 n3 rejected']],
  ['cap', 'rather-no-answer', 'cut-in-two', ['n3 n4 RESERVE', 'n3 n5 RESERVE']],
])('%s, %s: draws the captioned messages at %s', (lab, scenario, moment, expected) => {
  const { messages = [] } = partsAt(lab, scenario, moment)[0] as NetworkPart
  expect(messages.map(({ from, to, text }) => `${from} ${to} ${text}`).sort()).toEqual(expected)
})
