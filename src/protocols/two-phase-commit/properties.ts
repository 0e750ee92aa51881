// The properties of atomic commitment, checked for two-phase commit.

import {
  completedStep,
  emitted,
  msg,
  type PeerId,
  propertiesFor,
  type RequestId,
  received,
  sent,
  withNoClientWaiting,
} from '../../protocol.ts'
import { roles, type TwoPhaseCommit, type TwoPhaseCommitNode } from './protocol.ts'

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<TwoPhaseCommit, TwoPhaseCommitNode>()

export const properties = [
  safetyAfterStep({
    id: 'agreement',
    title: 'Agreement',
    description: 'All nodes that decide a transaction reach the same outcome, and the client is told that outcome.',
    memory: () => ({ outcomes: new Map<number, boolean>() }),
    check({ outcomes }, { peer, node, effects }) {
      const committed = emitted(effects, 'committed').map(({ transaction }) => transaction)
      // A restarted coordinator may have logged a commit that it never announced.
      const records = node.role === 'coordinator' ? node.saved.committed.keys() : []
      for (const transaction of [...records, ...committed]) {
        if (outcomes.get(transaction) === false)
          return msg('{peer} committed a transaction that another node had aborted', { peer })
        outcomes.set(transaction, true)
      }
      for (const { transaction } of emitted(effects, 'aborted')) {
        if (outcomes.get(transaction) === true)
          return msg('{peer} aborted a transaction that another node had committed', { peer })
        outcomes.set(transaction, false)
      }
      const told = node.role === 'coordinator' && effects.find(effect => effect.type === 'respond')
      return (
        !told ||
        told.response === committed.length > 0 ||
        msg('{peer} reported the wrong outcome to its client', { peer })
      )
    },
  }),

  safetyAfterStep({
    id: 'commit-validity',
    title: 'Validity',
    description:
      'A transaction commits only if every participant has prepared and the coordinator has logged the decision.',
    memory: () => ({ prepared: new Map<string, readonly PeerId[]>() }),
    check({ prepared }, { peer, node, effects }) {
      for (const { transaction, traveler } of emitted(effects, 'prepared')) {
        const key = `${transaction} ${traveler}`
        prepared.set(key, [...(prepared.get(key) ?? []), peer])
      }
      if (node.role === 'participant') return true
      for (const { transaction, traveler } of emitted(effects, 'committed')) {
        const asked = [...node.saved.committed.get(transaction)!]
        const missing = asked.find(other => !prepared.get(`${transaction} ${traveler}`)?.includes(other))
        if (missing !== undefined) return msg('{peer} committed before {missing} had prepared', { peer, missing })
        const saved = effects.flatMap(effect => (effect.type === 'save' ? [effect.durable] : [])).at(-1)
        if (saved?.type !== 'coordinator' || !saved.committed.has(transaction))
          return msg('{peer} committed without logging the decision', { peer })
      }
      return true
    },
  }),

  safety({
    id: 'durability',
    title: 'Durability',
    description: 'A confirmed booking is never lost or given to another client.',
    memory: () => ({ asked: new Map<RequestId, string>(), owners: new Map<PeerId, string | null>() }),
    check({ asked, owners }, event, cluster) {
      // A cancellation can reach the disk even if the node crashes before replying.
      if (event.type === 'step' && event.input.type === 'request' && event.input.request.type === 'cancel')
        owners.delete(event.node)
      const step = completedStep(event, cluster)
      if (step?.node.role !== 'participant') return true
      const { peer, input, effects } = step
      const { traveler } = step.node.saved
      const before = owners.get(peer) ?? null
      owners.set(peer, traveler)
      if (before !== null && traveler === null) return msg('{peer} lost {before}’s booking', { peer, before })
      if (before !== null && traveler !== before)
        return msg('{peer} gave {before}’s booking to {traveler}', {
          peer,
          before,
          traveler: String(traveler),
        })
      if (input.type === 'request' && input.request.type === 'book') asked.set(input.requestId, input.request.traveler)
      const told = effects.flatMap(effect =>
        effect.type === 'respond' && effect.response === true ? [effect.requestId] : [],
      )
      const deceived = told.map(requestId => asked.get(requestId)).find(name => name !== traveler)
      return (
        deceived === undefined || msg('{peer} confirmed a booking to {deceived} without making it', { peer, deceived })
      )
    },
  }),

  safetyAfterStep({
    id: 'atomicity',
    title: 'Atomicity',
    description: 'A participant applies a transaction’s booking if the transaction commits, but never if it aborts.',
    before: node => (node.role === 'participant' ? node.saved.prepared : null),
    check(_memory, { peer, node, input, effects }, _cluster, prepared) {
      if (node.role === 'coordinator') return true
      const { traveler, latestCommit } = node.saved
      const decided = received(input, 'decide')?.message
      const isLost = decided?.isCommitted === true && latestCommit < decided.transaction
      if (isLost || emitted(effects, 'committed').some(event => event.traveler !== traveler))
        return msg('{peer} did not apply a committed transaction', { peer })
      const isGiven = emitted(effects, 'aborted').some(({ transaction }) => transaction === prepared?.transaction)
      return !isGiven || traveler !== prepared?.traveler || msg('{peer} applied an aborted transaction', { peer })
    },
  }),

  withNoClientWaiting(
    liveness({
      id: 'termination',
      title: 'Termination',
      description:
        'Once the coordinator is reachable and messages arrive in time, every transaction ends, and its locks and commit record are released.',
      check(_memory, cluster) {
        const { livenessCore } = cluster
        const nodes = livenessCore.map(peer => [peer, cluster.node(peer)!] as const)
        const coordinator = nodes.map(([, node]) => node).find(node => node.role === 'coordinator')
        if (coordinator === undefined) return true
        const locked = nodes.find(([, node]) => node.role === 'participant' && node.saved.prepared !== null)
        if (locked !== undefined) return msg('{node} remained in doubt', { node: locked[0] })
        const crowded = nodes.find(([, node]) => node.role === 'participant' && node.waiting.length > 0)
        if (crowded !== undefined)
          return msg('{node} kept a client waiting for an unlocked resource', { node: crowded[0] })
        const unconfirmed = [...coordinator.saved.committed.values()].flatMap(peers => [...peers])
        const silent = unconfirmed.find(peer => livenessCore.includes(peer))
        return silent === undefined || msg('the coordinator never recorded an acknowledgment from {silent}', { silent })
      },
    }),
  ),

  reachabilityAfterStep({
    id: 'lock-wait',
    title: 'Blocking',
    description: 'A client waits for a resource that a prepared transaction has locked.',
    check: (_memory, { node }) => node.role === 'participant' && node.waiting.length > 0,
  }),

  reachabilityAfterStep({
    id: 'cooperative-termination',
    title: 'Cooperative termination',
    description: 'An in-doubt participant learns the outcome from another participant.',
    check(_memory, { input, effects }) {
      const response = received(input, 'getOutcomeReply')
      return (
        response !== undefined &&
        roles.of(response.from) === 'participant' &&
        effects.some(({ type }) => type === 'emit')
      )
    },
  }),

  safetyAfterStep({
    id: 'abort-is-final',
    title: 'Abort is final',
    description: 'A participant that has aborted a transaction never votes yes on it.',
    memory: () => new Set<string>(),
    check(aborted, { peer, input, effects }) {
      for (const { transaction } of emitted(effects, 'aborted')) aborted.add(`${peer} ${transaction}`)
      const asked = received(input, 'prepare')?.message
      if (asked === undefined || !aborted.has(`${peer} ${asked.transaction}`)) return true
      const isYes = sent(effects, 'prepareReply').some(({ message }) => message.response)
      return (
        !isYes ||
        msg('{peer} voted yes on {traveler}’s transaction after aborting it', { peer, traveler: asked.traveler })
      )
    },
  }),
]
