// Runs the other libraries' signaling servers on the given address inside a network namespace, and prints their URLs.

import { startSignalingServers } from '../signaling-servers.ts'

const { servers } = await startSignalingServers(process.argv[2])
console.log(JSON.stringify(servers))
