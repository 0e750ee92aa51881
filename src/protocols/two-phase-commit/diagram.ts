// Draws two-phase commit: the coordinator's votes and log, each participant's lock, and the messages of both phases.

import {
  type ClusterMoment,
  type DiagramMessage,
  type DisplayNames,
  type MomentDiagram,
  type ProtocolDiagram,
  withLastReceived,
} from '../../protocol.ts'
import {
  drawJourney,
  journeyNames,
  noTravelers,
  observeTravelers,
  type Travelers,
} from '../shared/travel-booking/diagram.ts'
import type { TwoPhaseCommit, TwoPhaseCommitNode } from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  ...journeyNames,
  coordinator: 'coordinator',
  hasCommitRecord: 'coordinator: COMMIT logged',
  voteCount: 'coordinator: {yes} of {all} votes',
  keptFor: 'locked for {traveler}',
  isInDoubt: 'in doubt',
  prepare: 'PREPARE',
  yes: 'YES',
  no: 'NO',
  commit: 'COMMIT',
  abort: 'ABORT',
  getOutcome: 'DECISION-REQ',
}

export const diagram: ProtocolDiagram<TwoPhaseCommit, TwoPhaseCommitNode, Travelers> = {
  memory: noTravelers,
  observe(travelers, event) {
    // Ignoring acknowledgments keeps the decision's arrow on screen.
    if (event.type === 'step' && event.input.type === 'message' && isConfirmation(event.input.message)) return
    observeTravelers(travelers, event)
  },
  draw,
}

function draw(moment: ClusterMoment<TwoPhaseCommit, TwoPhaseCommitNode, Travelers>): MomentDiagram<TwoPhaseCommitNode> {
  const { nodes, messages, memory, text } = moment
  const inFlight = messages.filter(({ body }) => !isConfirmation(body))
  const { hueOf, signOf, cluster } = drawJourney<TwoPhaseCommitNode>({
    moment,
    agentCaption: coordinatorCaption(),
    statusOf: ({ state }) =>
      state?.role === 'participant' && state.saved.prepared !== null ? text('isInDoubt') : null,
    ownerOf: state => (state.role === 'participant' ? state.saved.traveler : null),
  })

  return {
    node(node) {
      const { state } = node
      const prepared = state?.role === 'participant' ? state.saved.prepared : null
      if (prepared === null) return signOf(node)
      const kept = { hue: hueOf(prepared.traveler), fill: 'light', badge: 'locked' } as const
      return { ...signOf(node), ...kept, caption: text('keptFor', prepared), isChanged: false }
    },
    cluster: signs => cluster(signs, withLastReceived(inFlight, memory.received).flatMap(messageOf)),
  }

  function coordinatorCaption(): string {
    for (const { state, status } of nodes) {
      if (state?.role !== 'coordinator') continue
      // Votes are held in memory only, so a crash loses them.
      const voting = status === 'down' ? undefined : [...state.voting.values()].at(-1)
      if (voting !== undefined)
        return text('voteCount', { yes: voting.yesVotes.length, all: voting.participants.length })
      if (state.saved.committed.size > 0) return text('hasCommitRecord')
    }
    return text('coordinator')
  }

  function messageOf({ id, from, to, body, progress, isLost }: (typeof messages)[number]): readonly DiagramMessage[] {
    const name = nameOf(body)
    return name === null ? [] : [{ id, from, to, text: text(name), progress, isLost }]
  }
}

type Body = ClusterMoment<TwoPhaseCommit>['messages'][number]['body']

const isConfirmation = (body: Body): boolean => body.type === 'decideReply'

/** Returns null for replies that carry no vote or decision. */
function nameOf(body: Body): string | null {
  switch (body.type) {
    case 'prepareReply':
      return body.response ? 'yes' : 'no'
    case 'decide':
      return body.isCommitted ? 'commit' : 'abort'
    case 'getOutcomeReply':
      return { committed: 'commit', aborted: 'abort', undecided: null }[body.response]
    case 'decideReply':
      return null
    default:
      return body.type
  }
}
