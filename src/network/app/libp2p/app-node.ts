// The `tabswarm/libp2p` entry point, which gives a room its `libp2p` node.
//
// This is not the node that carries the room. It is a second one with the same key, built from the application's own
// copy of libp2p, and it reaches members through the room's streams. So passwords, rosters and budgets apply to its
// member traffic, while its other transports lead to a node that has no room protocols.

import { createLibp2p, type Libp2p, type Libp2pOptions } from 'libp2p'
import type { Libp2pSetup } from '../../room/room-libp2p.ts'
import { polyfillPromiseWithResolvers } from '../../transport/libp2p/promise-with-resolvers-polyfill.ts'
import { MemberTransport } from './member-transport.ts'

/** The options of `createLibp2p`, except that the room supplies the key and starts the node. */
export type Libp2pNodeOptions<Services extends Record<string, unknown>> = Omit<
  Libp2pOptions<Services>,
  'privateKey' | 'start'
>

/**
 * Creates the `libp2p` option of `joinRoom`. The node reaches the room's members without any options. Add `transports`,
 * `connectionEncrypters` and `streamMuxers` to reach other libp2p nodes, which can then open its protocols too.
 */
export function libp2pNode<Services extends Record<string, unknown> = Record<never, never>>(
  options: Libp2pNodeOptions<Services> = {},
): Libp2pSetup<Libp2p<Services>> {
  return {
    async start(privateKey) {
      polyfillPromiseWithResolvers()
      let members!: MemberTransport
      const node = await createLibp2p<Services>({
        // Its pings would keep every connection of a large room open, and the room already detects failed members.
        connectionMonitor: { enabled: false },
        ...options,
        privateKey: privateKey as NonNullable<Libp2pOptions['privateKey']>,
        transports: [components => (members = new MemberTransport(components)), ...(options.transports ?? [])],
        connectionGater: {
          ...options.connectionGater,
          // Libp2p calls this just before it looks up a peer's addresses. One stored earlier could have expired, or
          // been replaced by identify.
          async denyDialPeer(peer) {
            await members.storeAddressOf(peer)
            return (await options.connectionGater?.denyDialPeer?.(peer)) ?? false
          },
        },
      })
      return {
        node,
        attach: room => members.attach(room),
        acceptStream: (from, stream) => members.acceptStream(from, stream),
        stop: async () => await node.stop(),
      }
    },
  }
}
