// Runs the seats of a class's game that belong to this page, and carries their messages to the other devices.
// Every input is saved before anything is sent or acknowledged, so a reload replays the game and loses nothing.
//
// A batch is acknowledged only once the batches that it caused have been. When every device is settled, no message is
// therefore in transit. This is the termination detection of Dijkstra and Scholten, 1980.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bytes, empty, type Infer, list, uint, variantOf } from '../../../engine/core/schema.ts'
import { EventEmitter } from '../../../network/base/async/event-emitter.ts'
import { TimeoutGroup } from '../../../network/base/async/timeout-group.ts'
import { decodeIfValid, encodeWithSchema } from '../../../network/base/encoding/schema-codec.ts'
import { RequestError } from '../../../network/messaging/request-response.ts'
import type { RequestContext } from '../../../network/messaging/typed-channel.ts'
import type { Room } from '../../../network/room/room.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { type ModelDisk, openModelDisk } from '../../activities/model-disk.ts'
import type { Challenge } from '../../challenges/challenge.ts'
import type { Position } from '../../challenges/schedule.ts'
import { type Envelope, Table, timeoutMs } from '../../challenges/table.ts'
import { canReach } from '../../reachability.ts'
import { type ClassChallenge, type Place, setupOf } from './class-challenge.ts'
import { type Batch, batch, type Envelopes, envelopes } from './messages.ts'

/** After this time, a step goes on without a device's acknowledgment. The batch is still delivered. */
export const acknowledgmentMsMax = 4000
const retryMs = 400
/** Far more than an honest seat sends to one device. */
const loggedBytesPerSeatMax = 1_000_000
const envelopeBytes = 16

const input = variantOf({
  advance: { step: uint, roundCount: uint },
  move: { group: uint, seat: uint, move: bytes },
  receive: { group: uint, envelopes },
  timeout: {},
})
type Input = Infer<typeof input>

/** @public */
export const gameLogFormat = new SavedFormat('game', 1, list(input, 1_000_000))

export interface DeviceOptions {
  readonly room: Room
  readonly challenge: Challenge
  readonly run: ClassChallenge
  /** The seats that run here, by the index of their group. */
  readonly seats: ReadonlyMap<number, readonly number[]>
  readonly signal: AbortSignal
  onChange(): void
  onError(error: Error): void
}

interface Outgoing {
  /** The student's seat, or null for the bots, which the instructor's page runs. */
  readonly host: PeerId | null
  readonly batch: Batch & { readonly envelopes: Envelopes[number][] }
}

export class GameDevice {
  readonly tables = new Map<number, Table>()
  readonly #options: DeviceOptions
  readonly #disk: ModelDisk<readonly Input[]>
  readonly #log: Input[]
  readonly #channel
  readonly #events = new EventEmitter<{ advance: undefined }>()
  readonly #timeouts = new TimeoutGroup()
  /** By group and seat. */
  readonly #sentCounts = new Map<string, number>()
  readonly #received = new Map<string, { readonly indexes: Set<number>; bytes: number }>()
  /** The devices that have let a batch wait too long. No step waits for them until they acknowledge one. */
  readonly #lagging = new Set<PeerId | null>()
  #outgoing: Outgoing[] = []
  #unsettledCount = 0
  #cancelTimeout = () => {}

  /** Rejects only if the signal aborts. */
  static async open(options: DeviceOptions): Promise<GameDevice> {
    return new GameDevice(options, await openModelDisk(options, gameLogFormat, `game ${options.run.runId}`))
  }

  private constructor(options: DeviceOptions, disk: ModelDisk<readonly Input[]>) {
    const { room, challenge, run, signal, onError } = options
    this.#options = options
    this.#disk = disk
    this.#log = [...(disk.saved ?? [])]
    for (const [group, seats] of options.seats) {
      const send = (envelope: Envelope<unknown>) => this.#enqueue(group, envelope)
      this.tables.set(group, new Table({ challenge, setup: setupOf(run, group), seats, send, onError }))
    }
    this.#channel = room.channel(`game ${run.runId}`, { request: batch, response: empty })
    const stopReceiving = this.#channel.onRequest((received, context) => this.#receive(received, context))
    signal.addEventListener('abort', () => {
      stopReceiving()
      this.#timeouts.cancelAll()
    })
    // The replay sends everything again, since the page may have closed before it was delivered.
    for (const logged of this.#log) this.#run(logged)
    void this.#flush()
  }

  /** Its step is -1 until the first one has been entered. */
  get position(): Position {
    const [table] = this.tables.values()
    return table?.position ?? { step: -1, roundCount: 0 }
  }

  /** Whether everything that this device's inputs have caused has been handled. */
  get isSettled(): boolean {
    return this.#unsettledCount === 0
  }

  advanceTo({ step, roundCount }: Position): void {
    if (step <= this.position.step) return
    void this.#apply({ type: 'advance', step, roundCount })
    this.#events.emit('advance', undefined)
  }

  move({ group, seat }: Place, move: unknown): void {
    void this.#apply({ type: 'move', group, seat, move: encodeWithSchema(this.#options.challenge.schemas.move, move) })
  }

  #apply(applied: Input): Promise<void> {
    if (this.#options.signal.aborted) return Promise.resolve()
    this.#log.push(applied)
    this.#run(applied)
    return this.#flush()
  }

  #run(applied: Input): void {
    const { schemas } = this.#options.challenge
    if (applied.type === 'advance') for (const table of this.tables.values()) table.advanceTo(applied)
    if (applied.type === 'timeout') for (const table of this.tables.values()) table.timeOut()
    if (applied.type === 'move') {
      const move = decodeIfValid(schemas.move, applied.move, 'move')
      if (move !== null) this.tables.get(applied.group)?.move(applied.seat, move.value)
    }
    if (applied.type !== 'receive') return
    for (const { from, to, index, message } of applied.envelopes) {
      const received = this.#receivedFrom(applied.group, from)
      const decoded = decodeIfValid(schemas.message, message, 'message')
      received.bytes += envelopeBytes + message.length
      if (decoded === null || received.indexes.has(index)) continue
      received.indexes.add(index)
      this.tables.get(applied.group)?.receive({ from, to, message: decoded.value })
    }
  }

  #receivedFrom(group: number, seat: number) {
    const received = this.#received.get(`${group} ${seat}`) ?? { indexes: new Set<number>(), bytes: 0 }
    this.#received.set(`${group} ${seat}`, received)
    return received
  }

  #enqueue(group: number, { from, to, message }: Envelope<unknown>): void {
    const { run, challenge } = this.#options
    const host = run.groups[group]?.[to] ?? null
    const step = this.tables.get(group)?.position.step ?? 0
    const index = this.#sentCounts.get(`${group} ${from}`) ?? 0
    this.#sentCounts.set(`${group} ${from}`, index + 1)
    const envelope = { from, to, index, message: encodeWithSchema(challenge.schemas.message, message) }
    const open = this.#outgoing.find(one => one.host === host && one.batch.group === group && one.batch.step === step)
    if (open === undefined)
      this.#outgoing.push({ host, batch: { group, step: Math.max(0, step), envelopes: [envelope] } })
    else open.batch.envelopes.push(envelope)
  }

  /** Resolves once the log is saved, and the batches are acknowledged or overdue. */
  async #flush(): Promise<void> {
    const outgoing = this.#outgoing.splice(0)
    this.#unsettledCount++
    this.#options.onChange()
    await this.#disk.save(() => this.#log)
    await Promise.all(outgoing.map(one => this.#send(one)))
    this.#unsettledCount--
    this.#timeOutSoon()
    this.#options.onChange()
  }

  /** A reply arrives before its request is acknowledged, so a seat that still waits now is not going to get one. */
  #timeOutSoon(): void {
    const isInVain = () => this.isSettled && [...this.tables.values()].some(table => table.isWaiting)
    this.#cancelTimeout()
    if (isInVain())
      this.#cancelTimeout = this.#timeouts.start(timeoutMs, () => isInVain() && this.#apply({ type: 'timeout' }))
  }

  #reachable(host: PeerId | null): PeerId | null {
    const { room } = this.#options
    const peer = host ?? room.roster?.owner ?? null
    return peer !== null && canReach(room, peer) ? peer : null
  }

  #send(outgoing: Outgoing): Promise<void> {
    const { host } = outgoing
    const delivery = this.#deliver(outgoing)
    if (this.#lagging.has(host)) return Promise.resolve()
    return new Promise(resolve => {
      const cancel = this.#timeouts.start(acknowledgmentMsMax, () => {
        this.#lagging.add(host)
        resolve()
      })
      void delivery.then(cancel).then(resolve)
    })
  }

  async #deliver({ host, batch }: Outgoing): Promise<void> {
    const pause = () => new Promise<void>(resolve => this.#timeouts.start(retryMs, resolve))
    for (; !this.#options.signal.aborted; await pause()) {
      const peer = this.#reachable(host)
      if (peer === null) continue
      try {
        await this.#channel.request(peer, batch)
        this.#lagging.delete(host)
        return
      } catch {
        // The device is reloading, or has not opened the game yet.
      }
    }
  }

  async #receive({ group, step, envelopes }: Batch, { from, signal }: RequestContext): Promise<undefined> {
    const { room, run, challenge } = this.#options
    const seatCount = challenge.seatCountOf(setupOf(run, group))
    const isSenders = (seat: number) => seat < seatCount && (run.groups[group]?.[seat] ?? room.roster?.owner) === from
    if (!this.tables.has(group) || !envelopes.every(envelope => isSenders(envelope.from)))
      throw new RequestError('refused', 'that seat belongs to another device')
    await this.#reach(step, signal)
    const fresh = envelopes.filter(envelope => {
      const { indexes, bytes } = this.#receivedFrom(group, envelope.from)
      return !indexes.has(envelope.index) && bytes < loggedBytesPerSeatMax
    })
    // The first copy of a duplicate may not have been saved yet.
    await (fresh.length === 0 ? this.#flush() : this.#apply({ type: 'receive', group, envelopes: fresh }))
  }

  #reach(step: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const check = () => {
        if (this.position.step < step && !signal.aborted) return
        stopChecking()
        if (signal.aborted) reject(new RequestError('refused', 'this device has not reached that step'))
        else resolve()
      }
      const stopChecking = this.#events.on('advance', check)
      signal.addEventListener('abort', check)
      check()
    })
  }
}
