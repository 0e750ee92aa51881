// An unmodified js-libp2p node dials the relay's multiaddr.

import type { IdentifyResult } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { expect, it } from 'vitest'
import { eventually } from '../network/eventually.ts'
import { startStockNode } from '../network/transport/libp2p/stock-nodes.ts'
import { startTestRelay } from './relay-client.ts'

it('can be dialed, identified and pinged repeatedly on one connection', async () => {
  const relay = await startTestRelay()
  expect(relay.multiaddr).toBe(`/ip4/127.0.0.1/tcp/${relay.port}/ws/p2p/${relay.id}`)
  // The monitor's pings could overlap ours, and a stock node allows only one at a time.
  const node = await startStockNode({ connectionMonitor: { enabled: false } })
  const identified = new Promise<IdentifyResult>(resolve =>
    node.addEventListener('peer:identify', ({ detail }) => resolve(detail)),
  )
  const connection = await node.dial(multiaddr(relay.multiaddr))
  expect(await identified).toMatchObject({
    agentVersion: 'tabswarm',
    protocols: ['/ipfs/id/1.0.0', '/ipfs/ping/1.0.0'],
  })
  // More streams than a connection may have open at once.
  for (let count = 0; count < 12; count++) {
    await eventually(() => connection.streams).toEqual([])
    expect(await node.services.ping.ping(connection.remotePeer)).toBeGreaterThanOrEqual(0)
  }
  expect(node.getConnections()).toEqual([connection])
})

it.each([
  [{ host: '0.0.0.0' }, '/ip4/127.0.0.1/tcp/PORT/ws'],
  [{ sharedHost: '[fd00::5]' }, '/ip6/fd00::5/tcp/PORT/ws'],
  [{ sharedHost: 'school.example', tls: { cert: '', key: '' } }, '/dns4/school.example/tcp/PORT/tls/ws'],
])('has a dialable multiaddr with the options %j', async (options, expected) => {
  const { multiaddr, port, id } = await startTestRelay(options)
  expect(multiaddr).toBe(`${expected.replace('PORT', `${port}`)}/p2p/${id}`)
})
