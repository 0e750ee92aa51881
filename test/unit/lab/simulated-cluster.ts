// A simulation that stands in for a live cluster and its recording, so that a test controls time, faults and gaps.

import type { Outcome } from '../../../src/engine/core/request-outcome.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { type Experiment, prepareExperiment } from '../../../src/lab/experiment.ts'
import type { LiveRunOptions } from '../../../src/lab/live-run.ts'

export function simulatedCluster(experiment: Experiment & { readonly scenario: string }) {
  const { simulator } = prepareExperiment({ ...experiment, isWithoutClients: true })
  const events: TraceEvent[] = []
  simulator.watch(event => events.push(event))
  const cluster: LiveRunOptions<any, any>['cluster'] = {
    protocol: simulator.protocol,
    initialMembers: simulator.members,
    get nowMs() {
      return simulator.nowMs
    },
    request: (node, request) => new Promise<Outcome>(resolve => simulator.request(node, request, resolve)),
    injectFault: fault => simulator.injectFault(fault),
    mayInject: () => true,
  }
  const options: LiveRunOptions<any, any> = {
    lab: experiment.lab,
    parameters: {
      scenario: experiment.scenario,
      mutant: experiment.mutant ?? null,
      options: { ...experiment.options } as never,
    },
    cluster,
    recording: { events, firstGapIndex: null, watch: listener => simulator.watch(listener), on: () => () => {} },
    backend: () => 'tabs',
  }
  return { simulator, events, options }
}
