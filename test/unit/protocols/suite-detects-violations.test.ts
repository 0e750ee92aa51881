// Checks that the acceptance suite can fail, by running its checks on deliberately faulty versions of ping.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { AnyProtocol } from '../../../src/engine/core/protocol.ts'
import { defaultFaultSchedule } from '../../../src/engine/faults/fault-schedule.ts'
import type { Lab } from '../../../src/lab/define-lab.ts'
import { runExperiment } from '../../../src/lab/experiment.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import { pingDecisions } from '../../../src/protocols/ping/protocol.ts'
import { fuzzNodes, withFuzzingPeers } from './message-fuzzer.ts'
import { findKillingSeed } from './mutant-seed-search.ts'
import { firstReplayDivergence } from './replay-determinism.ts'
import { measureGrowth } from './resource-usage.ts'
import { schemaNamesOf, sweepSeeds } from './run-many-seeds.ts'

describe('the protocol acceptance suite', () => {
  test('reports a violation’s seed and property, and still records schema coverage', () => {
    const { failures, words } = sweepSeeds(mutated('takesOldAnswers'))
    expect(failures.join('\n')).toMatch(
      /slow-answers, seed 1: \[fresh-responses\] A node starts trusting a peer only .* Violation: n\d accepted a pong/,
    )
    expect(schemaNamesOf(ping.protocol({}).schema).filter(word => !words.has(word))).toEqual([])
  })

  test('reports the seed of a run that throws', () => {
    const { failures } = sweepSeeds(pingWith({ onTimer: { round: fails, timeout: fails } }))
    expect(failures[0]).toMatch(/^calm, seed 1: Error: a bug/)
  })

  test('detects events that never occur', () => {
    // Without nodes that leave, which are suspected at once.
    const { words, reached } = sweepSeeds({ ...mutated('neverSuspects'), faultSchedule: defaultFaultSchedule })
    expect(words.has('event suspected')).toBe(false)
    expect(reached.has('false-positive')).toBe(false)
  })

  test('does not mistake a correct protocol for a mutant', () => {
    const rightful = {
      name: 'rightful',
      description: 'Nothing is wrong with it.',
      breaks: 'fresh-responses',
      decisions: pingDecisions,
    }
    expect(findKillingSeed({ ...ping, mutants: [rightful] }, 'rightful', 5)).toBeNull()
  })

  test('rejects a mutant that violates a property it claims to preserve', () => {
    const { decisions = {} } = ping.mutants.find(({ name }) => name === 'takesOldAnswers')!
    const withMutant = (mayBreak: readonly string[]): Lab => ({
      ...ping,
      properties: ping.properties.map(property =>
        property.id === 'unique-rounds' ? { ...ping.properties[0]!, id: 'unique-rounds' } : property,
      ),
      mutants: [{ name: 'careless', description: '', breaks: 'fresh-responses', mayBreak, decisions }],
    })
    const seed = findKillingSeed(withMutant(['unique-rounds']), 'careless')
    expect(seed).not.toBeNull()
    expect(() => findKillingSeed(withMutant([]), 'careless')).toThrow(
      `careless must not break unique-rounds, but does with seed ${seed}`,
    )
  })

  test('detects a node that depends on external state', () => {
    let starts = 0
    const forgetful = pingWith({ start: (ctx, durable) => honest.start(ctx, durable ?? { sequenceNumber: starts++ }) })
    expect(firstReplayDivergence({ lab: ping, seed: 1 })).toBeNull()
    expect(firstReplayDivergence({ lab: forgetful, seed: 1 })).toMatch(/^n1 at 0: another state/)
  })

  test('detects a node that throws on a random message', () => {
    expect(() => fuzzNodes({ lab: pingWith({ onMessage: { ping: fails, pong: fails } }), seed: 1 })).toThrow('a bug')
  })

  test('detects state, effects and request IDs that grow without limit', () => {
    const hoarder = pingWith({
      onTimer: {
        ...honest.onTimer,
        round(node, timer, ctx) {
          for (let number = 0; number < 100; number++) node.alive.add(`${number} at ${ctx.nowMs}`)
          honest.onTimer.round!(node, timer, ctx)
          for (let number = 0; number < 100; number++)
            ctx.broadcast({ type: 'ping', sequenceNumber: node.sequenceNumber })
        },
      },
    })
    const [lean, fat] = [measureGrowth(ping), measureGrowth(hoarder)]
    expect(fat.partsLate).toBeGreaterThan(1.5 * fat.partsEarly + 64)
    expect(lean.partsLate).toBeLessThan(10)
    expect(fat.effects).toBeGreaterThan(200)
  })

  test('randomizes only the fuzzing peers’ messages', () => {
    const received = new Set<string>()
    for (let seed = 1; seed <= 10; seed++)
      runExperiment({
        lab: withFuzzingPeers(ping, [peerId('n3')], seed),
        seed,
        onTraceEvent({ type, input }: any) {
          // A pong repeats the number of its ping.
          if (type === 'step' && input.type === 'message' && input.message.type === 'ping')
            received.add(`${input.from} ${input.message.sequenceNumber > 1e9}`)
        },
      })
    expect([...received].filter(line => line.endsWith('true'))).toEqual(['n3 true'])
  })
})

const honest: AnyProtocol = ping.protocol({})

function pingWith(change: Partial<AnyProtocol>): Lab {
  return { ...ping, protocol: options => ({ ...(ping.protocol(options) as AnyProtocol), ...change }) }
}

function mutated(name: string): Lab {
  const { decisions } = ping.mutants.find(mutant => mutant.name === name)!
  return { ...ping, protocol: options => ping.protocol(options, { ...pingDecisions, ...decisions }) }
}

function fails(): never {
  throw new Error('a bug')
}
