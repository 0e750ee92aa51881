// Derives a game's nodes, keys and crashes from its seed, so that every device of a group agrees on them.

import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import { kademliaDecisions } from '../../../protocols/kademlia/decision-functions.ts'
import {
  binaryDigits,
  closestPeers,
  contactsOf,
  recordSeen,
  sharedPrefixLength,
  xorDistance,
} from '../../../protocols/kademlia/routing-table.ts'
import { idBits, idOf } from '../../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import { dhtChallengeOptions } from '../../node/protocol-options.ts'
import type { Setup } from '../challenge.ts'
import { nodeCount, replicaCount } from './rules.ts'

/** Players see only the start of an ID. No two names share it, so these bits decide every comparison of distances. */
const shownBits = 8
/** Left to chance, the few people among the bots would rarely be each other's contacts. */
const classmatesPreferred = 2
const detoursMax = 1

const names = namesWithDistinctPrefixes()

function namesWithDistinctPrefixes(): readonly PeerId[] {
  const byPrefix = new Map<number, PeerId>()
  for (let number = 1; byPrefix.size < 2 ** shownBits; number++) {
    const name = peerId(`n${number}`)
    byPrefix.set(idOf(name) >>> (idBits - shownBits), name)
  }
  return [...byPrefix.values()]
}

/** Such as "1011 0010". */
export function bitsOf(name: string): string {
  const digits = binaryDigits(idOf(name))
  return `${digits.slice(0, shownBits / 2)} ${digits.slice(shownBits / 2, shownBits)}`
}

export class Network {
  /** Indexed by seat. */
  readonly nodes: readonly PeerId[]
  /** Every ID that is not a node's is a stored key's. */
  readonly keys: readonly string[]
  /** Only bots crash, so that every person can search and answer. */
  readonly crashed: ReadonlySet<PeerId>
  readonly #setup: Setup
  readonly #ids: readonly number[]

  constructor(setup: Setup) {
    const random = new SeededRandom(deriveSeed(setup.seed, 'network'))
    const shuffled = random.shuffle(names)
    this.#setup = setup
    this.nodes = shuffled.slice(0, nodeCount)
    this.keys = shuffled.slice(nodeCount)
    this.#ids = this.nodes.map(idOf)
    const crashCount = setup.game === 2 ? Math.round(nodeCount / 3) : 0
    this.crashed = new Set(random.shuffle(this.nodes.slice(setup.people)).slice(0, crashCount))
  }

  nodeOf(seat: number): PeerId {
    const node = this.nodes[seat]
    if (node === undefined) throw new RangeError(`seat: expected 0 to ${nodeCount - 1}, got ${seat}`)
    return node
  }

  seatOf(node: PeerId): number {
    return this.nodes.indexOf(node)
  }

  /** All nodes, in the order in which this seat's node has met them. A bucket keeps the first that belongs in it. */
  membersFor(seat: number): readonly PeerId[] {
    const { seed, people } = this.#setup
    const random = new SeededRandom(deriveSeed(seed, 'members', seat))
    const classmates = this.nodes.slice(0, people).filter((_, other) => seat < people && other !== seat)
    return [...new Set([...random.shuffle(classmates).slice(0, classmatesPreferred), ...random.shuffle(this.nodes)])]
  }

  /** Whether the node is among the closest to the key. */
  isReplica(node: PeerId, key: string): boolean {
    const target = idOf(key)
    const distance = xorDistance(idOf(node), target)
    return this.#ids.filter(id => xorDistance(id, target) < distance).length < replicaCount
  }

  /**
   * Whether a chain of running nodes, each named by the one before, leads to a replica with few hops that gain no bit.
   * With buckets this small, the crashes put about one key in eight out of reach, which would make a frustrating search.
   */
  hasRoute(from: PeerId, key: string, detoursLeft = detoursMax): boolean {
    if (detoursLeft < 0 || this.crashed.has(from)) return false
    if (this.crashed.size === 0 || this.isReplica(from, key)) return true
    const table = { ownId: idOf(from), buckets: new Map() }
    for (const peer of this.membersFor(this.seatOf(from)))
      if (peer !== from) recordSeen(table, peer, dhtChallengeOptions.contactsPerBucket, kademliaDecisions)
    const sharedBitsOf = (node: PeerId) => sharedPrefixLength(idOf(node), idOf(key))
    return closestPeers(contactsOf(table), idOf(key), replicaCount, kademliaDecisions)
      .filter(peer => sharedBitsOf(peer) >= sharedBitsOf(from))
      .some(peer => this.hasRoute(peer, key, sharedBitsOf(peer) > sharedBitsOf(from) ? detoursLeft : detoursLeft - 1))
  }
}
