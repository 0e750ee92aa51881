// Checks the message counts of leader elections against the papers, and ZooKeeper's vote ordering against its own
// tests.

import { memberIds, type PeerId, peerId } from '../../src/engine/core/ids.ts'
import { Simulator } from '../../src/engine/simulator/simulator.ts'
import { type ElectionOptions, election, electionDecisions } from '../../src/protocols/election/protocol.ts'
import type { Vote } from '../../src/protocols/zab/schemas.ts'
import { zabDecisions } from '../../src/protocols/zab/server/decision-functions.ts'
import { boolean, count, type Format, listOf, mapOf, matching, number, objectOf, parseJson } from './format.ts'
import { type CaseResult, compare, compareValues, compareWithin, defineTopic } from './topic.ts'

/** Only the election sends messages. */
const quiet: Partial<ElectionOptions> = { needsMajority: false, announceMs: 60_000, leaderTimeoutMs: 60_000 }

/** The messages of each type when the highest node has crashed, and the one with this number notices. */
export function bullyMessages(nodeCount: number, noticedBy: number): Readonly<Record<string, number>> {
  const members = memberIds(nodeCount)
  const simulator = new Simulator({ protocol: election({ ...quiet, algorithm: 'bully' }), members, seed: 1 })
  simulator.injectFault({ type: 'crash', node: members.at(-1)!, disk: 'synced' })
  const sent: Record<string, number> = {}
  simulator.watch(event => {
    if (event.type !== 'step') return
    for (const effect of event.effects)
      if (effect.type === 'send') sent[effect.message.type] = (sent[effect.message.type] ?? 0) + 1
  })
  simulator.request(members[noticedBy - 1]!, { type: 'elect' })
  simulator.runTo(2_000)
  return sent
}

/** All nodes start at once, and messages keep their order. `ranks` are the ids around the ring. */
export function ringMessages(ranks: readonly number[]): number {
  const members = memberIds(ranks.length)
  const rankOf = (peer: PeerId): number => ranks[members.indexOf(peer)]!
  const decisions = { ...electionDecisions, isHigher: (one: PeerId, other: PeerId) => rankOf(one) > rankOf(other) }
  const simulator = new Simulator({ protocol: election({ ...quiet, algorithm: 'ring' }, decisions), members, seed: 1 })
  simulator.injectFault({ type: 'order', isKept: true })
  let ringMessages = 0
  simulator.watch(event => {
    if (event.type !== 'step') return
    for (const effect of event.effects)
      if (effect.type === 'send' && effect.message.type === 'ringMessage' && !effect.message.isElected) ringMessages++
  })
  for (const member of members) simulator.request(member, { type: 'elect' })
  simulator.runTo(2_000)
  return ringMessages
}

const ordersOf = (ids: readonly number[]): readonly (readonly number[])[] =>
  ids.length === 0 ? [[]] : ids.flatMap(id => ordersOf(ids.filter(other => other !== id)).map(rest => [id, ...rest]))

interface RingCase {
  readonly nodeCount: number
  readonly least: number
  readonly mean: number
  readonly most: number
}

const checkRingElections = (cases: readonly RingCase[]): CaseResult[] =>
  cases.flatMap(({ nodeCount, least, mean, most }) => {
    const counts = ordersOf(Array.from({ length: nodeCount }, (_, id) => id)).map(ringMessages)
    const name = `ring election, n=${nodeCount}`
    return [
      compareValues(`${name}, least and most`, [least, most], [Math.min(...counts), Math.max(...counts)]),
      compareWithin(`${name}, mean`, mean, counts.reduce((sum, one) => sum + one, 0) / counts.length, 0.0001),
    ]
  })

const nodeCount = matching(/^(\d+)$/, '5')
const facts = objectOf({ nodes: mapOf(objectOf({ least: count, mean: number, most: count })) })

export const ringElections = defineTopic<RingCase>({
  files: /^leader-election\/ring.*\.json$/,
  parse: contents =>
    [...parseJson(contents.toString(), facts).nodes].map(([nodes, messages]) => ({
      nodeCount: Number(nodeCount(nodes, 'nodes')[1]),
      ...messages,
    })),
  check: checkRingElections,
})

/** In ZooKeeper a zxid is one number of 64 bits: the epoch, then the counter. */
const counterValues = 2 ** 32

const vote: Format<Vote> = (value, path) => {
  const { id, zxid, epoch } = objectOf({ id: count, zxid: count, epoch: count })(value, path)
  const lastZxid = { epoch: Math.floor(zxid / counterValues), counter: zxid % counterValues }
  return { leader: peerId(`n${id}`), currentEpoch: epoch, lastZxid }
}

const votePair = objectOf({ new: vote, current: vote, 'new wins': boolean })

export const zookeeperVotes = defineTopic<ReturnType<typeof votePair>>({
  files: /^leader-election\/zookeeper-votes\.json$/,
  parse: contents => parseJson(contents.toString(), objectOf({ cases: listOf(votePair) })).cases,
  check: cases =>
    cases.map(({ new: candidate, current, 'new wins': wins }) =>
      compare(`${candidate.leader} against ${current.leader}`, wins, () =>
        zabDecisions.isBetterVote(candidate, current),
      ),
    ),
})
