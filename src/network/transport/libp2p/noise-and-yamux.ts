// Bundles the encrypter and muxer for relay connections and tunnels into one lazily loaded module.

export { noise } from '@libp2p/noise'
export { yamuxMuxer } from './internals/yamux-muxer.ts'
