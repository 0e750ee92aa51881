// Scales randomized and repetitive tests up for `npm run test:endurance`.

export const isEndurance = process.env.TABSWARM_ENDURANCE === '1'

/** The full count in an endurance run, and a quarter of it otherwise. */
export const repetitions = (all: number): number => (isEndurance ? all : Math.ceil(all / 4))

/** Between them, these labs use disks, jobs, calls, roles, churn, clocks and Byzantine nodes. */
const sampleLabs = ['byzantine-generals', 'crdt', 'kademlia', 'lease-lock', 'proof-of-work', 'raft']

/** Slow tests of the shared lab framework use a sample of the labs. An endurance run uses all of them. */
export const isInSample = (lab: string): boolean => isEndurance || sampleLabs.includes(lab)

/** The seeds 1 to `count`. Set `TABSWARM_SEEDS` to run a different number, and `TABSWARM_FIRST_SEED` to start elsewhere. */
export function historySeeds(count: number): readonly number[] {
  const { TABSWARM_SEEDS = count, TABSWARM_FIRST_SEED = 1 } = process.env
  return Array.from({ length: Number(TABSWARM_SEEDS) }, (_, index) => Number(TABSWARM_FIRST_SEED) + index)
}
