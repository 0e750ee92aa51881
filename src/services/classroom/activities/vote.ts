// The Byzantine vote in a class. Until the instructor reveals the traitors, the projector numbers the replicas instead of naming them.

import type { ModelOptions } from '../../activities/activity-model.ts'
import { PeerDirectory, type Scene } from '../../activities/scene.ts'
import { voteCaption } from '../../activities/vote/captions.ts'
import { type VoteReport, voteReport } from '../../activities/vote/report.ts'
import { ByzantineVoteSession, type VotePicture } from '../../activities/vote/session.ts'
import { summarize } from '../../activities/vote/summary.ts'
import type { VoteModel } from '../../activities/vote/vote-model.ts'
import { colorCount } from '../../page/person.ts'
import type { ClassHost } from './class-host.ts'
import type { GroupVote } from './group-vote.ts'

export class ClassVoteSession extends ByzantineVoteSession {
  static readonly loadReportSchema = async () => voteReport

  /** Holds the student's decision, and chairs the vote on their behalf. Null on the projector. */
  groupVote: GroupVote | null = null
  declare protected readonly host: ClassHost

  protected override async openModel(options: ModelOptions): Promise<VoteModel> {
    const { GroupVote } = await import('./group-vote.ts')
    options.signal.throwIfAborted()
    const { question, choices } = this.settings
    this.groupVote = await GroupVote.open(options, this.host, { question, options: choices, isSecret: false })
    return this.groupVote.model
  }

  /** The colors and the order of the students would give the traitor away too. */
  protected override adapt(scene: Scene<VoteReport>): Scene<VoteReport> {
    if (this.host.activity.isRevealed) return scene
    const { t, peers } = scene
    const ids = [...new Set([...(summarize(scene)?.vote.replicas ?? []), ...peers.members.map(({ id }) => id)])]
    const members = ids.flatMap((id, index) => {
      const member = peers.get(id)
      return member === undefined ? [] : { ...member, color: index % colorCount, place: 'unknown' as const }
    })
    return { ...scene, peers: new PeerDirectory(members, t, id => `R${ids.indexOf(id) + 1}`) }
  }

  protected override captionOf({ summary }: VotePicture, scene: Scene<VoteReport>): string {
    const { t } = scene
    if (summary === null)
      return t('The group is choosing its ballots: “{question}”', { question: this.settings.question })
    const ending = this.host.activity.hasVotingEnded
      ? t('Voting has ended, so it will close without them.')
      : t('The instructor can choose “End voting now”.')
    return voteCaption(summary, scene, this.replay.isPlaying, ending)
  }
}
