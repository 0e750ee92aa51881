// Checks the quorum store's version vectors, and compares its staleness under partial quorums with published figures
// and formulas.

import { emptyVersionVector, type VersionVector } from '../../src/algorithms/crdt/version-vector.ts'
import { MemberList } from '../../src/engine/core/cluster-members.ts'
import { type PeerId, peerId, type RequestId } from '../../src/engine/core/ids.ts'
import type { Input, Message } from '../../src/engine/core/protocol.ts'
import { SeededRandom } from '../../src/engine/core/seeded-random.ts'
import { StepContext, step } from '../../src/engine/core/step.ts'
import {
  type Content,
  emptyContent,
  mergeContents,
  valuesOf,
  writeVersion,
} from '../../src/protocols/quorum-store/dotted-version-vectors.ts'
import type { QuorumStoreOptions } from '../../src/protocols/quorum-store/options.ts'
import { preferenceList } from '../../src/protocols/quorum-store/placement.ts'
import { type QuorumStoreNode, quorumStore } from '../../src/protocols/quorum-store/protocol.ts'
import type { QuorumStore } from '../../src/protocols/quorum-store/schemas.ts'
import { count, type Format, listOf, mapOf, number, objectOf, optional, parseJson, text } from './format.ts'
import { type CaseResult, compare, compareWithin, defineTopic } from './topic.ts'

type Check = () => readonly CaseResult[]
const checkAll = (cases: readonly Check[]): readonly CaseResult[] => cases.flatMap(check => check())

/** How long a message is on its way; null if it is lost. */
type DelayOf = (message: Message<QuorumStore>, to: PeerId) => number | null

const key = '8:44'
const client = 'client'
/** Request IDs of reads are counted from 0. */
const writeRequestId = -1

/** Writes one version after another at a server that is no replica, and reads after each, at these times after “done”. */
function agesOfReads(
  options: Partial<QuorumStoreOptions> & { readonly replicas: number },
  {
    writes,
    readAfterMs,
    delayOf,
  }: { readonly writes: number; readonly readAfterMs: readonly number[]; readonly delayOf: DelayOf },
): readonly (readonly number[])[] {
  const members = Array.from({ length: options.replicas + 1 }, (_, index) => peerId(`n${index + 1}`))
  const coordinator = preferenceList(key, members).at(-1)!
  const protocol = quorumStore({ ...options, readRepair: 'none' })
  const list = new MemberList(members)
  const nodes = new Map(
    members.map(peer => {
      const context = new StepContext<QuorumStore>(peer, list)
      const start = { type: 'start', durable: undefined, random: new SeededRandom(1).state } as const
      return [peer, { context, state: step(protocol, undefined, start, context) as QuorumStoreNode }]
    }),
  )
  const ages = readAfterMs.map((): number[] => [])
  for (let version = 1; version <= writes; version++) {
    // Timers never fire: nobody gives up, and nobody repairs.
    const queue: { readonly atMs: number; readonly to: PeerId; readonly input: Input<QuorumStore> }[] = []
    const request = (
      atMs: number,
      requestId: number,
      request: Extract<Input<QuorumStore>, { type: 'request' }>['request'],
    ) => queue.push({ atMs, to: coordinator, input: { type: 'request', requestId: requestId as RequestId, request } })
    request(0, writeRequestId, {
      type: 'put',
      client,
      key,
      value: `${version}`,
      context: emptyVersionVector,
      consistency: 'asConfigured',
    })
    while (queue.length > 0) {
      const next = queue.reduce((earliest, event) => (event.atMs < earliest.atMs ? event : earliest))
      queue.splice(queue.indexOf(next), 1)
      const { context, state } = nodes.get(next.to)!
      context.nowMs = version
      step(protocol, state, next.input, context)
      for (const effect of context.effects) {
        if (effect.type === 'send') {
          const delayMs = delayOf(effect.message, effect.to)
          const input = { type: 'message', from: next.to, message: effect.message } as const
          if (delayMs !== null) queue.push({ atMs: next.atMs + delayMs, to: effect.to, input })
        } else if (effect.type === 'respond' && Number(effect.requestId) === writeRequestId) {
          for (const [index, afterMs] of readAfterMs.entries())
            request(next.atMs + afterMs, index, { type: 'get', client, key, consistency: 'asConfigured' })
        } else if (effect.type === 'respond') {
          ages[Number(effect.requestId)]!.push(version - Number(valuesOf(effect.response as Content)[0] ?? 0))
        }
      }
    }
  }
  return ages
}

const shareOf = (ages: readonly number[], isFresh: (age: number) => boolean): number =>
  ages.filter(isFresh).length / ages.length

interface Mixture {
  readonly 'pareto share': number
  readonly 'pareto minimum ms': number
  readonly 'pareto shape': number
  readonly 'exponential rate per ms': number
}
const mixture: Format<Mixture> = objectOf({
  'pareto share': number,
  'pareto minimum ms': number,
  'pareto shape': number,
  'exponential rate per ms': number,
})

function drawDelay(delay: Mixture, random: SeededRandom): number {
  const isPareto = random.chance(delay['pareto share'])
  const rest = 1 - random.float()
  return isPareto
    ? delay['pareto minimum ms'] * rest ** (-1 / delay['pareto shape'])
    : -Math.log(rest) / delay['exponential rate per ms']
}

const stalenessCase = objectOf({
  name: text,
  'delay of write, acknowledgement, read, answer': optional(mixture, null),
  'delay of write': optional(mixture, null),
  'delay of acknowledgement, read, answer': optional(mixture, null),
  R: count,
  W: count,
  'P(fresh) at t=0': number,
  'ms until 99.9 % fresh': number,
})

export const staleness = defineTopic<Check>({
  files: /^versions\/staleness.*\.json$/,
  parse: contents =>
    parseJson(contents.toString(), objectOf({ cases: listOf(stalenessCase) })).cases.map(facts => () => {
      const { name, R, W, 'P(fresh) at t=0': atOnce, 'ms until 99.9 % fresh': freshAfterMs } = facts
      const every = facts['delay of write, acknowledgement, read, answer']
      const ofWrites = (facts['delay of write'] ?? every)!
      const ofOthers = (facts['delay of acknowledgement, read, answer'] ?? every)!
      const random = new SeededRandom(1)
      const [now, early, late] = agesOfReads(
        { replicas: 3, readQuorum: R, writeQuorum: W },
        {
          writes: 20_000,
          readAfterMs: [0, 0.75 * freshAfterMs, 1.25 * freshAfterMs],
          delayOf: ({ type }) => drawDelay(type === 'store' ? ofWrites : ofOthers, random),
        },
      ).map(ages => shareOf(ages, age => age === 0))
      return [
        compareWithin(`${name}: fresh at once`, atOnce, now!, 0.01),
        compare(`${name}: 99.9 % are fresh after ${freshAfterMs} ms, within 25 %`, [true, true], () => [
          early! < 0.999,
          late! > 0.999,
        ]),
      ]
    }),
  check: checkAll,
})

/** Writes and reads reach random quorums, and nobody else. */
function agesWithRandomQuorums(replicas: number, readQuorum: number, writeQuorum: number): readonly number[] {
  const random = new SeededRandom(1)
  const others = Array.from({ length: replicas + 1 }, (_, index) => peerId(`n${index + 1}`))
  const owners = preferenceList(key, others).slice(0, replicas)
  let told: readonly PeerId[] = []
  const delayOf: DelayOf = (message, to) => {
    if (message.type !== 'store') return random.float()
    if (to === owners[0]) told = random.shuffle(owners).slice(0, writeQuorum)
    return told.includes(to) ? 0 : null
  }
  return agesOfReads({ replicas, readQuorum, writeQuorum }, { writes: 16_000, readAfterMs: [0], delayOf })[0]!
}

export const partialQuorums = defineTopic<Check>({
  files: /^formulas\/dht-dynamo.*\.json$/,
  parse(contents) {
    const table = objectOf({ 'examples P(fresh within k)': mapOf(mapOf(number)) })
    const format = objectOf({ pbs_quorum_staleness: optional(table, null) })
    const examples = parseJson(contents.toString(), format).pbs_quorum_staleness
    if (examples === null) return []
    return [...examples['examples P(fresh within k)']].map(([name, byVersions]) => () => {
      const [replicas, readQuorum, writeQuorum] = name.match(/\d+/g)!.map(Number)
      const ages = agesWithRandomQuorums(replicas!, readQuorum!, writeQuorum!)
      return [...byVersions].map(([versions, expected]) =>
        compareWithin(
          `${name}: among the latest ${versions}`,
          expected,
          shareOf(ages, age => age < Number(versions)),
          0.01,
        ),
      )
    })
  },
  check: checkAll,
})

interface Expected {
  readonly siblings: readonly string[]
  readonly vector: VersionVector
}
/** Siblings are concurrent, so their order is meaningless. Sorting, unlike a Set, still exposes duplicates. */
const sortedSiblings: Format<readonly string[]> = (value, path) => listOf(text)(value, path).toSorted()
const expected = objectOf({ siblings: sortedSiblings, vector: mapOf(count) })
const observed = ({ siblings, context }: Content): Expected => ({
  siblings: siblings.map(({ value }) => value!).sort(),
  vector: context,
})

const writes = listOf(objectOf({ write: text, at: text, 'having read': mapOf(count), expect: expected }))
/** By server: its count, and the values of its newest versions, the newest first. */
const dots: Format<Content> = (value, path) => {
  const entries = [...mapOf((entry: unknown) => entry as readonly [number, readonly string[]])(value, path)]
  return {
    context: new Map(entries.map(([actor, [latest]]) => [actor, latest])),
    siblings: entries.flatMap(([actor, [latest, values]]) =>
      values.map((value, index) => ({ value, dot: { actor, count: latest - index }, atMs: 0 })),
    ),
  }
}

export const dottedVersionVectors = defineTopic<Check>({
  files: /^versions\/dotted-version-vectors.*\.json$/,
  parse(contents) {
    const format = objectOf({
      sequences: listOf(writes),
      sync: listOf(objectOf({ a: dots, b: dots, synced: expected })),
    })
    const { sequences, sync } = parseJson(contents.toString(), format)
    return [
      ...sequences.map((steps, index) => () => {
        let content = emptyContent
        return steps.map(({ write: value, at: actor, 'having read': read, expect }) => {
          const dot = { actor, count: (content.context.get(actor) ?? 0) + 1 }
          content = writeVersion(content, { value, dot, atMs: 0 }, read, 'siblings')
          return compare(`sequence ${index + 1}, ${value}`, expect, () => observed(content))
        })
      }),
      ...sync.map(({ a, b, synced }, index) => () => [
        compare(`sync ${index + 1}`, synced, () => observed(mergeContents(a, b, 'siblings'))),
        compare(`sync ${index + 1}, reversed`, synced, () => observed(mergeContents(b, a, 'siblings'))),
      ]),
    ]
  },
  check: checkAll,
})
