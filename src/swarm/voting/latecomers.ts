// The members that have asked the chair to admit them, and how such a member has its commands executed without a node.

import type { PeerId } from '../../core/ids.ts'
import { AskError } from '../messaging/request-response.ts'
import type { VoteCommand } from './ballot-box.ts'
import type { CurrentVote } from './current-vote.ts'
import { type Voter, votersMax } from './election.ts'
import { answerBytesMax, type VoteChannel } from './messages.ts'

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

/**
 * Asks each replica, as one may only say that it has passed the command on. Those that know it as executed refuse it.
 * It asks f + 1 at a time, since f may be silent. Asking all at once would cost a round of PBFT for each.
 */
export async function executeAsLatecomer(
  command: VoteCommand,
  vote: () => CurrentVote | null,
  channel: VoteChannel,
): Promise<void> {
  const unasked = [...(vote()?.committee ?? [])]
  const isPending = () => vote()?.isAcceptable(command) === true
  let isConfirmed = false
  const askInTurn = async () => {
    while (unasked.length > 0 && isPending()) {
      const asked = channel.ask(unasked.shift()!, { type: 'execute', command }, { answerBytesMax })
      if ((await asked.catch(() => null)) !== null) isConfirmed = true
    }
  }
  await Promise.all(Array.from({ length: (vote()?.traitorsMax ?? 0) + 1 }, askInTurn))
  if (!isConfirmed && isPending()) throw new AskError('unknown', 'no replica has passed the command on')
}
