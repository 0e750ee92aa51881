// Spreads a rumor, takes a peer offline, spreads another, reconnects the peer, and then compares with gossipsub.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { SnapshotOf } from '../session.ts'
import { type Experiment, Tour, type TourOptions } from '../tour.ts'
import { isOutOfStep } from './picture.ts'
import type { GossipSettings } from './report.ts'
import { GossipSession } from './session.ts'

export class GossipTour extends Tour<GossipSession> {
  /** The latest rumor that a peer was offline for. */
  #missedId: string | undefined
  /** Until the first rumor of a new visit. */
  #mayAutoplay: boolean

  constructor(swarm: PageSwarm, options: TourOptions<GossipSession>) {
    super(swarm, host => new GossipSession(host, options))
    this.#mayAutoplay = this.session.isStartingVisit = swarm.pageRoom?.isNewVisit === true
  }

  protected override snapshotChanged({ picture }: SnapshotOf<GossipSession>): void {
    const { session } = this
    if (this.offlinePeers.some(({ id }) => isOutOfStep(picture, id))) this.#missedId = picture.spread?.id
    session.isStartingVisit &&= !session.isReady
    this.#mayAutoplay &&= picture.spread === null
    if (!this.#mayAutoplay || !session.settings.autoplay || !session.isReady || !this.isWatched) return
    this.#mayAutoplay = false
    this.#spreadRumor().catch(console.warn)
  }

  protected suggest(snapshot: SnapshotOf<GossipSession>): Experiment {
    const experiment = this.#chooseExperiment(snapshot)
    return this.session.isSettled && !snapshot.replay.isPlaying ? experiment : { label: experiment.label }
  }

  protected override explainLoss(peer: PeerId, { scene }: SnapshotOf<GossipSession>): string {
    const { t, peers, reports } = scene
    const newestId = reports.get(peer)?.newest?.id
    if (newestId === undefined) return t('Gossip has no coordinator, so the other peers carry on without it.')
    const holders = peers.members
      .map(({ id }) => id)
      .filter(id => id !== peer && (reports.get(id)?.newest?.id ?? '') >= newestId)
    if (holders.length === 0) return t('No other peer had heard its newest rumor, which is now only on its disk.')
    return t(
      '{count, plural, one {The rumor survives, because {names} knows it too.} other {The rumor survives, because {names} know it too.}}',
      { names: peers.listOf(holders), count: holders.length },
    )
  }

  #chooseExperiment({ picture, scene }: SnapshotOf<GossipSession>): Experiment {
    const { t, swarm, session, offlinePeers } = this
    if (scene.peers.members.length < 2 && swarm.canAddPeer && !swarm.isStarting)
      return { label: t('Add more peers'), run: signal => this.growTo(4, signal) }
    const spread = async (signal: AbortSignal) => {
      await session.waitFor(() => session.isReady, signal)
      await this.#spreadRumor()
    }
    if (picture.spread === null) return { label: t('Spread a rumor'), run: spread }
    const behind = offlinePeers.find(({ id }) => isOutOfStep(picture, id))
    if (behind !== undefined) return this.presenceExperiment(behind, true)
    if (offlinePeers.length > 0) return { label: t('Spread another rumor'), run: spread }
    const switchTo = (router: GossipSettings['router']) => (signal: AbortSignal) => {
      session.configure({ router })
      return spread(signal)
    }
    if (session.settings.router === 'gossipsub') return { label: t('Back to rumor mongering'), run: switchTo('rumors') }
    const subject = this.subjects[0] ?? swarm.peers[0]
    if (subject !== undefined && this.#missedId !== picture.spread.id) return this.presenceExperiment(subject, false)
    const hasCaughtUp =
      session.settings.repair === 'none' ||
      [...swarm.peers, ...this.subjects].every(({ id }) => picture.spread?.holders.has(id))
    return { label: t('Try gossipsub'), run: hasCaughtUp ? switchTo('gossipsub') : undefined }
  }

  #spreadRumor(): Promise<unknown> {
    const { actor } = this.session
    return actor.send(this.session.suggestionFor(actor))
  }
}
