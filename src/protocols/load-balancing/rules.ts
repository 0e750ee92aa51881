// Rules of load balancing: everybody is served, in order, and nobody waits where nobody works.

import { noRequests, observeRequests, overdueRequest } from '../../checkers/rules/client-requests.ts'
import { emitted, received, sent } from '../../checkers/rules/completed-step.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import type { PeerId, Ticket } from '../../core/ids.ts'
import { balancer, type LoadBalancingNode, type LoadBalancingOptions, slowServer } from './protocol.ts'
import type { LoadBalancing } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<
  LoadBalancing,
  LoadBalancingNode,
  LoadBalancingOptions
>()

export const rules = [
  eventually({
    id: 'R1',
    says: 'Whoever has come in is served in the end, though servers crash.',
    memory: () => noRequests<LoadBalancing>(),
    observe: (requests, event) => observeRequests(requests, event),
    check(requests, cluster) {
      const request = overdueRequest(requests, cluster)?.request
      return request?.type !== 'eat' || cluster.livenessCore.length === 1 || `guest ${request.guest} still waits`
    },
  }),

  alwaysAfterStep({
    id: 'R2',
    says: 'Each server serves its guests in the order in which they came.',
    source: 'first in, first out',
    before: node => (node.role === 'server' ? [...node.queue] : []),
    check(_options, { peer, node }, _cluster, before = []) {
      if (node.role !== 'server') return true
      const remaining = before.filter(id => node.queue.includes(id))
      const isInOrder = remaining.every((id, place) => node.queue[place] === id)
      return isInOrder || `at ${peer}, somebody goes ahead of those who came before`
    },
  }),

  alwaysAfterStep({
    id: 'R3',
    says: 'Nobody is sent to a server that does not answer, while another one does. Who answers again gets guests again.',
    source: 'health checks',
    /** By server: how often it was asked for its queue since it last answered. */
    memory: () => new Map<PeerId, number>(),
    check(askedCounts, { node, input, effects }, cluster) {
      if (node.role !== 'balancer') return true
      if (input.type === 'start') askedCounts.clear()
      const answer = received(input, 'queue')
      if (answer !== undefined) askedCounts.delete(answer.from)
      for (const { to } of sent(effects, 'askQueue')) askedCounts.set(to, (askedCounts.get(to) ?? 0) + 1)
      const isSilent = (server: PeerId) => (askedCounts.get(server) ?? 0) > 1
      const shunned = cluster.members.find(peer => node.silent.has(peer) && !isSilent(peer))
      if (shunned !== undefined) return `${shunned} answers, and gets no guests`
      const wrong = sent(effects, 'enqueue').find(({ to }) => isSilent(to))
      const others = cluster.members.filter(peer => peer !== balancer && !isSilent(peer))
      return wrong === undefined || others.length === 0 || `${wrong.to} is silent, and still gets guests`
    },
  }),

  alwaysAfterStep({
    id: 'R4',
    says: 'With the shortest queue or one queue for all, nobody waits while a server is free.',
    source: 'work conservation',
    check({ strategy }, { node, input }, cluster) {
      const isConserving = strategy === 'leastConnections' || strategy === 'sharedQueue'
      if (node.role !== 'balancer' || !isConserving) return true
      const servers = [...node.guests.values()].map(({ server }) => server)
      const free = cluster.members.find(peer => peer !== balancer && !node.silent.has(peer) && !servers.includes(peer))
      const isBehindOthers = input.type === 'request' && servers.indexOf(servers.at(-1)!) < servers.length - 1
      return free === undefined || !(isBehindOthers || servers.includes(null)) || `a guest waits, and ${free} is free`
    },
  }),

  alwaysAfterStep({
    id: 'R6',
    says: 'With consistent hashing, a guest gets the same server each time, as long as the same servers answer.',
    source: 'session affinity',
    memory: ({ strategy }: LoadBalancingOptions) => ({ strategy, known: new Map<string, PeerId>() }),
    check({ strategy, known }, { node, effects }, cluster) {
      if (node.role !== 'balancer' || strategy !== 'consistentHashing') return true
      for (const { guest, server } of emitted(effects, 'joined')) {
        const visit = `${guest} ${cluster.members.filter(peer => !node.silent.has(peer))}`
        if ((known.get(visit) ?? server) !== server)
          return `guest ${guest} is sent to ${server}, which does not know them`
        known.set(visit, server)
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R7',
    says: 'No two guests have the same number, also if the door has crashed in between.',
    memory: () => new Map<number, Ticket>(),
    check(guests, { node }) {
      for (const [id, { ticket }] of node.role === 'balancer' ? node.guests : []) {
        if ((guests.get(id) ?? ticket) !== ticket) return `two guests have number ${id}`
        guests.set(id, ticket)
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R8',
    says: 'Who looks at all queues takes the shortest, and who looks at two never takes the longest.',
    source: 'power of two choices',
    check({ strategy }, { node, input, effects }, cluster) {
      const [joined] = emitted(effects, 'joined')
      if (node.role !== 'balancer' || input.type !== 'request' || joined === undefined) return true
      const earlier = [...node.guests.values()].filter(({ ticket }) => ticket !== input.ticket)
      const lengthAt = (peer: PeerId) => earlier.filter(({ server }) => server === peer).length
      const others = cluster.members.filter(peer => ![balancer, joined.server].includes(peer) && !node.silent.has(peer))
      const shorter = others.filter(peer => lengthAt(peer) < lengthAt(joined.server))
      const isWrong = strategy === 'leastConnections' || (strategy === 'twoChoices' && shorter.length === others.length)
      return !isWrong || shorter.length === 0 || `the queue of ${shorter[0]} is shorter than that of ${joined.server}`
    },
  }),

  alwaysAfterStep({
    id: 'R9',
    says: 'Servers that take turns get their share of the guests: the same, or one that fits their speed.',
    source: 'round robin',
    /** `turns`: by server, its guests divided by its weight, since the same servers answer. */
    memory: (options: LoadBalancingOptions) => ({ options, answering: '', turns: new Map<PeerId, number>() }),
    check(memory, { node, input, effects }, cluster) {
      const { strategy, slowFactor } = memory.options
      if (node.role !== 'balancer' || (strategy !== 'roundRobin' && strategy !== 'weightedRoundRobin')) return true
      const servers = cluster.members.filter(peer => peer !== balancer && !node.silent.has(peer))
      if (input.type === 'start' || memory.answering !== `${servers}`) memory.turns.clear()
      memory.answering = `${servers}`
      const turnsOf = (server: PeerId) => memory.turns.get(server) ?? 0
      for (const { server } of emitted(effects, 'joined')) {
        const weight = strategy === 'roundRobin' || server === slowServer ? 1 : slowFactor
        memory.turns.set(server, turnsOf(server) + 1 / weight)
        // Credits from before a change of the servers are used up within a few rounds.
        const behind = servers.find(other => turnsOf(server) - turnsOf(other) > cluster.members.length)
        if (behind !== undefined) return `${server} gets the turns of ${behind}`
      }
      return true
    },
  }),

  sometimesAfterStep({
    id: 'R5',
    says: 'Guests are sent to another server, as theirs does not know them any more.',
    check: (_options, { effects }) => emitted(effects, 'moved').length > 0,
  }),
]
