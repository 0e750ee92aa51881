// A leader crash that Raft, ZAB and Paxos all run, so that they can be compared. The commands are food orders.

import {
  type Fault,
  networkLatency,
  type PeerId,
  type ProtocolSchema,
  peerId,
  type ScriptLine,
} from '../../../protocol.ts'

export interface Order {
  /** Dishes are not translated, so choose names that work in every language. */
  readonly dish: string
  readonly guest: string
  /** From 1. */
  readonly number: number
}

export const commandOfOrder = ({ dish, guest }: Order) => ({ type: 'put', key: dish, value: guest }) as const

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
const faultAt = (atMs: number, fault: Fault) => ({ atMs, fault })
const loseMessages = (from: PeerId, to: PeerId): Fault => ({ type: 'loss', perMille: 1_000, from, to })

/** The leader crashes with two uncommitted orders. The curry has reached one follower, and the taco none. */
export const leaderCrash = {
  name: 'leader-faints',
  nodeCount: 3,
  durationMs: 5_000,
  network: { ...networkLatency(50, 50), isFifo: true },
} as const

/** The role that each server plays in the script. */
interface Cast {
  readonly leader: PeerId
  readonly hasCurry: PeerId
  readonly lacksCurry: readonly PeerId[]
  readonly nextLeader: PeerId
}
const threeServers: Cast = { leader: n3, hasCurry: n1, lacksCurry: [n2], nextLeader: n1 }

export function leaderCrashScript<V extends ProtocolSchema>(
  requestAt: (atMs: number, node: PeerId, order: Order) => ScriptLine<V>,
  { leader, hasCurry, lacksCurry, nextLeader } = threeServers,
): readonly ScriptLine<V>[] {
  return [
    requestAt(1_200, leader, { dish: 'pizza', guest: 'Ana', number: 1 }),
    requestAt(1_300, leader, { dish: 'sushi', guest: 'Ben', number: 2 }),
    // Unlike a cut link, message loss is not drawn.
    ...lacksCurry.map(server => faultAt(1_990, loseMessages(leader, server))),
    requestAt(2_000, leader, { dish: 'curry', guest: 'Cleo', number: 3 }),
    faultAt(2_010, loseMessages(leader, hasCurry)),
    requestAt(2_060, leader, { dish: 'taco', guest: 'Dan', number: 4 }),
    faultAt(2_080, { type: 'crash', node: leader, disk: 'synced' }),
    faultAt(2_090, { type: 'heal' }),
    requestAt(2_800, nextLeader, { dish: 'paella', guest: 'Emil', number: 5 }),
    faultAt(4_000, { type: 'restart', node: leader }),
  ]
}
