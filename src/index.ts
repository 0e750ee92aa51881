// What an embedder imports: rooms, and documents in them, for a page of one's own. Elements come from `tabswarm/elements`,
// protocols with their rules from `tabswarm/protocols/raft` and its like, and what runs them from `tabswarm/protocol`.

export { JsonRpcError } from './algorithms/json-rpc.ts'
export { AssertionError } from './core/assert.ts'
export { MalformedError } from './core/byte-reader-writer.ts'
export { type PeerId, peerId } from './core/ids.ts'
export { mapOf, setOf } from './core/map-and-set-schemas.ts'
export {
  bool,
  bytes,
  bytesOf,
  empty,
  enumOf,
  type Infer,
  int,
  intBetween,
  list,
  nullable,
  record,
  type Schema,
  text,
  textOf,
  uint,
  variantOf,
} from './core/schema.ts'
export { type OpenDocumentOptions, openDocument } from './documents/open-document.ts'
export type {
  DocumentEvents,
  DocumentStatus,
  DocumentTrouble,
  DocumentVersion,
  SharedDocument,
  VersionHistory,
} from './documents/public-types.ts'
export { type DocumentStore, StoreError } from './documents/storage/document-store.ts'
export { VersionError } from './documents/storage/version-history.ts'
export {
  type DocumentKeys,
  grantWriting,
  newDocumentKeys,
  PermissionError,
  type WritePermit,
} from './documents/write-permission.ts'
export type { RoomCluster, RoomClusterEvents } from './swarm/cluster/cluster.ts'
export type { OpenClusterOptions } from './swarm/cluster/open-cluster.ts'
export { ClusterError } from './swarm/cluster/options.ts'
export type { DistributedHashTable } from './swarm/dht/distributed-hash-table.ts'
export { DhtError } from './swarm/dht/distributed-hash-table.ts'
export { float, json } from './swarm/encoding/value-schemas.ts'
export { FileError, type RoomFile, type RoomFiles, type ShareOptions } from './swarm/file-transfer/room-files.ts'
export { TabIdentityError } from './swarm/identity/tab-identity.ts'
export { InvitationError } from './swarm/invitations/invitation-error.ts'
export { type CommonJoinOptions, type JoinOptions, joinRoom } from './swarm/join-room.ts'
export type { IncomingMedia } from './swarm/media/shared-media.ts'
export { type IncomingStream, StreamError, type StreamOptions } from './swarm/messaging/byte-streams.ts'
export { type JsonRpcEndpoint, type JsonRpcMethods, openJsonRpc } from './swarm/messaging/json-rpc-endpoint.ts'
export { AskError, type AskOptions } from './swarm/messaging/request-response.ts'
export type { Channel, ChannelOptions } from './swarm/messaging/typed-channel.ts'
export type { Room, RoomEvents, RoomPeer } from './swarm/room/room.ts'
export type { Cluster } from './trace/cluster-interface.ts'
export type { TraceEvent } from './trace/event.ts'
