// Stores a value, looks it up, takes a holder offline, looks the value up again, and brings the holder back.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import { fitText } from '../fit-text.ts'
import type { SnapshotOf } from '../session.ts'
import { type Experiment, type Subject, Tour, type TourOptions } from '../tour.ts'
import type { DhtModel } from './dht-model.ts'
import { chooseKey, chooseReader, peersForTwoHops, type Tables } from './plan.ts'
import { DhtSession } from './session.ts'
import { hasReplica, onlinePeersOf } from './story.ts'

export class DhtTour extends Tour<DhtSession> {
  /** How many puts and gets the tour has made. Each one replaces what the visitor had typed into the card. */
  operationCount = 0
  #tables: Tables = { replicaCount: 0, reports: new Map(), online: [], local: [] }

  constructor(swarm: PageSwarm, options: TourOptions<DhtSession>) {
    super(swarm, host => new DhtSession(host, options))
  }

  protected override snapshotChanged({ scene }: SnapshotOf<DhtSession>): void {
    this.#tables = this.session.tablesIn(scene)
  }

  protected suggest(snapshot: SnapshotOf<DhtSession>): Experiment {
    const { label, run } = this.#chooseExperiment(snapshot)
    const isBusy = snapshot.replay.isPlaying || [...this.session.models.values()].some(({ isBusy }) => isBusy)
    return { label, run: isBusy ? undefined : run }
  }

  protected override explainLoss(peer: PeerId, { picture, scene }: SnapshotOf<DhtSession>): string {
    const { t, peers, reports } = scene
    const replicas = reports.get(peer)?.replicas
    const lost = replicas?.find(({ key }) => key === picture.key) ?? replicas?.at(-1)
    if (lost === undefined) return t('The other peers drop it from their k-buckets, so lookups take other routes.')
    const holders = onlinePeersOf(scene).filter(id => id !== peer && hasReplica(scene, id, lost.key))
    const key = fitText(lost.key, 100)
    if (holders.length === 0)
      return t('No online peer has another copy of “{key}”, so a lookup cannot find it.', { key })
    return t(
      '{count, plural, one {Its copy of “{key}” is gone, but {names} still holds one.} other {Its copy of “{key}” is gone, but {names} still hold one.}}',
      { key, names: peers.listOf(holders), count: holders.length },
    )
  }

  #chooseExperiment({ picture, scene: { peers } }: SnapshotOf<DhtSession>): Experiment {
    const { t, swarm } = this
    const { replicaCount, focus, key, change, holders, missed } = picture
    const { local } = this.#tables
    const [offline] = this.offlinePeers
    const reader = chooseReader(this.#tables, key)
    const isStored = holders.length > 0 && focus?.operation.value !== null
    const lookUp = (reader: PeerId, label?: string): Experiment => ({
      label:
        label ?? (peers.isYou(reader) ? t('Look it up') : t('Look it up from {name}', { name: peers.nameOf(reader) })),
      run: () => this.#operate(reader).get(key),
    })
    if (isStored && change?.type === 'lost' && reader !== undefined) {
      const hasAsked = focus?.operation.type === 'get' && local.includes(focus.caller)
      return hasAsked ? lookUp(focus.caller, t('Look it up again')) : lookUp(reader)
    }
    if (offline !== undefined) return this.#setOnline(offline, true)
    if (!isStored || reader === undefined) return this.#store(t('Store a value'))
    if (focus?.operation.type !== 'get') return lookUp(reader)
    const holderAmong = (candidates: readonly Subject[]) =>
      holders.slice(0, replicaCount).flatMap(holder => candidates.find(({ id }) => id === holder) ?? [])[0]
    // The visitor stays online if another holder will do, and the page keeps a peer that can repeat the lookup.
    const holder = holderAmong(this.subjects) ?? (local.length > 1 ? holderAmong(swarm.peers) : undefined)
    if (missed.length > 0 || holder === undefined) return this.#store(t('Store another value'))
    return this.#setOnline(holder, false)
  }

  /** Adds peers first, if no key would take two hops among the current ones. */
  #store(label: string): Experiment {
    const { t, swarm, session } = this
    const needsPeer = () =>
      swarm.canAddPeer &&
      !this.isOneOfSeveral &&
      swarm.peers.length < peersForTwoHops &&
      !chooseKey(this.#tables).isIdeal
    const run = async (signal: AbortSignal) => {
      await session.waitFor(() => session.isReady, signal)
      while (needsPeer()) {
        await this.growTo(swarm.peers.length + 1, signal)
        await session.waitFor(() => session.isReady, signal)
      }
      await this.#operate(this.#tables.local[0]).put(chooseKey(this.#tables).key, t('Friday 10:00'))
    }
    return { label: session.isSettled && needsPeer() ? t('Add a peer and store a value') : label, run }
  }

  #setOnline(peer: Subject, isOnline: boolean): Experiment {
    const { session } = this
    const run = (signal: AbortSignal) => {
      this.swarm.setOnline(peer, isOnline)
      return session.waitFor(() => session.isReady, signal)
    }
    return { label: this.presenceExperiment(peer, isOnline).label, run }
  }

  /** Shows the peer's card, where the result of its operation will appear. */
  #operate(id: PeerId | undefined): DhtModel {
    const [peer, model] = [...this.session.models].find(([peer]) => peer.id === id) ?? []
    if (peer === undefined || model === undefined) throw new Error('The peer has left.')
    this.operationCount++
    this.select(peer)
    return model
  }
}
