// Draws one key's version on each replica, with its write and read quorums, or the Merkle tree during anti-entropy.

import {
  type ClusterMoment,
  type Diagram,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  type NodeMoment,
  type PeerId,
  type ProtocolDiagram,
  type TreePart,
  toHex,
} from '../../protocol.ts'
import { type ClientMemory, emptyClientMemory, observeClients, type Person } from './client-memory.ts'
import { type Content, valuesOf } from './dotted-version-vectors.ts'
import type { QuorumStoreOptions } from './options.ts'
import { hashOfLeaves, preferenceList, sharedLeaves } from './placement.ts'
import type { QuorumStoreNode } from './protocol.ts'
import type { Entries, QuorumStore } from './schemas.ts'
import { isTrain } from './train.ts'

/** Labels for the diagram. */
export const names: DisplayNames = {
  boards: 'Platform for the {key} train (N = {n})',
  otherKey: 'Value of “{key}” (N = {n})',
  noKey: 'No writes yet (N = {n})',
  writeQuorumOutline: 'write quorum (W = {count})',
  readQuorumOutline: '{client}’s read quorum (R = {count})',
  versionOf: 'version {version}',
  siblingsOf: 'siblings {versions}',
  tombstone: 'tombstone',
  holdsFor: 'hint for {owner}',
  waits: 'waiting',
  isTold: 'write acknowledged',
  reads: 'reads {value}',
  readsNothing: 'not found',
  isRefused: 'request failed',
  getsNoResponse: 'outcome unknown',
  trees: 'Merkle tree hashes on {one} and {other}',
}

const valueHues: readonly Hue[] = ['blue', 'vermillion', 'green', 'purple']
/** The diagram has room for this many nodes. */
const boardsMax = 6
/** Longer names go beside the client's icon instead of inside it. */
const lettersInSignMax = 4

/** The Merkle tree appears only after clients have been idle for this long. */
const quietMs = 500

interface Memory extends ClientMemory {
  askedAtMs: number
  /** The anti-entropy sessions since the last client request. */
  comparisons: readonly Comparison[]
}

export const diagram: ProtocolDiagram<QuorumStore, QuorumStoreNode, Memory> = {
  memory: () => ({ ...emptyClientMemory(), askedAtMs: 0, comparisons: [] }),

  observe(memory, event) {
    if (event.type !== 'step') return
    observeClients(memory, event)
    if (event.input.type === 'request') {
      memory.askedAtMs = event.atMs
      memory.comparisons = []
    } else if (event.atMs - memory.askedAtMs > quietMs)
      memory.comparisons = observeComparisons(memory.comparisons, event)
  },

  draw(moment) {
    const { nodes, memory, text, options } = moment
    const { people, written, read, comparisons, values } = memory
    // A live recording lacks the requests that a tab handled before it reloaded, but the replicas still have the data.
    const key = memory.key ?? nodes.flatMap(({ state }) => [...(state?.saved.entries.keys() ?? [])])[0] ?? null
    const { replicas } = options as QuorumStoreOptions
    const hueOf = (values: readonly string[]): Hue | undefined =>
      values.length === 1
        ? valueHues.at((memory.values.get(key ?? '') ?? []).indexOf(values[0]!) % valueHues.length)
        : undefined
    const members = nodes.map(({ id }) => id)
    const list = key === null ? members : preferenceList(key, members)
    const actors = new Set(
      nodes.flatMap(({ state }) => [...(state?.saved.entries.get(key ?? '')?.context.keys() ?? [])]),
    )
    return {
      node: node => {
        const { text: caption = '', hue } = cellOf(node)
        return { caption, hue }
      },

      cluster(signs): Diagram {
        const [comparison] = comparisons
        if (comparison !== undefined && values.size > 1)
          return comparisonTree(
            comparison,
            moment,
            signs.map(({ caption: _, hue: __, ...sign }) => sign),
          )
        const shown = list.slice(0, Math.max(replicas, boardsMax))
        const writers = written.get(key ?? '') ?? []
        const title = key === null ? 'noKey' : isTrain(key) ? 'boards' : 'otherKey'
        return {
          type: 'column',
          title: text(title, { key, n: Math.min(replicas, nodes.length) }),
          parts: [
            { type: 'nodes', nodes: people.map(signOf).map(withLegibleName) },
            {
              type: 'quorum-overlap',
              replicas: shown.map(id => {
                const index = nodes.findIndex(node => node.id === id)
                return { ...cellOf(nodes[index]!), node: signs[index]! }
              }),
              written: {
                text: text('writeQuorumOutline', { count: writers.length }),
                shortText: `W = ${writers.length}`,
                ids: writers,
              },
              ...(read && {
                read: {
                  text: text('readQuorumOutline', { client: read.client, count: read.replicas.length }),
                  shortText: `R = ${read.replicas.length}`,
                  ids: read.replicas,
                },
              }),
              messages: moment.messages.flatMap(({ body, ...message }) =>
                body.type === 'store' && body.key === key && shown.includes(message.from) && shown.includes(message.to)
                  ? message
                  : [],
              ),
            },
          ],
        }
      },
    }

    function signOf({ name, type, outcome }: Person): DiagramNode {
      const person = { id: name, role: 'client' } as const
      if (outcome === null) return { ...person, fill: 'empty', caption: text('waits') }
      if (outcome === 'refused') return { ...person, fill: 'empty', caption: text('isRefused') }
      if (outcome === 'unknown') return { ...person, fill: 'empty', caption: text('getsNoResponse') }
      const hue = hueOf(outcome)
      if (type === 'put') return { ...person, hue, caption: text('isTold') }
      const value = outcome.join(', ')
      return { ...person, hue, caption: value === '' ? text('readsNothing') : text('reads', { value }) }
    }

    function cellOf({ id, status, state, previousState }: NodeMoment<QuorumStoreNode>): DiagramCell {
      const hint = state?.saved.hints.find(hint => hint.key === key)
      const isReplica = list.indexOf(id) < replicas
      const content = isReplica ? state?.saved.entries.get(key ?? '') : hint?.content
      if (content === undefined) return { status: 'missing' }
      const values = valuesOf(content)
      const before = previousState?.saved.entries.get(key ?? '')
      return {
        text: values.join(' | '),
        hue: hueOf(values),
        status: status === 'down' ? 'unavailable' : isReplica ? 'committed' : 'pending',
        isChanged: isReplica && previousState !== undefined && before !== content,
        detail: !isReplica && hint ? text('holdsFor', { owner: hint.owner }) : versionOf(content),
      }
    }

    /** A version is a node and its counter. The node is shown only once several have written the key. */
    function versionOf(content: Content): string {
      if (valuesOf(content).length === 0) return text('tombstone')
      const dots = content.siblings.map(({ dot }) => (actors.size > 1 ? `${dot.actor}:${dot.count}` : dot.count))
      return dots.length === 1
        ? text('versionOf', { version: dots[0] })
        : text('siblingsOf', { versions: dots.join(' | ') })
    }
  },
}

function withLegibleName(sign: DiagramNode): DiagramNode {
  const letters = Array.from(sign.id)
  return letters.length > lettersInSignMax
    ? { ...sign, label: letters[0]!, caption: `${sign.id} ${sign.caption}` }
    : sign
}

type ObservedEvent = Parameters<NonNullable<ProtocolDiagram<QuorumStore>['observe']>>[1]

/** Two nodes whose Merkle trees differ, and the subtrees that they have compared so far. */
interface Comparison {
  readonly one: PeerId
  readonly other: PeerId
  readonly parts: readonly Part[]
}
interface Part {
  readonly start: number
  readonly size: number
}

/** Limits how many concurrent sessions we track. */
const comparisonsMax = 6

/** Starts tracking a session once it descends below the root. */
function observeComparisons(comparisons: readonly Comparison[], event: ObservedEvent): readonly Comparison[] {
  if (event.type !== 'step' || event.input.type !== 'message') return comparisons
  const { node: one, effects } = event
  const { from: other } = event.input
  const parts = effects.flatMap(effect =>
    effect.type === 'send' && effect.message.type === 'getHash' ? [effect.message] : [],
  )
  if (parts.length === 0) return comparisons
  const parent = { start: parts[0]!.start, size: 2 * parts[0]!.size }
  const current = comparisons.find(comparison => comparison.one === one && comparison.other === other)
  const continued = { one, other, parts: [...(current?.parts ?? [parent]), ...parts] }
  return current === undefined
    ? [...comparisons, continued].slice(0, comparisonsMax)
    : comparisons.with(comparisons.indexOf(current), continued)
}

const digitsShown = 4

function comparisonTree(
  { one, other, parts }: Comparison,
  { nodes, options, text }: Pick<ClusterMoment<QuorumStore, QuorumStoreNode>, 'nodes' | 'options' | 'text'>,
  signs: readonly DiagramNode[],
): Diagram {
  const { replicas, treeDepth } = options as QuorumStoreOptions
  const leafCount = 1 << treeDepth
  const members = nodes.map(({ id }) => id)
  const leavesOf = (peer: PeerId): readonly Entries[] => {
    const entries = nodes.find(({ id }) => id === peer)?.state?.saved.entries ?? new Map()
    return sharedLeaves(entries, [one, other], members, replicas, leafCount)
  }
  const [left, right] = [leavesOf(one), leavesOf(other)]
  const tree: TreePart['nodes'][number][] = []
  for (let size = leafCount; size >= 1; size /= 2)
    for (let start = 0; start < leafCount; start += size) tree.push(nodeOf({ start, size }))
  return {
    type: 'column',
    title: text('trees', { one, other }),
    parts: [
      { type: 'nodes', nodes: signs },
      { type: 'tree', nodes: tree },
    ],
  }

  function nodeOf({ start, size }: Part): TreePart['nodes'][number] {
    const [hash, otherHash] = [left, right].map(leaves =>
      toHex(hashOfLeaves(leaves.slice(start, start + size))).slice(0, digitsShown),
    )
    const isCompared = parts.some(part => part.start === start && part.size === size)
    const isDifferent = isCompared && hash !== otherHash
    const parentStart = start - (start % (2 * size))
    const place = {
      id: `${start} ${size}`,
      parents: size === leafCount ? [] : [`${parentStart} ${2 * size}`],
      isOnPath: isDifferent,
      ...(isDifferent ? { hue: 'vermillion' as const } : {}),
    }
    if (size > 1)
      return isCompared
        ? { ...place, text: hash!, ...(isDifferent && { detail: otherHash! }) }
        : { ...place, status: 'missing' }
    const keys = new Set([...left[start]!, ...right[start]!].map(({ key }) => key))
    const valuesIn = (leaf: Entries): string => leaf.flatMap(({ content }) => valuesOf(content)).join(' ')
    const [value, otherValue] = [valuesIn(left[start]!), valuesIn(right[start]!)]
    return { ...place, text: [...keys].join(' '), detail: isDifferent ? `${value} / ${otherValue}` : value }
  }
}
