// The session of the DHT activity. It follows the latest put or get of any peer, and shows the table from that key's point of view.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg } from '../../../engine/core/text.ts'
import type { ModelOptions } from '../activity-model.ts'
import { ActionError, type EventsOf, SettingError } from '../definition.ts'
import { hasWitnessed, type Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession, type Roles } from '../session.ts'
import { captionOf } from './captions.ts'
import { dhtActivity } from './definition.ts'
import type { DhtModel } from './dht-model.ts'
import { chooseKey, chooseReader, type Tables } from './plan.ts'
import type { DhtReport } from './report.ts'
import { type Focus, hasReplica, isWitnessed, onlinePeersOf, type Step, type Story, storyOf } from './story.ts'

type Definition = typeof dhtActivity
type Events = EventsOf<Definition>
type NameOf = (peer: PeerId) => string

/** A page's only peer waits this long for others, before it concludes that all of the author's entries belong on it. */
const aloneMs = 3000

export class DhtSession extends ActivitySession<Definition, DhtModel, DhtReport, Story> {
  readonly definition = dhtActivity
  protected readonly actions: ActionHandlers<Definition, DhtModel> = {
    store: async (model, { key, value }) =>
      storeOf(await this.#operate(model, key, () => model.put(key, value)), this.#nameOf),
    lookUp: async (model, { key }) => lookupOf(await this.#operate(model, key, () => model.get(key)), this.#nameOf),
  }

  /** When each peer's latest known operation ended. */
  readonly #seen = new Map<PeerId, number>()
  /** The operations that have ended since the previous snapshot. */
  #latestOperations: readonly Focus[] = []
  #focus: Focus | null = null
  /** An operation is not replayed again when a change is undone, as it is when a holder has only moved to another tab. */
  #interrupted: Focus | null = null
  /** The author's entries are stored once, and the snapshot after that shows them. */
  #entries: 'pending' | 'stored' | 'shown' = Object.keys(this.settings.entries).length > 0 ? 'pending' : 'shown'
  #aloneTimer: ReturnType<typeof setTimeout> | undefined
  #hasWaitedAlone = false

  override get isReady(): boolean {
    return this.#entries === 'shown' && this.#areTablesCurrent
  }

  /** Whether each node here knows exactly which of the others it can reach. */
  get #areTablesCurrent(): boolean {
    return (
      this.isSettled &&
      [...this.models].every(([peer, model]) => {
        const reachable = this.reachableFrom(peer)
        return (
          !peer.isOnline || this.host.peers.every(other => model.peers.includes(other.id) === reachable.includes(other))
        )
      })
    )
  }

  tablesIn(scene: Scene<DhtReport>): Tables {
    const online = onlinePeersOf(scene)
    const local = [...this.models.keys()]
      .filter(({ id, isOnline }) => isOnline && online.includes(id))
      .map(({ id }) => id)
    return { replicaCount: this.settings.replicas, reports: scene.reports, online, local }
  }

  override close(): void {
    clearTimeout(this.#aloneTimer)
    super.close()
  }

  protected async openModel(options: ModelOptions): Promise<DhtModel> {
    const { DhtModel } = await import('./dht-model.ts')
    options.signal.throwIfAborted()
    return await DhtModel.open(options, this.settings)
  }

  protected override actorFor(_action: string, { key }: Readonly<Record<string, any>>): DhtModel {
    const reader = this.snapshot && chooseReader(this.tablesIn(this.snapshot.scene), key)
    return [...this.models.values()].find(({ self }) => self === reader) ?? this.actor
  }

  protected override rolesIn({ closest, holders, focus }: Story): Roles<Definition> {
    return { closest: closest.slice(0, 1), holders, caller: focus === null ? [] : [focus.caller] }
  }

  protected advance(scene: Scene<DhtReport>): Story {
    this.#storeEntries(scene)
    this.#latestOperations = this.#newOperations(scene)
    const story = storyOf(scene, this.chooseSubject(this.#latestOperations, scene), this.settings.replicas)
    const { key, focus, steps, change } = story
    if (change !== null) this.#interrupted = focus
    const isNews = story.isNews && focus !== this.#interrupted
    const listsKey = ({ replicas }: DhtReport) => replicas.some(replica => replica.key === key)
    const isPast = ({ type, to }: Step) =>
      type === 'copy' ? !to.some(peer => hasWitnessed(scene, peer, listsKey)) : !isNews
    this.replay.follow(JSON.stringify([focus?.operation.endedAtMs, steps]), steps, steps.filter(isPast).length)
    return story
  }

  /** The operation to show, or a key if there has been none. */
  protected chooseSubject(newOperations: readonly Focus[], scene: Scene<DhtReport>): Focus | string {
    for (const next of newOperations) {
      const isLater = next.operation.endedAtMs >= (this.#focus?.operation.endedAtMs ?? 0)
      // Clocks differ between devices, so a new operation on this page wins even if another seems to be later.
      if (isLater || scene.peers.isLocal(next.caller)) this.#focus = next
    }
    return this.#focus ?? Object.keys(this.settings.entries)[0] ?? chooseKey(this.tablesIn(scene)).key
  }

  protected captionOf(story: Story, scene: Scene<DhtReport>): string {
    return captionOf(story, this.replay.position, scene)
  }

  /** The picture shows only one of several concurrent lookups. */
  protected override announceNews(_story: Story, scene: Scene<DhtReport>): void {
    for (const focus of this.#latestOperations.filter(focus => isWitnessed(scene, focus))) {
      const { type, hasFailed, endedAtMs } = focus.operation
      const id = `${focus.caller} ${endedAtMs}`
      if (type === 'get') this.announce('lookup', id, lookupOf(focus, this.#nameOf))
      else if (!hasFailed) this.announce('store', id, storeOf(focus, this.#nameOf))
    }
  }

  readonly #nameOf: NameOf = peer => this.snapshot?.scene.peers.nameOf(peer) ?? peer

  /** A peer reports only its latest operation, so the next one starts only after a snapshot has seen that. */
  async #operate(model: DhtModel, key: string, start: () => Promise<void>): Promise<Focus> {
    if (key === '') throw new SettingError(msg('The key must not be empty.'))
    do await this.waitFor(() => !model.isBusy)
    while (model.isBusy)
    await start()
    const { operation } = model.report
    if (operation === null || operation.hasFailed)
      throw new ActionError(msg('The request for “{key}” failed, because the closest peers did not reply.', { key }))
    return { caller: model.self, operation }
  }

  /** Skips the keys that some peer is known to have. If that peer is down, the value has to stay lost. */
  #storeEntries(scene: Scene<DhtReport>): void {
    if (this.#entries === 'stored') this.#entries = 'shown'
    if (this.#entries !== 'pending' || !this.#areTablesCurrent) return
    const models = [...this.models.values()]
    if (models.every(({ peers }) => peers.length === 0) && !this.#hasWaitedAlone) {
      this.#aloneTimer ??= setTimeout(() => {
        this.#hasWaitedAlone = true
        this.refresh()
      }, aloneMs)
      return
    }
    const isStored = (key: string) => scene.peers.members.some(({ id }) => hasReplica(scene, id, key))
    const keys = Object.keys(this.settings.entries).filter(key => !isStored(key))
    for (const model of models) model.preload(keys)
    this.#entries = 'stored'
    this.refresh()
  }

  #newOperations({ reports }: Scene<DhtReport>): Focus[] {
    const operations = [...reports].flatMap(([caller, { operation }]) =>
      operation === null || this.#seen.get(caller) === operation.endedAtMs ? [] : { caller, operation },
    )
    for (const { caller, operation } of operations) this.#seen.set(caller, operation.endedAtMs)
    return operations
  }
}

function lookupOf({ caller, operation: { key, value, source } }: Focus, nameOf: NameOf): Events['lookup'] {
  return { caller: nameOf(caller), key, value, hops: source?.hops ?? null, holder: source && nameOf(source.peer) }
}

function storeOf({ caller, operation: { key, value, closest } }: Focus, nameOf: NameOf): Events['store'] {
  return { caller: nameOf(caller), key, value: value ?? '', holders: closest.map(nameOf) }
}
