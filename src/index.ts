// This is the package's main entry point. It exports rooms, the services built on them, and schemas. Custom elements are in
// `tabswarm/elements`, and the tools for writing protocols are in `tabswarm/protocol`.

export { JsonRpcError } from './algorithms/json-rpc.ts'
export { MalformedError } from './engine/core/byte-reader-writer.ts'
export { type PeerId, peerId } from './engine/core/ids.ts'
export { mapOf, setOf } from './engine/core/map-and-set-schemas.ts'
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
} from './engine/core/schema.ts'
export type { TraceEvent } from './engine/trace/event.ts'
export type { CommonJoinOptions, JoinOptions } from './network/app/join/join-room.ts'
export { type JsonRpcEndpoint, type JsonRpcMethods, openJsonRpc } from './network/app/json-rpc-endpoint.ts'
export type { Validator } from './network/base/encoding/validator.ts'
export { float, json } from './network/base/encoding/value-schemas.ts'
export { TabIdentityError } from './network/base/identity/tab-identity.ts'
export type { Incompatibility } from './network/base/versions/version-tracker.ts'
export { InvitationError, type InvitationErrorCode } from './network/discovery/invitations/invitation-error.ts'
export type { RelayErrorCode, RelayStatus, RelayTransport } from './network/discovery/relay-status.ts'
export { type IncomingStream, StreamError, type StreamOptions } from './network/messaging/byte-streams.ts'
export { RequestError, type RequestOptions, type RequestProgress } from './network/messaging/request-response.ts'
export type { Channel, ChannelOptions, RequestContext } from './network/messaging/typed-channel.ts'
export type { RoomLimits } from './network/room/limits.ts'
export {
  linkFields,
  parseRoomLink,
  type RoomAddress,
  RoomLinkError,
  type RoomLinkErrorCode,
  type RoomLinkOptions,
  roomLink,
  type ServerOptions,
} from './network/room/link.ts'
export type { Records } from './network/room/records/records.ts'
export type { RoomEvents, RoomPeer } from './network/room/room.ts'
export { newRoomKey } from './network/room/room-key.ts'
export type { Libp2pSetup } from './network/room/room-libp2p.ts'
export { type OwnerKey, ownerKey } from './network/room/roster/owner-key.ts'
export { NotOwnerError, type OwnerRecord } from './network/room/roster/owner-record.ts'
export type { Roster } from './network/room/roster/roster.ts'
export type { Admission, RosterMember, Standing } from './network/room/roster/roster-state.ts'
export type { WebSocketFactory } from './network/transport/libp2p/relay-transport.ts'
export type { WebSocketLike } from './network/transport/message-ports/web-socket.ts'
export type { PeerRoute } from './network/transport/network-adapter.ts'
export type { DirectConnectionFailure } from './network/transport/webrtc/negotiation.ts'
export type { IceOptions } from './network/transport/webrtc/prepared-peer-connection.ts'
export type { ClusterNode, RoomCluster, RoomClusterEvents } from './services/cluster/cluster.ts'
export type { RunManifest } from './services/cluster/manifest.ts'
export {
  ClusterError,
  type ClusterOptions,
  type ClusterPermissions,
  type ClusterWarning,
  type RunSettings,
} from './services/cluster/options.ts'
export type { Recording, RecordingEvents, RecordingOptions } from './services/cluster/recording/recording.ts'
export type { DhtOptions, DistributedHashTable } from './services/dht/distributed-hash-table.ts'
export { DhtError } from './services/dht/distributed-hash-table.ts'
export { type OpenDocumentOptions, openDocument } from './services/documents/open-document.ts'
export type {
  DocumentAuthor,
  DocumentAuthors,
  DocumentEvents,
  DocumentStatus,
  DocumentVersion,
  DocumentWarning,
  SharedDocument,
  VersionHistory,
} from './services/documents/public-types.ts'
export { VersionError } from './services/documents/storage/version-history.ts'
export {
  type DocumentKeys,
  grantWriting,
  newDocumentKeys,
  PermissionError,
  type WritePermit,
} from './services/documents/write-permission.ts'
export { FileError, type RoomFile, type RoomFiles, type ShareOptions } from './services/files/room-files.ts'
export { joinRoom, type RoomWithServices as Room } from './services/join-room.ts'
export type { IncomingMedia, RoomMedia } from './services/media/room-media.ts'
export {
  type ArchivedState,
  type CommandContext,
  type CreateReplicatedStateOptions,
  type DispatchOptions,
  type JoinReplicatedStateOptions,
  type Migration,
  type Reducer,
  type ReplicatedState,
  ReplicatedStateError,
  type ReplicatedStateErrorCode,
  type ReplicatedStateStatus,
  type StopReason,
} from './services/replicated-state/public-types.ts'
export { createReplicatedState, joinReplicatedState } from './services/replicated-state/replicated-state.ts'
export { browserStorage } from './storage/indexeddb.ts'
export { memoryStorage } from './storage/memory.ts'
export type { StorageOption } from './storage/open-storage.ts'
export {
  type KeyRange,
  type KeyValueStorage,
  type StorageChange,
  type StorageEntry,
  StorageError,
  type StorageErrorCode,
  type StorageWriteOptions,
} from './storage/storage.ts'
