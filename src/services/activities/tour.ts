// Guides a visitor through an activity on a page's swarm. A tour runs the session, and suggests the next experiment, which
// it then performs on the real peers.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import { type ListedFault, listFaults } from '../page/injected-faults.ts'
import type { PageSwarm } from '../page/swarm.ts'
import type { LocalPeer, SwarmMember } from '../page/swarm-members.ts'
import type { ActivityHost, HostedPeer } from './host.ts'
import { type Notice, Notices } from './notices.ts'
import { PeerDirectory, type Scene } from './scene.ts'
import type { AnySession, SessionOptions, SnapshotOf } from './session.ts'
import { swarmNotices } from './swarm-notices.ts'
import { TabSteps } from './tab-steps.ts'

export interface Experiment {
  /** An instruction of up to about 25 characters, such as "Take Fox offline". */
  readonly label: string
  /**
   * Omit it while the swarm or the replay is still busy: the tour then shows the label, but waits. It also waits until a
   * returned promise settles. The signal aborts when the experiment takes too long or the tour closes.
   */
  readonly run?: ((signal: AbortSignal) => unknown) | undefined
  /** Set instead of `run` if the tour is waiting for a person on another device, and not for the swarm. */
  readonly isInstruction?: boolean
  /** Set if the label says what is going on, such as "Voting…", instead of what comes next. */
  readonly isProgress?: boolean
  /** Keeps the steps that open and close tabs from taking its place. */
  readonly isUrgent?: boolean
  /** Other ways on, such as skipping the step. They are offered less prominently. */
  readonly alternatives?: readonly Experiment[]
}

/** A peer that an experiment acts on. It may run on another page. */
export type Subject = Pick<HostedPeer, 'id' | 'name'>

export type TourOptions<Session extends AnySession> = SessionOptions<Session['definition']>

/** An experiment can get stuck if a peer that it waits for leaves. The tour then offers whatever fits the new state. */
const timeoutMs = 30_000
const failureMs = 5000
/** After waiting this long for a step while links have faults, the tour offers to remove them. */
const stallMs = 10_000
/** A step that has just run is suggested again for a moment, until the peers' reports show its effect. */
const repeatMs = 1000

export abstract class Tour<Session extends AnySession = AnySession> {
  readonly swarm: PageSwarm
  readonly session: Session
  /** The snapshot's caption, or a notice that briefly replaces it. Empty while the activity is not shown. */
  caption = ''
  /** A partition affects all of the swarm's activities. Those that cannot draw one treat its second side as absent, and offer to heal it. */
  protected readonly explainsPartitions: boolean = false
  /** Whether the session's captions say more about a partition than that it exists. A figure then shows those. */
  protected readonly captionsPartitions: boolean = false
  readonly #notices = new Notices(() => this.session.refresh())
  readonly #tabSteps: TabSteps
  #next: Experiment | null = null
  #running: Experiment | null = null
  #failure: { readonly label: string; readonly timer: ReturnType<typeof setTimeout> } | null = null
  #notice: Notice | undefined
  /** The label of the latest experiment, if some link had a fault when it ran. */
  #lastRunWithFaults: string | null = null
  /** Set while a fault of a link may be holding up the tour. */
  #stall: { readonly timer: ReturnType<typeof setTimeout>; readonly isRepeated: boolean; isOverdue: boolean } | null =
    null
  #selected: PeerId | undefined
  #isShown = false
  #isWatched = true

  protected constructor(swarm: PageSwarm, openSession: (host: ActivityHost) => Session) {
    this.swarm = swarm
    this.session = openSession({
      faults: swarm.faults,
      get peers() {
        return swarm.peers
      },
      get isStarting() {
        return swarm.isStarting
      },
      get error() {
        return swarm.error
      },
      directory: t => this.directory(t),
      subscribe: listener => swarm.subscribe(listener),
    })
    this.#tabSteps = new TabSteps(swarm, this.session)
    this.session.signal.addEventListener('abort', swarm.announceWidget(this.session.definition.kind))
    const stopFollowingWindows = swarm.onSelect(id => this.#isShown && this.select({ id }))
    this.session.signal.addEventListener('abort', stopFollowingWindows)
    this.session.subscribe(() => this.#follow())
  }

  /** Derive it from the swarm's state, so that it still makes sense after the visitor has done something else. */
  protected abstract suggest(snapshot: SnapshotOf<Session>): Experiment

  /** Called for every snapshot, even while the activity is not shown. */
  protected snapshotChanged(_snapshot: SnapshotOf<Session>): void {}

  /** Each replaces the caption for a while, or until the visitor dismisses it. */
  protected notices(): Notice[] {
    const snapshot = this.session.snapshot as SnapshotOf<Session>
    return swarmNotices(this, this.t, peer => this.explainLoss(peer, snapshot))
  }

  /** Whether the tour may leave its own story for a step that opens or closes a tab. */
  protected isBetweenRounds(_snapshot: SnapshotOf<Session>): boolean {
    return true
  }

  /** One sentence of up to about 95 characters on what the loss of this peer means. It follows “Fox’s tab has left.” */
  protected explainLoss(_peer: PeerId, _snapshot: SnapshotOf<Session>): string {
    return ''
  }

  /** The side of a partition that counts as absent, unless the activity explains partitions. */
  protected absentSideOf(_first: PeerId[], second: PeerId[]): PeerId[] {
    return second
  }

  /** The running experiment, or else the suggested one. Null while the activity is not shown. */
  get experiment(): { readonly label: string; readonly isBusy: boolean; readonly isInstruction: boolean } | null {
    const current = this.#next && (this.#running ?? this.#next)
    if (current === null) return null
    const { label, run, isInstruction = false } = current
    return { label, isBusy: this.#running !== null || run === undefined, isInstruction }
  }

  /** What the visitor can do instead of the suggested experiment. */
  get alternatives(): readonly Experiment[] {
    return (this.#running === null && this.#next?.alternatives) || []
  }

  /** The peer whose new connection the caption is about. */
  get connectionInCaption(): PeerId | null {
    return this.#notice?.connection ?? null
  }

  /** The peer that the card operates. */
  get selected(): LocalPeer | undefined {
    const { peers } = this.swarm
    return peers.find(({ id }) => id === this.#selected) ?? peers[0]
  }

  get selectedModel(): Session['actor'] | undefined {
    return this.selected && this.session.models.get(this.selected)
  }

  get isShown(): boolean {
    return this.#isShown
  }

  /** The members of the swarm that have this activity open. In a figure, none of them stands for the reader. */
  directory(t: Translator): PeerDirectory {
    const { definition, isFigure } = this.session
    const present = this.swarm.view.members
      .filter(({ widgets }) => widgets.includes(definition.kind))
      .map(member => (isFigure && member.place === 'you' ? { ...member, place: 'page' as const } : member))
    const cutOff = this.#cutOffAmong(present)
    const members = present.map(member => (cutOff.includes(member.id) ? { ...member, isOnline: false } : member))
    const { active } = this.swarm.faults
    return new PeerDirectory(members, t, id => this.swarm.nameOf(id), {
      partitioned: present.filter(({ id, isOnline }) => isOnline && cutOff.includes(id)).map(({ id }) => id),
      isCut: (one, other) => active.isCut(one, other),
    })
  }

  /** The faults that this page can remove. */
  get injectedFaults(): ListedFault[] {
    const { swarm, t } = this
    const members = swarm.view.members.map(({ id }) => id)
    return listFaults(swarm.faults.injected, members, id => swarm.nameOf(id) || t('Guest'), t)
  }

  select(peer: Pick<HostedPeer, 'id'> | undefined): void {
    this.#selected = peer?.id
    this.swarm.markSelected(peer?.id)
    this.session.refresh()
  }

  /** The peers keep running while the activity is not shown, because other tabs depend on them. */
  setShown(isShown: boolean): void {
    if (isShown === this.#isShown) return
    this.#isShown = isShown
    this.session.setShowsOverview(isShown)
    // An element calls this while it renders, which is no time to update the others.
    if (isShown) queueMicrotask(() => this.swarm.markSelected(this.#selected))
  }

  /** Nothing plays by itself while the reader has scrolled elsewhere. */
  setWatched(isWatched: boolean): void {
    if (isWatched === this.#isWatched) return
    this.#isWatched = isWatched
    this.session.refresh()
  }

  /** Whether there is a partition that this page can heal. In a public swarm, another visitor's does not count. */
  get isPartitioned(): boolean {
    return this.swarm.faults.injected.some(({ type }) => type === 'partition')
  }

  /** Cuts these peers off from all others, in every activity. An empty list heals the partition. */
  partition(peers: readonly PeerId[]): void {
    this.swarm.faults.inject({ type: 'partition', groups: [[], peers] })
  }

  dismissNotice(): void {
    this.#notices.dismiss()
  }

  /** Performs the suggested experiment, unless the tour is busy. A failure is reported in the caption. */
  async runExperiment(next = this.#next): Promise<void> {
    const { session } = this
    if (next?.run === undefined || this.#running !== null) return
    const stopped = new AbortController()
    const stop = () => stopped.abort()
    this.#tabSteps.willRun(next)
    const timer = setTimeout(stop, timeoutMs)
    session.signal.addEventListener('abort', stop)
    this.#running = next
    this.#lastRunWithFaults = this.#linkFaults.length > 0 ? next.label : null
    this.#setFailure(null)
    try {
      await Promise.race([next.run(stopped.signal), new Promise((_, reject) => (stopped.signal.onabort = reject))])
    } catch (error) {
      if (!stopped.signal.aborted) console.warn(error)
      if (!session.signal.aborted) this.#setFailure(next.label)
    }
    clearTimeout(timer)
    session.signal.removeEventListener('abort', stop)
    // The suggestion that has just been performed must not be offered again before the next snapshot.
    this.#next &&= { label: next.label }
    this.#running = null
    session.refresh()
  }

  /** Adds peers to this page until it runs `count` of them, if it can, and waits until they have joined the activity. */
  async growTo(count: number, signal: AbortSignal): Promise<void> {
    const { swarm, session } = this
    await session.waitFor(() => !swarm.isStarting, signal)
    for (let missing = count - swarm.peers.length; missing > 0; missing--) swarm.addPeer()
    await session.waitFor(() => session.isSettled, signal)
  }

  close(): void {
    clearTimeout(this.#failure?.timer)
    clearTimeout(this.#stall?.timer)
    this.#notices.stopTimer()
    this.session.close()
  }

  protected get isWatched(): boolean {
    return this.#isWatched
  }

  protected get t(): Translator {
    return this.session.t
  }

  /** The offline peers that this page runs, or may reconnect. */
  protected get offlinePeers(): Subject[] {
    const { peers, faults } = this.swarm
    const elsewhere = this.#othersInReach.filter(({ id }) => faults.active.isOffline(id))
    return [...peers.filter(({ isOnline }) => !isOnline), ...elsewhere]
  }

  /** The online peers that an experiment may take offline: this page's stand-ins, and then the peers in the browser's other tabs. */
  protected get subjects(): Subject[] {
    const standIns = this.swarm.peers.filter(({ isVisitor }) => !isVisitor)
    const tabs = this.#othersInReach.filter(({ place }) => place === 'tab')
    return [...standIns, ...tabs].filter(({ isOnline }) => isOnline)
  }

  /** Whether this page runs one peer, and others take part elsewhere. Experiments should then involve those, not add stand-ins. */
  protected get isOneOfSeveral(): boolean {
    return this.swarm.peers.length === 1 && this.directory(this.t).members.length > 1
  }

  /** The participants on other pages that this page may inject faults into. */
  get #othersInReach(): SwarmMember[] {
    const { view, peers, faults } = this.swarm
    return view.members.filter(
      ({ id, widgets }) =>
        widgets.includes(this.session.definition.kind) &&
        !peers.some(peer => peer.id === id) &&
        faults.mayInject({ type: 'cut', from: id, to: null }),
    )
  }

  /** The experiment that takes a peer offline, or reconnects it. */
  protected presenceExperiment(peer: Subject, isOnline: boolean): Experiment {
    const { t } = this
    const { name } = peer
    const run = () => this.swarm.setOnline(peer, isOnline)
    return { label: isOnline ? t('Reconnect {name}', { name }) : t('Take {name} offline', { name }), run }
  }

  /** The experiment that reconnects these peers. */
  protected reconnectExperiment(offline: readonly Subject[]): Required<Pick<Experiment, 'label' | 'run'>> {
    const { swarm, session } = this
    const [first] = offline
    return {
      label:
        first !== undefined && offline.length === 1
          ? this.presenceExperiment(first, true).label
          : this.t('{count, plural, =2 {Reconnect both} other {Reconnect # peers}}', { count: offline.length }),
      run: signal => {
        for (const peer of offline) swarm.setOnline(peer, true)
        return session.waitFor(() => session.isSettled, signal)
      },
    }
  }

  protected healExperiment(isDone: () => boolean): Experiment {
    const run = (signal: AbortSignal) => {
      this.partition([])
      return this.session.waitFor(isDone, signal)
    }
    return { label: this.t('Heal the partition'), run }
  }

  #follow(): void {
    const snapshot = this.session.snapshot as SnapshotOf<Session> | null
    if (snapshot !== null) this.snapshotChanged(snapshot)
    this.#next = null
    this.caption = ''
    if (snapshot === null || !this.#isShown) return
    const partition = this.#partitionText(snapshot.scene)
    if (this.session.isFigure) {
      this.caption = partition === null || this.captionsPartitions ? snapshot.caption : partition
      return
    }
    this.#next = partition === null ? this.#suggestNext(snapshot) : this.healExperiment(() => this.session.isSettled)
    const stallNotices = this.#followStall(snapshot)
    this.#notice =
      this.#failure === null
        ? this.#notices.choose([...stallNotices, ...this.#tabSteps.notices, ...this.notices()])
        : undefined
    this.caption = this.#failureText ?? this.#notice?.text ?? partition ?? snapshot.caption
  }

  /** No activity's story expects these. Partitions and offline peers have steps of their own. */
  get #linkFaults(): ListedFault[] {
    return this.injectedFaults.filter(({ type }) => type !== 'partition' && type !== 'offline')
  }

  /**
   * A faulty link can make a step wait forever, or leave it without effect so that it is suggested again. This then offers to
   * remove the faults instead, and returns the explanation.
   */
  #followStall({ replay }: SnapshotOf<Session>): Notice[] {
    const { t, swarm, session } = this
    const faults = this.#linkFaults
    const next = this.#next
    const isRepeated = next?.run !== undefined && next.label === this.#lastRunWithFaults
    const isWaiting = !next?.run && !next?.isInstruction
    const isStuck = faults.length > 0 && this.#running === null && !replay.isPlaying && (isRepeated || isWaiting)
    if (!isStuck || this.#stall?.isRepeated !== isRepeated) {
      clearTimeout(this.#stall?.timer)
      this.#stall = null
    }
    if (!isStuck || next === null) return []
    const giveUp = () => {
      if (this.#stall !== null) this.#stall.isOverdue = true
      session.refresh()
    }
    this.#stall ??= { timer: setTimeout(giveUp, isRepeated ? repeatMs : stallMs), isRepeated, isOverdue: false }
    if (!this.#stall.isOverdue) return []
    const run = () => {
      for (const fault of faults.flatMap(({ undo }) => undo)) swarm.faults.inject(fault)
    }
    this.#next = { label: t('Remove the link faults'), run, alternatives: isRepeated ? [next] : [] }
    const text = t('The tour is stuck, perhaps because of an injected fault: {faults}.', { faults: firstOf(faults) })
    return [{ key: `${next.label} ${text}`, text }]
  }

  #suggestNext(snapshot: SnapshotOf<Session>): Experiment {
    if (this.swarm.view.members.some(({ isMoving }) => isMoving)) return { label: this.t('Moving…'), isProgress: true }
    const own = this.suggest(snapshot)
    if (own.isUrgent) return own
    return this.#tabSteps.suggest(own, this.#running === null && this.isBetweenRounds(snapshot))
  }

  /** Null unless the tour should offer to heal a partition. */
  #partitionText({ peers }: Scene<unknown>): string | null {
    const cutOff = this.#cutOffAmong(peers.members)
    if (cutOff.length === 0 || !this.isPartitioned) return null
    const first = peers.listOf(peers.members.map(({ id }) => id).filter(id => !cutOff.includes(id)))
    return this.t('The network is partitioned: {first} cannot reach {second}.', { first, second: peers.listOf(cutOff) })
  }

  /** The absent side of a partition that divides these members. Empty if the activity draws partitions itself. */
  #cutOffAmong(members: readonly SwarmMember[]): PeerId[] {
    const cutOff = members.map(({ id }) => id).filter(id => (this.swarm.faults.active.sideOf(id) ?? 0) > 0)
    if (this.explainsPartitions || cutOff.length === members.length) return []
    const others = members.map(({ id }) => id).filter(id => !cutOff.includes(id))
    return this.absentSideOf(others, cutOff)
  }

  get #failureText(): string | undefined {
    if (this.#failure === null) return undefined
    const experiment = this.#failure.label
    const faults = firstOf(this.#linkFaults)
    if (faults !== '')
      return this.t('“{experiment}” did not finish, perhaps because of an injected fault: {faults}.', {
        experiment,
        faults,
      })
    return this.t('“{experiment}” did not finish. A peer may have left or gone offline.', { experiment })
  }

  #setFailure(label: string | null): void {
    clearTimeout(this.#failure?.timer)
    this.#failure = label === null ? null : { label, timer: setTimeout(() => this.#setFailure(null), failureMs) }
    this.session.refresh()
  }
}

/** A caption has no room for more. */
const firstOf = (faults: readonly ListedFault[]): string =>
  faults
    .slice(0, 2)
    .map(({ label }) => label)
    .join(', ')
