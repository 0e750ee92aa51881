// Types a word, forks the text, edits both sides at the same position, and merges them.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { HostedPeer } from '../host.ts'
import type { SnapshotOf } from '../session.ts'
import { type Experiment, type Subject, Tour, type TourOptions } from '../tour.ts'
import type { DocumentModel } from './document-model.ts'
import { baseOf } from './history.ts'
import { DocumentSession } from './session.ts'
import { words } from './words.ts'

interface Replica {
  readonly peer: HostedPeer
  readonly model: DocumentModel
}

export class DocumentTour extends Tour<DocumentSession> {
  constructor(swarm: PageSwarm, options: TourOptions<DocumentSession>) {
    super(swarm, host => new DocumentSession(host, options))
  }

  protected suggest(snapshot: SnapshotOf<DocumentSession>): Experiment {
    const { label, run } = this.#chooseExperiment(snapshot)
    return { label, run: this.session.isSettled && !snapshot.replay.isPlaying ? run : undefined }
  }

  protected override explainLoss(peer: PeerId, { scene }: SnapshotOf<DocumentSession>): string {
    const { t, peers, reports } = scene
    const lost = reports.get(peer)
    const isElsewhere = peers.members.some(
      ({ id }) => id !== peer && reports.get(id)?.current.digest === lost?.current.digest,
    )
    return lost !== undefined && !isElsewhere && lost.current.digest !== baseOf(lost).digest
      ? t('Its offline edits are only on its disk. They will be merged if it is reopened.')
      : t('Every other peer has its own replica, so the text is safe and editing goes on.')
  }

  /** The visitor's comes first. */
  get #replicas(): Replica[] {
    return [...this.session.models].map(([peer, model]) => ({ peer, model }))
  }

  #chooseExperiment({ picture: { history }, scene }: SnapshotOf<DocumentSession>): Experiment {
    const { t } = this
    const offline = this.#replicas.find(({ peer }) => !peer.isOnline)
    if (offline !== undefined) return this.#whileForked(offline)
    const [visitor, other] = this.#replicas as [Replica, ...Replica[]]
    const [elsewhere] = this.offlinePeers
    if (elsewhere !== undefined) {
      // Only its own page can edit the other side.
      const report = scene.reports.get(elsewhere.id)
      const isUnedited = report !== undefined && baseOf(report).digest === visitor.model.report.current.digest
      if (!isUnedited) return this.reconnectExperiment(this.offlinePeers)
      return { label: t('Edit your replica'), run: () => this.#edit(visitor) }
    }
    const { edit, stored } = visitor.model.report
    if (edit === null && stored.count === 1) return { label: t('Type a word'), run: () => this.#edit(visitor) }
    const run = (signal: AbortSignal) => this.#fork(signal)
    if (history?.phase === 'merging' || history?.phase === 'merged') return { label: t('Try another conflict'), run }
    if (other === undefined && this.swarm.canAddPeer && !this.isOneOfSeveral)
      return { label: t('Take a new peer offline'), run }
    return { label: this.presenceExperiment((other ?? visitor).peer, false).label, run }
  }

  #whileForked(offline: Replica): Experiment {
    const { t, offlinePeers } = this
    const online = this.#replicas.find(({ peer }) => peer.isOnline)
    const labelFor = ({ peer: { name, isVisitor } }: Replica) =>
      isVisitor ? t('Edit your replica') : t('Edit {name}’s replica', { name })
    // Right after a conflict between two inserts, both sides replace the same word instead.
    if (online?.model.report.current.digest === baseOf(offline.model.report).digest)
      return { label: labelFor(online), run: () => this.#edit(online, offline, online.model.report.tie.length > 0) }
    if (!this.#replicas.some(({ peer, model }) => !peer.isOnline && model.hasOfflineEdits))
      return { label: labelFor(offline), run: () => this.#edit(offline, online, true) }
    return { label: this.reconnectExperiment(offlinePeers).label, run: signal => this.#merge(offlinePeers, signal) }
  }

  /** Editing both sides takes two peers. If the other side runs elsewhere, the visitor goes offline. */
  async #fork(signal: AbortSignal): Promise<void> {
    if (!this.isOneOfSeveral) await this.growTo(2, signal)
    await this.#waitUntilInSync(signal)
    const [visitor, other = visitor] = this.swarm.peers
    if (other !== undefined) this.swarm.setOnline(other, false)
  }

  /** Inserts a new word where `rival` has made an insert that this replica has not seen. */
  #edit({ peer, model }: Replica, rival?: Replica, replaces = false): void {
    const unused = words.find(word => !this.#replicas.some(({ model }) => model.text.includes(word)))
    const place = rival?.model.placeOfInsertMissingFrom(model.stateVector) ?? null
    model.insertWord(unused ?? words[model.report.current.editCount % words.length]!, { place, replaces })
    this.select(peer)
  }

  async #merge(away: readonly Subject[], signal: AbortSignal): Promise<void> {
    for (const peer of away) this.swarm.setOnline(peer, true)
    await this.#waitUntilInSync(signal)
    this.select(this.swarm.peers[0])
  }

  #waitUntilInSync(signal: AbortSignal): Promise<void> {
    const digests = () => new Set(this.#replicas.map(({ model }) => model.report.current.digest))
    return this.session.waitFor(() => this.session.isSettled && digests().size === 1, signal)
  }
}
