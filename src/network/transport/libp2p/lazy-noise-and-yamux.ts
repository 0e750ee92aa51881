// Loads Noise and yamux when a connection first needs them. Direct connections never do.

import type { ConnectionEncrypter, StreamMuxerFactory } from '@libp2p/interface'
import type { NoiseExtensions, noise } from '@libp2p/noise'
import { assert } from '../../../engine/core/assert.ts'

type NoiseComponents = Parameters<ReturnType<typeof noise>>[0]

export const importNoiseAndYamux = () => import('./noise-and-yamux.ts')

export interface NoiseAndYamux {
  readonly connectionEncrypters: [(components: NoiseComponents) => ConnectionEncrypter<NoiseExtensions>]
  readonly streamMuxers: [() => StreamMuxerFactory]
}

/** Options for one libp2p node. Muxers are created synchronously, so the preceding handshake loads both modules. */
export function lazyNoiseAndYamux(): NoiseAndYamux {
  let encrypter: ConnectionEncrypter<NoiseExtensions> | undefined
  let muxerFactory: StreamMuxerFactory | undefined
  const load = async (components: NoiseComponents) => {
    const { noise, yamuxMuxer } = await importNoiseAndYamux()
    muxerFactory ??= yamuxMuxer()
    encrypter ??= noise()(components)
    return encrypter
  }
  return {
    connectionEncrypters: [
      components => ({
        protocol: '/noise',
        secureInbound: async (connection, options) => (await load(components)).secureInbound(connection, options),
        secureOutbound: async (connection, options) => (await load(components)).secureOutbound(connection, options),
      }),
    ],
    streamMuxers: [
      () => ({
        protocol: '/yamux/1.0.0',
        createStreamMuxer(connection) {
          assert(muxerFactory !== undefined, 'a connection is encrypted before it gets a muxer')
          return muxerFactory.createStreamMuxer(connection)
        },
      }),
    ],
  }
}
