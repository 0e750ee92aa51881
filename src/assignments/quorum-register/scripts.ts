// The clients and faults of each stage. Before `writeBack`, no read overlaps a write, so reads need only one phase.
//
// A script may wait indefinitely for a response, because the progress property is violated if it waits too long.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Workload } from '../../engine/trace/workload.ts'
import type { ScriptedCluster, ScriptSteps } from '../../lab/adaptive-script.ts'
import { connectOnly, injectAt, othersThan, separate, stop } from '../shared/adaptive-faults.ts'
import { responseMsMax } from './progress.ts'
import type { Register } from './schema.ts'

type Cluster = ScriptedCluster<Register>
type Call = ReturnType<Cluster['request']>

/** Writes distinct values in random order, so that a value says nothing about its age. */
class Client {
  readonly #cluster: Cluster
  readonly #values: number[]

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#values = cluster.random.shuffle(Array.from({ length: 99 }, (_, index) => index + 1))
  }

  write(node: PeerId): Call {
    return this.#cluster.request(node, { type: 'write', value: this.#values.pop()! })
  }

  read(node: PeerId): Call {
    return this.#cluster.request(node, { type: 'read' })
  }
}

function* finish(...calls: readonly Call[]): ScriptSteps {
  yield { until: () => calls.every(({ outcome }) => outcome?.type === 'answered') }
  yield { forMs: 1 } // Explanations are easier to follow if consecutive operations have different times.
}

/** Writes on one node, and then reads on another. Every other round writes twice, so that nodes write unequally often. */
function* writeThenRead({ random }: Cluster, client: Client, round: number, nodes: readonly PeerId[]): ScriptSteps {
  const [writer, reader] = random.shuffle(nodes) as [PeerId, PeerId]
  for (let count = 0; count <= round % 2; count++) yield* finish(client.write(writer))
  yield* finish(client.read(reader))
}

export function* readsAndWrites(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  yield* finish(client.read(cluster.random.pick(cluster.members)))
  for (let round = 0; round < 10; round++) yield* writeThenRead(cluster, client, round, cluster.members)
}

export function* concurrentWrites(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (let round = 0; round < 8; round++) {
    const nodes = othersThan(cluster)
    const writers = round % 2 === 0 ? nodes.slice(0, 3) : nodes.slice(0, 3).fill(nodes[0]!)
    yield* finish(...writers.map(node => client.write(node)))
    for (const node of nodes.slice(1)) yield* finish(client.read(node))
  }
}

/** A node that is cut off from the latest write must not answer from its own side's replicas. */
function* readInMinority(cluster: Cluster, client: Client): ScriptSteps {
  const [reader, ...others] = othersThan(cluster) as [PeerId, ...PeerId[]]
  const majority = others.slice(1)
  separate(cluster, majority)
  yield* finish(client.write(majority[0]!))
  client.read(reader)
  yield { forMs: responseMsMax }
  stop(cluster)
}

export function* partitions(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (const node of cluster.members) cluster.inject({ type: 'skew', node, byMs: cluster.random.between(0, 5_000) })
  for (let round = 0; round < 6; round++) {
    const majority = othersThan(cluster).slice(2)
    separate(cluster, majority)
    yield* finish(client.read(majority[0]!))
    yield* writeThenRead(cluster, client, round, majority)
  }
  yield* readInMinority(cluster, client)
}

export function* unreliableNetwork(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (let round = 0; round < 10; round++) yield* writeThenRead(cluster, client, round, cluster.members)
  yield* readInMinority(cluster, client)
}

/** Every message takes exactly this long in `writeBack`, so that a partition can fall between two phases of a write. */
export const fixedLatencyMs = 10

/** A write gets stuck on two replicas. One read finds it, and the next read's quorum includes neither replica. */
export function* writeBack(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  // The number of phases is up to the solution, so each round interrupts the write at a different point.
  for (const hops of [0.5, 1.5, 1.5, 2.5, 3.5]) {
    const [writer, witness, ...rest] = othersThan(cluster) as [PeerId, PeerId, ...PeerId[]]
    yield* finish(client.write(writer))
    yield { forMs: 100 }
    client.write(writer)
    yield { forMs: hops * fixedLatencyMs }
    separate(cluster, rest)
    yield { forMs: 100 }
    connectOnly(cluster, [witness, ...rest.slice(1)])
    // A write-back that the reader does not wait for is still in flight during the second read.
    cluster.inject({ type: 'delay', lowMs: 60, highMs: 60, from: witness, to: null })
    yield* finish(client.read(witness))
    connectOnly(cluster, rest)
    yield* finish(client.read(rest[0]!))
    cluster.inject({ type: 'heal' })
  }
  yield* readInMinority(cluster, client)
}

/** A bare majority stores a write, and only one of its nodes comes back after a power failure. */
export function* restarts(cluster: Cluster): ScriptSteps {
  const client = new Client(cluster)
  for (let round = 0; round < 6; round++) {
    const nodes = othersThan(cluster)
    const [informed, unaware] = [nodes.slice(0, 3), nodes.slice(3)]
    injectAt(cluster, 'crash', unaware)
    yield* finish(client.write(informed[0]!))
    injectAt(cluster, 'crash', informed)
    yield { forMs: 50 }
    const restarted = [informed[round % 2]!, ...unaware]
    injectAt(cluster, 'restart', restarted)
    yield* finish(client.read(cluster.random.pick(restarted)))
    injectAt(cluster, 'restart', othersThan(cluster, ...restarted))
  }
}

const clientCount = 3

/** Each client writes its own share of the values, and gives up on a request after 400 ms. */
export const randomClients = (
  untilMs: number,
  values: readonly number[],
): Workload<Register, { unwritten: number[] }> => ({
  clientCount,
  thinkTimeMs: [0, 100],
  attemptTimeoutMs: 400,
  initialMemory: client => ({
    unwritten: values.filter((_, index) => index % clientCount === Number(client.slice(1)) - 1),
  }),
  nextOperation(memory, random, { nowMs }) {
    if (nowMs > untilMs) return null
    return random.chance(0.4) ? { f: 'write', value: memory.unwritten.pop()! } : { f: 'read', value: null }
  },
  requestFor: (_memory, { f, value }) => (f === 'write' ? { type: 'write', value: value as number } : { type: 'read' }),
  // The history of operations shows a read's value rather than the record around it.
  completeOrRetry: (_memory, { f }, outcome) =>
    f === 'read' && outcome.type === 'answered'
      ? { ...outcome, response: (outcome.response as { value: number | null }).value }
      : outcome,
})
