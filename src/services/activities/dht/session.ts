// The session of the DHT activity. It follows the latest put or get of any peer, and shows the table from that key's point of view.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../activity-model.ts'
import { hasWitnessed, type Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession } from '../session.ts'
import { captionOf } from './captions.ts'
import { dhtActivity } from './definition.ts'
import type { DhtModel } from './dht-model.ts'
import { chooseKey, type Tables } from './plan.ts'
import type { DhtReport } from './report.ts'
import { type Focus, isWitnessed, onlinePeersOf, type Step, type Story, storyOf } from './story.ts'

type Definition = typeof dhtActivity

export class DhtSession extends ActivitySession<Definition, DhtModel, DhtReport, Story> {
  readonly definition = dhtActivity
  protected readonly actions: ActionHandlers<Definition, DhtModel> = {
    put: (model, { key, value }) => operate(model, () => model.put(key, value)),
    get: (model, { key }) => operate(model, () => model.get(key)),
  }

  /** When each peer's latest known operation ended. */
  readonly #seen = new Map<PeerId, number>()
  /** The operations that have ended since the previous snapshot. */
  #latestOperations: readonly Focus[] = []
  #focus: Focus | null = null
  /** An operation is not replayed again when a change is undone, as it is when a holder has only moved to another tab. */
  #interrupted: Focus | null = null

  /** Each node here must also know exactly which of the others it can reach. */
  override get isReady(): boolean {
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
    const local = [...this.models.keys()].filter(({ isOnline }) => isOnline).map(({ id }) => id)
    return { reports: scene.reports, online: onlinePeersOf(scene), local }
  }

  protected async openModel(options: ModelOptions): Promise<DhtModel> {
    const { DhtModel } = await import('./dht-model.ts')
    options.signal.throwIfAborted()
    return await DhtModel.open(options)
  }

  protected advance(scene: Scene<DhtReport>): Story {
    this.#latestOperations = this.#newOperations(scene)
    const story = storyOf(scene, this.chooseSubject(this.#latestOperations, scene))
    const { key, focus, steps, change } = story
    if (change !== null) this.#interrupted = focus
    const isNews = story.isNews && focus !== this.#interrupted
    const hasReplica = ({ replicas }: DhtReport) => replicas.some(replica => replica.key === key)
    const isPast = ({ type, to }: Step) =>
      type === 'copy' ? !to.some(peer => hasWitnessed(scene, peer, hasReplica)) : !isNews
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
    return this.#focus ?? chooseKey(this.tablesIn(scene)).key
  }

  protected captionOf(story: Story, scene: Scene<DhtReport>): string {
    return captionOf(story, this.replay.position, scene)
  }

  /** The picture shows only one of several concurrent lookups. */
  protected override announceNews(_story: Story, scene: Scene<DhtReport>): void {
    for (const { caller, operation } of this.#latestOperations) {
      const { type, key, value, source, endedAtMs } = operation
      if (type === 'put' || !isWitnessed(scene, { caller, operation })) continue
      const detail = { caller: scene.peers.nameOf(caller), key, value, hops: source?.hops ?? null }
      this.announce('lookup', `${caller} ${endedAtMs}`, detail)
    }
  }

  #newOperations({ reports }: Scene<DhtReport>): Focus[] {
    const operations = [...reports].flatMap(([caller, { operation }]) =>
      operation === null || this.#seen.get(caller) === operation.endedAtMs ? [] : { caller, operation },
    )
    for (const { caller, operation } of operations) this.#seen.set(caller, operation.endedAtMs)
    return operations
  }
}

async function operate(model: DhtModel, start: () => Promise<void>): Promise<void> {
  if (model.isBusy) throw new Error('The peer is still busy with its previous request.')
  await start()
  if (model.report.operation?.hasFailed) throw new Error('The request failed, because the closest peers did not reply.')
}
