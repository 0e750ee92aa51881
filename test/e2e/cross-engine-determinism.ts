// These pure computations must give the same results in Node and Chromium. Each long run is reduced to a hash.

import { publicKeyOf, sign } from '../../src/algorithms/crypto/ed25519.ts'
import { hkdfSha256, hmacSha256, sha256, sha256Hex } from '../../src/algorithms/crypto/hash.ts'
import { leafHash, proveConsistency, proveInclusion, treeHash } from '../../src/algorithms/crypto/merkle-tree.ts'
import { hasQuorum, quorumValue } from '../../src/algorithms/quorum.ts'
import { concatBytes, utf8Encode } from '../../src/engine/core/bytes.ts'
import { encode } from '../../src/engine/core/codec.ts'
import type { PeerId } from '../../src/engine/core/ids.ts'
import { deriveSeed, SeededRandom } from '../../src/engine/core/seeded-random.ts'
import { digest, RunningDigest } from '../../src/engine/core/state-digest.ts'
import { wireValue } from '../../src/engine/core/wire-value.ts'
import { defaultFaultSchedule } from '../../src/engine/faults/fault-schedule.ts'
import { randomFaults } from '../../src/engine/simulator/nemesis.ts'
import { Simulator } from '../../src/engine/simulator/simulator.ts'
import { baseScenarioOf, type Lab, worstFaultScheduleOf } from '../../src/lab/define-lab.ts'
import { runExperiment } from '../../src/lab/experiment.ts'
import { countingProtocol } from '../unit/engine/core/counting-protocol.ts'

/** Name and work; whatever a piece returns is compared as text. Each new piece of pure code deserves a line here. */
export const deterministicComputations: Readonly<Record<string, (labNames: readonly string[]) => string>> = {
  'a thousand chained SHA-256 hashes': () => sha256Hex(chain(1000)),
  'HMAC and HKDF of SHA-256': () => sha256Hex(concatBytes(hmacSha256({ key: chain(1), message: chain(2) }), derived())),
  'ten Ed25519 signatures': () => sha256Hex(concatBytes(...numbers(10).map(signature))),
  'every Merkle root and proof up to 33 leaves': () => sha256Hex(concatBytes(...numbers(33).flatMap(everyProof))),
  'quorum arithmetic over every vote of up to six voters': () => sha256Hex(utf8Encode(everyVote())),
  'a thousand draws of every kind from a hundred seeds': () => numbers(100).map(draws).join(' '),
  'the bytes and digests of two thousand samples of plain data': () => numbers(2_000).map(sampled).join(' '),
  'random faults in a small protocol with timers, jobs, saves and clocks': () =>
    numbers(4).map(countingWithFaults).join(' '),
  'every scenario of the labs, and random faults in each': labNames =>
    labs
      .filter(({ name }) => labNames.includes(name))
      .flatMap(everyRun)
      .join(' '),
}

export const labs = Object.values(
  import.meta.glob<Lab>('../../src/protocols/*/lab.ts', { eager: true, import: 'default' }),
)

export type ComputationDigests = Readonly<Record<string, string>>

export function computeDigests(labNames: readonly string[]): ComputationDigests {
  return Object.fromEntries(Object.entries(deterministicComputations).map(([name, work]) => [name, work(labNames)]))
}

function chain(length: number): Uint8Array {
  let hash: Uint8Array = new Uint8Array(32)
  for (let link = 0; link < length; link++) hash = sha256(hash)
  return hash
}

function derived(): Uint8Array {
  return hkdfSha256({ secret: chain(3), salt: chain(4), purpose: utf8Encode('a room’s key'), lengthBytes: 100 })
}

function signature(index: number): Uint8Array {
  const secretKey = chain(index + 1)
  return concatBytes(publicKeyOf(secretKey), sign({ secretKey, message: chain(index) }))
}

function everyProof(last: number): Uint8Array[] {
  const leaves = numbers(last + 1).map(index => leafHash(Uint8Array.of(index)))
  const proofs = numbers(last + 1).flatMap(index => [
    proveInclusion(leaves, index),
    proveConsistency(leaves, index + 1),
  ])
  return [treeHash(leaves), ...proofs.flat()]
}

function everyVote(): string {
  return numbers(7)
    .flatMap(count => numbers(3 ** count).map(digits => oneVote(count, digits)))
    .join(' ')
}

/** Reads each ternary digit as a voter: against, for, not heard. */
function oneVote(count: number, digits: number): string {
  const voters = numbers(count).map(index => String(index) as PeerId)
  const digitOf = (voter: PeerId): number => Math.floor(digits / 3 ** Number(voter)) % 3
  const result = hasQuorum(voters, voter => digitOf(voter) === 1)
  return `${result}${quorumValue(voters, voter => [0, 7, undefined][digitOf(voter)])}`
}

function draws(seed: number): string {
  const random = new SeededRandom(deriveSeed(seed, 'draws'))
  const drawn = numbers(1_000).map(number => [
    random.float(),
    random.between(-number, number * 1_000_003),
    random.chance(0.3),
    random.pick(['a', 'b', 'c']),
  ])
  return digest(drawn.map(values => values.map(String)))
}

function sampled(seed: number): string {
  const value = wireValue.sample(new SeededRandom(seed))
  return `${digest(value)}${digest(encode(wireValue, value))}`
}

function countingWithFaults(seed: number): string {
  const simulator = new Simulator({
    protocol: countingProtocol,
    members: 5,
    seed,
    ...randomFaults(defaultFaultSchedule),
  })
  const sum = new RunningDigest()
  simulator.watch(event => sum.add(event))
  simulator.runTo(defaultFaultSchedule.untilMs + 1_000)
  return sum.value
}

/** Without properties, which change no run. */
function everyRun(labWithProperties: Lab): string[] {
  const lab = { ...labWithProperties, properties: [] }
  const scripted = lab.scenarios.map(({ name }) => runExperiment({ lab, seed: 7, scenario: name }).digest)
  const { durationMs } = baseScenarioOf(lab)
  return [...scripted, runExperiment({ lab, seed: 7, faultSchedule: worstFaultScheduleOf(lab), durationMs }).digest]
}

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)
