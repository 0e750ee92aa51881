// The library code that each file in this folder relies on. The build fails unless every quotation is found in the
// installed package. Whitespace is ignored.

/** Quotations by our file, and then by the library's file. `@libp2p/x/y` stands for `@libp2p/x/dist/src/y.js`. */
export const assumptions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'buffer-compaction.ts': {
    '@libp2p/utils/abstract-message-stream': [
      'this.readBuffer = new Uint8ArrayList();',
      'this.writeBuffer = new Uint8ArrayList();',
    ],
  },
  'detached-gossipsub.ts': {
    '@chainsafe/libp2p-gossipsub/gossipsub': [
      'if (subscribe && this.graftOnSubscribe(fromStr, topic))',
      'getMeshPeers(topic) {',
      'async handleReceivedRpc(from, rpc) {',
      'this.score = new PeerScore(',
      'onConnect: this.onPeerConnected.bind(this), onDisconnect: this.onPeerDisconnected.bind(this),',
      'registrar.register(protocol, topology)',
      "connection.status !== 'open'",
      'this.addPeer(peerId, connection.direction, connection.remoteAddr);',
      'await connection.newStream(this.protocols,',
      "rawStream.addEventListener('close',",
    ],
    '@chainsafe/libp2p-gossipsub/stream': ['this.pushPrefixed(encode.single(data));', 'this.rawStream.send(data);'],
    '@chainsafe/libp2p-gossipsub/score/peer-score': [
      'deliveryRecords = new MessageDeliveries();',
      'drec.peers.add(from);',
    ],
    '@chainsafe/libp2p-gossipsub/score/message-deliveries': ['ensureRecord(msgIdStr) {', 'peers: new Set()'],
  },
  'ed25519-noise.ts': {
    '@libp2p/noise/noise': ['this.crypto = wrapCrypto(_crypto);', 'crypto: this.crypto,'],
    '@libp2p/noise/protocol': [
      'this.crypto.decrypt(ciphertext, this.n.getBytes(), ad, this.k, dst);',
      'this.cs.decryptWithAd(this.h, ciphertext);',
    ],
  },
  'finite-iteration.ts': {
    '@libp2p/utils/abstract-message-stream': [
      'async *[Symbol.asyncIterator]() {',
      "this.addEventListener('remoteCloseWrite', streamAsyncIterableOnRemoteCloseWriteListener);",
    ],
    '@libp2p/utils/abstract-stream-muxer': ['async createStream(options) {', "this.safeDispatchEvent('stream', {"],
  },
  'negotiation-length-decoder.ts': {
    '@libp2p/utils/stream-utils': [
      'const decodeLength = opts?.lengthDecoder ?? varint.decode;',
      'dataLength = decodeLength(lengthBuffer);',
    ],
  },
  'noise-message-limits.ts': {
    '@libp2p/noise/utils': [
      'this.decoder = new LengthPrefixedDecoder({ lengthDecoder: uint16BEDecode,',
      'this.decoder.decode(evt.data)',
    ],
    '@libp2p/utils/length-prefixed-decoder': ['dataLength = this.lengthDecoder(this.buffer);'],
  },
  'trimmed-modules.ts': {
    '@libp2p/crypto/keys/rsa/utils': ['export function pkixToRSAPublicKey('],
    '@libp2p/crypto/keys/ecdsa/utils': ['export function unmarshalECDSAPublicKey('],
    '@libp2p/crypto/keys/secp256k1/utils': ['export function unmarshalSecp256k1PublicKey('],
    'libp2p/connection-manager/resolvers/dnsaddr': ['export const dnsaddrResolver ='],
    'libp2p/connection-manager/resolvers/index': ['if (resolver.canResolve(address))'],
    '@libp2p/peer-store/index': ['export function persistentPeerStore('],
  },
  'upgrade-timeout.ts': {
    'libp2p/upgrader': [
      'mss.handle(connection, protocols, options)',
      'mss.select(connection, protocols, options)',
      'mss.handle(maConn, protocols, options)',
      'mss.select(maConn, protocols, options)',
    ],
    '@libp2p/multistream-select/handle': ['lpStream(stream, { ...options,'],
    '@libp2p/multistream-select/select': ['lpStream(stream, { ...options,'],
  },
  'visitor-muxer.ts': {
    '@libp2p/utils/abstract-stream-muxer': ['this.onData(evt.data);'],
  },
  'without-peer-store.ts': {
    'libp2p/libp2p': ["this.peerStore = this.configureComponent('peerStore', persistentPeerStore("],
    'libp2p/connection': ['this.components.peerStore.merge(this.remotePeer,'],
    '@libp2p/identify/identify': ['peerStore.get('],
  },
  'yamux-frame-limits.ts': {
    '@libp2p/yamux/frame': ['export const HEADER_LENGTH = 12;'],
  },
}

/** Members that our stand-ins replace or provide. The build fails if a package starts to use any other. */
export const usedMembers = [
  {
    file: 'without-peer-store.ts',
    packages: ['libp2p', '@libp2p/identify'],
    object: 'peerStore',
    members: ['all', 'get', 'merge', 'patch'],
  },
  {
    file: 'detached-gossipsub.ts',
    packages: ['@chainsafe/libp2p-gossipsub'],
    object: 'components',
    members: ['connectionManager', 'logger', 'peerId', 'peerStore', 'privateKey', 'registrar'],
  },
]
