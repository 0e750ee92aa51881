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
      join(room: string): Promise<PeerId>
      /** The first participant creates the cluster, and the others join it. */
      open(name: MeasuredProtocol, participants: readonly PeerId[]): Promise<void>
      isLeader(): boolean
      /** Messages take so long on all links. */
      delay(ms: number): void
      /** On the page of the leader: how long each command takes, one after the other. */
      commit(count: number): Promise<readonly number[]>
      close(): Promise<void>
    }
  }
}

const permissions = { mayInject: () => true }
let room: RoomWithServices
let cluster: RoomCluster
let current: Measured

const isLeader = (): boolean => {
  const node = cluster.node(cluster.ownNode!)
  return node !== undefined && current.isLeader(node, cluster.ownNode!)
}

async function request(node: PeerId, request: Request<any>): Promise<unknown> {
  const outcome = await cluster.request(node, request)
  if (outcome.type !== 'answered') throw new Error(`${outcome.type}: ${outcome.reason}`)
  return outcome.response
}

window.consensusBench = {
  async join(name) {
    room = await joinRoom({ room: name })
    return room.self
  },
  async open(name, participants) {
    current = measured[name]
    cluster =
      room.self === participants[0]
        ? await room.createCluster(current.protocol, { permissions, participants, nodes: participants.length })
        : await room.joinCluster(current.protocol, { permissions })
    if (cluster.nodes.some(node => node.isBot)) throw new Error('a tab was not ready in time')
  },
  isLeader,
  delay: ms => cluster.injectFault({ type: 'delay', lowMs: ms, highMs: ms, from: null, to: null }),
  async commit(count) {
    const node = cluster.ownNode!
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
