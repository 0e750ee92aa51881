// The members that have asked the chair to admit them.

import type { PeerId } from '../../core/ids.ts'
import { type Voter, votersMax } from './election.ts'

export class Latecomers {
  readonly #asking = new Map<PeerId, Voter>()
  readonly #isPresent: (member: PeerId) => boolean

  constructor(isPresent: (member: PeerId) => boolean) {
    this.#isPresent = isPresent
  }

  /** Returns whether there is a place. Those who have left make room. */
  add(latecomer: Voter): boolean {
    if (this.#asking.size >= votersMax) {
      const left = [...this.#asking.keys()].find(id => !this.#isPresent(id))
      if (left === undefined) return false
      this.#asking.delete(left)
    }
    this.#asking.set(latecomer.id, latecomer)
    return true
  }

  notAmong(voters: readonly Voter[]): readonly Voter[] {
    return [...this.#asking.values()].filter(({ id }) => !voters.some(voter => voter.id === id))
  }

  clear(): void {
    this.#asking.clear()
  }
}
