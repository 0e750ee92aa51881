// Spreads a rumor, takes a peer offline, spreads another, reconnects the peer, and then compares with gossipsub.

import type { PageSwarm } from '../../page/swarm.ts'
import type { SnapshotOf } from '../session.ts'
import { type Experiment, Tour, type TourOptions } from '../tour.ts'
import { isOutOfStep } from './picture.ts'
import type { GossipSettings } from './report.ts'
import { suggestedRumor } from './rumors.ts'
import { GossipSession } from './session.ts'

export class GossipTour extends Tour<GossipSession> {
  /** The latest rumor that one of this page's peers was offline for. */
  #missedId: string | undefined

  constructor(swarm: PageSwarm, options: TourOptions<GossipSession>) {
    super(swarm, host => new GossipSession(host, options))
  }

  protected override snapshotChanged({ picture, scene }: SnapshotOf<GossipSession>): void {
    const { session, swarm } = this
    if (this.offlinePeers.some(({ id }) => isOutOfStep(picture, id))) this.#missedId = picture.spread?.id
    const isFirst = swarm.pageRoom?.isNewVisit && [...scene.reports.values()].every(({ newest }) => newest === null)
    if (session.settings.autoplay && isFirst && session.isReady) this.#spreadRumor().catch(console.warn)
  }

  protected suggest(snapshot: SnapshotOf<GossipSession>): Experiment {
    const experiment = this.#chooseExperiment(snapshot)
    return this.session.isSettled && !snapshot.replay.isPlaying ? experiment : { label: experiment.label }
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
    const subject = swarm.peers[1] ?? swarm.peers[0]
    if (subject !== undefined && this.#missedId !== picture.spread.id) return this.presenceExperiment(subject, false)
    const hasCaughtUp = swarm.peers.every(({ id }) => picture.spread?.holders.has(id))
    return { label: t('Try gossipsub'), run: hasCaughtUp ? switchTo('gossipsub') : undefined }
  }

  #spreadRumor(): Promise<void> {
    return this.session.perform('spread', { text: suggestedRumor(this.session.actor, this.t) })
  }
}
