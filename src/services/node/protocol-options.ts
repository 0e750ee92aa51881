// The options with which services run their protocols. A service passes one of these to its protocol unchanged, and
// `npm run sweep shipped` runs the same values in the simulator. This file imports only types, so that loading one
// service does not load the others' protocols.

import type { byzantineGenerals } from '../../protocols/byzantine-generals/protocol.ts'
import type { files } from '../../protocols/files/protocol.ts'
import type { gossip } from '../../protocols/gossip/protocol.ts'
import type { kademlia } from '../../protocols/kademlia/protocol.ts'
import type { pbft } from '../../protocols/pbft/protocol.ts'
import type { proofOfStake } from '../../protocols/proof-of-stake/protocol.ts'
import type { proofOfWork } from '../../protocols/proof-of-work/protocol.ts'
import type { raft } from '../../protocols/raft/protocol.ts'

type OptionsOf<Factory extends (options: any) => unknown> = NonNullable<Parameters<Factory>[0]>

/** The service adds the app's state machine. */
export const replicatedStateOptions = {
  /** Slower than the paper's, because these servers are browser tabs on the internet. Each adapts it to its links. */
  electionTimeoutMs: [500, 1000],
  /** Heartbeats do not wait for replies, so their interval need not grow with the round trip. */
  heartbeatIntervalMs: 150,
  announcesCommits: true,
  staggersCandidates: true,
  electsOnlyVoterAtOnce: true,
} as const satisfies OptionsOf<typeof raft>

/** A chat-like stream of messages. The user chooses the fanout. */
export const gossipOptions = {
  /** Blind, with a counter of one: a node pushes each message once (Demers et al. 1987, §1.4). */
  variant: 'push-blind-counter',
  k: 1,
  cycleMs: 10,
  antiEntropyIntervalMs: 2000,
  keptKeysMax: 16,
  sleepsWhenIdle: true,
  /** Gives a returning peer time to reconnect to several others before it picks one to compare with. */
  catchUpDelayMs: 300,
} as const satisfies OptionsOf<typeof gossip>

/** For a class that watches a rumor cross the room. Anti-entropy slows down too, or it would overtake the pushes. */
export const pacedGossipOptions = (paceMs: number) =>
  ({
    ...gossipOptions,
    cycleMs: Math.max(gossipOptions.cycleMs, paceMs),
    antiEntropyIntervalMs: Math.max(gossipOptions.antiEntropyIntervalMs, 5 * paceMs),
  }) as const satisfies OptionsOf<typeof gossip>

/** Rumor mongering alone, which leaves a residue of peers that never hear a rumor. */
export const withoutAntiEntropy = {
  antiEntropyIntervalMs: 0,
  catchUpDelayMs: null,
} as const satisfies OptionsOf<typeof gossip>

/** The player picks each cycle's contact and decides when to stop, so the node itself never loses interest. */
export const gossipChallengeOptions = (mayAsk: boolean) =>
  ({
    variant: mayAsk ? 'push-pull-feedback-counter' : 'push-feedback-counter',
    k: 1000,
    cycleMs: 100,
    antiEntropyIntervalMs: 0,
    pullsOnlyWhenEmpty: true,
  }) as const satisfies OptionsOf<typeof gossip>

/**
 * Bytes in flight from all members together: the bandwidth-delay product of 30 ms at 30 MB/s. A larger window builds queues
 * at slow uplinks, where pieces wait that other members could already supply.
 */
const requestedBytesMax = 1_048_576

export const fileSharingOptions = (pieceBytes: number) =>
  ({
    /** Rounds only repeat announcements that were lost. */
    roundMs: 30_000,
    pipelining: {
      requestsMax: requestedBytesMax / pieceBytes,
      startDelayMs: 80,
      lateAfterMs: 5000, // A slow uplink can take seconds.
      lostAfterMs: 30_000,
      retryDelayMs: 500,
    },
  }) as const satisfies OptionsOf<typeof files>

/** `room.dht` */
export const dhtOptions = {
  knowsAllMembers: true,
  /** The number of members that store a value (Maymounkov and Mazières 2002, section 2.3). */
  bucketSize: 8,
  /** With buckets of eight, the first eight members could hide all later ones in half of the ID space. */
  contactsPerBucket: Infinity,
  parallelism: 3,
  /** A member that does not respond within this time plus a round trip is skipped. This allows for opening a connection first. */
  timeoutMs: 2500,
  refreshMs: 3_600_000,
  republishMs: 300_000,
  /** Each value goes to eight members, so republishing uses about 1 Mbit/s of this page's uplink. */
  republishRate: { perSecond: 16_000, burst: 128_000 },
  lifetimeMs: 24 * 3_600_000,
} as const satisfies OptionsOf<typeof kademlia>

/** With two contacts per bucket, each of four peers would almost always know all the others, and no lookup would take a hop. */
export const dhtWidgetOptions = {
  ...dhtOptions,
  bucketSize: 2,
  contactsPerBucket: 1,
  parallelism: 1,
  republishMs: 30_000,
  /** Enough for about 150 of the longest values that a card can store. */
  savedCharactersMax: 64_000,
} as const satisfies OptionsOf<typeof kademlia>

/** With one contact per bucket, a lookup takes several hops. Nothing is refreshed or republished during a game. */
export const dhtChallengeOptions = {
  knowsAllMembers: true,
  areGetsSteered: true,
  bucketSize: 3,
  contactsPerBucket: 1,
  parallelism: 1,
  /** A seat's clock advances only to let a request time out. */
  timeoutMs: 1,
  refreshMs: 3_600_000,
  republishMs: 3_600_000,
  lifetimeMs: 3_600_000,
} as const satisfies OptionsOf<typeof kademlia>

/** The service adds the ballot box, the voter's key and the committee. */
export const voteOptions = {
  /** A quorum signs each state. */
  checkpointInterval: 1,
  // Laptops in a classroom respond within 100 ms, or within a second when they are busy.
  viewChangeTimeoutMs: 3_000,
  viewChangeTimeoutMaxMs: 24_000,
  retransmissionMs: 1_000,
  statusIntervalMs: 700,
} as const satisfies OptionsOf<typeof pbft>

/** The challenge adds the commander and its order. It keeps m = 1 against two traitors, because OM(2) needs seven generals. */
export const voteChallengeOptions = {
  algorithm: 'oral',
  m: 1,
  roundMs: 100,
} as const satisfies OptionsOf<typeof byzantineGenerals>

export const minerOptions = {
  hashesPerSecond: 0, // The session mines, not the node.
  initialWork: 16 ** 3, // A valid hash starts with three zeros.
  /** Nodes compare chains at this interval, so it decides how soon a healed partition is noticed. */
  blockIntervalMs: 1000,
  // Mining by hand is too irregular for retargeting, so the difficulty and the reward change as rarely as in Bitcoin.
  adjustmentBlocks: 2016,
  halvingBlocks: 210_000,
} as const satisfies OptionsOf<typeof proofOfWork>

/** The seats mine, not their nodes. A game is too short for a retarget. */
export const doubleSpendChallengeOptions = (genesisOutputs: OptionsOf<typeof proofOfWork>['genesisOutputs'] = []) =>
  ({ ...minerOptions, initialWork: 80, genesisOutputs }) as const satisfies OptionsOf<typeof proofOfWork>

/** With one slot per epoch, every validator attests to every block, and a block is final two slots later. */
export const validatorOptions = {
  slotMs: 2000,
  slotsPerEpoch: 1,
  lockedEpochs: 15,
  leakAfterEpochs: 15,
  /** As much as a founder's balance and stake together. */
  faucetGrant: 200,
} as const satisfies OptionsOf<typeof proofOfStake>

/** The nodes of one branch of a fork. Their graffiti makes their blocks differ from the other branch's. */
export const stakeChallengeOptions = (hasSlashing: boolean, graffiti: number) =>
  ({
    slotMs: 300,
    slotsPerEpoch: 1,
    initialStakes: [100],
    initialBalance: 0,
    finalityReward: 10,
    hasSlashing,
    graffiti,
    /** Otherwise, a minority could finalize its branch just by waiting. */
    leakAfterEpochs: 1000,
    /** The seats' clocks run in lockstep, and a branch must go on to include evidence after the attestations have ended. */
    aheadEpochsMax: 1000,
  }) as const satisfies OptionsOf<typeof proofOfStake>
