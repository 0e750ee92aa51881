// Draws Raft's logs side by side, or the election until there are entries to show. Each leader has a color, which it
// shares with its followers and its entries.

import { type KeyValueCommand, majority } from '../../algorithms.ts'
import {
  type ClusterMoment,
  type Diagram,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type MomentDiagram,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
} from '../../protocol.ts'
import { drawLogs, logNames } from '../shared/replicated-logs/diagram.ts'
import type { CommandLog } from '../shared/replicated-logs/refused-sales.ts'
import { refusedSaleNames, withRefusedSales } from '../shared/replicated-logs/refused-sales-diagram.ts'
import { seatIn, seatNames, wordsOfCommand } from '../shared/replicated-logs/theatre-seats.ts'
import { votersOf } from './configuration.ts'
import type { RaftNode } from './figure-2.ts'
import { type LogEntry, noSession, type Raft } from './schemas.ts'

/** Labels for the diagram. */
export const names: DisplayNames = {
  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  inTerm: 'term {term}',
  leaderStatus: 'term {term}, reaches {count}/{of}',
  preVoting: 'PreVote',
  termAndSeat: 'term {term} · {seat}',
  for: 'votes for {server} in term {term}',
  ...logNames,
  ...seatNames,
  ...refusedSaleNames,
  noOp: 'no-op',
  openSession: 'session',
  configuration: 'config',
  requestVote: 'RequestVote',
  vote: 'vote',
  appendEntries: 'AppendEntries',
  heartbeat: 'heartbeat',
}

interface Elections {
  /** Every server that has been a candidate, in order. */
  readonly candidates: PeerId[]
  readonly leaderByTerm: Map<number, PeerId>
  /** The votes of the latest term that has any. A server's state would forget them on a crash or a second vote. */
  readonly ballot: { term: number; votes: Vote[] }
}

interface Vote {
  readonly voter: PeerId
  readonly candidate: PeerId
}

function addVote(ballot: Elections['ballot'], term: number, vote: Vote): void {
  if (term > ballot.term) Object.assign(ballot, { term, votes: [] })
  const isKnown = ballot.votes.some(({ voter, candidate }) => voter === vote.voter && candidate === vote.candidate)
  if (term === ballot.term && !isKnown) ballot.votes.push(vote)
}

const electionsAndLogs: ProtocolDiagram<Raft, RaftNode, Elections> = {
  memory: () => ({ candidates: [], leaderByTerm: new Map(), ballot: { term: 0, votes: [] } }),
  observe({ candidates, leaderByTerm, ballot }, event) {
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      const isElected = effect.type === 'emit' && effect.event.type === 'becameLeader'
      const isCandidate = isElected || (effect.type === 'send' && effect.message.type === 'requestVote')
      if (isCandidate && !candidates.includes(event.node)) candidates.push(event.node)
      if (isElected) leaderByTerm.set(effect.event.term, event.node)
      if (effect.type !== 'send') continue
      const [{ message, to }, voter] = [effect, event.node]
      if (message.type === 'requestVote') addVote(ballot, message.term, { voter, candidate: voter })
      if (message.type === 'vote' && message.voteGranted) addVote(ballot, message.term, { voter, candidate: to })
    }
  },
  draw,
}

/** The commands in a server's log, from which the diagram works out which sales were rejected. */
const commandLogOf = ({ snapshot, log }: RaftNode): CommandLog => ({
  snapshot,
  commands: log.entries.flatMap(({ content }, place) => {
    if (content.type !== 'command') return []
    const index = log.compactedIndex + place + 1
    const id = content.session === noSession ? `${index}` : `${content.session} ${content.sequenceNumber}`
    return { index, id, command: content.command as KeyValueCommand }
  }),
})

export const diagram = withRefusedSales(
  electionsAndLogs,
  commandLogOf,
  (command, text) => wordsOfCommand(command, text).detail,
)

/** The voters in the newest configuration on any server. Joint consensus has two sets. */
function electoratesOf(nodes: readonly NodeMoment<RaftNode>[]): readonly (readonly PeerId[])[] {
  const newest = nodes
    .flatMap(({ state }) => state ?? [])
    .toSorted((left, right) => left.configurationIndex - right.configurationIndex)
    .at(-1)
  if (newest === undefined) return []
  const { incoming, outgoing } = newest.configuration
  return [incoming, outgoing].filter(voters => voters.length > 0)
}

function draw(moment: ClusterMoment<Raft, RaftNode, Elections>): MomentDiagram<RaftNode> {
  const { nodes, partitions, text } = moment
  const { leaderByTerm } = moment.memory
  // A recording that starts in the middle of a run has missed the earlier elections.
  const candidates = [...new Set([...moment.memory.candidates, ...nodes.flatMap(node => choiceOf(node) ?? [])])]
  const hueOf = (server: PeerId): Hue => hues[candidates.indexOf(server) % hues.length]!
  const supportersOf = (server: PeerId) => nodes.filter(node => choiceOf(node) === server)
  const showsLogs = hasEntriesToShow()

  return {
    node(node) {
      if (node.state === undefined) return {}
      const { role, term, configuration } = node.state
      const choice = choiceOf(node)
      const caption = text(role.type === 'preCandidate' && !showsLogs ? 'preVoting' : role.type)
      const sign = { hue: choice === null ? undefined : hueOf(choice), caption }
      if (role.type !== 'leader') {
        const detail = text('inTerm', { term })
        return { ...sign, detail, ...(role.type === 'candidate' && { role: role.type }) }
      }
      const voters = votersOf(configuration)
      const side = partitions.find(group => group.includes(node.id))
      const reached = supportersOf(node.id).filter(
        ({ id, status }) => status !== 'down' && voters.has(id) && (side?.includes(id) ?? true),
      )
      const detail = text(showsLogs ? 'leaderStatus' : 'inTerm', { term, count: reached.length, of: voters.size })
      return { ...sign, role: role.type, detail }
    },
    cluster: signs => (showsLogs ? logs(signs) : election(signs)),
  }

  /** Whether any log has a command or a preset entry. */
  function hasEntriesToShow(): boolean {
    return nodes.some(({ state }) =>
      state?.log.entries.some(({ term, content }) => content.type === 'command' || !leaderByTerm.has(term)),
    )
  }

  function election(signs: readonly DiagramNode[]): Diagram {
    const messages = moment.messages.flatMap(({ body, ...message }) => {
      if (body.type === 'requestVote') return [{ ...message, text: text(body.type), hue: hueOf(message.from) }]
      if (body.type === 'appendEntries') {
        const label = text(body.entries.length === 0 ? 'heartbeat' : body.type)
        return [{ ...message, text: label, hue: hueOf(message.from) }]
      }
      return body.type === 'vote' && body.voteGranted
        ? [{ ...message, text: text(body.type), hue: hueOf(message.to) }]
        : []
    })
    const ballot = { term: moment.memory.ballot.term, votes: [...moment.memory.ballot.votes] }
    for (const { id, state } of nodes)
      if (state?.votedFor) addVote(ballot, state.term, { voter: id, candidate: state.votedFor })
    const votesFor = (server: PeerId) => ballot.votes.flatMap(vote => (vote.candidate === server ? vote.voter : []))
    const running = candidates.filter(server => votesFor(server).length > 0)
    const quorumOf = (voters: readonly PeerId[]): Diagram => ({
      type: 'quorum',
      members: voters.length,
      needed: majority(voters.length),
      tallies: running.map(server => ({
        header: text('for', { server, term: ballot.term }),
        votes: voters.filter(id => votesFor(server).includes(id)),
        hue: hueOf(server),
      })),
    })
    return {
      type: 'row',
      parts: [{ type: 'network', nodes: signs, partitions, messages }, ...electoratesOf(nodes).map(quorumOf)],
    }
  }

  function logs(signs: readonly DiagramNode[]): Diagram {
    const entries = moment.messages.flatMap(({ body, ...message }) =>
      body.type === 'appendEntries' && body.entries.length > 0 ? [{ ...message, hue: hueOf(message.from) }] : [],
    )
    // Keep the leading no-op visible: it explains why the first command is at index 2.
    return { ...drawLogs(moment, signs, entries, ({ log }) => log, cellOf), collapsedColumns: 0 }
  }

  function cellOf({ term, content }: LogEntry): DiagramCell {
    const leader = leaderByTerm.get(term)
    const cell = { hue: leader ? hueOf(leader) : hueOfPresetTerm(term), mark: `${term}` }
    if (content.type === 'command') {
      const command = content.command as KeyValueCommand
      const detail = text('termAndSeat', { term, seat: seatIn(command.key) ?? command.key })
      return { ...cell, ...wordsOfCommand(command, text), detail }
    }
    const inTerm = text('inTerm', { term })
    if (content.type === 'noOp' && !leader) return { ...cell, text: inTerm }
    return { ...cell, text: text(content.type), detail: inTerm }
  }
}

/** Preset entries have no leader in this run. Their colors come from the end of the palette, since leaders start at the front. */
const hueOfPresetTerm = (term: number): Hue | undefined => (term === 1 ? undefined : hues.at(-1 - (term % 2)))

/** The server's leader or, during an election, the candidate that it voted for. */
const choiceOf = ({ id, state }: NodeMoment<RaftNode>): PeerId | null =>
  state === undefined
    ? null
    : state.role.type === 'leader'
      ? id
      : ((state.role.type === 'follower' ? state.role.leader : null) ?? state.votedFor)
