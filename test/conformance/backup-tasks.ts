// Compares the time that backup tasks save with the sort benchmark in the MapReduce paper. The paper does not say how
// slow its stragglers were, so its figures are lower bounds for the lab, whose straggler is ten times slower than the
// other workers.

import { emitted } from '../../src/engine/checkers/properties/completed-step.ts'
import type { TraceEvent } from '../../src/engine/trace/event.ts'
import { findByName } from '../../src/lab/define-lab.ts'
import { runExperiment } from '../../src/lab/experiment.ts'
import mapReduce from '../../src/protocols/map-reduce/lab.ts'
import type { MapReduce } from '../../src/protocols/map-reduce/protocol.ts'
import { number, objectOf, parseJson } from './format.ts'
import { type CaseResult, defineTopic } from './topic.ts'

const file = objectOf({ 'sort, seconds': objectOf({ 'with backup tasks': number, without: number }) })

/** From then on, the sort without backup tasks only waited for its stragglers (§5.4). */
const onlyStragglersSeconds = 960

export const backupTasks = defineTopic({
  files: /^batch\/map-reduce\.json$/,
  parse: contents => [parseJson(contents.toString(), file)['sort, seconds']],
  check: cases =>
    cases.flatMap(({ 'with backup tasks': withBackups, without }) => {
      const [fast, slow] = [countText(true), countText(false)]
      return [
        compareAtLeast('slowdown without backup tasks', without / withBackups, slow.durationMs / fast.durationMs),
        compareAtLeast(
          'share of the delay that is spent waiting for stragglers',
          (without - onlyStragglersSeconds) / (without - withBackups),
          slow.lastLineMs / (slow.durationMs - fast.durationMs),
        ),
      ]
    }),
})

const compareAtLeast = (name: string, expected: number, actual: number): CaseResult =>
  actual >= expected
    ? { type: 'right', name }
    : { type: 'wrong', name, difference: `expected at least ${expected.toPrecision(3)}, got ${actual.toPrecision(3)}` }

/** The first scenario without its crash. `lastLineMs`: how long all waited for the last line alone. */
function countText(hasBackupTasks: boolean): { readonly durationMs: number; readonly lastLineMs: number } {
  const scenario = findByName(mapReduce.scenarios, 'scenario', 'woodchuck')
  const script = scenario.script!.filter(line => 'request' in line)
  const countedMs: number[] = []
  let answeredMs = Number.NaN
  runExperiment({
    lab: { ...mapReduce, scenarios: [{ ...scenario, script }] },
    seed: 1,
    scenario: scenario.name,
    options: { hasBackupTasks },
    durationMs: 30_000,
    onTraceEvent(event: TraceEvent<MapReduce>) {
      if (event.type !== 'step') return
      if (emitted(event.effects, 'counted').length > 0) countedMs.push(event.atMs)
      if (event.effects.some(({ type }) => type === 'respond')) answeredMs = event.atMs
    },
  })
  return { durationMs: answeredMs - script[0]!.atMs, lastLineMs: countedMs.at(-1)! - countedMs.at(-2)! }
}
