// `run.ts TIER [STEP...] [--shard=N/COUNT]`: runs every step, even after a failure, and ends with one `N passed, N failed` line.

import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { findOrInstallChromium } from './install-chromium.ts'
import { firefox, installTestTools } from './install-test-tools.ts'
import { type Step, selectSteps } from './steps.ts'
import { type Outcome, outcomesOfStep, summarize } from './summary.ts'
import { tiers, tiersAfter } from './tiers.ts'

const { values, positionals } = parseArgs({ options: { shard: { type: 'string' } }, allowPositionals: true })
const tier = tiers.find(name => name === positionals[0])
if (tier === undefined) throw new Error(`Expected one of the tiers ${tiers.join(', ')}.`)
const steps = selectSteps(tier, positionals.slice(1), values.shard)

const folder = `test-results/${tier}`
rmSync(`${folder}/pages`, { recursive: true, force: true })
mkdirSync(folder, { recursive: true })

const stepLimitMs = (tier === 'full' ? 180 : 60) * 60_000
/** Playwright stops itself and writes its report. Killing its shell would leave it running during the next steps. */
const playwrightLimitMs = stepLimitMs - 60_000

function commandOf({ name, runner, args }: Step, report: string): string {
  if (runner === 'npm') return `npm run ${args}`
  if (runner === 'playwright')
    return `playwright test --forbid-only --global-timeout=${playwrightLimitMs} --reporter=list,json --output=${folder}/${name} ${args}`
  const filters = tiersAfter(tier).map(tag => `--tags-filter="not ${tag}"`)
  return `vitest run --allowOnly=false --reporter=default --reporter=json --outputFile=${report} ${filters.join(' ')} ${args}`
}

try {
  findOrInstallChromium()
} catch (error) {
  console.error(error) // The steps that need a browser will fail, but the others can still run.
}

const stepsWithTools = { quick: [], ci: ['e2e'], full: ['unit', 'e2e', 'exclusive'] }[tier] as readonly string[]
if (steps.some(({ name }) => stepsWithTools.includes(name))) {
  const missing = tier === 'full' ? installTestTools() : installTestTools(undefined, [firefox])
  if (missing.length > 0) console.log(`Some tests may be skipped. To run them: apt-get install ${missing.join(' ')}`)
}

const outcomes: Outcome[] = []
const durations: string[] = []
for (const step of steps) {
  const { name, runner } = step
  console.log(`\n=== ${name}`)
  const startMs = Date.now()
  const report = `${folder}/${name}.json`
  rmSync(report, { force: true })
  const { status } = spawnSync(commandOf(step, report), {
    shell: true,
    stdio: 'inherit',
    timeout: stepLimitMs,
    env: {
      ...process.env,
      // Every process spends 0.1 s reading extra certificates, which only the steps that install packages need.
      ...(!['bench-types', 'package'].includes(name) && { NODE_EXTRA_CA_CERTS: '' }),
      TABSWARM_TIER: tier,
      TABSWARM_TEST_PAGES: `${folder}/pages`,
      PLAYWRIGHT_JSON_OUTPUT_FILE: report,
    },
  })
  outcomes.push(...outcomesOfStep({ name, tier, status, report: runner === 'npm' ? null : report }))
  durations.push(`${name} ${Math.round((Date.now() - startMs) / 1000)} s`)
}

console.log(`\n=== ${durations.join(', ')}\n${summarize(outcomes)}`)
process.exitCode = outcomes.some(({ status }) => status === 'failed') ? 1 : 0
