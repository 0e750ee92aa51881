// `tabswarm/algorithms`: pure building blocks for protocols, such as quorums, CRDTs, hashes and signatures.

export {
  type BlockHash,
  blockHash,
  blockHashBytes,
  doubleSha256,
  noBlockHash,
  toBlockHash,
} from './algorithms/blockchain/block-hash.ts'
export { type BlockHeader, blockHeader, hashOfHeader, meetsTarget } from './algorithms/blockchain/block-header.ts'
export {
  adjustedBits,
  bitsForWork,
  type DifficultyAdjustment,
  limitedTimespan,
  targetOf,
  workFor,
} from './algorithms/blockchain/difficulty.ts'
export { doubleSpendProbability, isPaymentUndone } from './algorithms/blockchain/double-spend-probability.ts'
export { blocksAfter, locatorOf } from './algorithms/blockchain/locator.ts'
export { medianTimePast } from './algorithms/blockchain/median-time-past.ts'
export { merkleBranch, merkleRoot, rootOfBranch } from './algorithms/blockchain/merkle-root.ts'
export { findNonce } from './algorithms/blockchain/nonce-search.ts'
export {
  amount,
  coinbase,
  coinbaseId,
  coinbaseOutput,
  createdOutputs,
  inputsMax,
  isSignedByPayer,
  outpointName,
  owner,
  type Payment,
  payment,
  paymentId,
  signedPayment,
  signPayment,
  sumOfAmounts,
  type UnspentOutput,
  unspentOutput,
} from './algorithms/blockchain/transaction.ts'
export type { Account, Wallet } from './algorithms/blockchain/wallet.ts'
export {
  adjustPnCounter,
  emptyGCounter,
  emptyPnCounter,
  type GCounter,
  gCounter,
  gCounterValue,
  incrementGCounter,
  mergeGCounters,
  mergePnCounters,
  type PnCounter,
  pnCounter,
  pnCounterValue,
} from './algorithms/crdt/counters.ts'
export {
  type ActorId,
  actorId,
  advanceDot,
  compareDots,
  type Dot,
  dot,
  dotCountMax,
  dotKey,
  isSameDot,
  sortByDot,
} from './algorithms/crdt/dot.ts'
export { collectLwwMapTombstones, type LwwMap, lwwMap, lwwMapValues, mergeLwwMaps } from './algorithms/crdt/lww-map.ts'
export {
  isLater,
  type LwwRegister,
  lwwRegisterOf,
  mergeLwwRegisters,
  type TimestampedValue,
} from './algorithms/crdt/lww-register.ts'
export { type MvRegister, mergeMvRegisters, mvRegisterOf } from './algorithms/crdt/mv-register.ts'
export { addToOrSet, mergeOrSets, type OrSet, orSet, orSetElements, removeFromOrSet } from './algorithms/crdt/or-set.ts'
export {
  collectRgaTombstones,
  deleteCharacters,
  insertText,
  mergeRgas,
  type Rga,
  type RgaCharacter,
  rga,
  rgaText,
  visibleCharacters,
} from './algorithms/crdt/rga.ts'
export {
  addDot,
  dominates,
  emptyVersionVector,
  includesDot,
  intersectVersionVectors,
  lamportClockOf,
  mergeVersionVectors,
  type VersionVector,
  versionVector,
} from './algorithms/crdt/version-vector.ts'
export { signatureBytes } from './algorithms/crypto/ed25519.ts'
export { hashBytes, sha256, sha256Hex } from './algorithms/crypto/hash.ts'
export { leafHash, treeHash } from './algorithms/crypto/merkle-tree.ts'
export { type SignatureScheme, signatureSchemes } from './algorithms/crypto/signature-scheme.ts'
export { membersAfter, pointsOf, positionOf, ringSize } from './algorithms/hash-ring.ts'
export {
  isResponse,
  JsonRpcError,
  type JsonRpcRequest,
  type JsonRpcResponse,
  readRequests,
  readResponse,
  respondToRequests,
  writeRequest,
} from './algorithms/json-rpc.ts'
export {
  anyServer,
  freeServer,
  nextInTurn,
  shorterOfTwo,
  shortestQueue,
} from './algorithms/load-balancing/strategies.ts'
export { compareMembers } from './algorithms/member-order.ts'
export { nextInRing } from './algorithms/next-in-ring.ts'
export { pickMember } from './algorithms/pick-member.ts'
export {
  type AcknowledgedBy,
  hasJointQuorum,
  jointQuorumValue,
  majority,
  quorumValue,
  type Voters,
} from './algorithms/quorum.ts'
export { checkSnapshotLimits, type ReplicatedStateMachine } from './algorithms/replicated-state-machine.ts'
export {
  type KeyValueCommand,
  type KeyValueResponse,
  type KeyValueState,
  keyValue,
} from './algorithms/replicated-state-machines/key-value-store.ts'
export { checksumOf, rollChecksum } from './algorithms/rolling-checksum.ts'
