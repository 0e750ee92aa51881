// The last line of a test run must never hide a failure.

import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../unit/cli/run-command.ts'
import { outcomesOfStep, summarize } from './summary.ts'
import type { Tier } from './tiers.ts'

const files = temporaryFolder()

function lastLine(status: number | null, content: object | string, tier: Tier = 'ci') {
  const report = files.path('report.json')
  writeFileSync(report, typeof content === 'string' ? content : JSON.stringify(content))
  return summarize(outcomesOfStep({ name: 'unit', tier, status, report }))
    .split('\n')
    .at(-1)
}

const result = (status: string, ...tags: string[]) => ({ fullName: 'a test', status, tags })
const file = (status: string, ...assertionResults: object[]) => ({ name: 'a.test.ts', status, assertionResults })
const passing = { testResults: [file('passed', result('passed'))] }

test('counts failed tests and files that do not load once each', () => {
  const testResults = [file('failed', result('passed'), result('failed'), result('skipped')), file('failed')]
  expect(lastLine(1, { testResults })).toBe('1 passed, 2 failed, 1 skipped')
})

test('counts Playwright tests in nested suites', () => {
  const spec = (status: string) => ({ tests: [{ status, results: [], annotations: [] }] })
  const suites = [{ specs: [spec('expected')], suites: [{ specs: ['unexpected', 'skipped'].map(spec) }] }]
  expect(lastLine(1, { suites })).toBe('1 passed, 1 failed, 1 skipped')
})

test('lists a flaky test with the error and trace of its failed attempt', () => {
  const results = [{ error: { message: 'Timed out' }, attachments: [{ name: 'trace', path: 'trace.zip' }] }, {}]
  const specs = [{ file: 'a.spec.ts', title: 'joins', tests: [{ status: 'flaky', results }] }]
  const report = files.write('flaky.json', JSON.stringify({ suites: [{ specs }] }))
  expect(summarize(outcomesOfStep({ name: 'e2e', tier: 'ci', status: 0, report }))).toBe(
    'flaky: a.spec.ts: joins\n    npx playwright show-trace trace.zip\n    Timed out\n1 passed, 0 failed',
  )
})

test('counts a step as failed if it crashes, is killed, truncates its report or runs nothing', () => {
  expect(lastLine(0, passing)).toBe('1 passed, 0 failed')
  expect(lastLine(1, passing)).toBe('1 passed, 1 failed')
  expect(lastLine(null, passing)).toBe('1 passed, 1 failed')
  expect(lastLine(0, '{"testRes')).toBe('0 passed, 1 failed')
  expect(lastLine(0, { testResults: [] })).toBe('0 passed, 1 failed')
})

test('counts a check by its exit code', () => {
  const outcomes = [0, 2].flatMap(status => outcomesOfStep({ name: 'lint', tier: 'ci', status, report: null }))
  expect(summarize(outcomes)).toBe('failed: lint\n1 passed, 1 failed')
})

test('does not count the tests of another tier as skipped', () => {
  const report = (fast: string, slow: string) => ({
    testResults: [file('passed', result(fast), result(slow, 'ci'))],
  })
  expect(lastLine(0, report('passed', 'skipped'), 'quick')).toBe('1 passed, 0 failed')
  expect(lastLine(0, report('passed', 'skipped'), 'ci')).toBe('1 passed, 0 failed, 1 skipped')
})
