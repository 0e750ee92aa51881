// The comparison with which a scenario opens, unless the page or the reader has chosen another one.

import type { LabSession } from '../../../lab/interactive/session.ts'

export interface ComparingHost {
  beside: string | null
  readonly compact: boolean
  readonly isFollowing: boolean
  readonly session: LabSession | null
}

export function followDefaultComparison(host: ComparingHost & EventTarget): void {
  let previous: string | null = null
  const follow = () => {
    if (host.isFollowing) return // the lecturer chooses
    const next = host.compact || host.session === null ? null : defaultComparisonOf(host.session)
    if (host.beside === previous) host.beside = next
    previous = next
  }
  follow()
  host.addEventListener('swarm-run', follow)
}

/** None with a mutant or other options: the other run would get them too, and might no longer differ. */
function defaultComparisonOf({ lab, run }: LabSession): string | null {
  const { scenario, mutant, options } = run.header
  if (run.backend !== 'simulated' || mutant !== null || Object.keys(options).length > 0) return null
  return lab.scenarios.find(({ name }) => name === scenario)?.beside ?? null
}
