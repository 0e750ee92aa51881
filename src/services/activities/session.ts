// Runs an activity without a DOM. A session opens a model for each peer here, gathers everyone's reports, and derives
// snapshots from them. Elements, classes, rehearsals, benchmarks and tests all run it, and views only draw its snapshots.

import type { PeerId } from '../../engine/core/ids.ts'
import { msg } from '../../engine/core/text.ts'
import type { Translator } from '../../locales/translator.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { ActivityModel, ModelOptions } from './activity-model.ts'
import {
  ActionError,
  type ActivityDefinition,
  checkParameters,
  type EventsOf,
  type ParametersOf,
  type ResultOf,
  SettingError,
  type SettingsOf,
} from './definition.ts'
import type { ActivityHost, HostedPeer } from './host.ts'
import { HostedPeers } from './hosted-peers.ts'
import { Replay, type ReplayState } from './replay.ts'
import { namedPeersMax, type Scene } from './scene.ts'

/** One message makes every peer on a page change within a few milliseconds. They share a snapshot. */
const snapshotIntervalMs = 100
/** A picture can return to an earlier event, as when the peer with the longest chain leaves. */
const announcedMax = 64

export interface SessionOptions<Definition extends ActivityDefinition> {
  readonly settings: SettingsOf<Definition>
  readonly t: Translator
}

/** The overview and the caption are both derived from `picture`, so they cannot disagree. */
export interface Snapshot<Report, Picture> {
  readonly scene: Scene<Report>
  readonly picture: Picture
  readonly replay: ReplayState
  readonly caption: string
}

export type ActionHandlers<Definition extends ActivityDefinition, Model> = {
  readonly [Name in keyof Definition['actions']]: (
    model: Model,
    parameters: ParametersOf<Definition, Name>,
  ) => ResultOf<Definition, Name> | Promise<ResultOf<Definition, Name>>
}

/** The peers that have each of the definition's roles. */
export type Roles<Definition extends ActivityDefinition> = Record<keyof Definition['roles'], readonly PeerId[]>

export type AnySession = ActivitySession<any, any, any, any>
export type SnapshotOf<Session extends AnySession> = NonNullable<Session['snapshot']>

export abstract class ActivitySession<
  Definition extends ActivityDefinition,
  Model extends ActivityModel<Report>,
  Report,
  Picture,
> {
  abstract readonly definition: Definition
  /** Null until there is something to draw. */
  snapshot: Snapshot<Report, Picture> | null = null
  /** A figure is an activity without controls, so its captions must not mention any. */
  isFigure = false
  protected abstract readonly actions: ActionHandlers<Definition, Model>
  protected readonly host: ActivityHost
  protected readonly replay = new Replay<any>(() => this.refresh())
  readonly #peers: HostedPeers<Model, Report>
  readonly #changes = new EventEmitter<{ change: undefined }>()
  readonly #events = new EventEmitter<EventsOf<Definition>>()
  readonly #closed = new AbortController()
  readonly #firstReports = new Map<PeerId, Report>()
  /** What each kind of event has recently been emitted for. */
  readonly #announced = new Map<keyof Definition['events'], readonly string[]>()
  #settings: SettingsOf<Definition>
  #t: Translator
  #hasBeenReady = false
  #isRefreshing = false
  #timer: ReturnType<typeof setTimeout> | undefined
  #derivedMs = -Infinity

  constructor(host: ActivityHost, { settings, t }: SessionOptions<Definition>) {
    this.host = host
    this.#settings = settings
    this.#t = t
    this.#peers = new HostedPeers(host, {
      signal: this.signal,
      kind: () => this.definition.kind,
      openModel: (options, peer) => this.openModel(options, peer),
      onChange: () => this.#refreshSoon(),
    })
    const unsubscribe = host.subscribe(() => this.refresh())
    this.signal.addEventListener('abort', unsubscribe)
    // This also opens the first models, once the subclass has initialized its fields.
    this.refresh()
  }

  /** Called once for each peer here. */
  protected abstract openModel(options: ModelOptions, peer: HostedPeer): Promise<Model>
  /** Takes in the latest reports, moves the replay along, and returns what to draw. */
  protected abstract advance(scene: Scene<Report>): Picture
  /** Says what the picture shows and why. About 150 characters fit. */
  protected abstract captionOf(picture: Picture, scene: Scene<Report>): string

  /** Calls `announce` for the events that the picture shows. */
  protected announceNews(_picture: Picture, _scene: Scene<Report>): void {}

  /** Changes what the picture and the caption may know, for example to keep a secret from a class. */
  protected adapt(scene: Scene<Report>): Scene<Report> {
    return scene
  }

  protected rolesIn(_picture: Picture, _scene: Scene<Report>): Partial<Roles<Definition>> {
    return {}
  }

  /** The model that performs an action if the caller has named no peer. */
  protected actorFor(_action: keyof Definition['actions'], _parameters: Readonly<Record<string, any>>): Model {
    return this.actor
  }

  /** Applies live settings to the open models. */
  protected applySettings(_changes: Partial<SettingsOf<Definition>>): void {}

  /** A report from a node that has not loaded its disk yet says nothing about what happened before. */
  protected hasStarted(_report: Report): boolean {
    return true
  }

  get t(): Translator {
    return this.#t
  }

  /** Aborts when the session closes. */
  get signal(): AbortSignal {
    return this.#closed.signal
  }

  get settings(): SettingsOf<Definition> {
    return this.#settings
  }

  /** The models that have opened so far, the visitor's first. */
  get models(): ReadonlyMap<HostedPeer, Model> {
    return this.#peers.models
  }

  /** Whether every peer here has its model, and is connected to the others as far as the injected faults allow. */
  get isSettled(): boolean {
    const peers = this.#runningPeers
    if (this.host.isStarting || peers.length === 0 || this.models.size < peers.length) return false
    return peers.every(peer => this.reachableFrom(peer).every(({ id }) => peer.subroom.peers.get(id)?.isReachable))
  }

  /** Whether an action would reach the other peers here. */
  get isReady(): boolean {
    return this.isSettled
  }

  /** The model that acts for this page: the visitor's, unless that peer is offline. Throws while no model is open. */
  get actor(): Model {
    const models = [...this.models]
    const [, model] = models.find(([{ isOnline }]) => isOnline) ?? models[0] ?? []
    if (model === undefined) throw new ActionError(msg('No peer on this page is running.'))
    return model
  }

  /** Why the peer's model could not be opened. */
  errorOf(peer: HostedPeer): unknown {
    return this.#peers.errorOf(peer)
  }

  /** Changes live settings. The others take a new session. */
  configure(changes: Partial<SettingsOf<Definition>>): void {
    this.#settings = { ...this.settings, ...changes }
    this.applySettings(changes)
    this.refresh()
  }

  /** Resolves once the activity has started, and rejects if it cannot. */
  async untilStarted(): Promise<void> {
    if (!this.#hasBeenReady) await this.waitFor(() => this.#hasBeenReady || this.#failure !== undefined)
    if (this.#failure !== undefined) throw this.#failure
  }

  /** Makes a peer here perform an action, once the activity has started. If `peer` refers to several, the result is the first one's. */
  async perform<Name extends keyof Definition['actions'] & string>(
    name: Name,
    parameters: Partial<ParametersOf<Definition, Name>>,
    peer = '',
  ): Promise<ResultOf<Definition, Name>> {
    const checked = checkParameters(name, this.definition.actions[name]!, parameters) as ParametersOf<Definition, Name>
    if (!this.#hasBeenReady || this.#failure !== undefined) await this.untilStarted()
    const models = peer === '' ? [this.actorFor(name, checked)] : this.peersNamed(peer).map(id => this.#modelOf(id))
    const performing = models.map(model => this.actions[name](model, checked))
    this.refresh()
    const [result] = await Promise.all(performing)
    return result as ResultOf<Definition, Name>
  }

  /** The participants that an author refers to by name, by number from 1, or by role. Commas separate several references. */
  peersNamed(references: string): PeerId[] {
    const everyone = this.#participants
    const find = (reference: string) =>
      everyone.find(({ id, name }) => id === reference || name.toLowerCase() === reference.toLowerCase())
    const resolve = (reference: string): readonly PeerId[] => {
      const peer = find(reference) ?? (/^\d+$/.test(reference) ? everyone[Number(reference) - 1] : undefined)
      if (peer !== undefined) return [peer.id]
      if (reference === 'all') return everyone.map(({ id }) => id)
      return this.#peersWithRole(reference)
    }
    // A person's name may contain a comma.
    const parts = find(references) ? [references] : references.split(',').map(part => part.trim())
    return [...new Set(parts.flatMap(resolve))]
  }

  on<Name extends keyof Definition['events']>(
    name: Name,
    listener: (detail: EventsOf<Definition>[Name]) => void,
  ): () => void {
    return this.#events.on(name, listener)
  }

  /** Calls the listener after each new snapshot, or when a model has changed. */
  subscribe(listener: () => void): () => void {
    return this.#changes.on('change', listener)
  }

  /** Resolves once the condition holds for a new snapshot. The first check therefore sees what the caller has just done. */
  waitFor(condition: () => boolean, signal = this.signal): Promise<void> {
    return new Promise((resolve, reject) => {
      const check = () => {
        if (!signal.aborted && !condition()) return
        unsubscribe()
        signal.removeEventListener('abort', check)
        if (signal.aborted) reject(signal.reason)
        else resolve()
      }
      const unsubscribe = this.subscribe(check)
      signal.addEventListener('abort', check)
      if (signal.aborted) check()
      else this.refresh()
    })
  }

  /** Peers elsewhere send their reports only while this is true. What they did in the meantime is not news. */
  setShowsOverview(showsOverview: boolean): void {
    this.#peers.setShowsOverview(showsOverview)
    this.refresh()
  }

  setTranslator(t: Translator): void {
    if (t === this.#t) return
    this.#t = t
    this.refresh()
  }

  readonly replayAgain = (): void => this.replay.restart()

  /** Derives a new snapshot in a microtask. */
  refresh(): void {
    if (this.#isRefreshing) return
    this.#isRefreshing = true
    queueMicrotask(() => {
      this.#isRefreshing = false
      if (!this.signal.aborted) this.#derive()
    })
  }

  close(): void {
    clearTimeout(this.#timer)
    this.replay.stop()
    this.#closed.abort(new DOMException('The activity has stopped.', 'AbortError'))
  }

  /** Emits an event once for each `key`. */
  protected announce<Name extends keyof Definition['events']>(
    name: Name,
    key: string,
    detail: EventsOf<Definition>[Name],
  ): void {
    const keys = this.#announced.get(name) ?? []
    if (keys.includes(key)) return
    this.#announced.set(name, [...keys.slice(1 - announcedMax), key])
    this.#events.emit(name, detail)
  }

  /** The other peers here that no injected fault separates from this one. */
  protected reachableFrom(peer: HostedPeer): HostedPeer[] {
    const { faults } = this.host
    if (!peer.isOnline) return []
    return this.#runningPeers.filter(
      other => other !== peer && other.isOnline && !faults?.active.isCut(peer.id, other.id),
    )
  }

  get #participants(): readonly Pick<HostedPeer, 'id' | 'name'>[] {
    return this.snapshot?.scene.peers.members ?? this.host.peers
  }

  #peersWithRole(role: string): readonly PeerId[] {
    const { snapshot } = this
    const roles = Object.keys(this.definition.roles ?? {})
    if (!roles.includes(role)) {
      const names = this.#participants.map(({ name }) => name)
      throw new SettingError(
        msg('No peer is named “{name}”. Use a number from 1 to {count}, or one of these: {words}.', {
          name: role.slice(0, 40),
          count: names.length,
          words: [...names.slice(0, namedPeersMax), ...roles, 'all'].join(', '),
        }),
      )
    }
    const peers = snapshot && this.rolesIn(snapshot.picture, snapshot.scene)[role as keyof Definition['roles']]
    if (!peers?.length) throw new ActionError(msg('No peer has the role “{role}” at the moment.', { role }))
    return peers
  }

  /** Those that have a model or are about to get one. */
  get #runningPeers(): HostedPeer[] {
    const { peers, faults } = this.host
    return peers.filter(peer => !faults?.active.isCrashed(peer.id) && this.errorOf(peer) === undefined)
  }

  /** Why no peer here can run the activity. */
  get #failure(): unknown {
    if (this.#runningPeers.length > 0) return undefined
    const [first] = this.host.peers
    return (first && this.errorOf(first)) ?? this.host.error ?? undefined
  }

  #modelOf(id: PeerId): Model {
    const [, model] = [...this.models].find(([peer]) => peer.id === id) ?? []
    if (model !== undefined) return model
    const name = this.#participants.find(peer => peer.id === id)?.name ?? id
    throw new ActionError(
      this.host.peers.some(peer => peer.id === id)
        ? msg('{name} is not running.', { name })
        : msg('{name} runs in another tab or on another device, so this page cannot act for it.', { name }),
    )
  }

  #refreshSoon(): void {
    if (this.signal.aborted) return
    this.#timer ??= setTimeout(() => this.refresh(), this.#derivedMs + snapshotIntervalMs - performance.now())
  }

  #derive(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#derivedMs = performance.now()
    this.#peers.followHost()
    const scene = this.#currentScene()
    if (scene === null) this.snapshot = null
    else {
      const picture = this.advance(scene)
      this.snapshot = { scene, picture, replay: this.replay.state, caption: this.captionOf(picture, scene) }
      this.announceNews(picture, scene)
    }
    this.#hasBeenReady ||= this.isReady
    this.#changes.emit('change', undefined)
  }

  #currentScene(): Scene<Report> | null {
    const { t, host } = this
    const peers = host.directory(t)
    const reports = host.reports ? (new Map(host.reports) as Map<PeerId, Report>) : this.#peers.reports
    if (peers === null || (host.reports === undefined && this.models.size === 0)) return null
    const first = this.#firstReports
    for (const id of first.keys()) if (!reports.has(id)) first.delete(id)
    for (const [id, report] of reports) if (!first.has(id) && this.hasStarted(report)) first.set(id, report)
    const silent = peers.members.map(({ id }) => id).filter(id => !reports.has(id))
    return this.adapt({ t, peers, reports, firstReports: new Map(first), silent, isFigure: this.isFigure })
  }
}
