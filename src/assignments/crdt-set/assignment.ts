// A CRDT set: three replicas accept adds and removes even during a partition, and converge with add-wins semantics.

import { memberIds, peerId } from '../../engine/core/ids.ts'
import type { Request } from '../../engine/core/protocol.ts'
import { deriveSeed } from '../../engine/core/seeded-random.ts'
import { networkLatency } from '../../engine/faults/network-conditions.ts'
import type { ScriptLine } from '../../engine/trace/script-line.ts'
import { defineAssignment } from '../define-assignment.ts'
import { crashAndRestart, heal, partition, unreliableNetwork } from '../shared/fault-scripts.ts'
import { requestStream } from '../shared/request-stream.ts'
import { properties } from './properties.ts'
import { propagationMs, type ReplicatedSet, schema } from './visibility.ts'

type Line = ScriptLine<ReplicatedSet>
type RequestType = Request<ReplicatedSet>['type']

/** Early updates have reached every replica by the time the faults begin. */
const faultsFromMs = 2_500
/** When the updates and the faults stop. */
const busyMs = 5_000
const finalReadMs = busyMs + propagationMs + 50

const update =
  (type: 'add' | 'remove') =>
  (atMs: number, node: string, element: string): Line => ({ atMs, node: peerId(node), request: { type, element } })
const add = update('add')
const remove = update('remove')
const read = (atMs: number, node: string): Line => ({ atMs, node: peerId(node), request: { type: 'read' } })

/** Random requests use these elements. The scripts use others, so that their outcome is never ambiguous. */
const fruits = ['apples', 'bananas', 'cherries', 'figs', 'grapes', 'lemons', 'mangoes', 'pears']

/** Each item has a different number in every run, as in `milk-483`, so that a replica cannot guess the elements. */
const numbered = (item: string, seed: number): string => `${item}-${100 + (deriveSeed(seed, 'element', item) % 900)}`

const numberedLine = (line: Line, seed: number): Line =>
  'request' in line && line.request.type !== 'read'
    ? { ...line, request: { ...line.request, element: numbered(line.request.element, seed) } }
    : line

const scenario = (types: readonly RequestType[], script: readonly Line[]) => (seed: number) => ({
  nodeCount: 3,
  durationMs: finalReadMs + 50,
  network: networkLatency(5, 50),
  script: [...script.map(line => numberedLine(line, seed)), ...memberIds(3).map(node => read(finalReadMs, node))],
  workload: requestStream<ReplicatedSet>(50, [80, 100], (_index, random) => {
    const type = random.pick(types)
    return type === 'read' ? { type } : { type, element: numbered(random.pick(fruits), seed) }
  }),
})

const allTypes: readonly RequestType[] = ['add', 'remove', 'read']

const removals = [
  // Another replica removes an element.
  add(10, 'n1', 'eggs'),
  remove(3_000, 'n2', 'eggs'),
  // An element returns after it was removed.
  add(100, 'n3', 'tea'),
  remove(200, 'n3', 'tea'),
  add(300, 'n3', 'tea'),
  // A remove can overtake its add.
  add(2_600, 'n2', 'salt'),
  remove(2_601, 'n2', 'salt'),
  // One remove cancels several adds.
  add(100, 'n1', 'jam'),
  add(100, 'n2', 'jam'),
  remove(3_000, 'n3', 'jam'),
]

const conflicts = [
  ...removals,
  partition(faultsFromMs, ['n1'], ['n2', 'n3']),
  // Adding an element that is already present must beat a later, concurrent remove.
  add(100, 'n3', 'milk'),
  add(3_000, 'n1', 'milk'),
  remove(4_000, 'n2', 'milk'),
  // A remove cancels only the add on its own side of the partition.
  add(3_000, 'n2', 'bread'),
  add(3_200, 'n1', 'bread'),
  remove(3_400, 'n1', 'bread'),
  heal(busyMs),
]

const lossyConflicts = [...conflicts, ...unreliableNetwork(faultsFromMs)]

export default defineAssignment({
  name: 'crdt-set',
  title: 'CRDT set',
  description: 'Replicate a shopping list that stays available during a partition and converges afterward.',
  schema,
  stages: [
    {
      name: 'grow-only',
      title: 'Grow-only set',
      description: 'Clients add elements and read the set on a reliable network.',
      points: 15,
      runs: 2,
      scenario: scenario(['add', 'read'], [add(10, 'n1', 'eggs')]),
      properties,
    },
    {
      name: 'removes',
      title: 'Removes',
      description: 'Clients also remove elements, and add some of them again.',
      points: 20,
      runs: 4,
      scenario: scenario(allTypes, removals),
      properties,
    },
    {
      name: 'partition',
      title: 'Partition',
      description: 'n1 is cut off for 2.5 s, while clients on both sides add and remove the same elements.',
      points: 30,
      runs: 3,
      scenario: scenario(allTypes, conflicts),
      properties,
    },
    {
      name: 'unreliable-network',
      title: 'Unreliable network',
      description: 'During the partition, messages are also lost, duplicated and reordered.',
      points: 15,
      runs: 3,
      scenario: scenario(allTypes, lossyConflicts),
      properties,
    },
    {
      name: 'crashes',
      title: 'Crashes',
      description: 'Each node also crashes once, and is read as soon as it restarts.',
      points: 20,
      runs: 3,
      scenario: scenario(allTypes, [
        ...lossyConflicts,
        ...crashAndRestart(3_600, 'n1', 200),
        // If n1 has forgotten its counter, this add reuses the tag of the eggs, which have been removed.
        add(3_801, 'n1', 'rice'),
        read(3_802, 'n1'),
        ...crashAndRestart(4_200, 'n2', 200),
        read(4_401, 'n2'),
        // n3 has had no update of its own since the partition healed, so it must have saved what it merged.
        ...crashAndRestart(finalReadMs + 10, 'n3', 10),
        read(finalReadMs + 21, 'n3'),
      ]),
      properties,
    },
  ],
})
