// Acceptance suite of every protocol: few seeds, for each change. `npm run sweep` runs thousands.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { withGeneratedSections } from '../../../src/cli/commands/update-protocol-texts.ts'
import { loadLab } from '../../../src/cli/protocol-loader.ts'
import { MalformedError } from '../../../src/engine/core/byte-reader-writer.ts'
import { decode, encode, messageBytesMax, schemasOf } from '../../../src/engine/core/codec.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import type { AnyProtocol } from '../../../src/engine/core/protocol.ts'
import type { Schema } from '../../../src/engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../src/engine/core/state-digest.ts'
import type { TimedFault } from '../../../src/engine/faults/fault.ts'
import { baseScenarioOf, type Lab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, prepareExperiment, runExperiment } from '../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'
import { english } from '../../../src/locales/translator.ts'
import { repetitions } from '../../support/tiers.ts'
import { requiredProtocolFiles } from '../architecture/protocol-folders.ts'
import { fuzzNodes, withFuzzingPeers } from './message-fuzzer.ts'
import { isMutantDetected } from './mutant-seed-search.ts'
import { firstReplayDivergence } from './replay-determinism.ts'
import { measureGrowth } from './resource-usage.ts'
import {
  experimentName,
  runAndCollectFailures,
  schemaNamesOf,
  seedCountOf,
  seedsFor,
  stepFor,
  sweepSeeds,
} from './run-many-seeds.ts'

const limitMs = 300_000
const samplesPerSchema = 50
/** Of each sample. To read all beginnings of a long one would take quadratic time. */
const truncationsMax = 100

export function describeContract(folder: string): void {
  describe(folder, { timeout: limitMs, tags: ['ci'] }, async () => {
    const lab = await loadLab(folder)
    // Absolute, because a relative path would be resolved from the test file that called this function.
    const sourceFolder = join(import.meta.dirname, '../../../src/protocols', folder)
    const protocol: AnyProtocol = lab.protocol({})
    const { schema: protocolSchema } = protocol
    const faultSchedule = worstFaultScheduleOf(lab)
    const sweep = once(() => sweepSeeds(lab))
    const robustnessSeeds = seedsFor(lab).slice(0, repetitions(seedCountOf(lab)))

    test('[1] has the required files and is named after its folder', () => {
      expect(readdirSync(sourceFolder)).toEqual(expect.arrayContaining([...requiredProtocolFiles]))
      expect([lab.name, protocol.name]).toEqual([folder, folder])
    })

    test('[1] has a README that lists its properties and mutants as they are in the code', async () => {
      const path = join(sourceFolder, 'README.md')
      await expect(withGeneratedSections(readFileSync(path, 'utf8'), lab)).toMatchFileSnapshot(path)
    })

    test('[2] has a digest that depends on the seed but not on strict mode', () => {
      // Without properties: the digest is that of the events.
      for (const experiment of experimentsWithAndWithoutFaults({ ...lab, properties: [] })) {
        const strict = sweep().digests.get(experimentName(experiment))
        expect(runExperiment(experiment).digest).toBe(strict)
        // Runs that differ in their beginning differ as a whole.
        const beginning = { ...experiment, durationMs: baseScenarioOf(lab).durationMs / 10 }
        const other = { ...beginning, seed: experiment.seed + 1_000 }
        expect(runExperiment(other).digest).not.toBe(runExperiment(beginning).digest)
      }
    })

    test('[3] reaches the same states when the recorded inputs of a node are replayed', () => {
      for (const experiment of experimentsWithAndWithoutFaults(lab))
        expect(firstReplayDivergence(experiment)).toBeNull()
    })

    test('[4] encodes and decodes every value of its schemas, each with exactly one encoding', () => {
      const random = new SeededRandom(4)
      for (const [name, schema] of Object.entries(schemasOf(protocolSchema)) as [string, Schema<unknown>][]) {
        if (schema.name === '') continue
        for (let sample = 0; sample < samplesPerSchema; sample++) {
          const value = schema.sample(random)
          const bytes = encode(schema, value)
          expect(bytes.length).toBeLessThanOrEqual(messageBytesMax)
          expect(schema.check(value, name)).toEqual(value)
          expect(digest(decode(schema, bytes, name))).toBe(digest(value))
          expect(encode(schema, decode(schema, bytes, name))).toEqual(bytes)
          const distance = Math.ceil(bytes.length / truncationsMax)
          const lengths = Array.from({ length: Math.ceil(bytes.length / distance) }, (_, index) => index * distance)
          const truncated = lengths.map(length => bytes.subarray(0, length))
          const accepted = [...truncated, Uint8Array.of(...bytes, 0)].filter(part => !isMalformed(schema, part))
          expect(accepted).toEqual([])
        }
      }
    })

    test('[4] refuses a corrupted message, or decodes it to another value with the same encoding', () => {
      const random = new SeededRandom(5)
      const { message } = schemasOf(protocolSchema)
      for (let sample = 0; sample < samplesPerSchema; sample++) {
        const bytes = encode(message, message.sample(random))
        const at = random.between(0, bytes.length - 1)
        const damaged = bytes.with(at, random.between(0, 255))
        if (!isMalformed(message, damaged))
          expect(encode(message, decode(message, damaged, 'message'))).toEqual(damaged)
      }
    })

    test('[6] never throws on a random well-formed message', () => {
      for (const seed of robustnessSeeds) expect(fuzzNodes({ lab, seed })).toBeGreaterThan(0)
    })

    if (faultSchedule.weights.duplicate !== undefined) {
      test('[6] violates no safety property when messages are duplicated and delayed', () => {
        expect(violatedAlways(robustnessSeeds.map(seed => ({ lab, seed, faults: echoes })))).toEqual([])
      })
    }

    const { byzantineNodesMax = 0 } = faultSchedule
    if (byzantineNodesMax > 0) {
      test('[6] violates no safety property with as many fuzzing peers as it tolerates', () => {
        const experiments = robustnessSeeds.map(seed => {
          const fuzzingPeers = namesOf(lab, seed).slice(-byzantineNodesMax)
          return { lab: withFuzzingPeers(lab, fuzzingPeers, seed), seed, faults: fuzzingPeers.map(byzantine) }
        })
        expect(violatedAlways(experiments)).toEqual([])
      })
    }

    if (faultSchedule.weights.crash !== undefined) {
      test('[7] continues after a crash at any step and a restart', () => {
        const failures: string[] = []
        for (const seed of robustnessSeeds) runAndCollectFailures(crashedAfterSomeStep(lab, seed), failures)
        expect(failures).toEqual([])
      })
    }

    test('[8] bounds effects per step, message size, pending requests and state over a long run', () => {
      const { nodeCount, workload } = baseScenarioOf(lab)
      const measured = measureGrowth(lab)
      expect(measured.messageBytes).toBeLessThanOrEqual(messageBytesMax)
      expect(measured.effects).toBeLessThanOrEqual(64 + 8 * nodeCount)
      expect(measured.openRequestIds).toBeLessThanOrEqual(workload?.clientCount ?? 0)
      expect(measured.partsLate).toBeLessThanOrEqual(1.5 * measured.partsEarly + 64)
    })

    test(`[5] [9] keeps the contract and every property in all scenarios, and with ${seedCountOf(lab)} seeds of random faults`, () => {
      expect(sweep().failures).toEqual([])
    })

    test('[9] reaches every situation that its `sometimes` properties describe', () => {
      const named = lab.properties.filter(({ type }) => type === 'reachability').map(({ id }) => id)
      expect(named.filter(id => !sweep().reached.has(id))).toEqual([])
    })

    test('[10] uses every declared message, timer, request and event', async () => {
      const unused = schemaNamesOf(protocolSchema).filter(word => !sweep().words.has(word))
      // Some exist only for options that a service sets. Loading those takes several other labs.
      const shippedLabs = unused.length === 0 ? {} : (await import('../../support/sweep/shipped-labs.ts')).shippedLabs
      const shipped = Object.values(shippedLabs).filter(({ name }) => name === lab.name)
      const shippedWords = shipped.flatMap(lab => [...sweepSeeds(lab).words])
      expect(unused.filter(word => !shippedWords.includes(word))).toEqual([])
    })

    test('[11] has mutants, and a property for each', () => {
      const ids = lab.properties.map(({ id }) => id)
      expect(lab.mutants.length).toBeGreaterThan(0)
      for (const { breaks } of lab.mutants) expect(ids).toContain(breaks)
    })

    test('[11] has a mutant for each decision', () => {
      const replaced = new Set(lab.mutants.flatMap(({ decisions = {} }) => Object.keys(decisions)))
      expect(Object.keys(lab.decisions ?? {}).filter(name => !replaced.has(name))).toEqual([])
    })

    for (const { name, breaks } of lab.mutants) {
      test(`[11] [${breaks}] detects the mutant ${name}`, () => {
        expect(isMutantDetected(lab, name)).toBe(true)
      })
    }
  })
}

/** The sweep runs them strictly. */
const experimentsWithAndWithoutFaults = (lab: Lab): readonly Experiment[] => [
  { lab, seed: 1, scenario: lab.baseScenario },
  withFaultSchedule(lab, worstFaultScheduleOf(lab), 1),
]

/** Everything arrives twice, and the second time up to three seconds late. */
const echoes: readonly TimedFault[] = [
  { atMs: 0, fault: { type: 'reorder', perMille: 0, byMs: 3_000, from: null, to: null } },
  { atMs: 0, fault: { type: 'duplicate', perMille: 1_000, from: null, to: null } },
]

/** Marks a peer as Byzantine, so that properties do not judge it. Its random messages come from `withFuzzingPeers`. */
const byzantine = (node: PeerId): TimedFault => ({
  atMs: 0,
  fault: { type: 'byzantine', node, actions: [{ type: 'repeat', message: null, to: null, times: 1 }] },
})

function violatedAlways(experiments: readonly Experiment[]): string[] {
  return experiments.flatMap(experiment =>
    runExperiment(experiment).properties.flatMap(({ id, type, verdict }) =>
      type === 'safety' && verdict.type === 'violated'
        ? [`seed ${experiment.seed}: [${id}] ${english(verdict.explanation)}`]
        : [],
    ),
  )
}

/** Saves take their time here, so that some of the crashes hit one in flight. */
function crashedAfterSomeStep(lab: Lab, seed: number): Experiment {
  const random = new SeededRandom(deriveSeed(seed, 'crash'))
  const { durationMs } = baseScenarioOf(lab)
  const calm: Experiment = { lab, seed, saveMs: [0, 8] }
  const steps: { readonly atMs: number; readonly node: PeerId }[] = []
  const { simulator } = prepareExperiment(calm)
  simulator.watch(event => void (event.type === 'step' && steps.push(event)))
  simulator.runTo(durationMs / 2)
  const { atMs, node } = random.pick(steps)
  const disk = random.pick(['synced', 'unsynced'] as const)
  const downMs = random.between(1, 1_000)
  return {
    ...calm,
    step: stepFor(calm),
    faults: [
      { atMs: atMs + 0.001, fault: { type: 'crash', node, disk } },
      { atMs: atMs + downMs, fault: { type: 'restart', node } },
    ],
  }
}

const namesOf = (lab: Lab, seed: number): readonly PeerId[] => prepareExperiment({ lab, seed }).simulator.members

/** Throws if decoding fails in any other way. */
function isMalformed(schema: Schema<any>, bytes: Uint8Array): boolean {
  try {
    decode(schema, bytes, 'value')
    return false
  } catch (error) {
    if (error instanceof MalformedError) return true
    throw error
  }
}

function once<T>(compute: () => T): () => T {
  let computed: { readonly value: T } | null = null
  return () => (computed ??= { value: compute() }).value
}
