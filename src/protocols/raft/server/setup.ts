// What makes a cluster differ from others that run Raft.

import type { ReplicatedStateMachine } from '../../../algorithms/replicated-state-machine.ts'
import type { RaftDecisions } from './decision-functions.ts'
import type { RaftOptions } from './options.ts'

/** All handlers receive it. */
export interface RaftSetup {
  readonly machine: ReplicatedStateMachine
  readonly options: RaftOptions
  readonly decisions: RaftDecisions
}
