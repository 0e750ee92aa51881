// Holds an honest vote, adds traitors until agreement fails, and then makes everyone honest again.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import { fitText } from '../fit-text.ts'
import type { CardContext } from '../scene.ts'
import type { SnapshotOf } from '../session.ts'
import { type Experiment, Tour, type TourOptions } from '../tour.ts'
import { planVote } from './plan.ts'
import { ByzantineVoteSession } from './session.ts'
import type { VoteSummary } from './summary.ts'

/** The smallest vote that tolerates a traitor. */
const votersMin = 4

export class VoteTour extends Tour<ByzantineVoteSession> {
  constructor(swarm: PageSwarm, options: TourOptions<ByzantineVoteSession>) {
    super(swarm, host => new ByzantineVoteSession(host, options))
  }

  protected suggest({ scene, picture: { summary }, replay }: SnapshotOf<ByzantineVoteSession>): Experiment {
    const { t, session, offlinePeers } = this
    if (offlinePeers.length > 0) return this.reconnectExperiment(offlinePeers)
    if (session.isStartingVote) return { label: t('Voting…') }
    const visitor = session.actor
    // Unlike the other steps, the visitor's ballot does not wait for the replay, which can begin at any moment.
    if (summary?.verdict.type === 'pending' && visitor.canCast) {
      const option = fitText(summary.vote.options[0] ?? '', 120)
      return { label: t('Vote for {option}', { option }), run: () => void visitor.cast(0) }
    }
    if (replay.isPlaying) return { label: t('Replaying…') }
    if (summary?.verdict.type === 'pending') return this.#whileOpen(summary, scene)
    const isBystander = !session.voters.some(voter => voter.isFree || voter.session.vote?.isVoter)
    if (isBystander) return { label: t('Leave this vote'), run: session.leaveVote }
    const { label, traitors } = planVote(scene, summary)
    const hasCompany = session.voterCount > 1 || this.swarm.canAddPeer
    return { label, run: hasCompany ? signal => this.#hold(traitors, signal) : undefined }
  }

  protected override explainLoss(peer: PeerId, { picture: { summary } }: SnapshotOf<ByzantineVoteSession>): string {
    const { t } = this
    if (summary === null) return t('No vote has started yet, so no quorum depends on it.')
    if (!summary.vote.replicas.includes(peer))
      return t('It is not one of the vote’s replicas, so no quorum depends on it.')
    const { vote, absent, verdict } = summary
    const { quorum } = vote
    if (verdict.type === 'violated') return t('The other replicas still have the proof that agreement was violated.')
    if (vote.phase === 'closed')
      return t('The result stands: a quorum of {quorum} signed it, and the other peers have a copy.', { quorum })
    const count = vote.replicas.filter(id => id !== peer && !absent.includes(id)).length
    return count >= quorum
      ? t('A quorum takes {quorum} replicas, and {count} are left, so the vote can go on.', { quorum, count })
      : t('A quorum takes {quorum} replicas, so the vote must wait until enough are back.', { quorum })
  }

  protected override isBetweenRounds({ picture: { summary } }: SnapshotOf<ByzantineVoteSession>): boolean {
    return summary?.verdict.type !== 'pending'
  }

  /** Says what an open vote is waiting for, and offers a way on. */
  #whileOpen({ vote, awaited }: VoteSummary, { t, peers }: CardContext): Experiment {
    const { session } = this
    const { actor: visitor, voters } = session
    if (vote.phase !== 'voting') return { label: t('Voting…') }
    const chair = voters.find(({ id }) => id === vote.chair)?.session
    const [latecomer] = chair?.latecomers ?? []
    if (latecomer !== undefined)
      return {
        label: t('Let {name} vote', { name: peers.nameOf(latecomer.id) }),
        run: () => chair?.vote?.admit(latecomer),
      }
    if (!voters.some(voter => voter.session.vote?.isVoter)) {
      if (!visitor.canReach(vote.chair)) return { label: t('Leave this vote'), run: session.leaveVote }
      return {
        label: t('Ask to vote'),
        run: visitor.session.vote?.isLatecomer ? undefined : () => visitor.session.join(),
      }
    }
    if (awaited.length === 0 || session.endableVotes.length === 0) return { label: t('Voting…') }
    const run = async (signal: AbortSignal) => {
      await session.endVoting()
      if (chair !== undefined) await session.waitFor(() => chair.vote?.phase !== 'voting', signal)
    }
    return { label: t('End voting now'), run }
  }

  async #hold(traitors: readonly PeerId[], signal: AbortSignal): Promise<void> {
    const { session } = this
    await session.waitFor(() => session.isReady, signal)
    if (traitors.length > 0 || !this.isOneOfSeveral)
      await this.growTo(session.models.size + votersMin - 1 - session.actor.others.length, signal)
    await session.waitFor(() => session.isReady, signal)
    const visitor = session.actor
    const question = visitor.nextQuestion(session.firstQuestion)
    // A peer that is still in a stalled vote would refuse the invitation.
    for (const voter of session.voters) if (!voter.isFree) voter.session.abandon()
    this.select(this.swarm.peers[0])
    if (await visitor.start(question, traitors)) void visitor.cast(0)
  }
}
