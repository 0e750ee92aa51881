// The properties of leader election: each epoch has at most one leader, and the highest running node eventually leads.

import { compareMembers, majority } from '../../algorithms.ts'
import { type Durable, emitted, evictOldest, msg, type PeerId, propertiesFor, sent } from '../../protocol.ts'
import { type Election, type ElectionNode, type ElectionOptions, electionDecisions } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Election, ElectionNode, ElectionOptions>()

export const properties = [
  safetyAfterStep({
    id: 'election-safety',
    title: 'Election safety',
    description: 'At most one leader is elected in each epoch.',
    source: 'election safety',
    memory: () => ({ leaders: new Map<number, PeerId>() }),
    check({ leaders }, { peer, node, effects }) {
      for (const { epoch } of emitted(effects, 'leads')) {
        const other = leaders.get(epoch)
        if (other !== undefined)
          return msg('{other} and {peer} were both elected in epoch {epoch}', { peer, epoch, other })
        leaders.set(epoch, peer)
      }
      const { epoch } = node.saved
      const elected = leaders.get(epoch)
      return (
        node.role !== 'leader' ||
        elected === undefined ||
        elected === peer ||
        msg('{peer} acted as the leader in epoch {epoch}, which {elected} had won', { peer, epoch, elected })
      )
    },
  }),

  safetyAfterStep({
    id: 'leader-validity',
    title: 'Leader validity',
    description:
      'A node follows a leader, or reports it to a client, only if that leader was elected in the node’s epoch.',
    memory: () => ({ elected: new Set<string>() }),
    check({ elected }, { peer, node, effects }) {
      const { epoch } = node.saved
      if (epoch === 0) return true // In epoch 0, the highest node leads without an election.
      if (node.role === 'leader') elected.add(`${peer} ${epoch}`)
      const told = effects.flatMap(effect => (effect.type === 'respond' ? [effect.response as PeerId] : []))
      const unelected = [node.leader, ...told].find(leader => leader !== null && !elected.has(`${leader} ${epoch}`))
      return (
        unelected === undefined ||
        msg('{peer} named {unelected} as the leader, although {unelected} had not won epoch {epoch}', {
          peer,
          unelected: String(unelected),
          epoch,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'one-vote-per-epoch',
    title: 'One vote per epoch',
    description:
      'A node votes for at most one candidate per epoch and never returns to an earlier epoch, even after a restart.',
    memory: () => ({ agreed: new Map<PeerId, Durable<Election>>() }),
    check({ agreed }, { peer, node: { saved } }) {
      const before = agreed.get(peer) ?? saved
      agreed.set(peer, saved)
      if (saved.epoch < before.epoch)
        return msg('{peer} went back from epoch {epoch} to epoch {older}', {
          peer,
          epoch: before.epoch,
          older: saved.epoch,
        })
      const isKept = saved.epoch > before.epoch || before.agreedTo === null || saved.agreedTo === before.agreedTo
      return (
        isKept ||
        msg('{peer} withdrew its vote for {candidate} in epoch {epoch}', {
          peer,
          candidate: before.agreedTo,
          epoch: saved.epoch,
        })
      )
    },
  }),

  safetyAfterStep({
    id: 'highest-node-leads',
    title: 'No lower leader',
    description: 'A node never follows a leader whose ID is lower than its own.',
    source: 'bully',
    check: (_options, { peer, node: { leader } }) =>
      leader === null ||
      compareMembers(leader, peer) >= 0 ||
      msg('{peer} followed {leader}, which has a lower ID', { peer, leader }),
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'Once messages arrive within the timeouts, all connected nodes follow the one with the highest ID.',
    source: 'termination',
    check(_options, cluster) {
      const highest = cluster.livenessCore.toSorted(compareMembers).at(-1)!
      const other = cluster.livenessCore.find(peer => cluster.node(peer)?.leader !== highest)
      return other === undefined || msg('{other} did not end up following {highest}', { other, highest })
    },
  }),

  reachabilityAfterStep({
    id: 'leader-replaced',
    title: 'Leader steps down',
    description: 'A leader steps down because of a new election.',
    check: (_options, { effects }) => emitted(effects, 'stepsDown').length > 0,
  }),

  safetyAfterStep({
    id: 'majority-quorum',
    appliesTo: ({ needsMajority }) => needsMajority,
    title: 'Majority vote (when required)',
    description: 'With majority voting on, a candidate leads only after more than half of the nodes have voted for it.',
    source: 'quorum',
    memory: ({ needsMajority }) => ({ needsMajority, agreed: new Map<string, Set<PeerId>>() }),
    check({ needsMajority, agreed }, { peer, node: { saved }, effects }, cluster) {
      const candidacy = `${saved.agreedTo} ${saved.epoch}`
      agreed.set(candidacy, (agreed.get(candidacy) ?? new Set()).add(peer))
      evictOldest(agreed)
      const [leads] = emitted(effects, 'leads')
      if (!needsMajority || leads === undefined) return true
      const count = agreed.get(`${peer} ${leads.epoch}`)?.size ?? 0
      return (
        count >= majority(cluster.members.length) ||
        msg('{peer} became the leader with only {count, plural, one {# vote} other {# votes}}', { peer, count })
      )
    },
  }),

  safetyAfterStep({
    id: 'yields-only-to-higher',
    title: 'Yields only to higher IDs',
    description: 'A candidate that is looking for higher nodes drops out only when it hears of one.',
    before: electionDecisions.isSearching,
    check(_options, { peer, node, input }, _cluster, wasSearching) {
      if (!wasSearching || node.role !== 'follower') return true
      const heardOf =
        input.type !== 'message' ? peer : 'candidate' in input.message ? input.message.candidate : input.from
      return compareMembers(heardOf, peer) > 0 || msg('{peer} dropped out without hearing of a higher node', { peer })
    },
  }),

  safetyAfterStep({
    id: 'bounded-forwarding',
    appliesTo: ({ algorithm }) => algorithm === 'ring',
    title: 'Bounded forwarding',
    description: 'A ring message is forwarded at most as many times as the ring has nodes.',
    source: 'ring',
    /** We use the largest size so far, because a node may learn late that a member has left. */
    memory: () => ({ membersMax: 0 }),
    check(memory, { effects }, { members }) {
      memory.membersMax = Math.max(memory.membersMax, members.length)
      const ringMessage = sent(effects, 'ringMessage').find(({ message }) => message.hops > memory.membersMax)?.message
      return (
        ringMessage === undefined ||
        msg('{candidate}’s message kept circling the ring', { candidate: ringMessage.candidate })
      )
    },
  }),
]
