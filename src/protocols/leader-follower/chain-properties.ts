// The properties of chain replication. They judge the chain by its master's configuration.

import {
  type CompletedStep,
  deepEqual,
  isFullyConnected,
  msg,
  noteRequest,
  type PeerId,
  propertiesFor,
  type RequestId,
  takeSettled,
  withNoClientWaiting,
} from '../../protocol.ts'
import type { LeaderFollowerNode } from './node-state.ts'
import { hasChain, type LeaderFollowerOptions } from './options.ts'
import { noWrites, observeAcknowledgedWrites } from './properties.ts'
import type { LeaderFollower, LogEntry } from './schemas.ts'

const { safetyAfterStep, liveness } = propertiesFor<LeaderFollower, LeaderFollowerNode, LeaderFollowerOptions>()

interface ChainLogs {
  /** The servers in the master's configuration, apart from one that is still joining. */
  servers: readonly PeerId[]
  /** Each server's log, which survives a crash. */
  readonly logs: Map<PeerId, readonly LogEntry[]>
}
const noLogs = (): ChainLogs => ({ servers: [], logs: new Map() })

export const chainProperties = [
  safetyAfterStep({
    id: 'strong-consistency',
    title: 'Strong consistency',
    description: 'A read from a chain returns every write that was acknowledged or read before it began.',
    source: 'for fail-stop servers',
    appliesTo: hasChain,
    /** `seen` is the log as far as clients know it, and `reads` holds its value when each pending read began. */
    memory: () => ({ ...noWrites(), seen: new Map<number, string>(), reads: new Map<RequestId, [number, string][]>() }),
    check(memory, step) {
      const { peer, node, input, effects } = step
      if (node.saved.chain === null) return true
      const { seen, reads } = memory
      noteRequest(reads, input, 'read', () => [...seen])
      observeAcknowledgedWrites(memory, step)
      for (const { number, author } of memory.saved.splice(0)) seen.set(number, author)
      for (const [expected, outcome] of takeSettled(reads, effects)) {
        if (outcome.type !== 'respond') continue
        const authors = outcome.response as readonly string[]
        const [number] = expected.find(([number, author]) => authors[number - 1] !== author) ?? []
        if (number !== undefined)
          return msg('a read from {peer} missed write {number}, which had already been acknowledged or read', {
            peer,
            number,
          })
        for (const [index, author] of authors.entries()) seen.set(index + 1, author)
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'update-propagation',
    title: 'Update propagation',
    description: 'In a chain, each server’s log is a prefix of its predecessor’s.',
    source: 'Update Propagation Invariant, §3',
    appliesTo: hasChain,
    memory: noLogs,
    check(memory, step) {
      if (!observeLogs(memory, step)) return true
      const { servers, logs } = memory
      for (const [index, peer] of servers.slice(1).entries()) {
        const predecessor = servers[index]!
        const longer = logs.get(predecessor) ?? []
        if (logs.get(peer)?.some(({ author }, position) => longer[position]?.author !== author))
          return msg('{peer}’s log is not a prefix of {predecessor}’s', { peer, predecessor })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'stored-on-whole-chain',
    title: 'Stored on the whole chain',
    description: 'Every server in a chain has every acknowledged write, unless that server is still joining.',
    appliesTo: hasChain,
    memory: () => ({ ...noLogs(), ...noWrites() }),
    check(memory, step) {
      if (!observeLogs(memory, step)) return true
      observeAcknowledgedWrites(memory, step)
      for (const peer of memory.servers) {
        const log = memory.logs.get(peer) ?? []
        const missing = memory.saved.find(({ number, author }) => log[number - 1]?.author !== author)
        if (missing !== undefined)
          return msg('{peer} is in the chain but lacks {author}’s acknowledged write {number}', {
            peer,
            author: missing.author,
            number: missing.number,
          })
      }
      return true
    },
  }),

  withNoClientWaiting(
    liveness({
      id: 'chain-repair',
      title: 'Chain repair',
      description:
        'Once faults stop, the master removes crashed servers and adds those that have returned, and the chain commits every write that it holds.',
      appliesTo: hasChain,
      check(_options, cluster) {
        const core = cluster.livenessCore
        const master = core.find(peer => cluster.node(peer)!.isMaster)
        if (master === undefined) return true
        const { servers, joining } = cluster.node(master)!.saved.chain!
        if (!servers.some(peer => peer !== joining && core.includes(peer))) return true // The log is out of reach.
        const crashed = servers.find(peer => cluster.node(peer) === undefined)
        if (crashed !== undefined) return msg('{peer} crashed but was never removed from the chain', { peer: crashed })
        // A server that reaches the master but not its neighbors blocks the chain.
        if (!servers.every(peer => core.includes(peer))) return true
        const outside = core.find(peer => peer !== master && !servers.includes(peer))
        if (outside !== undefined && isFullyConnected(cluster))
          return msg('{peer} never joined the chain', { peer: outside })
        const { log } = cluster.node(servers[0]!)!.saved
        const behind = servers.find(peer => {
          const { saved } = cluster.node(peer)!
          return peer !== joining && (saved.confirmedCount < log.length || !deepEqual(saved.log, log))
        })
        return behind === undefined || msg('{node} never committed its whole log', { node: behind })
      },
    }),
  ),
]

/** Returns false in the leader topology. */
function observeLogs(memory: ChainLogs, { peer, node }: CompletedStep<LeaderFollower, LeaderFollowerNode>): boolean {
  const { chain, log } = node.saved
  if (chain === null) return false
  if (node.isMaster) memory.servers = chain.servers.filter(server => server !== chain.joining)
  else memory.logs.set(peer, log)
  return true
}
