// Goal: no client of a relay can keep others from meeting there. Method: a relay in a process of its own, and clients of two
// networks.

import { once } from 'node:events'
import { get } from 'node:http'
import { afterEach, describe, expect, it } from 'vitest'
import type { WebSocket } from 'ws'
import { eventually } from '../unit/network/eventually.ts'
import {
  joinAsRealPeer,
  openSocket,
  securityTestNetwork,
  startRelayInAnotherProcess,
  useRelayProcess,
} from './real-network.ts'

useRelayProcess()

const sockets: WebSocket[] = []
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.terminate()
})

function connect(relay: string, address: string): Promise<boolean> {
  const socket = openSocket(relay, address)
  sockets.push(socket)
  return Promise.race([once(socket, 'open').then(() => true), once(socket, 'error').then(() => false)]).catch(
    () => false,
  )
}

describe('others still meet at the relay while strangers', () => {
  it('open connections from one network as fast as they can', async () => {
    const relay = await startRelayInAnotherProcess({ connectionsPerSecondMax: 1, connectionBurstMax: 10 })
    const attempts = await Promise.all(Array.from({ length: 40 }, () => connect(relay, securityTestNetwork)))
    expect(attempts).toContain(false)
    expect(await connect(relay, '192.0.2.2')).toBe(true)
  })

  it('reset their connections before their addresses are read', async () => {
    const relay = await startRelayInAnotherProcess()
    expect(await connect(relay, 'unknown')).toBe(false)
    expect(await connect(relay, '192.0.2.2')).toBe(true)
  })

  it('keep all its connections and rooms from two networks', async () => {
    const relay = await startRelayInAnotherProcess({ connectionsMax: 8, roomsMax: 4 })
    for (const address of [securityTestNetwork, '203.0.113.1'])
      for (let number = 0; number < 4; number++)
        await joinAsRealPeer({ relay, room: `${address} ${number >> 1}`, address })
    const room = crypto.randomUUID()
    const ann = await joinAsRealPeer({ relay, room })
    const bob = await joinAsRealPeer({ relay, room, address: '192.0.2.2' })
    await eventually(() => [ann.peers.size, bob.peers.size]).toEqual([1, 1])
  })

  it('send invalid handshakes to a relay without a free place', async () => {
    const relay = await startRelayInAnotherProcess({ connectionsMax: 2 })
    expect([await connect(relay, '192.0.2.2'), await connect(relay, '192.0.2.2')]).toEqual([true, true])
    const url = new URL(relay.replace('ws', 'http'))
    const headers = { connection: 'upgrade', upgrade: 'websocket', 'x-forwarded-for': securityTestNetwork }
    const [response] = await once(get(url, { headers }), 'response')
    expect(response.statusCode).toBe(400)
    expect(await (await fetch(new URL('/health', url))).json()).toMatchObject({ connections: 2 })
  })

  it('join rooms again and again, with new ids, from one network', async () => {
    const relay = await startRelayInAnotherProcess({ joinsPerSecondMax: 0.01, joinBurstMax: 6 })
    const refused = new Set<number>()
    for (let number = 0; number < 8; number++) {
      const eve = await joinAsRealPeer({ relay, room: `${number}`, address: securityTestNetwork })
      eve.on('relay-change', ({ isJoined }) => isJoined || refused.add(number))
    }
    const health = async () => await (await fetch(new URL('/health', relay.replace('ws', 'http')))).json()
    await eventually(() => refused.size).toBe(2)
    expect(await health()).toMatchObject({ members: 6 })
    const room = crypto.randomUUID()
    const [ann, bob] = [await joinAsRealPeer({ relay, room }), await joinAsRealPeer({ relay, room })]
    await eventually(() => [ann.peers.size, bob.peers.size]).toEqual([1, 1])
  })

  it('fill their room with members from one network', async () => {
    const relay = await startRelayInAnotherProcess({ membersPerRoomMax: 6 })
    const room = crypto.randomUUID()
    const ann = await joinAsRealPeer({ relay, room, name: 'Ann' })
    await eventually(() => ann.self).toBeDefined()
    await Promise.all(Array.from({ length: 6 }, () => joinAsRealPeer({ relay, room, address: securityTestNetwork })))
    await eventually(() => ann.peers.size).toBe(5)
    const bob = await joinAsRealPeer({ relay, room, name: 'Bob', address: '192.0.2.2' })
    await eventually(() => ann.peers.get(bob.self)?.name).toBe('Bob')
    await eventually(() => bob.peers.get(ann.self)?.name).toBe('Ann')
  })
})
