// An application that runs the always-on peer as a voter for a counter. Its arguments are `peer LINK DIRECTORY STATE_ID`.

import { startPeer } from '../../../../src/server/peer/peer.ts'
import { joinReplicatedState } from '../../../../src/services/replicated-state/replicated-state.ts'

const [link, dataDirectory, id] = process.argv.slice(3) as [string, string, string]
const peer = await startPeer({ link, dataDirectory })
await joinReplicatedState(peer.room, id, {
  reducer: (count: number, step: number) => ({ state: count + step }),
})
console.log('joined')
