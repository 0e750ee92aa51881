// The session of the gossip activity. A rumor spreads within milliseconds, so its snapshots follow a slow-motion replay.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../activity-model.ts'
import type { SettingsOf } from '../definition.ts'
import { hasWitnessed, type Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession } from '../session.ts'
import { captionOf } from './captions.ts'
import { gossipActivity } from './definition.ts'
import type { GossipModel } from './gossip-model.ts'
import { type GossipPicture, pictureAt } from './picture.ts'
import type { GossipReport, GossipSettings } from './report.ts'
import { type Spread, traceSpread } from './spread.ts'

type Definition = typeof gossipActivity

export class GossipSession extends ActivitySession<Definition, GossipModel, GossipReport, GossipPicture> {
  readonly definition = gossipActivity
  protected readonly actions: ActionHandlers<Definition, GossipModel> = {
    spread: (model, { text }) => model.send(text),
  }

  /** While this is set, the rumors that a peer loads from its disk belong to an earlier visit, and are not shown. */
  isStartingVisit = false
  #settingsVersion = 0
  /** The newest rumor from before this visit, or from before the settings changed. Its picture no longer fits. */
  #outdatedId = ''

  /** Any member can change the router and the fanout for the whole swarm. */
  override get settings(): SettingsOf<Definition> {
    const { router, fanout } = this.#sharedSettings ?? super.settings
    return { ...super.settings, router, fanout }
  }

  /** The models must also have found each other, and have a mesh if they need one. */
  override get isReady(): boolean {
    const hasMesh = ({ report: { mesh }, neighbors, error }: GossipModel) =>
      mesh === null || error !== null || mesh.length >= Math.min(neighbors.length, this.settings.fanout - 1 || 1)
    return (
      this.isSettled &&
      [...this.models].every(
        ([peer, model]) => this.reachableFrom(peer).every(({ id }) => model.neighbors.includes(id)) && hasMesh(model),
      )
    )
  }

  protected async openModel(options: ModelOptions): Promise<GossipModel> {
    const { GossipModel } = await import('./gossip-model.ts')
    options.signal.throwIfAborted()
    const model = await GossipModel.open(options)
    const { router, fanout, pace } = this.settings
    if (this.isStartingVisit) this.#outdate(model.rumors.at(-1)?.id)
    // The lowest version yields to any change that a member has made since the swarm started.
    if (router !== model.settings.router || fanout !== model.settings.fanout)
      model.adopt({ version: 1, router, fanout })
    model.setPace(1000 * Number(pace))
    return model
  }

  /** The settings belong to the page, so they also apply to its peers that are offline. */
  protected override applySettings({ router, fanout, pace }: Partial<SettingsOf<Definition>>): void {
    const [first, ...others] = this.models.values()
    if (first === undefined) return
    if (pace !== undefined) for (const model of [first, ...others]) model.setPace(1000 * Number(pace))
    const current = this.settings
    const next = { router: router ?? current.router, fanout: fanout ?? current.fanout }
    if (next.router === current.router && next.fanout === current.fanout) return
    first.configure(next)
    for (const model of others) model.adopt(first.settings)
  }

  protected advance(scene: Scene<GossipReport>): GossipPicture {
    const version = this.#sharedSettings?.version ?? 0
    const shownId = this.snapshot?.picture.spread?.id
    // A peer that has just restarted has its rumors before it learns of settings that are older. Both are timestamps.
    if (version !== this.#settingsVersion && Number.parseInt(shownId ?? '', 10) <= version) this.#outdate(shownId)
    this.#settingsVersion = version
    const newest = traceSpread(scene)
    const spread = newest !== null && newest.id > this.#outdatedId ? newest : null
    const steps = spread === null ? [] : [[], ...spread.steps]
    const pastCount = spread === null ? 0 : pastCountOf(spread, scene)
    this.replay.follow(`${spread?.id} ${spread?.author}`, steps, pastCount)
    return pictureAt(scene, spread, this.replay.position, pastCount)
  }

  protected captionOf(picture: GossipPicture, scene: Scene<GossipReport>): string {
    return captionOf(picture, scene, this.settings)
  }

  protected override announceNews({ spread, news }: GossipPicture, scene: Scene<GossipReport>): void {
    if (spread?.author == null || news.length === 0 || pastCountOf(spread, scene) > 0) return
    const { peers } = scene
    if (peers.members.some(({ id, isOnline }) => isOnline && !spread.holders.has(id))) return
    const hops = Math.max(...[...spread.firsts.values()].map(({ hop }) => hop))
    this.announce('rumor', spread.id, { text: spread.text, author: peers.nameOf(spread.author), hops })
  }

  #outdate(id = ''): void {
    if (id > this.#outdatedId) this.#outdatedId = id
  }

  get #sharedSettings(): GossipSettings | undefined {
    return [...this.models.values()].map(({ settings }) => settings).sort((a, b) => b.version - a.version)[0]
  }
}

/** How many positions of the replay lie before this page began to watch. */
function pastCountOf({ id, author, steps }: Spread, scene: Scene<GossipReport>): number {
  const isWitnessed = (peer: PeerId) => hasWitnessed(scene, peer, ({ newest }) => newest?.id === id)
  if (author !== null && isWitnessed(author)) return 0
  const first = steps.findIndex(arrivals => arrivals.some(({ to, index }) => index === 0 && isWitnessed(to)))
  return 1 + (first < 0 ? steps.length : first)
}
