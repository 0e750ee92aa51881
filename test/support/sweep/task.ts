// One task of a sweep, which a worker process performs alone, and its result.

import { type Lab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'
import { findKillingSeed } from '../../unit/protocols/mutant-seed-search.ts'
import { runAndCollectFailures } from '../../unit/protocols/run-many-seeds.ts'
import { findCheckerDisagreements } from './differential-checking.ts'
import { shippedLabs } from './shipped-labs.ts'

export type SweepTask =
  | { readonly type: 'random-faults'; readonly lab: string; readonly from: number; readonly to: number }
  | { readonly type: 'hunt'; readonly lab: string; readonly mutant: string }
  | { readonly type: 'histories'; readonly from: number; readonly to: number }

export type SweepTaskResult =
  | { readonly type: 'random-faults'; readonly failures: readonly string[] }
  | { readonly type: 'hunt'; readonly mutant: string; readonly seed: number | null }
  | { readonly type: 'histories'; readonly failures: readonly string[] }

export async function loadLab(name: string): Promise<Lab> {
  return shippedLabs[name] ?? (await import(`../../../src/protocols/${name}/lab.ts`)).default
}

export async function runSweepTask(task: SweepTask): Promise<SweepTaskResult> {
  if (task.type === 'histories') return { type: 'histories', failures: findCheckerDisagreements(task.from, task.to) }
  const lab = await loadLab(task.lab)
  if (task.type === 'hunt') return { type: 'hunt', mutant: task.mutant, seed: findKillingSeed(lab, task.mutant) }
  const faultSchedule = worstFaultScheduleOf(lab)
  const failures: string[] = []
  for (let seed = task.from; seed <= task.to; seed++) {
    runAndCollectFailures(withFaultSchedule(lab, faultSchedule, seed), failures)
  }
  return { type: 'random-faults', failures }
}
