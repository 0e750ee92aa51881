// The steps of the test tiers, and how they are divided among shards.

import { type Tier, tiersAfter } from './tiers.ts'

export interface Step {
  readonly name: string
  /** The first tier that runs the step. */
  readonly tier: Tier
  readonly runner: 'npm' | 'vitest' | 'playwright'
  readonly args: string
  /** Every shard runs a part of a large step. Any other step runs whole, in one shard. */
  readonly isLarge?: true
}

const steps: readonly Step[] = [
  { name: 'lint', tier: 'quick', runner: 'npm', args: 'check' },
  { name: 'types', tier: 'quick', runner: 'npm', args: 'types' },
  { name: 'locales', tier: 'ci', runner: 'npm', args: 'locales -- --check' },
  { name: 'bench-types', tier: 'ci', runner: 'npm', args: 'types:bench' },
  { name: 'unit', tier: 'quick', runner: 'vitest', args: '--project=node --project=node-network', isLarge: true },
  { name: 'journeys', tier: 'quick', runner: 'playwright', args: '--project=journeys' },
  { name: 'security', tier: 'ci', runner: 'vitest', args: '--project=security' },
  { name: 'chromium', tier: 'ci', runner: 'vitest', args: '--project=chromium' },
  { name: 'e2e', tier: 'ci', runner: 'playwright', args: '--project=network --project=pages', isLarge: true },
  { name: 'exclusive', tier: 'ci', runner: 'playwright', args: '--project=exclusive' },
  { name: 'package', tier: 'ci', runner: 'vitest', args: '--project=package' },
]

/** Selects the named steps, or all of the tier's steps if there are no names. A shard looks like `2/8`. */
export function selectSteps(tier: Tier, names: readonly string[], shard = '1/1'): Step[] {
  const available = steps.filter(step => !tiersAfter(tier).includes(step.tier))
  const known = available.map(({ name }) => name)
  if (names.some(name => !known.includes(name)))
    throw new Error(`The steps are ${known.join(', ')}. To run one file, use \`npx vitest run FILE\`.`)
  const [, index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? []
  if (index < 1 || index > count) throw new Error(`Expected a shard such as 2/8, got "${shard}".`)
  return available
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .filter(({ isLarge }, position) => isLarge || position % count === index - 1)
    .map(step => (step.isLarge && count > 1 ? { ...step, args: `${step.args} --shard=${shard}` } : step))
}
