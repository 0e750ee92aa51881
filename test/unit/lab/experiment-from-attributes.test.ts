// Attributes of <swarm-lab> yield an experiment, or an error that names the attribute.

import { describe, expect, test } from 'vitest'
import { worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { experimentFromAttributes, type LabAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { InvalidAttributeError } from '../../../src/lab/invalid-attribute-error.ts'
import ping from '../../../src/protocols/ping/lab.ts'

describe('attributes', () => {
  test("that are missing or empty fall back to the lab's defaults and opening scenario", () => {
    const expected = { lab: ping, seed: 1, scenario: 'closed-lid', faultSchedule: null, options: {} }
    expect(experimentFromAttributes(ping, {})).toEqual(expected)
    expect(experimentFromAttributes(ping, { scenario: '', seed: null, nodes: '', mutant: '', options: '' })).toEqual(
      expected,
    )
  })

  test('determine all parameters of the experiment', () => {
    const attributes: LabAttributes = {
      scenario: 'one-way',
      seed: '7',
      nodes: '5',
      mutant: 'neverSuspects',
      hasRandomFaults: true,
      options: '{"intervalMs":300}',
    }
    expect(experimentFromAttributes(ping, attributes)).toEqual({
      lab: ping,
      seed: 7,
      scenario: 'one-way',
      nodeCount: 5,
      mutant: 'neverSuspects',
      faultSchedule: worstFaultScheduleOf(ping),
      options: { intervalMs: 300 },
    })
  })

  test('a mutant selects its scenario, unless another is given', () => {
    const shows = { ...ping.mutants[0]!, scenario: 'slow-answers' }
    const lab = { ...ping, mutants: [shows] }
    expect(experimentFromAttributes(lab, { mutant: shows.name }).scenario).toBe('slow-answers')
    expect(experimentFromAttributes(lab, { mutant: shows.name, scenario: 'one-way' }).scenario).toBe('one-way')
  })

  test.each<[LabAttributes, string]>([
    [{ scenario: 'no-such' }, 'scenario: expected one of calm, closed-lid, one-way, slow-answers, got'],
    [{ mutant: '<img src=x>' }, 'mutant: expected one of'],
    [{ seed: '1.5' }, 'seed: expected a whole number'],
    [{ seed: '-1' }, 'seed: expected a whole number'],
    [{ seed: '99999999999999999999' }, 'seed: expected a whole number'],
    [{ nodes: '0' }, 'nodes: expected a whole number from 1 to 1000'],
    [{ nodes: '1e9' }, 'nodes: expected a whole number from 1 to 1000'],
    [{ options: '{' }, 'options: expected JSON'],
    [{ options: '[1]' }, 'options: expected a record'],
    [{ options: '{"intervalMs":"soon"}' }, 'options: intervalMs: expected 1 to 60000'],
    [{ options: '{"__proto__":1}' }, 'options.__proto__: expected one of intervalMs, timeoutMs'],
    [{ options: `{"x":"${'y'.repeat(10_000)}"}` }, 'options: expected at most'],
  ])('%o is rejected with the name of the attribute', (attributes, expectedError) => {
    expect(() => experimentFromAttributes(ping, attributes)).toThrow(InvalidAttributeError)
    expect(() => experimentFromAttributes(ping, attributes)).toThrow(expectedError)
  })
})
