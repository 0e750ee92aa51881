// Adds up the standard JSON reports of Vitest and Playwright.

import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter'
import type { JsonTestResults } from 'vitest/node'
import { type Tier, tiersAfter } from './tiers.ts'

export interface Outcome {
  readonly name: string
  /** A flaky test failed, and then passed on its retry. */
  readonly status: 'passed' | 'flaky' | 'failed' | 'skipped'
  readonly detail?: string | undefined
  readonly trace?: string | undefined
}

interface FinishedStep {
  readonly name: string
  readonly tier: Tier
  /** The exit code, or null if the process was killed. */
  readonly status: number | null
  /** The path of the JSON report. A step without one, such as lint, counts as a single test. */
  readonly report: string | null
}

export function outcomesOfStep({ name, tier, status, report }: FinishedStep): Outcome[] {
  if (report === null) return [{ name, status: status === 0 ? 'passed' : 'failed' }]
  let tests: Outcome[]
  try {
    const json: JSONReport | JsonTestResults = JSON.parse(readFileSync(report, 'utf8'))
    tests = 'suites' in json ? json.suites.flatMap(fromPlaywright) : fromVitest(json, tier)
  } catch (error) {
    return [{ name, status: 'failed', detail: `The step left no readable report. ${error}` }]
  }
  const has = (wanted: Outcome['status']) => tests.some(test => test.status === wanted)
  if (has('failed') || (status === 0 && (has('passed') || has('flaky')))) return tests
  const detail = status === 0 ? 'No test ran.' : 'The step failed outside of any test. See its output above.'
  return [...tests, { name, status: 'failed', detail }]
}

/** Vitest reports tests that a tag filter excludes as skipped. They belong to a later tier, so we don't count them. */
function fromVitest({ testResults }: JsonTestResults, tier: Tier): Outcome[] {
  return testResults.flatMap(file => {
    const path = relative('.', file.name)
    const tests = file.assertionResults
      .filter(({ tags }) => !tiersAfter(tier).some(later => tags.includes(later)))
      .map<Outcome>(({ fullName, status, failureMessages }) => ({
        name: `${path}: ${fullName}`,
        status: status === 'passed' || status === 'skipped' ? status : 'failed',
        detail: failureMessages?.[0],
      }))
    const setupFailed = file.status === 'failed' && tests.every(({ status }) => status !== 'failed')
    return setupFailed ? [{ name: path, status: 'failed', detail: file.message }, ...tests] : tests
  })
}

function fromPlaywright({ specs, suites = [] }: JSONReportSuite): Outcome[] {
  const statuses = { expected: 'passed', skipped: 'skipped', unexpected: 'failed', flaky: 'flaky' } as const
  const outcomes = specs.flatMap(({ file, title, tests }) =>
    tests.map(({ status, results, annotations }) => ({
      name: `${file}: ${title}`,
      status: statuses[status],
      detail: results[0]?.error?.message ?? annotations[0]?.description,
      trace: results[0]?.attachments.find(({ name }) => name === 'trace')?.path,
    })),
  )
  return [...outcomes, ...suites.flatMap(fromPlaywright)]
}

/** Repeats the failed and flaky tests, which are hard to find in a long log, and ends with the line that CI reads. */
export function summarize(outcomes: readonly Outcome[]): string {
  const all = (wanted: Outcome['status']) => outcomes.filter(({ status }) => status === wanted)
  const [passed, flaky, failed, skipped] = [all('passed'), all('flaky'), all('failed'), all('skipped')]
  const entries = [...skipped, ...flaky, ...failed].map(({ status, name, detail = '', trace }) =>
    [`${status}: ${name}`, trace && `npx playwright show-trace ${relative('.', trace)}`, ...detail.split('\n')]
      .filter(Boolean)
      .slice(0, 12)
      .join('\n    ')
      .slice(0, 1500),
  )
  const total = `${passed.length + flaky.length} passed, ${failed.length} failed`
  return [...entries, skipped.length > 0 ? `${total}, ${skipped.length} skipped` : total].join('\n')
}
