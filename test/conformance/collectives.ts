// Checks how much each worker sends in a ring all-reduce against published factors.

import type { TraceEvent } from '../../src/engine/trace/event.ts'
import { runExperiment } from '../../src/lab/experiment.ts'
import allReduce from '../../src/protocols/all-reduce/lab.ts'
import { modelSize } from '../../src/protocols/all-reduce/perceptron.ts'
import type { AllReduce } from '../../src/protocols/all-reduce/protocol.ts'
import { mapOf, number, objectOf, parseJson } from './format.ts'
import { compareWithin, defineTopic } from './topic.ts'

const file = objectOf({ 'by number of nodes': objectOf({ 'all-reduce': mapOf(number) }) })

/** Parts are not all of the same length. */
const tolerance = 0.01

export const collectives = defineTopic({
  files: /^batch\/collectives\.json$/,
  parse: contents => [...parseJson(contents.toString(), file)['by number of nodes']['all-reduce']],
  check: cases =>
    cases.map(([nodeCount, factor]) =>
      compareWithin(`${nodeCount} laptops`, factor, sentInOneRound(Number(nodeCount)), tolerance * factor),
    ),
})

/** The numbers that the busiest laptop sends, divided by those of the model. */
function sentInOneRound(nodeCount: number): number {
  const sent = new Map<string, number>()
  runExperiment({
    lab: allReduce,
    seed: 1,
    scenario: 'around-the-ring',
    nodeCount,
    options: { pauseMs: 5_000 },
    durationMs: 9_000,
    onTraceEvent(event: TraceEvent<AllReduce>) {
      if (event.type !== 'step') return
      for (const effect of event.effects)
        if (effect.type === 'send' && effect.message.type === 'getPartReply')
          sent.set(event.node, (sent.get(event.node) ?? 0) + effect.message.response.values!.length)
    },
  })
  return Math.max(...sent.values()) / modelSize
}
