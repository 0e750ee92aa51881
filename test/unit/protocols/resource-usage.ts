// Measures the resources that must stay bounded in a long run.

import { encode, schemasOf } from '../../../src/engine/core/codec.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { prepareExperiment } from '../../../src/lab/experiment.ts'

export interface GrowthMeasurements {
  readonly effects: number
  readonly messageBytes: number
  readonly openRequestIds: number
  /** The most parts of one node's state, in the first half of the run and in the second. */
  readonly partsEarly: number
  readonly partsLate: number
}

/** A long run is so many times the lab's first scenario. */
const times = 6
const looks = 24

export function measureGrowth(lab: Lab): GrowthMeasurements {
  const { simulator, scenario } = prepareExperiment({ lab, seed: 1 })
  const { message } = schemasOf(simulator.protocol.schema)
  const open = new Set<unknown>()
  const measured = { effects: 0, messageBytes: 0, openRequestIds: 0, partsEarly: 0, partsLate: 0 }
  simulator.watch(event => {
    if (event.type !== 'step') return
    const { input, effects } = event
    if (input.type === 'request') open.add(input.requestId)
    measured.effects = Math.max(measured.effects, effects.length)
    for (const effect of effects) {
      if ('requestId' in effect) open.delete(effect.requestId)
      if (effect.type === 'send')
        measured.messageBytes = Math.max(measured.messageBytes, encode(message, effect.message).length)
    }
  })
  for (let look = 1; look <= looks; look++) {
    simulator.runTo((scenario.durationMs * times * look) / looks)
    const half = look <= looks / 2 ? 'partsEarly' : 'partsLate'
    for (const peer of simulator.members) measured[half] = Math.max(measured[half], partsOf(simulator.node(peer)))
  }
  return { ...measured, openRequestIds: open.size }
}

function partsOf(value: unknown): number {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return 1
  const parts = value instanceof Map ? [...value.values()] : value instanceof Set ? [...value] : Object.values(value)
  return parts.reduce((sum: number, part) => sum + partsOf(part), 1)
}
