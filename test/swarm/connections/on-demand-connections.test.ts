// Places for the connections over which a member of a large room exchanges messages.

import { expect, it } from 'vitest'
import { peerId } from '../../../src/core/ids.ts'
import {
  OnDemandConnections,
  onDemandConnectionsMax,
  replaceableIdleMs,
} from '../../../src/swarm/connections/on-demand-connections.ts'

function fullOf(isLocallyInitiated: boolean): OnDemandConnections {
  const connections = new OnDemandConnections()
  for (let number = 0; number < onDemandConnectionsMax; number++)
    expect(connections.use(peerId(`peer${number}`), isLocallyInitiated, number)).toBe(true)
  return connections
}
const bob = peerId('bob')

it('peers that write all the time do not keep this one from writing to others', () => {
  const connections = fullOf(false)
  expect(connections.use(bob, false, 100)).toBe(false)
  expect(connections.use(bob, true, 100)).toBe(true)
  expect(connections.peers.length).toBe(onDemandConnectionsMax)
})

it('a connection in use stays, and the one that was idle for the longest time is replaced', () => {
  const connections = fullOf(true)
  expect(connections.use(bob, true, 100)).toBe(false)
  connections.use(peerId('peer0'), false, replaceableIdleMs)
  expect(connections.use(bob, true, replaceableIdleMs + 5)).toBe(true)
  expect(['peer0', 'peer1', 'peer2'].map(name => connections.has(peerId(name)))).toEqual([true, false, true])
})

it('a locally initiated connection stays one when messages arrive over it', () => {
  const connections = fullOf(true)
  connections.use(peerId('peer0'), false, 100)
  expect(connections.use(bob, true, 100)).toBe(false)
})
