// Draws each peer's pieces, the number of copies of each piece, and the pieces in transit. Each file has its own hue.

import type {
  CellsPart,
  Diagram,
  DiagramCell,
  DiagramMessage,
  DisplayNames,
  Hue,
  NodeMoment,
  PeerId,
  ProtocolDiagram,
} from '../../protocol.ts'
import { missingPieces } from './decision-functions.ts'
import { rootFrom } from './hash-tree.ts'
import type { FilesNode } from './protocol.ts'
import { sceneCount } from './sample-films.ts'
import type { Files } from './schemas.ts'

/** Phrases of the diagram. */
export const names: DisplayNames = {
  piecesByPeer: 'Pieces held by each peer',
  pieceMessage: 'piece {number}',
  seeder: 'seeder',
  leecher: 'leecher',
  copies: 'copies',
  expected: 'expected Merkle root',
  computed: 'root with this piece',
}

const fileHues: readonly Hue[] = ['blue', 'green']

interface RejectedPiece {
  readonly from: PeerId
  readonly to: PeerId
  readonly number: number
  readonly root: string
  /** The root that the forged piece hashes to. */
  readonly computedRoot: string
}

interface Observations {
  rejected: RejectedPiece | null
  /** The forged pieces that each peer has accepted, which happens only with a mutant. */
  readonly forged: Map<PeerId, ReadonlySet<number>>
}

export const diagram: ProtocolDiagram<Files, FilesNode, Observations> = {
  memory: () => ({ rejected: null, forged: new Map() }),
  observe(memory, event) {
    if (event.type !== 'step' || event.input.type !== 'message' || event.input.message.type !== 'piece') return
    const { from, message } = event.input
    const { number, root } = message
    const to = event.node
    const events = event.effects.flatMap(effect => (effect.type === 'emit' ? effect.event.type : []))
    const computedRoot = rootFrom(number, message)
    memory.rejected = events.includes('rejected') ? { from, to, number, root, computedRoot } : null
    if (events.includes('received') && computedRoot !== root)
      memory.forged.set(to, new Set(memory.forged.get(to)).add(number))
  },

  draw({ nodes, messages, memory: { rejected, forged }, text }) {
    const roots = [...new Set(nodes.flatMap(({ state }) => state?.metainfo?.root ?? []))]
    const hueOf = ({ metainfo }: FilesNode): Hue => fileHues[roots.indexOf(metainfo!.root)] ?? 'purple'
    /** A peer that has not joined a swarm gets an empty piece map of this size. */
    const piecesMax = Math.max(0, ...nodes.map(({ state }) => state?.metainfo?.pieceCount ?? 0)) || sceneCount

    return {
      node({ state, status }) {
        if (state === undefined || state.metainfo === null) return {}
        if (status !== 'up') return { fill: 'absent' }
        const isComplete = missingPieces(state).length === 0
        return { hue: hueOf(state), fill: isComplete ? 'full' : state.pieces.size > 0 ? 'light' : 'empty' }
      },

      cluster: signs => ({
        type: 'column',
        parts: [
          {
            type: 'cells',
            label: text('piecesByPeer'),
            isCompact: true,
            rows: [
              ...nodes.map((node, index) => ({ header: { ...signs[index]!, ...roleOf(node) }, cells: cellsOf(node) })),
              ...availability(),
            ],
            messages: visibleMessages(),
          },
          ...(rejected === null ? [] : hashesOf(rejected)),
        ],
      }),
    }

    function roleOf({ state, status }: NodeMoment<FilesNode>): { readonly caption?: string } {
      if (status !== 'up' || !state?.metainfo) return {}
      return { caption: text(missingPieces(state).length === 0 ? 'seeder' : 'leecher') }
    }

    /** How many running peers have each piece, which is what rarest first goes by. Omitted if there are several files. */
    function availability(): CellsPart['rows'] {
      if (roots.length !== 1) return []
      const copiesOf = (number: number) =>
        nodes.filter(({ state, status }) => status === 'up' && state?.pieces.has(number)).length
      return [
        { header: text('copies'), cells: Array.from({ length: piecesMax }, (_, index) => `${copiesOf(index + 1)}×`) },
      ]
    }

    function visibleMessages(): readonly DiagramMessage[] {
      const travelling = messages.flatMap(({ body, ...message }) =>
        body.type === 'piece'
          ? [
              {
                ...message,
                isForged: rootFrom(body.number, body) !== body.root,
                text: text('pieceMessage', { ...body }),
              },
            ]
          : [],
      )
      if (rejected === null) return travelling
      const { from, to } = rejected
      return [
        ...travelling,
        { from, to, progress: 0.9, isLost: true, isForged: true, text: text('pieceMessage', { ...rejected }) },
      ]
    }

    function cellsOf({ id, state, previousState, status }: NodeMoment<FilesNode>): readonly (DiagramCell | null)[] {
      const pieceCount = state?.metainfo?.pieceCount ?? piecesMax
      return Array.from({ length: pieceCount }, (_, index) => {
        const number = index + 1
        if (status !== 'up') return null // unavailable to the swarm
        if (rejected?.to === id && rejected.number === number) return { text: `${number}`, status: 'deleted' }
        if (!state?.pieces.has(number)) return { status: 'missing' }
        if (forged.get(id)?.has(number)) return { text: `${number}`, status: 'lost' }
        const isChanged = previousState !== undefined && !previousState.pieces.has(number)
        return { text: `${number}`, hue: hueOf(state), isChanged }
      })
    }

    /** Stacks the two roots, so that they are easy to compare. */
    function hashesOf({ root, computedRoot }: RejectedPiece): readonly Diagram[] {
      const hash = (value: string, meaning: string) =>
        ({ type: 'metric', value: value.slice(0, 6), text: text(meaning) }) as const
      return [hash(root, 'expected'), hash(computedRoot, 'computed')]
    }
  },
}
