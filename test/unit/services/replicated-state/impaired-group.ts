// Replicas of a register on a virtual clock, over real peer sessions with delay, packet loss and blackouts. The
// seed determines the whole run.

import { expect, onTestFinished, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { createState, joinState } from '../../../../src/services/replicated-state/open-state.ts'
import { SimulatedLinks } from '../../network/connections/sessions/simulated-links.ts'
import { SimulatedClock } from '../../network/simulated-clock.ts'
import { slowStorage } from './in-memory-peers.ts'
import { type Completion, initial, perform, type Register, reducer } from './register.ts'
import { RegisterHistory } from './register-history.ts'

/** The minimum for TCP (RFC 6298) and SCTP (RFC 9260). */
const retransmissionTimeoutMs = 1000

export class ImpairedGroup {
  readonly clock = new SimulatedClock(1_800_000_000_000)
  readonly rooms = new Map<string, Room>()
  /** Excludes crashed peers. */
  readonly registers = new Map<string, Register>()
  /** Overrides `roundTripMs` for all links of a peer. */
  readonly slowPeers = new Map<string, number>()
  roundTripMs: number
  lossRate = 0
  readonly #links = new SimulatedLinks()
  readonly #history = new RegisterHistory()
  readonly #random: SeededRandom
  #id: string | null = null

  constructor(seed: number, roundTripMs: number) {
    this.roundTripMs = roundTripMs
    this.#random = new SeededRandom(seed)
    this.#links.delayMs = (from, to) => this.#transitMs(from, to)
    const bytes = new SeededRandom(-seed >>> 0)
    vi.spyOn(crypto, 'getRandomValues').mockImplementation(array => {
      const view = new Uint8Array(array!.buffer, array!.byteOffset, array!.byteLength)
      view.set(view.map(() => bytes.between(0, 255)))
      return array
    })
    onTestFinished(() => this.close())
  }

  get leader(): string {
    return [...this.registers].find(([, { status }]) => status.role === 'leader')![0]
  }

  get follower(): string {
    return [...this.registers.keys()].find(name => name !== this.leader)!
  }

  /** The first peer of a group creates the register. Resolves once the voters have settled. */
  async join(...names: string[]): Promise<void> {
    for (const name of names) {
      const room = new Room({ adapter: this.#links.adapter(peerId(name)), name })
      this.rooms.set(name, room)
      const options = { reducer, storage: slowStorage(5), voter: 'auto' } as const
      const opening =
        this.#id === null ? createState(room, { ...options, initial }) : joinState(room, this.#id, options)
      opening.then(
        register => this.registers.set(name, register),
        () => {}, // The wait below fails the test.
      )
      await this.until(() => this.registers.has(name))
      this.#id = this.registers.get(name)!.id
    }
    await this.settle()
  }

  async settle(): Promise<void> {
    const count = [1, 1, 3, 3][this.registers.size - 1] ?? 5
    const isSettled = ({ status }: Register) =>
      status.isAvailable && status.voters.length === count && status.voterCount === count
    await this.until(() => [...this.registers.values()].every(isSettled))
    // The voters show before joint consensus has ended, which takes two commits.
    for (let commit = 0; commit < 2; commit++) await this.writeMs(this.leader)
  }

  async until(condition: () => boolean, withinMs = 60_000): Promise<void> {
    for (let ms = 0; ms < withinMs && !condition(); ms += 10) await this.clock.advance(10)
    expect(condition(), `${condition}`).toBe(true)
  }

  /** Whatever the peer sends or is sent meanwhile arrives when the blackout ends. */
  blackOut(name: string, durationMs: number): void {
    this.#links.silent.add(peerId(name))
    setTimeout(() => this.#links.silent.delete(peerId(name)), durationMs)
  }

  /** The peer goes silent, and its links stay open. */
  crash(name: string): void {
    this.#links.silent.add(peerId(name))
    this.registers.delete(name)
  }

  /** Times a command that leaves the register's value unchanged. */
  async writeMs(name: string): Promise<number> {
    const startMs = performance.now()
    await this.clock.advanceUntilSettled(this.registers.get(name)!.dispatch({ id: 0, f: 'cas', value: [-1, 0] }))
    return performance.now() - startMs
  }

  /** Crashes the leader, and times the next command. */
  failoverMs(): Promise<number> {
    const { leader, follower } = this
    this.crash(leader)
    return this.writeMs(follower)
  }

  /** Every peer keeps reading and writing with the default time limit. Returns the distinct outcomes. */
  async work(durationMs: number): Promise<Completion['type'][]> {
    const [outcomes, endMs] = [new Set<Completion['type']>(), performance.now() + durationMs]
    const clients = [...this.registers.values()].map(async register => {
      while (performance.now() < endMs) {
        outcomes.add((await this.#history.record(operation => perform(register, operation))).type)
        await new Promise(resolve => setTimeout(resolve, this.#random.between(0, 2000)))
      }
    })
    await this.clock.advanceUntilSettled(Promise.all(clients))
    return [...outcomes]
  }

  /** Every peer reads the same state, the history is linearizable, and no command was lost or repeated. */
  async expectConsistent(): Promise<void> {
    const reads = [...this.registers.values()].map(register => register.read())
    const states = await this.clock.advanceUntilSettled(Promise.all(reads))
    for (const state of states) expect(state).toEqual(states[0])
    expect(this.#history.problems(states[0]!)).toEqual([])
  }

  async close(): Promise<void> {
    await this.clock.advanceUntilSettled(Promise.all([...this.rooms.values()].map(room => room.leave())))
    this.rooms.clear()
    vi.unstubAllGlobals()
    vi.restoreAllMocks()
  }

  /**
   * Each message is one packet. Its first loss costs between a round trip (fast retransmit) and the retransmission
   * timeout. Further losses cost 2, 4, 8 seconds and so on. Later messages wait behind it. There is no congestion window.
   */
  #transitMs(from: string, to: string): number {
    const roundTripMs = this.slowPeers.get(from) ?? this.slowPeers.get(to) ?? this.roundTripMs
    const timeoutMs = Math.max(retransmissionTimeoutMs, 2 * roundTripMs)
    let transitMs = roundTripMs / 2
    for (let losses = 0; this.#random.chance(this.lossRate); losses++)
      transitMs += losses === 0 ? this.#random.between(roundTripMs, timeoutMs) : timeoutMs * 2 ** losses
    return transitMs
  }
}
