// Runs one node, simulated or real: calls `step` for each input and performs the effects, after the save if there is
// one. Time, network, storage and job execution come from the host environment.

import { unreachable } from '../core/assert.ts'
import type { Peers } from '../core/cluster-members.ts'
import { isWellFormed } from '../core/codec.ts'
import { FifoQueue } from '../core/fifo-queue.ts'
import type { PeerId, RequestId } from '../core/ids.ts'
import type { Durable, Effect, Input, Job, JobName, JobResult, Message, ProtocolSchema } from '../core/protocol.ts'
import { type Outcome, unknownOutcome } from '../core/request-outcome.ts'
import { deriveSeed, type Random, type RandomState, SeededRandom } from '../core/seeded-random.ts'
import { StepContext } from '../core/step.ts'
import type { ByzantineAction } from '../faults/byzantine-action.ts'
import { type ByzantineTransform, byzantineTransform, signatureOf } from '../faults/byzantine-node.ts'
import type { Fault } from '../faults/fault.ts'
import type { StepTraceEvent, UntimedTraceEvent } from '../trace/event.ts'
import { Disk } from './disk.ts'
import type { HostEnvironment } from './environment.ts'
import { SkewedClock } from './skewed-clock.ts'
import { type ActiveTimer, ActiveTimers } from './timers.ts'

export interface HostOptions<V extends ProtocolSchema> {
  readonly peer: PeerId
  readonly networkRandom: Random
  /** What its storage holds from an earlier run. */
  readonly durable?: Durable<V> | undefined
}

/** An input that waits until the node can step. A timer stays set while it waits, so that it can still be cancelled. */
type QueuedInput<V extends ProtocolSchema, Alarm> =
  | { readonly input: Input<V>; readonly cause: number | null }
  | { readonly input: null; readonly timer: ActiveTimer<V, Alarm> }

export class Host<V extends ProtocolSchema, Node, Alarm> {
  readonly peer: PeerId
  /** Draws delay, loss and duplication of the messages it sends. */
  readonly networkRandom: Random
  readonly clock = new SkewedClock()
  readonly disk: Disk<Durable<V>>
  node: Node | undefined = undefined
  byzantineActions: readonly ByzantineAction[] = []
  stepDurationUs = 0
  readonly #environment: HostEnvironment<V, Node, Alarm>
  readonly #context: StepContext<V>
  readonly #timers: ActiveTimers<V, Alarm>
  /** By type. */
  readonly #latestJobs = new Map<string, Alarm>()
  readonly #openRequestIds = new Set<RequestId>()
  readonly #sentMessages = new Map<string, Message<V>>()
  #byzantineTransform: ByzantineTransform<V> | null = null
  /** Its messages are checked from then on: some may still wait for a save when it is honest again. */
  #wasByzantine = false
  #incarnation = 0
  #isPaused = false
  /** Clients and readers of the trace may cause further inputs during a step, which wait. */
  #isStepping = false
  /** When a slow node completes the step for the first input that waits; null if it has not begun. */
  #stepEndUs: number | null = null
  #isWakeUpScheduled = false
  /** The effects of the latest step, until its save is durable and the node is not paused. */
  #awaitingSync: { readonly effects: readonly Effect<V>[]; readonly index: number } | null = null
  #inbox = new FifoQueue<QueuedInput<V, Alarm>>()

  constructor({ peer, networkRandom, durable }: HostOptions<V>, environment: HostEnvironment<V, Node, Alarm>) {
    this.peer = peer
    this.networkRandom = networkRandom
    this.disk = new Disk(durable)
    this.#environment = environment
    this.#context = new StepContext(peer, environment.members)
    this.#timers = new ActiveTimers(
      timer => environment.setAlarm(this, timer),
      alarm => environment.cancel(alarm),
    )
  }

  get isUp(): boolean {
    return this.node !== undefined
  }

  get isPaused(): boolean {
    return this.#isPaused
  }

  get isHonest(): boolean {
    return this.#byzantineTransform === null
  }

  /** Counts crashes. Saves, jobs and slow steps of an earlier incarnation are ignored when they finish. */
  get incarnation(): number {
    return this.#incarnation
  }

  /** How many inputs wait. An environment that receives from untrusted peers must limit this. */
  get inboxLength(): number {
    return this.#inbox.length
  }

  /** What a checkpoint needs besides the node's state. */
  get contextState(): { readonly random: RandomState; readonly peers: Peers } {
    return { random: this.#context.random.state, peers: this.#context.peers }
  }

  start(cause: number | null): void {
    const { seed, startCounts } = this.#environment
    const startCount = startCounts.get(this.peer) ?? 0
    startCounts.set(this.peer, startCount + 1)
    const random = new SeededRandom(deriveSeed(seed, 'node', this.peer, startCount)).state
    this.#context.peers = this.#environment.members.peersOf(this.peer)
    this.#runStep({ type: 'start', durable: this.disk.durable, random }, cause)
    this.#processInbox()
  }

  /** Steps the node with this input now, or once it is no longer paused, busy or saving. */
  receive(input: Input<V>, cause: number | null): void {
    this.#inbox.push({ input, cause })
    this.#processInbox()
  }

  fireTimer(timer: ActiveTimer<V, Alarm>): void {
    if (this.#timers.confirmDue(timer, this.#environment.nowUs)) this.#inbox.push({ input: null, timer })
    this.#processInbox()
  }

  onSynced(incarnation: number): void {
    if (incarnation !== this.#incarnation) return // the save began before a crash
    this.disk.sync()
    if (!this.#isPaused) this.#finishSave()
  }

  onJobDone(incarnation: number, job: Job<V>, result: JobResult<V, JobName<V>>, cause: number): void {
    if (incarnation === this.#incarnation) this.receive({ type: 'done', job, result }, cause)
  }

  /** A slow step may be over. */
  wakeUp(incarnation: number): void {
    if (incarnation !== this.#incarnation) return // the step began before a crash
    this.#isWakeUpScheduled = false
    this.#processInbox()
  }

  /** A node that is down has no process to pause. */
  pause(): void {
    this.#isPaused = this.isUp
  }

  resume(): void {
    this.#isPaused = false
    if (this.#awaitingSync !== null && !this.disk.isSaving) this.#finishSave()
    else this.#processInbox()
  }

  crash(disk: Extract<Fault, { type: 'crash' }>['disk']): void {
    const requestIds = [...this.#openRequestIds]
    const inbox = this.#inbox
    this.disk.crash(disk)
    this.node = undefined
    this.#isPaused = false
    this.#isStepping = false
    this.#isWakeUpScheduled = false
    this.#incarnation++
    this.#awaitingSync = null
    this.#inbox = new FifoQueue()
    this.#stepEndUs = null
    this.#timers.cancelAll()
    this.#openRequestIds.clear()
    for (let queued = inbox.shift(); queued !== undefined; queued = inbox.shift()) {
      if (queued.input === null) continue
      const { input, cause } = queued
      if (input.type === 'request') requestIds.push(input.requestId)
      if (input.type !== 'message') continue
      const { from, message } = input
      this.#environment.recordTraceEvent({ type: 'lost', from, to: this.peer, message, reason: 'down', cause })
    }
    for (const requestId of requestIds) this.#environment.settle(requestId, unknownOutcome('the node crashed'))
  }

  setByzantineActions(actions: readonly ByzantineAction[]): void {
    const signature = signatureOf(this.#environment.protocol, this.peer)
    this.#byzantineTransform =
      actions.length === 0 ? null : byzantineTransform(this.#environment.protocol.schema, actions, signature)
    this.byzantineActions = actions
    this.#wasByzantine ||= actions.length > 0
  }

  /** Changes what the node sees as its peers, without an input. */
  set peers(peers: Peers) {
    this.#context.peers = peers
  }

  #processInbox(): void {
    while (this.#inbox.length > 0 && !this.#isPaused && !this.#isStepping && this.#awaitingSync === null) {
      const queued = this.#inbox.first!
      const isObsolete = queued.input === null && !this.#timers.has(queued.timer)
      if (this.#stepEndUs === null && this.stepDurationUs > 0 && !isObsolete)
        this.#stepEndUs = this.#environment.nowUs + this.stepDurationUs
      if (this.#stepEndUs !== null && this.#stepEndUs > this.#environment.nowUs) {
        if (!this.#isWakeUpScheduled) this.#environment.scheduleWakeUp(this, this.#stepEndUs)
        this.#isWakeUpScheduled = true
        return
      }
      this.#stepEndUs = null
      this.#inbox.shift()
      if (queued.input !== null) this.#runStep(queued.input, queued.cause)
      else if (!isObsolete) this.#fireTimer(queued.timer)
    }
  }

  #runStep(input: Input<V>, cause: number | null): void {
    const environment = this.#environment
    const context = this.#context
    const { nowUs } = environment
    context.nowMs = this.clock.read(nowUs)
    this.#isStepping = true
    if (input.type === 'request') this.#openRequestIds.add(input.requestId)
    this.node = environment.step(environment.protocol, this.node, input, context)
    const effects = this.#byzantineTransform?.(context.effects, this.#sentMessages) ?? context.effects
    // No message or answer may depend on state that a crash could still lose.
    const isSaving = this.#beginSave(effects)
    let event: UntimedTraceEvent<StepTraceEvent<V>> = { type: 'step', cause, node: this.peer, input, effects }
    if (context.nowMs !== Math.floor(nowUs / 1000)) event = { ...event, clockMs: context.nowMs }
    if (isSaving) event = { ...event, isSaving }
    const incarnation = this.#incarnation
    const index = environment.recordTraceEvent(event, nowUs)
    if (this.#incarnation !== incarnation) return // a reader of the trace crashed the node
    if (isSaving) this.#awaitingSync = { effects, index }
    else this.#performEffects(effects, index)
    this.#isStepping = false
  }

  #fireTimer(timer: ActiveTimer<V, Alarm>): void {
    this.#timers.remove(timer)
    this.#runStep({ type: 'timer', timer: timer.timer }, timer.cause)
  }

  /** Begins the last save among the effects. True while it is in flight. */
  #beginSave(effects: readonly Effect<V>[]): boolean {
    for (const effect of effects) if (effect.type === 'save') this.disk.beginSave(effect.durable)
    if (this.disk.isSaving && this.#environment.save(this)) this.disk.sync()
    return this.disk.isSaving
  }

  /** Performs the effects that waited for the save. */
  #finishSave(): void {
    const { effects, index } = this.#awaitingSync!
    this.#awaitingSync = null
    this.#isStepping = true
    const incarnation = this.#incarnation
    this.#environment.recordTraceEvent({ type: 'synced', node: this.peer, cause: index })
    if (this.#incarnation !== incarnation) return
    this.#performEffects(effects, index)
    this.#isStepping = false
    this.#processInbox()
  }

  #performEffects(effects: readonly Effect<V>[], index: number): void {
    const incarnation = this.#incarnation
    for (const effect of effects) {
      if (this.#incarnation !== incarnation) return // a client crashed the node when it learned its outcome
      switch (effect.type) {
        case 'send':
          this.#send(effect.to, effect.message, index)
          break
        case 'set':
          this.#timers.set(effect.timer, this.#environment.nowUs + this.clock.realDurationUs(effect.delayMs), index)
          break
        case 'cancel':
          this.#timers.cancel(effect.timer)
          break
        case 'respond':
          this.#settle(effect.requestId, { type: 'answered', response: effect.response }, index)
          break
        case 'refuse':
          this.#settle(effect.requestId, { type: 'refused', reason: effect.reason }, index)
          break
        case 'abandon':
          this.#settle(effect.requestId, unknownOutcome(effect.reason), index)
          break
        case 'startJob':
          this.#startJob(effect.job, index)
          break
        case 'save': // done before all others
        case 'emit': // for readers of the trace
          break
        default:
          unreachable(effect)
      }
    }
  }

  #send(to: PeerId, message: Message<V>, cause: number): void {
    if (!this.#wasByzantine || isWellFormed(this.#environment.protocol.schema, message))
      return this.#environment.send(this, to, message, cause)
    this.#environment.recordTraceEvent({ type: 'lost', from: this.peer, to, message, reason: 'malformed', cause })
  }

  #startJob(job: Job<V>, cause: number): void {
    const previous = this.#latestJobs.get(job.type)
    const { endsPrevious } = this.#environment.protocol.jobs![job.type]!
    if (endsPrevious && previous !== undefined) this.#environment.cancel(previous)
    this.#latestJobs.set(job.type, this.#environment.startJob(this, job, cause))
  }

  #settle(requestId: RequestId, outcome: Outcome, cause: number): void {
    if (this.#openRequestIds.delete(requestId)) this.#environment.settle(requestId, outcome, cause)
  }
}
