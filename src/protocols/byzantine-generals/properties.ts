// The properties apply to loyal generals. They hold with at most m traitors and, for oral messages, more than 3m
// generals.

import { type ClusterView, digest, emitted, msg, type PeerId, propertiesFor } from '../../protocol.ts'
import type { General } from './node-state.ts'
import { type ByzantineGeneralsOptions, isByzantine, isTwoGenerals } from './protocol.ts'
import type { ByzantineGenerals, CommanderOrder } from './schemas.ts'

const { safety, safetyAfterStep, liveness, reachability } = propertiesFor<
  ByzantineGenerals,
  General,
  ByzantineGeneralsOptions
>()

export const properties = [
  safetyAfterStep({
    id: 'agreement',
    title: 'Agreement (IC1)',
    description: 'All loyal lieutenants obey the same order.',
    source: 'IC1',
    appliesTo: isByzantine,
    check(options, { effects }, cluster) {
      if (isTwoGenerals(options) || emitted(effects, 'obeyed').length === 0) return true
      const [first, ...others] = obeyedOrders(cluster)
      const other = others.find(({ order }) => order !== first!.order)
      return (
        other === undefined ||
        msg('{first} chose {order}, but {second} chose {other}', {
          first: first!.peer,
          order: first!.order,
          second: other.peer,
          other: other.order,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'validity',
    title: 'Validity (IC2)',
    description: 'If the commander is loyal, every loyal lieutenant obeys the commander’s order.',
    source: 'IC2',
    appliesTo: isByzantine,
    check(options, { effects }, cluster) {
      if (isTwoGenerals(options) || emitted(effects, 'obeyed').length === 0) return true
      const commander = cluster.members.find(peer => cluster.node(peer)?.role === 'commander')
      if (commander === undefined || !cluster.isHonest(commander)) return true
      const order = cluster.node(commander)!.obeyed
      const other = obeyedOrders(cluster).find(lieutenant => lieutenant.order !== order)
      return (
        other === undefined ||
        msg('{commander} ordered {order}, but {general} chose {other}', {
          commander,
          order: String(order),
          general: other.peer,
          other: other.order,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'coordinated-attack',
    title: 'Coordinated attack',
    description: 'A general attacks only if the other general attacks too.',
    appliesTo: isTwoGenerals,
    check(options, { effects }, cluster) {
      if (isByzantine(options) || emitted(effects, 'obeyed').length === 0) return true
      const [attacker, other] = (['attack', 'retreat'] as const).map(order =>
        cluster.members.find(peer => cluster.isHonest(peer) && cluster.node(peer)?.obeyed === order),
      )
      return (
        attacker === undefined ||
        other === undefined ||
        msg('{attacker} attacked, but {other} retreated', { attacker, other })
      )
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'Every loyal general decides after m + 1 synchronous rounds, even if traitors send nothing.',
    check(_memory, cluster) {
      const idle = cluster.livenessCore.find(peer => cluster.isHonest(peer) && cluster.node(peer)!.obeyed === null)
      return idle === undefined || msg('{idle} never decided', { idle })
    },
  }),

  safety({
    id: 'message-complexity',
    title: 'Message complexity',
    description: 'No loyal general sends more messages than the algorithm needs.',
    source: 'OM(m), SM(m)',
    memory: options => ({ options, sent: new Map<PeerId, number>() }),
    check({ options, sent }, event, cluster) {
      if (event.type !== 'step' || !cluster.isHonest(event.node)) return true
      const { node, effects } = event
      const messages = (sent.get(node) ?? 0) + effects.filter(({ type }) => type === 'send').length
      sent.set(node, messages)
      // A restarted general's state no longer says which role it had when it sent its messages.
      const role = node === options.commander ? 'commander' : 'lieutenant'
      const most = messagesMax(role, cluster.members.length, options)
      return (
        messages <= most ||
        msg('{node} sent {messages} messages, but the algorithm needs at most {most}', { node, messages, most })
      )
    },
  }),

  reachability({
    id: 'conflicting-orders',
    title: 'Conflicting orders',
    appliesTo: isByzantine,
    description: 'A loyal lieutenant receives both an order to attack and an order to retreat.',
    check: (_memory, _event, cluster) =>
      cluster.members.some(peer => cluster.isHonest(peer) && receivedOrders(cluster.node(peer)).size > 1),
  }),
]

/**
 * Assumption A3: when a lieutenant ends a round, it has every message that loyal generals send in that round. Real peers
 * break this in two ways: a message takes too long, or its sender's rounds lag behind.
 */
export const synchronousRounds = safety({
  id: 'synchronous-rounds',
  title: 'Synchronous rounds',
  description: 'Every message of a loyal general arrives within its round.',
  memory: options => ({
    options,
    /** The last round that each general has ended. Ending a round sends the messages of the next one. */
    endedRounds: new Map<PeerId, number>(),
    inFlight: new Map<string, Set<string>>(),
  }),
  check({ options, endedRounds, inFlight }, event, cluster) {
    // The two generals make no such assumption: any message may be lost.
    if (event.type !== 'step' || isTwoGenerals(options)) return true
    const { commander, roundMs } = options
    const { node, input, effects } = event
    const inFlightOn = (from: PeerId, to: PeerId, round: number) => {
      const key = `${from} ${to} ${round}`
      return inFlight.get(key) ?? inFlight.set(key, new Set()).get(key)!
    }
    if (input.type === 'message') {
      const { from, message } = input
      const round = message.type === 'oral' ? message.path.length : message.signatures.length
      inFlightOn(from, node, round).delete(digest(message))
    }
    if (input.type !== 'timer') return true
    const round = input.timer.number
    endedRounds.set(node, round)
    for (const effect of effects)
      if (effect.type === 'send') inFlightOn(node, effect.to, round + 1).add(digest(effect.message))
    if (round === 0 || !cluster.isHonest(node)) return true
    const senders = round === 1 ? [commander] : cluster.members.filter(peer => peer !== commander && peer !== node)
    for (const sender of senders.filter(peer => cluster.isHonest(peer))) {
      if ((endedRounds.get(sender) ?? -1) < round - 1)
        return msg(
          'The protocol assumes synchronous rounds of {roundMs} ms, but {sender} was more than a round behind {node}.',
          { roundMs, sender, node },
        )
      if (inFlightOn(sender, node, round).size > 0)
        return msg(
          'The protocol assumes synchronous rounds of {roundMs} ms, but a message from {sender} was delayed beyond the end of the round at {node}.',
          { roundMs, sender, node },
        )
    }
    return true
  },
})

function obeyedOrders(
  cluster: ClusterView<General>,
): readonly { readonly peer: PeerId; readonly order: CommanderOrder }[] {
  return cluster.members.flatMap(peer => {
    const general = cluster.node(peer)
    if (general?.role !== 'lieutenant' || general.obeyed === null || !cluster.isHonest(peer)) return []
    return [{ peer, order: general.obeyed }]
  })
}

const receivedOrders = (general: General | undefined): ReadonlySet<CommanderOrder> =>
  new Set([...(general?.ordersByPath.values() ?? []), ...(general?.signedOrders.map(({ order }) => order) ?? [])])

/**
 * The maximum number of messages that a loyal general sends. In OM(m), a lieutenant relays along every path to every
 * general not yet on it (§3). In SM(m), it relays each order once.
 */
function messagesMax(
  role: General['role'],
  generals: number,
  { algorithm, m }: Pick<ByzantineGeneralsOptions, 'algorithm' | 'm'>,
): number {
  if (algorithm === 'twoGenerals')
    return role === 'commander' ? (generals - 1) * (1 + Math.floor(m / 2)) : Math.ceil(m / 2)
  if (role === 'commander') return generals - 1
  if (algorithm === 'signed') return 2 * (generals - 2)
  let paths = 1
  let messages = 0
  for (let round = 1; round <= m; round++) {
    messages += paths * (generals - 1 - round)
    paths *= generals - 1 - round
  }
  return messages
}
