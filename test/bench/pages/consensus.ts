// One tab of a cluster that agrees on commands: the tab of the leader tells how long each takes.

import { type KeyValueCommand, keyValue } from '../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import type { PeerId, RequestId } from '../../../src/engine/core/ids.ts'
import type { Protocol, Request } from '../../../src/engine/core/protocol.ts'
import { empty, peer } from '../../../src/engine/core/schema.ts'
import { hotStuff } from '../../../src/protocols/hotstuff/protocol.ts'
import { pbft } from '../../../src/protocols/pbft/protocol.ts'
import { raft } from '../../../src/protocols/raft/protocol.ts'
import type { RoomCluster } from '../../../src/services/cluster/cluster.ts'
import type { RoomWithServices } from '../../../src/services/join-room.ts'
import { joinRoom } from '../../../src/services/join-room.ts'

const roundTripSchema = {
  messages: { there: {}, back: {} },
  timers: {},
  requests: { ping: { request: { to: peer }, response: empty } },
  events: {},
  durable: empty,
} as const

/** What all others are compared with: a message to another node, and its answer. */
const roundTrip: Protocol<typeof roundTripSchema, { asked: RequestId<'ping'>[] }> = {
  name: 'round-trip',
  schema: roundTripSchema,
  start: () => ({ asked: [] }),
  onMessage: {
    there: (_node, _message, from, ctx) => ctx.send(from, { type: 'back' }),
    back: (node, _message, _from, ctx) => ctx.respond(node.asked.shift()!, undefined),
  },
  onTimer: {},
  onRequest: {
    ping(node, { to }, requestId, ctx) {
      node.asked.push(requestId)
      ctx.send(to, { type: 'there' })
    },
  },
}

interface Measured {
  readonly protocol: Protocol<any, any>
  /** Whether a node leads, by its state. */
  isLeader(node: any, self: PeerId): boolean
  /** Before the first command. */
  readonly firstRequest?: Request<any>
  requestFor(count: number, first: unknown, others: readonly PeerId[]): Request<any>
}

const command = (count: number): KeyValueCommand => ({ type: 'put', key: 'a', value: `${count}` })
/** No leader is replaced because this computer is slow. */
const timeout = { viewChangeTimeoutMs: 20_000, viewChangeTimeoutMaxMs: 20_000, retransmissionMs: 20_000 }
const byzantine = {
  isLeader: (node: { replicas: readonly PeerId[] }, self: PeerId) => node.replicas[0] === self,
  requestFor: (count: number): Request<any> => ({ type: 'execute', command: command(count) }),
}

const measured = {
  'round trip': {
    protocol: roundTrip,
    isLeader: (_node, self) => self === 'n1',
    requestFor: (_count, _first, [other]) => ({ type: 'ping', to: other }),
  },
  Raft: {
    protocol: raft({ machine: keyValue, electionTimeoutMs: [2_000, 4_000], heartbeatIntervalMs: 500 }),
    isLeader: ({ role }) => role.type === 'leader',
    firstRequest: { type: 'openSession' },
    requestFor: (sequenceNumber, session) => ({
      type: 'propose',
      session,
      sequenceNumber,
      lowestOutstanding: sequenceNumber,
      command: command(sequenceNumber),
    }),
  },
  PBFT: { protocol: pbft({ machine: keyValue, ...timeout, statusIntervalMs: 20_000 }), ...byzantine },
  HotStuff: { protocol: hotStuff({ machine: keyValue, ...timeout }), ...byzantine },
} satisfies Record<string, Measured>
export type MeasuredProtocol = keyof typeof measured

declare global {
  interface Window {
    consensusBench: {
      join(room: string): Promise<void>
      /** Resolves when each of so many tabs runs a node, and one leads. Whether that is on this page. */
      open(name: MeasuredProtocol, tabCount: number): Promise<boolean>
      /** Messages take so long on all links. */
      delay(ms: number): void
      /** On the page of the leader: how long each command takes, one after the other. */
      commit(count: number): Promise<readonly number[]>
      close(): Promise<void>
    }
  }
}

let room: RoomWithServices
let cluster: RoomCluster
let current: Measured

const leader = (): PeerId | undefined =>
  cluster.members.find(member => {
    const node = cluster.node(member)
    return node !== undefined && current.isLeader(node, member)
  })

const request = (node: PeerId, request: Request<any>): Promise<unknown> =>
  new Promise((resolve, reject) => {
    cluster.request(node, request, outcome =>
      outcome.type === 'answered' ? resolve(outcome.response) : reject(new Error(`${outcome.type}: ${outcome.reason}`)),
    )
  })

window.consensusBench = {
  async join(name) {
    room = await joinRoom({ room: name })
  },
  async open(name, tabCount) {
    current = measured[name]
    cluster = await room.cluster(current.protocol, { nodes: tabCount })
    while (new Set(cluster.participantsByNode.values()).size < tabCount || leader() === undefined)
      await new Promise(resolve => setTimeout(resolve, 50))
    return cluster.participantsByNode.get(leader()!) === room.self
  },
  delay: ms => cluster.injectFault({ type: 'delay', lowMs: ms, highMs: ms, from: null, to: null }),
  async commit(count) {
    const node = leader()!
    const others = cluster.members.filter(member => member !== node)
    const first = current.firstRequest && (await request(node, current.firstRequest))
    const durationsMs: number[] = []
    for (let number = 1; number <= count; number++) {
      const begunMs = performance.now()
      await request(node, current.requestFor(number, first, others))
      durationsMs.push(performance.now() - begunMs)
    }
    return durationsMs
  },
  close: () => cluster.close(),
}
