// Scenarios of the PBFT lab.

import { keyValueWorkload } from '../../protocol-families/byzantine-replicas/workload.ts'
import type { Scenario } from '../../trace/scenario.ts'
import { falseClaimScenarios } from './scenarios/forged-view-changes.ts'
import { networkScenarios } from './scenarios/network-faults.ts'
import { traitorScenarios } from './scenarios/traitors.ts'
import type { Pbft } from './schemas.ts'
import type { PbftOptions } from './server/options.ts'

export { byzantineActions, equivocation } from './scenarios/byzantine-actions.ts'

export const scenarios: readonly Scenario<Pbft, PbftOptions>[] = [
  ...traitorScenarios,
  ...falseClaimScenarios,
  ...networkScenarios,
  {
    name: 'busy',
    description: 'Four replicas serve three clients, and none of them lies.',
    nodeCount: 4,
    durationMs: 3_000,
    workload: keyValueWorkload(3),
  },
]
