// Prints the messages and bytes of each service and activity. `npm run bench -- scaling 14 30 --only DHT` is a shorter run.

import { spawnSync } from 'node:child_process'
import { parseArgs } from 'node:util'

/** The virtual clock needs Vitest, and the test checks the bounds. */
export async function scalingBench(args: string[]): Promise<boolean> {
  const options = { only: { type: 'string', default: '.' } } as const
  const { positionals, values } = parseArgs({ args, options, allowPositionals: true })
  const env = { ...process.env, TABSWARM_ROOM_SIZES: positionals.join() || '12,14,30,100' }
  const vitest = ['vitest', 'run', '--project=node-network', 'services/scaling', '-t', values.only]
  return spawnSync('npx', vitest, { stdio: 'inherit', env }).status === 0
}
