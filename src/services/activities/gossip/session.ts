// The session of the gossip activity. A rumor spreads within milliseconds, so its snapshots follow a slow-motion replay.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { ModelOptions } from '../activity-model.ts'
import type { ParametersOf, SettingsOf } from '../definition.ts'
import { hasWitnessed, type Scene } from '../scene.ts'
import { type ActionHandlers, ActivitySession, type Roles } from '../session.ts'
import { captionOf } from './captions.ts'
import { gossipActivity } from './definition.ts'
import type { GossipModel } from './gossip-model.ts'
import { type GossipPicture, pictureAt } from './picture.ts'
import type { GossipReport, GossipSettings } from './report.ts'
import { suggestedRumor } from './rumors.ts'
import { type Outcome, outcomeOf, type Spread, traceSpread } from './spread.ts'

type Definition = typeof gossipActivity

/** No peer knows when a rumor has died out. The pushes count as over when none has arrived for this long, plus any injected delay. */
const quietMs = 1000

interface TracedRumor {
  readonly id: string
  readonly outcome: Outcome
  /** Whether it started while this page was watching. */
  readonly isNews: boolean
}

export class GossipSession extends ActivitySession<Definition, GossipModel, GossipReport, GossipPicture> {
  readonly definition = gossipActivity
  protected readonly actions: ActionHandlers<Definition, GossipModel> = {
    spread: (model, parameters) => this.#spread(model, parameters),
  }

  /** While this is set, the rumors that a peer loads from its disk belong to an earlier visit, and are not shown. */
  isStartingVisit = false
  #settingsVersion = 0
  /** The newest rumor from before this visit, or from before the settings changed. Its picture no longer fits. */
  #outdatedId = ''
  /** The rumor that the picture shows. */
  #shown: TracedRumor | null = null
  /** The latest rumor whose pushes are over. */
  #ended: TracedRumor | null = null
  #quietTimer: ReturnType<typeof setTimeout> | undefined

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

  /** What the peer says next, unless somebody chooses a text. */
  suggestionFor(model: GossipModel): string {
    const { rumor } = this.settings
    return rumor !== '' && !this.snapshot?.picture.spread ? rumor : suggestedRumor(model, this.t)
  }

  override close(): void {
    clearTimeout(this.#quietTimer)
    super.close()
  }

  protected async openModel(options: ModelOptions): Promise<GossipModel> {
    const { GossipModel } = await import('./gossip-model.ts')
    options.signal.throwIfAborted()
    const model = await GossipModel.open(options)
    const { router, fanout } = this.settings
    if (this.isStartingVisit) this.#outdate(model.rumors.at(-1)?.id)
    // The lowest version yields to any change that a member has made since the swarm started.
    if (router !== model.settings.router || fanout !== model.settings.fanout)
      model.adopt({ version: 1, router, fanout })
    this.#applyOwnSettings(model)
    return model
  }

  /** The settings belong to the page, so they also apply to its peers that are offline. */
  protected override applySettings({ router, fanout }: Partial<SettingsOf<Definition>>): void {
    const [first, ...others] = this.models.values()
    if (first === undefined) return
    for (const model of [first, ...others]) this.#applyOwnSettings(model)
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

  protected override rolesIn({ spread }: GossipPicture, { peers, silent }: Scene<GossipReport>): Roles<Definition> {
    const members = peers.members.map(({ id }) => id).filter(id => !silent.includes(id))
    return {
      author: members.filter(id => id === spread?.author),
      informed: members.filter(id => spread?.holders.has(id)),
      uninformed: members.filter(id => !spread?.holders.has(id)),
    }
  }

  protected override announceNews({ spread }: GossipPicture, scene: Scene<GossipReport>): void {
    const previous = this.#shown
    const current = spread && {
      id: spread.id,
      outcome: outcomeOf(spread, scene),
      isNews: spread.author !== null && pastCountOf(spread, scene) === 0,
    }
    this.#shown = current
    if (previous !== null && previous.id !== current?.id) this.#end(previous)
    if (previous?.id !== current?.id || previous?.outcome.messages !== current?.outcome.messages)
      this.#awaitQuiet(scene)
  }

  #end(rumor: TracedRumor): void {
    this.#ended = rumor
    if (rumor.isNews) this.announce('rumor', rumor.id, rumor.outcome)
    this.refresh()
  }

  #awaitQuiet({ peers }: Scene<GossipReport>): void {
    const faults = this.host.faults?.active
    const ids = faults === undefined ? [] : peers.members.map(({ id }) => id)
    const delaysMs = ids.flatMap(from => ids.map(to => faults?.impairmentOf(from, to).highMs ?? 0))
    clearTimeout(this.#quietTimer)
    this.#quietTimer = setTimeout(() => this.#shown && this.#end(this.#shown), quietMs + Math.max(0, ...delaysMs))
  }

  /** The picture follows only the newest rumor. If several start at once, the outcome is that one's. */
  async #spread(model: GossipModel, parameters: Partial<ParametersOf<Definition, 'spread'>>): Promise<Outcome> {
    const { settings } = this
    const { text, fanout = settings.fanout, repair = settings.repair } = parameters
    const rumor = text || this.suggestionFor(model)
    if (fanout !== settings.fanout || repair !== settings.repair) {
      this.configure({ fanout, repair })
      await this.waitFor(() => this.isReady)
    }
    const id = await model.send(rumor)
    // A student's device has no overview, and knows only of its own copy.
    if (this.snapshot === null)
      return { text: rumor, author: '', reached: 1, missed: 0, hops: 0, messages: 0, duplicates: 0 }
    while (this.#ended === null || this.#ended.id < id) await this.waitFor(() => (this.#ended?.id ?? '') >= id)
    return this.#ended.outcome
  }

  /** These do not travel to other pages, as the router and the fanout do. */
  #applyOwnSettings(model: GossipModel): void {
    const { pace, repair } = this.settings
    model.setPace(1000 * Number(pace))
    model.setAntiEntropy(repair === 'anti-entropy')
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
