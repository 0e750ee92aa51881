// Draws an election's messages, votes and cost. Each leader shares a color with its followers.

import { compareMembers, majority } from '../../algorithms.ts'
import {
  type ClusterMoment,
  type Diagram,
  type DiagramMessage,
  type DisplayNames,
  type Hue,
  hues,
  type MessageMoment,
  type MomentDiagram,
  type PeerId,
  type ProtocolDiagram,
} from '../../protocol.ts'
import type { Election, ElectionNode, ElectionOptions } from './protocol.ts'

export const names: DisplayNames = {
  messages: 'messages',
  pizzas: 'Pizzas ordered by each leader',
  orders: '{leader}’s order',
  ofEpoch: 'leader, epoch {epoch}',
  leadersAtOnce: 'leaders at once (allowed only in different epochs)',
  for: 'votes for {leader}',
  election: 'ELECTION',
  electionReply: 'OK',
  coordinator: 'COORDINATOR',
  agree: 'REQUEST-VOTE',
  agreeReply: 'VOTE',
  followerOf: 'follows {leader}',
  ringElection: 'ELECTION({candidate})',
  ringElected: 'ELECTED({candidate})',
}

interface Sent {
  count: number
  wasNetworkCut: boolean
  /** The leaders elected since the partition. Their pizza orders stand even after they step down. */
  elected: readonly PeerId[]
  /** The ring has only one message in flight, so we keep its recent hops on screen. */
  hops: readonly { from: PeerId; to: PeerId; candidate: PeerId; isElected: boolean }[]
}

export const diagram: ProtocolDiagram<Election, ElectionNode, Sent> = {
  memory: () => ({ count: 0, wasNetworkCut: false, elected: [], hops: [] }),
  /** Ring acknowledgments are not counted, because the textbook algorithm has none. */
  observe(sent, event) {
    if (event.type === 'fault' && event.fault.type === 'partition') sent.wasNetworkCut = true
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      if (effect.type === 'send' && effect.message.type !== 'ringMessageReply') sent.count++
      if (effect.type === 'emit' && effect.event.type === 'leads' && sent.wasNetworkCut)
        sent.elected = [...sent.elected, event.node]
    }
    if (event.input.type !== 'message' || event.input.message.type !== 'ringMessage') return
    const { from, message } = event.input
    sent.hops = [...sent.hops, { from, to: event.node, candidate: message.candidate, isElected: message.isElected }]
  },
  draw,
}

function draw(moment: ClusterMoment<Election, ElectionNode, Sent>): MomentDiagram<ElectionNode> {
  const { nodes, messages, partitions, memory, text } = moment
  const { algorithm, needsMajority } = moment.options as ElectionOptions
  const members = nodes.map(({ id }) => id).sort(compareMembers)
  const hueOf = (leader: PeerId): Hue => hues[members.indexOf(leader) % hues.length]!
  const running = nodes.filter(({ status }) => status !== 'down')
  const leaders = running.filter(({ state }) => state?.role === 'leader')
  const candidates = running.filter(({ state }) => state?.role === 'candidate' && state.agreedBy.size > 0)

  return {
    node({ id, status, state, previousState }) {
      if (state === undefined || status === 'down') return {}
      const leader = state.role === 'leader' ? id : (state.leader ?? (needsMajority ? state.saved.agreedTo : null))
      const isChanged = previousState !== undefined && previousState.leader !== state.leader && state.leader !== null
      const role = state.role === 'follower' ? 'member' : state.role
      const caption =
        role === 'leader'
          ? { caption: text('ofEpoch', { epoch: state.saved.epoch }) }
          : state.leader !== null && { caption: text('followerOf', { leader: state.leader }) }
      return leader === null
        ? { role }
        : { role, hue: hueOf(leader), fill: state.role === 'leader' ? 'full' : 'light', isChanged, ...caption }
    },

    cluster: signs => ({
      type: 'row',
      parts: [
        {
          type: 'network',
          nodes: signs,
          partitions,
          aspectRatio: 1.25,
          messages: algorithm === 'ring' ? memory.hops.slice(1 - nodes.length).map(hopOf) : messages.flatMap(messageOf),
        },
        {
          type: 'column',
          parts: [
            ...(memory.wasNetworkCut ? [] : [leaders.length > 1 ? leaderCount() : messageCount()]),
            ...(needsMajority && candidates.length + leaders.length > 0 ? [votes()] : []),
            ...(memory.elected.length > 0 ? [pizzas()] : []),
          ],
        },
      ],
    }),
  }

  function hopOf({ from, to, candidate, isElected }: Sent['hops'][number]): DiagramMessage {
    return { from, to, text: text(isElected ? 'ringElected' : 'ringElection', { candidate }), shortText: candidate }
  }

  function messageOf({ body, ...message }: MessageMoment<Election>): readonly DiagramMessage[] {
    if (body.type === 'agreeReply' && !body.response.isAgreed) return []
    const sender = nodes.find(({ id }) => id === message.from)
    if (message.isLost && sender?.state?.leader) return [] // The sender has stopped waiting for a reply.
    const isOfLeader = body.type === 'coordinator' || body.type === 'agree'
    return [{ ...message, text: text(body.type), ...(isOfLeader ? { hue: hueOf(message.from) } : {}) }]
  }

  function messageCount(): Diagram {
    return { type: 'metric', value: memory.count, text: text('messages') }
  }

  function leaderCount(): Diagram {
    return { type: 'metric', value: leaders.length, text: text('leadersAtOnce') }
  }

  function votes(): Diagram {
    return {
      type: 'quorum',
      members: nodes.length,
      needed: majority(nodes.length),
      tallies: [...leaders, ...candidates].map(({ id, state }) => ({
        header: text('for', { leader: id }),
        votes: [...state!.agreedBy],
        hue: hueOf(id),
      })),
    }
  }

  /** Each leader orders one pizza per member, which makes the cost of split brain visible. */
  function pizzas(): Diagram {
    return {
      type: 'cells',
      label: text('pizzas'),
      isCompact: true,
      rows: members
        .filter(id => memory.elected.includes(id))
        .map(id => ({
          header: text('orders', { leader: id }),
          cells: nodes.map(() => ({ icon: 'pizza', hue: hueOf(id) })),
        })),
    }
  }
}
