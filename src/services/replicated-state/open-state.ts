// Opens a replica, and presents it to the application: decoded values, subscriptions, time limits and clear errors.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepFreeze } from '../../engine/core/state-value.ts'
import { toError } from '../../engine/core/to-error.ts'
import { raceWithSignal } from '../../network/base/async/deadline.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import { callIsolated } from '../../network/base/async/throw-later.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { memoryStorage } from '../../storage/memory.ts'
import { Application } from './application.ts'
import { CommandQueue } from './command-queue.ts'
import { DiskPool } from './disks.ts'
import { decodeJson, encodeJson, initialMachineState, type MachineState } from './machine.ts'
import { Members, roleIn } from './members.ts'
import { searchMs } from './outage.ts'
import {
  type ArchivedState,
  type CreateReplicatedStateOptions,
  type DispatchOptions,
  type JoinReplicatedStateOptions,
  type ReplicatedState,
  ReplicatedStateError,
  type ReplicatedStateStatus,
} from './public-types.ts'
import { Replica } from './replica.ts'
import { runStandIns } from './stand-ins.ts'
import { failsAtOnce } from './status.ts'
import { priorities } from './voters.ts'

/** The latest opening of each state by each peer. The next one waits for it, because two replicas must not share a disk. */
const openings = new Map<string, { isClosing(): boolean; readonly closed: Promise<void> }>()

export async function createState<State, Command, Result>(
  room: Room,
  options: CreateReplicatedStateOptions<State, Command, Result>,
): Promise<ReplicatedState<State, Command, Result>> {
  const initial = validated(() => initialMachineState(options.initial, options.version ?? 1))
  return await open(room, randomId(), options, initial)
}

export async function joinState<State, Command, Result>(
  room: Room,
  id: string,
  options: JoinReplicatedStateOptions<State, Command, Result>,
): Promise<ReplicatedState<State, Command, Result>> {
  if (typeof id !== 'string' || !/^[0-9a-f]{16}$/.test(id))
    throw new ReplicatedStateError('invalid', 'The ID of a replicated state has 16 hexadecimal digits. Check the link.')
  return await open(room, id, options, null)
}

async function open<State, Command, Result>(
  room: Room,
  id: string,
  options: JoinReplicatedStateOptions<State, Command, Result>,
  initial: MachineState | null,
): Promise<ReplicatedState<State, Command, Result>> {
  const { signal = new AbortController().signal } = options
  const application = new Application(options)
  checkVoterRoles(room, options.voterRoles, initial !== null)
  if (signal.aborted) throw abortError(signal)
  const key = `${room.id} ${room.self} ${id}`
  const previous = openings.get(key)
  if (previous?.isClosing() === false)
    throw new ReplicatedStateError('invalid', 'This peer already has the state open. Call leave() on it first.')

  let state: OpenState<State, Command, Result> | undefined
  let isReady = false
  const starting = startReplica(room, id, application, options, previous?.closed)
  const opening = {
    isClosing: () => room.signal.aborted || (!isReady && signal.aborted) || state?.isClosing === true,
    closed: starting
      .then(({ closed }) => closed)
      .catch(() => {})
      .then(() => void (openings.get(key) === opening && openings.delete(key))),
  }
  openings.set(key, opening)
  const ready = starting.then(async ({ replica, closed }) => {
    state = new OpenState(id, replica, closed)
    if (initial !== null && !signal.aborted) replica.startGroup(initial)
    await state.catchUp(signal, initial !== null)
    return state
  })
  try {
    const opened = await raceWithSignal(signal, ready)
    isReady = true
    return opened
  } catch (error) {
    void ready.catch(() => {}).then(() => state?.leave())
    throw signal.aborted ? abortError(signal) : error
  }
}

function checkVoterRoles(room: Room, roles: readonly string[] | undefined, isCreator: boolean): void {
  if (roles === undefined) return
  const invalid = (problem: string) => new ReplicatedStateError('invalid', `voterRoles: ${problem}`)
  if (!Array.isArray(roles) || roles.length === 0) throw invalid("expected a list of roles, such as ['owner'].")
  if (room.roster === null) throw invalid('only a room with an owner has roles. Pass `owner` to joinRoom.')
  if (isCreator && !roles.includes(roleIn(room, room.self)))
    throw invalid('the peer that creates a state is its first voter, so it must have one of these roles.')
}

async function startReplica(
  room: Room,
  id: string,
  application: Application,
  { storage = room.storage, voter, voterRoles }: JoinReplicatedStateOptions<any, any, unknown>,
  previousClosed: Promise<void> | undefined,
): Promise<{ replica: Replica; closed: Promise<void> }> {
  await previousClosed
  const members = new Members(room, id, voterRoles)
  const disks = new DiskPool(
    storage === 'memory' ? memoryStorage() : storage,
    `${room.id}/${id}`,
    room.self,
    application,
  )
  const disk = await disks.open(members.mayVote(room.self)).catch(cause => {
    members.close()
    if (cause instanceof ReplicatedStateError) throw cause
    const message = `The replica could not be loaded, and has been left as it is. ${toError(cause).message}`
    throw new ReplicatedStateError('storage', message, { cause })
  })
  voter ??= disk.isPersistent && typeof location === 'undefined' ? 'preferred' : 'auto'
  const priority = priorities[voter === 'auto' ? (disk.isPersistent ? 'persistent' : 'inMemory') : voter]
  const options = { room, id, members, slot: 0, application, disk, priority }
  const replica = new Replica(options)
  const closed = runStandIns(replica, options, disks).then(() => members.close())
  const stop = () => replica.stop('left', 'This peer has left the room.')
  if (room.signal.aborted) stop()
  room.signal.addEventListener('abort', stop)
  const forget = room.onLeave(() => closed)
  void closed.then(() => {
    room.signal.removeEventListener('abort', stop)
    forget()
  })
  return { replica, closed }
}

class OpenState<State, Command, Result> implements ReplicatedState<State, Command, Result> {
  readonly id: string
  readonly #replica: Replica
  readonly #commands: CommandQueue
  readonly #events = new EventEmitter<{ change: undefined }>()
  #decoded: { readonly json: Uint8Array; readonly state: State } | null = null
  readonly #closed: Promise<void>
  #archives: readonly ArchivedState[] = []
  #leaving: Promise<void> | null = null

  constructor(id: string, replica: Replica, closed: Promise<void>) {
    this.#closed = closed
    this.id = id
    this.#replica = replica
    let last: unknown[] = []
    replica.onUpdate(() => {
      if (replica.known === null) return
      const next = [this.state, this.status, this.archives]
      if (next.every((value, index) => value === last[index])) return
      last = next
      this.#events.emit('change', undefined)
    })
    this.#commands = new CommandQueue(replica)
  }

  get state(): State {
    const { json } = this.#replica.known!
    const decoded = this.#decoded
    if (decoded?.json === json) return decoded.state
    const isSame = decoded?.json.length === json.length && decoded.json.every((byte, index) => byte === json[index])
    this.#decoded = { json, state: isSame ? decoded.state : deepFreeze(decodeJson(json)) }
    return this.#decoded.state
  }

  get status(): ReplicatedStateStatus {
    return this.#replica.status
  }

  get archives(): readonly ArchivedState[] {
    const branches = this.#replica.archives
    if (`${branches.map(({ node }) => node)}` !== `${this.#archives.map(({ id }) => id)}`)
      this.#archives = deepFreeze(
        branches.map(({ node, last }) => ({
          id: node,
          version: last!.version,
          commandCount: last!.count,
          state: decodeJson(last!.json),
        })),
      )
    return this.#archives
  }

  discardArchive(id: string): Promise<void> {
    return this.#replica.discardArchive(id as PeerId)
  }

  get isClosing(): boolean {
    return this.#leaving !== null || this.#replica.error !== null
  }

  readonly subscribe = (listener: (state: State, status: ReplicatedStateStatus) => void): (() => void) => {
    const notify = () => listener(this.state, this.status)
    const unsubscribe = this.#events.on('change', notify)
    callIsolated(notify, undefined)
    return unsubscribe
  }

  async dispatch(command: Command, options: DispatchOptions = {}): Promise<Result> {
    const bytes = validated(() => encodeJson(command, 'command'))
    if (this.#leaving !== null) throw new ReplicatedStateError('left', 'This peer has left the replicated state.')
    const { error, result } = await this.#withLimit(options, limit => {
      const { reply, giveUp } = this.#commands.add(bytes)
      limit.addEventListener('abort', () => giveUp(limit.reason))
      return reply
    })
    if (error !== null) throw new ReplicatedStateError(error.code, error.message)
    return result.length === 0 ? (undefined as Result) : decodeJson(result)
  }

  async read(options: DispatchOptions = {}): Promise<State> {
    await this.#withLimit(options, limit =>
      this.#retry(limit, async () => {
        const { reason, message } = this.status
        if (failsAtOnce(reason)) throw new ReplicatedStateError(reason, message)
        return await this.#isCurrent()
      }),
    )
    return this.state
  }

  async recover(options: DispatchOptions = {}): Promise<void> {
    let hasAsked = false
    try {
      await this.#withLimit(options, limit =>
        this.#retry(limit, async () => {
          const { canRecover } = this.status
          if (!this.#replica.isLed && !canRecover && !hasAsked) throw recoveryRefusal(this.status)
          if (!canRecover) return await this.#isCurrent()
          hasAsked = true
          await this.#replica.requestRecovery()
          return false
        }),
      )
    } catch (error) {
      const { code, message, cause } = error as ReplicatedStateError
      throw hasAsked ? new ReplicatedStateError(code, message, { outcome: 'unknown', cause }) : error
    }
  }

  leave({ signal }: { readonly signal?: AbortSignal } = {}): Promise<void> {
    const isDone = async () => (await this.#replica.tryHandOver()) && this.#commands.isEmpty
    this.#leaving ??= this.#withLimit({ ...(signal && { signal }) }, limit => this.#retry(limit, isDone), 'handOverMs')
      .catch(() => {}) // To the others, this is then an ordinary crash.
      .then(() => {
        this.#replica.stop('left', 'This peer has left the replicated state.')
        return this.#closed
      })
    return this.#leaving
  }

  /** Resolves once there is a state to show, and it is either current or cannot become so for now. */
  catchUp(signal: AbortSignal, isNew: boolean): Promise<void> {
    return this.#retry(signal, async () => {
      const { known, isStranded, isPreferred, fullStorageError: cause } = this.#replica
      if (cause === null || (known !== null && !isNew))
        return (known !== null && isStranded) || (await this.#isCurrent())
      // A tab can tell its user, but an always-on peer has nobody to try again later.
      if (isPreferred) return false
      throw new ReplicatedStateError('storage-full', `The replica could not be saved: ${cause.message}`, { cause })
    })
  }

  async #isCurrent(): Promise<boolean> {
    const { isLed, node } = this.#replica
    return isLed && (await this.#replica.confirmCurrent()).type === 'answered' && this.#replica.node === node
  }

  /** Repeats the attempt after each update until it returns true. */
  async #retry(signal: AbortSignal, attempt: () => Promise<boolean>): Promise<void> {
    for (;;) {
      signal.throwIfAborted()
      if (this.#replica.error !== null) throw this.#replica.error
      if (await raceWithSignal(signal, attempt())) return
      await raceWithSignal(signal, this.#replica.nextUpdate())
    }
  }

  /** The limit aborts with a `ReplicatedStateError`. A default limit grows if the network slows down during the call. */
  async #withLimit<Value>(
    { signal, timeoutMs }: DispatchOptions,
    work: (limit: AbortSignal) => Promise<Value>,
    defaultLimit: 'callMs' | 'handOverMs' = 'callMs',
  ): Promise<Value> {
    if (signal?.aborted) throw abortError(signal)
    const limit = new AbortController()
    const abort = () => limit.abort(abortError(signal!))
    let stopWaiting = () => {}
    const wait = (waitedMs: number) => {
      const limitMs = timeoutMs ?? this.#replica.limits[defaultLimit]
      if (limitMs > waitedMs) stopWaiting = startTimeout(limitMs - waitedMs, () => wait(limitMs))
      else limit.abort(timeoutError(waitedMs, this.status))
    }
    signal?.addEventListener('abort', abort)
    try {
      wait(0)
      limit.signal.throwIfAborted()
      return await work(limit.signal)
    } finally {
      stopWaiting()
      signal?.removeEventListener('abort', abort)
    }
  }
}

const timeoutError = (waitedMs: number, { message }: ReplicatedStateStatus) =>
  new ReplicatedStateError('timeout', `There was no answer within ${waitedMs} ms. ${message}`.trim())

const abortError = ({ reason }: AbortSignal) =>
  new ReplicatedStateError('aborted', 'The call was aborted.', { cause: reason })

function recoveryRefusal({ reason, message }: ReplicatedStateStatus): ReplicatedStateError {
  if (reason === 'offline' || reason === 'storage-full' || reason === 'incompatible')
    return new ReplicatedStateError(reason, `${message} It cannot recover, because the voters may still be running.`)
  const rule = `A peer that may vote can recover once it has been online for ${searchMs / 1000} seconds without finding a majority.`
  return new ReplicatedStateError('too-early', `${rule} Wait for status.canRecover.`)
}

function validated<Value>(encode: () => Value): Value {
  try {
    return encode()
  } catch (cause) {
    throw new ReplicatedStateError('invalid', (cause as Error).message, { cause })
  }
}
