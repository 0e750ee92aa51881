// Holds an honest vote, adds traitors until agreement fails, and then makes everyone honest again.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, empty, type Infer, list, peer, text, uint, variantOf } from '../../../engine/core/schema.ts'
import { waitAtMost } from '../../../network/base/async/sleep.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { SwarmMember } from '../../page/swarm-members.ts'
import { fitText } from '../fit-text.ts'
import type { Scene } from '../scene.ts'
import type { SnapshotOf } from '../session.ts'
import { isInThisBrowser, TabRequests } from '../tab-requests.ts'
import { type Experiment, Tour, type TourOptions } from '../tour.ts'
import { type PlannedVote, plannedChoiceOf, planVote } from './plan.ts'
import type { VoteReport } from './report.ts'
import { ByzantineVoteSession } from './session.ts'
import { needsAbsentReplicas, type VoteSummary } from './summary.ts'
import type { VoteModel } from './vote-model.ts'

/** The smallest vote that tolerates a traitor. */
const votersMin = 4
/** The home page's other tabs start the activity when this one does. A tab that takes longer is showing another page. */
const tabStartMs = 5000
/** A tab that has said that it is starting the activity gets longer, because it may still be loading. */
const tabLoadMs = 15_000

export const voteTourRequest = variantOf({
  /** Comes before the start, so that a traitor can propose its ballots before any other is committed. */
  prepare: { chair: peer, choice: uint, keepsBallot: bool },
  start: { question: text, options: list(text), isSecret: bool, traitors: list(peer) },
  cast: { choice: uint },
})
type Request = Infer<typeof voteTourRequest>

export class VoteTour extends Tour<ByzantineVoteSession> {
  readonly #tabs = new TabRequests(this, {
    request: voteTourRequest,
    response: empty,
    respond: (model: VoteModel, request) => this.#respond(model, request),
  })

  constructor(swarm: PageSwarm, options: TourOptions<ByzantineVoteSession>) {
    super(swarm, host => new ByzantineVoteSession(host, options, swarm.faults))
  }

  protected suggest({ scene, picture: { summary }, replay }: SnapshotOf<ByzantineVoteSession>): Experiment {
    const { t, session, offlinePeers } = this
    if (offlinePeers.length > 0) return this.reconnectExperiment(offlinePeers)
    if (session.isStartingVote) return { label: t('Voting…'), isProgress: true }
    const visitor = session.actor
    // Unlike the other steps, the visitor's ballot does not wait for the replay, which can begin at any moment.
    if (summary?.verdict.type === 'pending' && visitor.awaitsPerson) {
      const option = fitText(summary.vote.options[0] ?? '', 120)
      return { label: t('Vote for {option}', { option }), run: () => void visitor.cast(0) }
    }
    if (replay.isPlaying) return { label: t('Replaying…'), isProgress: true }
    // With no other person to consult, one step can replace a stuck vote in all of the browser's tabs.
    const restart = scene.peers.members.every(isInThisBrowser)
      ? { label: t('Start a new vote'), run: (signal: AbortSignal) => this.#hold([], signal), isUrgent: true }
      : null
    const isLeftOut =
      summary?.verdict.type === 'pending' && !session.voters.some(({ session }) => session.vote?.isVoter)
    const isBystander = !session.voters.some(voter => voter.isFree || voter.session.vote?.isVoter)
    if (restart !== null && (isLeftOut || isBystander)) return restart
    if (summary !== null && needsAbsentReplicas(summary)) {
      const giveUp = restart ?? { label: t('Give up this vote'), run: session.leaveVote, isUrgent: true }
      const [reopen] = this.#reopenExperiments(summary.absent)
      if (reopen !== undefined) return { ...reopen, alternatives: [giveUp], isUrgent: true }
      if (summary.verdict.type === 'pending') return giveUp
    }
    if (summary?.verdict.type === 'pending') return this.#whileOpen(summary, scene)
    if (isBystander) return { label: t('Leave this vote'), run: session.leaveVote }
    return this.#experimentOf(planVote(scene, summary))
  }

  #experimentOf({ label, traitors, alternative }: PlannedVote): Experiment {
    if (this.session.voterCount < 2 && !this.swarm.canAddPeer) return { label }
    const alternatives = alternative === undefined ? [] : [this.#experimentOf(alternative)]
    return { label, run: signal => this.#hold(traitors, signal), alternatives }
  }

  protected override explainLoss(peer: PeerId, { picture: { summary } }: SnapshotOf<ByzantineVoteSession>): string {
    const { t } = this
    if (summary === null) return t('No vote has started yet, so no quorum depends on it.')
    if (!summary.vote.replicas.includes(peer))
      return t('It is not one of the vote’s replicas, so no quorum depends on it.')
    const { vote, absent, verdict, honest, f } = summary
    const { quorum } = vote
    if (verdict.type === 'violated') return t('The other replicas still have the proof that agreement was violated.')
    if (vote.phase === 'closed')
      return t('The result stands: a quorum of {quorum} signed it, and the other peers have a copy.', { quorum })
    const count = vote.replicas.filter(id => id !== peer && !absent.includes(id)).length
    if (count >= quorum && honest.filter(id => id !== peer && !absent.includes(id)).length < quorum)
      return t('Traitors and missing replicas together now exceed f = {f}, so the vote can stall.', { f })
    return count >= quorum
      ? t('A quorum takes {quorum} replicas, and {count} are left, so the vote can go on.', { quorum, count })
      : t('A quorum takes {quorum} replicas, so the vote must wait until enough are back.', { quorum })
  }

  /** A figure has no visitor's side, and only the larger one can have a quorum. */
  protected override absentSideOf(first: PeerId[], second: PeerId[]): PeerId[] {
    return this.session.isFigure && second.length > first.length ? first : second
  }

  protected override isBetweenRounds({ picture: { summary } }: SnapshotOf<ByzantineVoteSession>): boolean {
    return summary?.verdict.type !== 'pending'
  }

  /** One for each of these peers whose tab has closed. */
  #reopenExperiments(ids: readonly PeerId[]): Experiment[] {
    const { t, swarm, session } = this
    return swarm.lostPeers
      .filter(({ id }) => id !== null && ids.includes(id))
      .map(lost => ({
        label: t('Reopen {name}', { name: lost.name }),
        run: signal => {
          swarm.reopen(lost)
          const isBack = () => session.snapshot?.scene.peers.members.some(({ id }) => id === lost.id) === true
          return session.waitFor(isBack, signal)
        },
      }))
  }

  /** Says what an open vote is waiting for, and offers a way on. */
  #whileOpen({ vote, views, awaited }: VoteSummary, scene: Scene<VoteReport>): Experiment {
    const { t, peers } = scene
    const { session } = this
    const { actor: visitor, voters } = session
    if (vote.phase !== 'voting') return { label: t('Voting…'), isProgress: true }
    const chair = voters.find(({ id }) => id === vote.chair)?.session
    const [latecomer] = chair?.latecomers ?? []
    if (latecomer !== undefined)
      return {
        label: t('Let {name} vote', { name: peers.nameOf(latecomer.id) }),
        run: () => chair?.vote?.admit(latecomer),
      }
    if (!voters.some(voter => voter.session.vote?.isVoter)) {
      if (!visitor.canReach(vote.chair)) return { label: t('Leave this vote'), run: session.leaveVote }
      if (visitor.session.vote?.isLatecomer) return { label: t('Wait to be admitted'), isInstruction: true }
      return { label: t('Ask to vote'), run: () => visitor.session.join() }
    }
    const inTabs = awaited.filter(id => peers.get(id)?.place === 'tab' && peers.get(id)?.isOnline)
    if (inTabs.length > 0 && inTabs.every(id => views.has(id)))
      return {
        label: t('{count, plural, one {Vote in the other tab} other {Vote in the other tabs}}', {
          count: inTabs.length,
        }),
        run: signal => this.#castIn(inTabs, scene, signal),
      }
    if (awaited.length === 0) return { label: t('Voting…'), isProgress: true }
    const alternatives = this.#reopenExperiments(awaited).slice(0, 1)
    if (session.endableVotes.length === 0)
      return { label: t('Wait for the other voters'), isInstruction: true, alternatives }
    const run = async (signal: AbortSignal) => {
      await session.endVoting()
      if (chair !== undefined) await session.waitFor(() => chair.vote?.phase !== 'voting', signal)
    }
    return { label: t('End voting now'), run, alternatives }
  }

  /** Votes for all of this browser's peers. People on other devices cast their own ballots. */
  async #hold(traitors: readonly PeerId[], signal: AbortSignal): Promise<void> {
    const { session } = this
    await session.waitFor(() => session.isReady, signal)
    await waitAtMost(
      tabStartMs,
      session.waitFor(() => this.#hasFound(this.swarm.view.members), signal),
    )
    await waitAtMost(
      tabLoadMs,
      session.waitFor(() => this.#hasFound(this.directory(this.t).members), signal),
    )
    if (traitors.length > 0 || !this.isOneOfSeveral)
      await this.growTo(session.models.size + votersMin - this.directory(this.t).members.length, signal)
    await session.waitFor(() => session.isReady, signal)
    if (session.snapshot === null) return
    const { scene, picture } = session.snapshot
    const online = scene.peers.members.filter(({ id, isOnline }) => isOnline && scene.reports.has(id))
    const own = online.filter(isInThisBrowser).map(({ id }) => id)
    // A chair invites only the peers that it can reach, so a cut link would otherwise shrink the vote instead of testing it.
    const reachesAll = (id: PeerId) => online.every(other => !this.swarm.faults.active.isCut(id, other.id))
    const chair = [session.actor.id, ...own].find(reachesAll) ?? session.actor.id
    // Without its traitors, a vote should come out as the visitor's ballots say.
    const keepsBallot = traitors.length === 0 && (picture.summary?.vote.traitors.length ?? 0) > 0
    const prepare = (id: PeerId) =>
      this.#tabs.ask(id, { type: 'prepare', chair, choice: plannedChoiceOf(id, scene) ?? 0, keepsBallot }, signal)
    const question = session.actor.nextQuestion(session.firstQuestion)
    this.select(this.swarm.peers[0])
    // A tab that has just closed must not keep the others from voting.
    const prepared = new Set<PeerId>()
    await waitAtMost(tabStartMs, Promise.allSettled(own.map(id => prepare(id).then(() => prepared.add(id)))))
    const ready = new Set(prepared) // A later answer may come too late for this vote.
    await this.#tabs.ask(chair, { type: 'start', ...question, traitors }, signal)
    const started = () => {
      const summary = session.snapshot?.picture.summary
      return summary && summary.vote.id !== picture.summary?.vote.id ? summary : null
    }
    // A chair on this page has either started the vote by now, or given up.
    await session.waitFor(() => started() !== null || session.voters.some(({ id }) => id === chair), signal)

    // A tab that has only just opened can be invited without having been prepared.
    const isUnprepared = (id: PeerId) => this.swarm.runsInThisBrowser(id) && !ready.has(id)
    const unprepared = () => (started()?.vote.voters ?? []).map(({ id }) => id).filter(isUnprepared)
    if (unprepared().length === 0) return
    await session.waitFor(() => unprepared().every(id => started()?.views.has(id)), signal)
    await this.#castIn(unprepared(), session.snapshot.scene, signal)
  }

  /** Whether those of the members that run in other tabs can be invited. */
  #hasFound(members: readonly SwarmMember[]): boolean {
    const { faults } = this.swarm
    const { actor, snapshot } = this.session
    const isFound = (id: PeerId) =>
      snapshot?.scene.reports.has(id) && (actor.others.includes(id) || faults.active.isCut(actor.id, id))
    return members.every(({ id, place, isOnline }) => place !== 'tab' || !isOnline || isFound(id))
  }

  async #castIn(voters: readonly PeerId[], scene: Scene<VoteReport>, signal: AbortSignal): Promise<void> {
    const { session } = this
    await Promise.all(
      voters.map(id => this.#tabs.ask(id, { type: 'cast', choice: plannedChoiceOf(id, scene) ?? 0 }, signal)),
    )
    await session.waitFor(() => !session.snapshot?.picture.summary?.awaited.some(id => voters.includes(id)), signal)
  }

  async #respond(model: VoteModel, request: Request): Promise<undefined> {
    if (request.type === 'start') {
      const { question, options, isSecret, traitors } = request
      await model.start({ question, options, isSecret }, traitors)
    } else if (request.type === 'cast')
      void model.cast(request.choice % (model.session.vote?.election.options.length ?? 1))
    else {
      const previous = request.keepsBallot ? model.session.vote?.ownChoice : null
      // A peer that is still in a stalled vote would refuse the invitation.
      if (!model.isFree) model.session.abandon()
      model.castInNextVote(request.chair, previous ?? request.choice)
    }
  }
}
