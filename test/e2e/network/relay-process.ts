// Runs a relay and a STUN server in their own process, so that a test can put them in a network namespace.
// Usage: `relay-process.ts PAGES_FOLDER IDENTITY_FILE PORT`. The relay listens on the TCP port, and STUN on the UDP port.

import { startRelay } from '../../../src/server/server.ts'
import { startStunServer } from './stun-server.ts'

const [pagesFolder, identityFile, port] = process.argv.slice(2) as [string, string, string]
await startRelay({ port: Number(port), host: '0.0.0.0', pagesFolder, identityFile })
await startStunServer(Number(port))
console.log('listening')
