// Checks that views show no code identifiers: every name that a lab sends, stores or offers needs a display name.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { isRecord } from '../../../src/engine/core/schema.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { type DisplayNames, displayNamesOf } from '../../../src/lab/display-names.ts'
import { LocalizedFormatter } from '../../../src/lab/localized-formatter.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { createTranslator, english, messageKey } from '../../../src/locales/translator.ts'
import { labFolders } from '../protocols/all-labs.ts'

/** The fields and types of records, at any depth. The keys of maps belong to the run. */
function* namesIn(value: unknown): Generator<string> {
  if (value instanceof Map || value instanceof Set || Array.isArray(value))
    for (const item of value.values()) yield* namesIn(item)
  else if (isRecord(value) && !(value instanceof Uint8Array))
    for (const [field, part] of Object.entries(value)) {
      yield field === 'type' && typeof part === 'string' ? part : field
      yield* namesIn(part)
    }
}

function* namesInEvent(event: TraceEvent): Generator<string> {
  if (event.type === 'invoked') yield event.operation.f
  if (event.type !== 'step') return
  for (const effect of event.effects) {
    if (effect.type === 'send') yield* namesIn(effect.message)
    if (effect.type === 'respond') yield* namesIn(effect.response)
    if (effect.type === 'refuse' || effect.type === 'abandon') yield `reason.${effect.reason}`
  }
}

/** Long enough for each kind of message. */
const durationMsMax = 1_500

function* namesInRuns(lab: Lab): Generator<string> {
  for (const { name: scenario, durationMs } of lab.scenarios) {
    const run = new SimulatedRun({ lab: { ...lab, properties: [] }, seed: 1, scenario })
    run.advanceTo(Math.min(durationMs, durationMsMax))
    const { history } = run
    for (const event of history.events) yield* namesInEvent(event)
    for (const peer of history.membersAt(history.length)) yield* namesIn(history.nodeAt(peer, history.length).node)
  }
}

test.each(labFolders)('$folder has a display name for everything that a view shows', ({ lab }) => {
  const formatter = new LocalizedFormatter(displayNamesOf(lab), english)
  const names = new Set(namesInRuns(lab))
  expect([...names].filter(name => !formatter.has(name))).toEqual([])
})

describe('a formatter', () => {
  const displayNames: DisplayNames = {
    vote: 'vote',
    isGranted: 'granted',
    role: 'role',
    'role.leader': 'leader',
  }
  const spanish = createTranslator('es', {
    vote: 'voto',
    granted: 'concedido',
    role: 'papel',
    leader: 'líder',
    [messageKey('yes', 'common')]: 'sí',
  })
  const [inEnglish, inSpanish] = [
    new LocalizedFormatter(displayNames, english),
    new LocalizedFormatter(displayNames, spanish),
  ]

  test('localizes names, numbers and choices', () => {
    const vote = { type: 'vote', isGranted: true, role: 'leader', term: 12_345.5 }
    expect(inEnglish.value(vote)).toBe('vote (granted: yes, role: leader, term: 12,345.5)')
    expect(inSpanish.value(vote)).toBe('voto (concedido: sí, papel: líder, term: 12.345,5)')
  })

  test('leaves the run’s own data untranslated', () => {
    const values = new Map([['vote', 'leader']])
    expect(inSpanish.value(values)).toBe('{vote: leader}')
    expect(inSpanish.value('<img src=x>')).toBe('“<img src=x>”')
  })

  test('does not use a phrase with a placeholder as a name', () =>
    expect(new LocalizedFormatter({ bike: 'bike {bike}' }, english).value({ bike: 1 })).toBe('(bike: 1)'))

  test('omits a field that is meaningless when zero', () => {
    const { value } = new LocalizedFormatter({ 'epoch.0': '' }, english)
    expect(value({ round: 0, epoch: 0 })).toBe('(round: 0)')
    expect(value({ round: 0, epoch: 1 })).toBe('(round: 0, epoch: 1)')
  })

  test('splits an identifier into words if it has no display name', () =>
    expect(inEnglish.name('lastLogIndex')).toBe('last log index'))
})
