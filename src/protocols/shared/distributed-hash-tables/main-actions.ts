// Main actions that store and look up entries of a distributed phone book.

import { type MainAction, msg, type PeerId } from '../../../protocol.ts'

interface Store {
  readonly values: ReadonlyMap<string, unknown>
}

const names = 'Ada Bruno Chen Dara Elif Femi Gus Hiro Ines Jon Kemal Luz'.split(' ')

/** The keys come in a fixed order, so every participant can tell which one was stored last. */
const keyAt = (index: number): string => {
  const [name, round] = [names[index % names.length]!, Math.floor(index / names.length)]
  return round === 0 ? name : `${name} ${round + 1}`
}

const storedKeysOf = (nodes: ReadonlyMap<PeerId, Store>): ReadonlySet<string> =>
  new Set([...nodes.values()].flatMap(({ values }) => [...values.keys()]))

function firstFreeIndex(stored: ReadonlySet<string>): number {
  let index = 0
  while (stored.has(keyAt(index))) index++
  return index
}

/** Falls back on a key of the scenario, and then on one that nobody has. */
function latestKeyOf(nodes: ReadonlyMap<PeerId, Store>): string {
  const stored = storedKeysOf(nodes)
  const index = firstFreeIndex(stored)
  return index > 0 ? keyAt(index - 1) : ([...stored].at(-1) ?? keyAt(0))
}

/** `isReady` says whether a node has joined the overlay. Requests wait until every node has. */
export const phoneBookActions = <Node extends Store>(
  isReady: (node: Node) => boolean = () => true,
): readonly MainAction<Node>[] => [
  {
    label: msg('Store a key'),
    target: (_node, _id, { nodes }) => [...nodes.values()].every(isReady),
    request: 'put',
    values({ nodes }) {
      const index = firstFreeIndex(storedKeysOf(nodes))
      return { key: keyAt(index), value: `555 0${100 + (index % 100)}` }
    },
    describeResponse: (_response, { key, value }) => ({ sentence: msg('Stored {key} = {value}.', { key, value }) }),
    // A student cannot tell which keys exist, so each one stores a number under their own name.
    onOwnNode: [
      {
        target: isReady,
        values: ({ user, nowMs }) => ({ key: user, value: `555 0${100 + (Math.floor(nowMs) % 100)}` }),
      },
    ],
  },
  {
    label: msg('Look up a key'),
    // There must be a key to find, and a node that holds it would have no lookup to show.
    target: (node, _id, { nodes }) =>
      isReady(node) && storedKeysOf(nodes).size > 0 && Number(!node.values.has(latestKeyOf(nodes))),
    request: 'get',
    values: ({ nodes }) => ({ key: latestKeyOf(nodes) }),
    describeResponse: (value, { key }) =>
      value === null
        ? { sentence: msg('The lookup found no value for {key}.', { key }), isNegative: true }
        : { sentence: msg('Found {key} = {value}.', { key, value }) },
    onOwnNode: [
      {
        target: isReady,
        classmateLabel: msg('Key'),
        values: ({ user, classmate }) => ({ key: classmate?.user ?? user }),
      },
    ],
  },
]

export const crashReplica: MainAction<Store> = {
  label: msg('Crash a replica'),
  target: ({ values }, _id, { nodes }) => Number(values.has(latestKeyOf(nodes))),
  fault: 'crash',
  isToggle: true,
}
