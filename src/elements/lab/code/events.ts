// The event with which <swarm-code> asks its lab for another run.

import type { Mutant } from '../../../lab/define-lab.ts'

/** Asks the lab to run a mutant's demonstration, or the correct protocol if `mutant` is null. */
export class MutantRequestEvent extends Event {
  readonly mutant: Mutant | null

  constructor(mutant: Mutant | null) {
    super('swarm-mutant-request', { bubbles: true, composed: true })
    this.mutant = mutant
  }
}
