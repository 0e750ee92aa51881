// Notices when peers arrive, move between tabs or are lost, so that the diagrams stay still and the captions can say why.

import type { PeerId } from '../../engine/core/ids.ts'
import type { SwarmMember } from './swarm-members.ts'

/** A stand-in normally reappears within a second. After this long, it has gone with its browser. */
const moveMs = 4000

export interface SwarmEvent {
  /** Tells the events of a page apart. */
  readonly key: string
  /** A peer `moved` if it was a stand-in until now, and has `returned` if it was lost. */
  readonly type: 'joined' | 'moved' | 'returned' | 'lost'
  /** As it was when the event happened. */
  readonly member: SwarmMember
}

export interface SwarmNewsOptions {
  /** Whether another tab is expected to run the member, which has just left. */
  isMoving(member: SwarmMember): boolean
  /** Whether the member's tab or device arrived after this page did. */
  isNewcomer(member: SwarmMember): boolean
  onChange(): void
}

export class SwarmNews {
  /** Only the latest event is worth a caption. */
  latest: SwarmEvent | null = null
  readonly #options: SwarmNewsOptions
  readonly #moving = new Map<PeerId, { readonly member: SwarmMember; readonly timer: ReturnType<typeof setTimeout> }>()
  readonly #lost = new Set<PeerId>()
  #present = new Map<PeerId, SwarmMember>()
  #count = 0

  constructor(options: SwarmNewsOptions) {
    this.#options = options
  }

  /** The members that are between two tabs. */
  get moving(): SwarmMember[] {
    return [...this.#moving.values()].map(({ member }) => member)
  }

  isLost(id: PeerId): boolean {
    return this.#lost.has(id)
  }

  report(type: SwarmEvent['type'], member: SwarmMember): void {
    this.latest = { key: `${type} ${++this.#count}`, type, member }
  }

  /** Takes in the room's current members. A member counts once it has said where it runs. */
  follow(members: readonly SwarmMember[]): void {
    const before = this.#present
    this.#present = new Map(members.filter(({ window }) => window !== null).map(member => [member.id, member]))
    for (const member of before.values()) if (!this.#present.has(member.id)) this.#left(member)
    for (const member of this.#present.values()) {
      const previous = before.get(member.id)
      // A quick move can replace a member's record without ever removing the member.
      if (previous === undefined || (previous.isStandIn && !member.isStandIn)) this.#arrived(member, previous)
    }
  }

  close(): void {
    for (const { timer } of this.#moving.values()) clearTimeout(timer)
    this.#moving.clear()
  }

  #left(member: SwarmMember): void {
    if (!this.#options.isMoving(member)) return this.#lose(member)
    // An earlier arrival is no longer news, whereas a loss is why its stand-ins move.
    if (this.latest?.type !== 'lost') this.latest = null
    const giveUp = () => {
      this.#moving.delete(member.id)
      this.#lost.add(member.id)
      this.#options.onChange()
    }
    this.#moving.set(member.id, { member, timer: setTimeout(giveUp, moveMs) })
  }

  #lose(member: SwarmMember): void {
    this.#lost.add(member.id)
    this.report('lost', member)
  }

  #arrived(member: SwarmMember, previous: SwarmMember | undefined): void {
    const move = this.#moving.get(member.id)
    const wasLost = this.#lost.delete(member.id)
    clearTimeout(move?.timer)
    this.#moving.delete(member.id)
    if (wasLost && (!member.isStandIn || this.latest?.member.id === member.id)) this.report('returned', member)
    else if (member.isStandIn || member.place === 'you') return
    else if (move !== undefined || previous !== undefined) this.report('moved', member)
    else if (this.#options.isNewcomer(member)) this.report('joined', member)
  }
}
