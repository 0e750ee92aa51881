// Decides which tests and labs each tier runs, and at what scale. See "Test tiers" in CONTRIBUTING.md.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Each tier includes the ones before it. */
export const tiers = ['quick', 'ci', 'full'] as const
export type Tier = (typeof tiers)[number]

/** Undefined when Vitest or Playwright is run directly. Nothing is filtered then, and nothing is scaled up. */
export const currentTier = tiers.find(tier => tier === process.env.TABSWARM_TIER)

/** A test that is tagged with one of these does not run in the tier. */
export const tiersAfter = (tier: Tier = 'full'): readonly string[] => tiers.slice(tiers.indexOf(tier) + 1)

/** Lists the files whose `@module-tag` names a later tier. Importing them only to skip their tests would take minutes. */
export function filesOutsideTier(tier: Tier | undefined, root = join(import.meta.dirname, '../..')): string[] {
  const tagOf = (path: string) => /^\/\/ @module-tag (\w+)$/m.exec(readFileSync(join(root, path), 'utf8'))?.[1] ?? ''
  return readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .map(path => `test/${path.replaceAll('\\', '/')}`)
    .filter(path => /\.(check|spec|test)\.ts$/.test(path) && tiersAfter(tier).includes(tagOf(path)))
}

/** Between them, the CI labs use disks, jobs, calls, roles, churn, clocks and Byzantine nodes. */
const sampleLabs: Partial<Record<Tier, readonly string[]>> = {
  quick: ['byzantine-generals', 'raft'],
  ci: ['byzantine-generals', 'crdt', 'kademlia', 'lease-lock', 'proof-of-work', 'raft'],
}

/** Whether a sweep over the labs includes this one. */
export const isInSample = (lab: string): boolean => sampleLabs[currentTier ?? 'full']?.includes(lab) ?? true

/** Playwright details for one of several variations of a test. Those outside the sample run only in the full tier. */
export const fullUnless = (isSampled: boolean) => ({ tag: isSampled ? [] : ['@full'] })

/** Whether randomized and repetitive tests run at full scale. */
export const isEndurance = currentTier === 'full'

/** The whole count in the full tier, and a quarter of it otherwise. */
export const repetitions = (all: number): number => (isEndurance ? all : Math.ceil(all / 4))

/** The seeds 1 to `count`. Set `TABSWARM_SEEDS` to run a different number, and `TABSWARM_FIRST_SEED` to start elsewhere. */
export function historySeeds(count: number): readonly number[] {
  const { TABSWARM_SEEDS = count, TABSWARM_FIRST_SEED = 1 } = process.env
  return Array.from({ length: Number(TABSWARM_SEEDS) }, (_, index) => Number(TABSWARM_FIRST_SEED) + index)
}
