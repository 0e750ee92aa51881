// A child process that starts a relay for each set of limits that it receives, and replies with the port.

import type { RelayLimits } from '../../src/server/limits.ts'
import { startRelay } from '../../src/server/server.ts'

process.on('message', async (limits: Partial<RelayLimits>) => {
  const { port } = await startRelay({ port: 0, host: '127.0.0.1', limits })
  process.send!(port)
})
process.send!('ready')
