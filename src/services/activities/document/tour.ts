// Types a word, forks the text, edits both sides at the same position, and merges them.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, type Infer, list, nullable, record, textOf, uint, variantOf } from '../../../engine/core/schema.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { SwarmMember } from '../../page/swarm-members.ts'
import type { SnapshotOf } from '../session.ts'
import { isInThisBrowser, TabRequests } from '../tab-requests.ts'
import { type Experiment, type Subject, Tour, type TourOptions } from '../tour.ts'
import type { DocumentModel } from './document-model.ts'
import { baseOf } from './history.ts'
import { type DocumentReport, place } from './report.ts'
import { DocumentSession } from './session.ts'
import { words } from './words.ts'

interface Replica {
  readonly peer: SwarmMember
  readonly report: DocumentReport
}

const stateVector = list(record({ client: uint, clock: uint }))

const documentTourRequest = variantOf({
  stateVector: {},
  /** Where a replica with this state vector has to insert in order to collide with this one. */
  place: { stateVector },
  insert: { word: textOf(32), place: nullable(place), replaces: bool },
})
const documentTourResponse = record({ stateVector, place: nullable(place) })

export class DocumentTour extends Tour<DocumentSession> {
  protected override readonly captionsPartitions = true
  readonly #tabs = new TabRequests(this, { request: documentTourRequest, response: documentTourResponse, respond })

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

  /** The replicas that this browser runs: the visitor's, then this page's, and then those in other tabs. */
  get #replicas(): Replica[] {
    const scene = this.session.snapshot?.scene
    const rankOf = ({ place }: SwarmMember) => ['you', 'page', 'tab'].indexOf(place)
    return (scene?.peers.members ?? [])
      .filter(peer => isInThisBrowser(peer) && !this.swarm.faults.active.isCrashed(peer.id))
      .sort((left, right) => rankOf(left) - rankOf(right))
      .flatMap(peer => {
        const report = scene?.reports.get(peer.id)
        return report === undefined ? [] : { peer, report }
      })
  }

  /** The peer to take offline. If this page may not do that to another, the visitor goes. */
  get #subject(): Subject | undefined {
    return this.subjects[0] ?? this.swarm.peers[0]
  }

  #chooseExperiment({ picture: { history }, scene }: SnapshotOf<DocumentSession>): Experiment {
    const { t, offlinePeers } = this
    const [first] = this.#replicas
    const [away] = offlinePeers.filter(({ id }) => scene.reports.has(id) && !this.swarm.faults.active.isCrashed(id))
    if (away !== undefined) return this.#whileForked(away, scene.reports.get(away.id))
    if (offlinePeers.length > 0) return this.reconnectExperiment(offlinePeers)
    const subject = this.#subject
    if (first === undefined || subject === undefined) return { label: t('Type a word') }
    if (first.report.edit === null && first.report.stored.count === 1)
      return { label: t('Type a word'), run: signal => this.#edit(first, undefined, false, signal) }
    const run = (signal: AbortSignal) => this.#fork(signal)
    if (history?.phase === 'merging' || history?.phase === 'merged') return { label: t('Try another conflict'), run }
    if (this.#needsStandIn) return { label: t('Take a new peer offline'), run }
    return { label: this.presenceExperiment(subject, false).label, run }
  }

  /** A peer on another device can be offline too, but only its own page can edit that side. */
  #whileForked(away: Subject, report: DocumentReport | undefined): Experiment {
    const { t, offlinePeers } = this
    const replicas = this.#replicas
    const offline = replicas.find(({ peer }) => peer.id === away.id)
    const online = replicas.find(({ peer }) => peer.isOnline)
    const edit = (replica: Replica, rival: Replica | undefined, replaces: boolean): Experiment => ({
      label:
        replica.peer.place === 'you' ? t('Edit your replica') : t('Edit {name}’s replica', { name: replica.peer.name }),
      run: signal => this.#edit(replica, rival, replaces, signal),
    })
    // Right after a conflict between two inserts, both sides replace the same word instead.
    if (online !== undefined && report !== undefined && online.report.current.digest === baseOf(report).digest)
      return edit(online, offline, online.report.tie.length > 0)
    const isEdited = ({ peer, report }: Replica) => !peer.isOnline && report.current.digest !== baseOf(report).digest
    if (offline !== undefined && !replicas.some(isEdited)) return edit(offline, online, true)
    return { label: this.reconnectExperiment(offlinePeers).label, run: signal => this.#merge(offlinePeers, signal) }
  }

  /** Editing both sides takes two peers. If the other side is on another device, its owner does the editing there. */
  get #needsStandIn(): boolean {
    return this.swarm.peers.length === 1 && this.swarm.canAddPeer && !this.isOneOfSeveral
  }

  async #fork(signal: AbortSignal): Promise<void> {
    if (this.#needsStandIn) await this.growTo(2, signal)
    await this.#waitUntilInSync(signal)
    const subject = this.#subject
    if (subject !== undefined) this.swarm.setOnline(subject, false)
  }

  /** Inserts a new word where `rival` has made an insert that this replica has not seen. */
  async #edit(
    { peer: { id }, report }: Replica,
    rival: Replica | undefined,
    replaces: boolean,
    signal: AbortSignal,
  ): Promise<void> {
    const texts = this.#replicas.map(({ report }) => report.current.runs.map(({ text }) => text).join(''))
    const unused = words.find(word => !texts.some(text => text.includes(word)))
    const word = unused ?? words[report.current.editCount % words.length] ?? ''
    const { stateVector } = await this.#tabs.ask(id, { type: 'stateVector' }, signal)
    const answer = rival && (await this.#tabs.ask(rival.peer.id, { type: 'place', stateVector }, signal))
    await this.#tabs.ask(id, { type: 'insert', word, place: answer?.place ?? null, replaces }, signal)
    this.select(this.swarm.peers.find(peer => peer.id === id) ?? this.selected)
    const hasChanged = () => this.session.snapshot?.scene.reports.get(id)?.current.digest !== report.current.digest
    await this.session.waitFor(hasChanged, signal)
  }

  async #merge(away: readonly Subject[], signal: AbortSignal): Promise<void> {
    for (const peer of away) this.swarm.setOnline(peer, true)
    await this.#waitUntilInSync(signal)
    this.select(this.swarm.peers[0])
  }

  /** In a public swarm, a peer that another tab has taken offline stays away. */
  #waitUntilInSync(signal: AbortSignal): Promise<void> {
    const isInSync = () => {
      const present = this.#replicas.filter(({ peer }) => !this.swarm.faults.active.isOffline(peer.id))
      return new Set(present.map(({ report }) => report.current.digest)).size === 1
    }
    return this.session.waitFor(() => this.session.isSettled && isInSync(), signal)
  }
}

function respond(model: DocumentModel, request: Infer<typeof documentTourRequest>): Infer<typeof documentTourResponse> {
  if (request.type === 'insert') model.insertWord(request.word, request)
  const known =
    request.type === 'place' ? new Map(request.stateVector.map(({ client, clock }) => [client, clock])) : null
  return {
    stateVector: [...model.stateVector].map(([client, clock]) => ({ client, clock })),
    place: known && model.placeOfInsertMissingFrom(known),
  }
}
