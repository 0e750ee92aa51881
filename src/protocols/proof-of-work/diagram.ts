// Draws the block tree with each block's previous hash, nonce and hash. Miners sit in the empty slot after their tip,
// and the conflicting payments of a double spend get different hues.

import {
  type BlockHash,
  doubleSpendProbability,
  outpointName,
  type Payment,
  paymentId,
  rootOfBranch,
} from '../../algorithms.ts'
import {
  type BlockchainPart,
  type CellsPart,
  type ChartPart,
  type ClusterMoment,
  type Diagram,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type MomentDiagram,
  type NodesPart,
  type PeerId,
  type ProtocolDiagram,
  type TreePart,
} from '../../protocol.ts'
import { branchFrom } from './blockchain.ts'
import type { FullNode } from './full-node.ts'
import type { LightClient } from './light-client.ts'
import type { ProofOfWorkOptions } from './options.ts'
import type { ProofOfWorkNode } from './protocol.ts'
import { secondsPerBlock } from './scaled-time.ts'
import type { Blockchain, PaymentProof, ProofOfWork, StoredBlock } from './schemas.ts'

/** Phrases of the diagram, and names that all views share with it. */
export const names: DisplayNames = {
  blockchain: 'blocks',
  genesis: 'genesis',
  pays: '{payer} → {payee}',
  manyPayments: '{count} txs',
  minedBy: 'by {node}',
  previous: 'prev',
  nonce: 'nonce',
  hash: 'hash',
  waitsForBlocks: '{count, plural, one {waits for # confirmation} other {waits for # confirmations}}',
  handsOver: 'payment accepted',
  neverPaid: 'payment reversed',
  undone: 'attacks that succeed (%)',
  waitedBlocks: 'confirmations',
  attackerHas: '{share}% of hash power',
  headerHas: 'Merkle root in the header:',
  feeOf: 'fee: {fee}',
  secondsPerBlock: 'seconds per block',
  planned: 'target interval',
}

/** Older blocks would not fit, and walking a long chain is slow. */
const earlierBlocksShown = 10
const timedBlocksMax = 80
const meanBlocks = 8
/** Larger mempools are not drawn. */
const mempoolShownMax = 5

/** The most recent client to wait for a payment, if any. */
interface Payee {
  name: string | null
  node: PeerId | null
  isTold: boolean
  /** The last proof that a light client received. */
  proof: PaymentProof | null
}
const nobody: Payee = { name: null, node: null, isTold: false, proof: null }

export const diagram: ProtocolDiagram<ProofOfWork, ProofOfWorkNode, Payee> = {
  memory: () => ({ ...nobody }),
  observe(payee, event) {
    if (event.type !== 'step') return
    const { node, input, effects } = event
    if (input.type === 'request' && input.request.type === 'awaitPayment')
      Object.assign(payee, { ...nobody, name: input.request.payee, node })
    if (input.type === 'message' && input.message.type === 'getProofsReply')
      payee.proof = input.message.response[0] ?? payee.proof
    payee.isTold ||= effects.some(
      effect => effect.type === 'emit' && effect.event.type === 'confirmed' && effect.event.payee === payee.name,
    )
  },
  draw,
}

function draw(moment: ClusterMoment<ProofOfWork, ProofOfWorkNode, Payee>): MomentDiagram<ProofOfWorkNode> {
  const { nodes, memory, text } = moment
  const states = fullNodesIn(nodes.map(({ state }) => state))
  const tipHeights = states.map(({ blockchain: { blocks, tip } }) => blocks.get(tip)!.height)
  const heightMin = Math.max(...tipHeights) - earlierBlocksShown
  const isShown = ({ height }: StoredBlock) => height >= heightMin
  const blocks = new Map<BlockHash, StoredBlock>()
  for (const { blockchain } of states)
    for (const [hash, stored] of blockchain.blocks) if (isShown(stored)) blocks.set(hash, stored)
  const before = fullNodesIn(nodes.map(({ state, previousState }) => previousState ?? state))
  const shownChainOf = ({ blockchain }: FullNode) => {
    const chain: (readonly [BlockHash, StoredBlock])[] = []
    for (const entry of branchFrom(blockchain, blockchain.tip)) {
      if (!isShown(entry[1])) break
      chain.push(entry)
    }
    return chain
  }
  const counted = new Set(states.flatMap(state => shownChainOf(state).map(([hash]) => hash)))
  const hueOf = huesOfRivals([...[...blocks.values()].flatMap(({ block }) => block.payments), ...waiting()])

  return {
    node({ state, previousState }) {
      if (state === undefined) return {}
      const isChanged = previousState !== undefined && tipOf(previousState) !== tipOf(state)
      if (state.role === 'lightClient') return { role: 'client', isChanged }
      const paid = hueOfAny(shownChainOf(state).flatMap(([, { block }]) => block.payments))
      if (paid !== undefined) return { hue: paid, fill: 'full', isChanged }
      const promised = hueOfAny(state.mempool)
      return promised === undefined ? { isChanged } : { hue: promised, fill: 'light', isChanged }
    },

    cluster(signs) {
      const chain: BlockchainPart = {
        type: 'blockchain',
        label: text('blockchain'),
        blocks: [...[...blocks].sort(inOrder).map(cellOf), ...nextBlocks(signs)],
      }
      const { hashesPerSecond, waitingPaymentsMax } = moment.options as ProofOfWorkOptions
      if (waitingPaymentsMax <= mempoolShownMax) return { type: 'column', parts: [chain, mempools(waitingPaymentsMax)] }
      const [best] = states.toSorted((left, right) => workOf(right) - workOf(left))
      if (best !== undefined && hashesPerSecond > 0)
        return { type: 'column', parts: [chain, blockTimes(best.blockchain)] }
      if (memory.name === null) return chain
      const payee: NodesPart = { type: 'nodes', nodes: [payeeOf(memory.name)] }
      const client = nodes.find(({ id }) => id === memory.node)?.state
      const parts = client?.role === 'lightClient' ? merkleTree(client) : [chanceOfLoss()]
      return { type: 'column', parts: [chain, { type: 'row', parts: [payee, ...parts] }] }
    },
  }

  /** One row for each full node, the highest fee first. */
  function mempools(columns: number): CellsPart {
    const rows = nodes.flatMap(({ id, state }) => {
      if (state?.role !== 'fullNode') return []
      const payments = state.mempool.toSorted((left, right) => right.fee - left.fee)
      const cells = Array.from({ length: columns }, (_, index) => payments[index] && waitingCell(payments[index]))
      return { header: id, cells: cells.map(cell => cell ?? null) }
    })
    return { type: 'cells', label: text('mempool'), rows }
  }

  function waitingCell(payment: Payment): DiagramCell {
    return { text: textOf(payment), detail: text('feeOf', { fee: payment.fee }), status: 'pending' }
  }

  function payeeOf(name: string): DiagramNode {
    const { confirmations } = moment.options as ProofOfWorkOptions
    const state = nodes.find(({ id }) => id === memory.node)?.state
    const payment = (state === undefined ? [] : hashesOf(state))
      .flatMap(hash => states.find(({ blockchain }) => blockchain.blocks.has(hash))?.blockchain.blocks.get(hash) ?? [])
      .flatMap(({ block }) => block.payments)
      .find(({ outputs }) => outputs[0]?.owner === name)
    const caption = !memory.isTold ? 'waitsForBlocks' : payment ? 'handsOver' : 'neverPaid'
    const hue = payment && hueOf(payment)
    return { id: name, role: 'client', ...(hue && { hue }), caption: text(caption, { count: confirmations }) }
  }

  /** The Merkle proof, under the root from the light client's header. */
  function merkleTree({ headers }: LightClient): readonly Diagram[] {
    const { proof } = memory
    const root = headers.find(({ hash }) => hash === proof?.blockHash)?.header.merkleRoot
    if (proof === null || root === undefined) return []
    return [{ type: 'column', title: `${text('headerHas')} ${shortHash(root)}`, parts: [proofTree(proof, root)] }]
  }

  /** A moving average of the block interval, since single intervals are very noisy. */
  function blockTimes(blockchain: Blockchain): ChartPart {
    const { blockIntervalMs } = moment.options as ProofOfWorkOptions
    const latest: StoredBlock[] = []
    for (const [, stored] of branchFrom(blockchain, blockchain.tip)) if (latest.push(stored) > timedBlocksMax) break
    const points = latest.slice(0, -meanBlocks).map(({ height, block }, index) => {
      const earlier = latest[index + meanBlocks]!.block.header.time
      return [
        height,
        ((block.header.time - earlier) / meanBlocks / secondsPerBlock) * (blockIntervalMs / 1_000),
      ] as const
    })
    const planned = points.map(([height]) => [height, blockIntervalMs / 1_000] as const)
    return {
      type: 'chart',
      x: { text: text('blockchain') },
      y: { text: text('secondsPerBlock') },
      series: [
        { hue: 'blue', points: points.reverse() },
        { points: planned.reverse(), text: text('planned'), isDashed: true },
      ],
    }
  }

  /** The chance that an attacker with 20% or 40% of the hash power reverses a payment. */
  function chanceOfLoss(): ChartPart {
    const blocks = Array.from({ length: 11 }, (_, index) => index)
    return {
      type: 'chart',
      x: { text: text('undone'), ticks: [0, 25, 50, 75, 100] },
      y: { text: text('waitedBlocks'), ticks: [0, 2, 4, 6, 8, 10] },
      series: [20, 40].map((share, index) => ({
        hue: hues[index]!,
        text: text('attackerHas', { share }),
        points: blocks.map(count => [100 * doubleSpendProbability(share / 100, count), count] as const),
      })),
      threshold: (moment.options as ProofOfWorkOptions).confirmations,
      thresholdOption: { name: 'confirmations', text: text('waitedBlocks'), perUnit: 1, step: 1 },
    }
  }

  /** Whether a selfish miner is withholding this block. */
  function isSecret(hash: BlockHash): boolean {
    const holders = states.filter(({ blockchain }) => blockchain.blocks.has(hash))
    return holders.length === 1 && holders[0]!.secretBranch !== null
  }

  function waiting(): readonly Payment[] {
    return states.flatMap(({ mempool }) => mempool)
  }

  function hueOfAny(payments: readonly Payment[]): Hue | undefined {
    return payments.map(hueOf).find(hue => hue !== undefined)
  }

  function cellOf([hash, { block, height }]: readonly [BlockHash, StoredBlock]): DiagramBlock {
    const place = { id: hash, parent: block.header.previousHash }
    const field = (name: string, value: string) => ({ name: text(name), value })
    const ownHash = field('hash', shortHash(hash))
    if (height === 0) return { ...place, text: text('genesis'), fields: [ownHash] }
    const { coinbase, payments } = block
    const hue = hueOfAny(payments)
    const [payment] = payments
    const what = payments.length > 1 ? text('manyPayments', { count: payments.length }) : payment && textOf(payment)
    return {
      ...place,
      mark: `${height}`,
      text: what ?? text('minedBy', { node: coinbase.owner }),
      fields: [field('previous', shortHash(place.parent)), field('nonce', `${block.header.nonce}`), ownHash],
      ...(counted.has(hash)
        ? { ...(hue && { hue }), status: isSecret(hash) ? 'pending' : 'committed' }
        : { status: 'deleted' }),
      isChanged: !before.some(({ blockchain }) => blockchain.blocks.has(hash)),
    }
  }

  function textOf({ payer, outputs }: Payment): string {
    return text('pays', { payer, payee: outputs[0]?.owner })
  }

  /** An empty slot after each tip, containing the nodes that follow it. */
  function nextBlocks(signs: readonly DiagramNode[]): readonly DiagramBlock[] {
    const tips = new Map(nodes.map(({ id, state }) => [id as string, state && tipOf(state)]))
    return [...new Set(tips.values())].map(tip => {
      const miners = signs.filter(({ id }) => tips.get(id) === tip)
      return { id: `after ${tip}`, ...(tip === undefined ? {} : { parent: tip }), nodes: miners }
    })
  }
}

/** The payment and its Merkle branch, hashed up to the root. */
function proofTree({ payment, index, merkleBranch }: PaymentProof, merkleRoot: BlockHash): TreePart {
  const [payee] = payment.outputs
  const path = [...merkleBranch, null].map((_, row) =>
    rootOfBranch(paymentId(payment), index, merkleBranch.slice(0, row)),
  )
  const hue = path.at(-1) === merkleRoot ? 'blue' : 'vermillion'
  const nodes = path.map((hash, row) => {
    const parents = row < merkleBranch.length ? [`path ${row + 1}`] : []
    const label = row === 0 ? `${payee?.owner}: ${payee?.amount}` : shortHash(hash)
    const own = { id: `path ${row}`, text: label, hue, parents, isOnPath: true } as const
    const sibling = merkleBranch[row]
    if (sibling === undefined) return [own]
    const other = { id: `sibling ${row}`, text: shortHash(sibling), parents }
    return (index >> row) % 2 === 0 ? [own, other] : [other, own]
  })
  return { type: 'tree', nodes: nodes.reverse().flat() }
}

/** At a high difficulty, the first digits of every block's hash are zeros, so we show its last digits instead. */
const shortHash = (hash: BlockHash): string => (hash.startsWith('0000') ? `0…${hash.slice(-3)}` : hash.slice(0, 5))

const workOf = ({ blockchain: { blocks, tip } }: FullNode): number => blocks.get(tip)!.chainWork

type DiagramBlock = BlockchainPart['blocks'][number]

const fullNodesIn = (states: readonly (ProofOfWorkNode | undefined)[]): readonly FullNode[] =>
  states.flatMap(state => (state?.role === 'fullNode' ? state : []))

const tipOf = (state: ProofOfWorkNode): BlockHash =>
  state.role === 'fullNode' ? state.blockchain.tip : state.headers.at(-1)!.hash

const hashesOf = (state: ProofOfWorkNode): readonly BlockHash[] =>
  state.role === 'lightClient'
    ? state.headers.map(({ hash }) => hash)
    : Array.from(branchFrom(state.blockchain, state.blockchain.tip), ([hash]) => hash)

/** Orders blocks by height, and then by timestamp. */
function inOrder([, left]: readonly [BlockHash, StoredBlock], [, right]: readonly [BlockHash, StoredBlock]): number {
  return left.height - right.height || left.block.header.time - right.block.header.time
}

/** A hue for each payee of a coin that was spent several times. */
function huesOfRivals(payments: readonly Payment[]): (payment: Payment) => Hue | undefined {
  const payees = new Map<string, Set<string>>()
  for (const { inputs, outputs } of payments)
    for (const name of inputs.map(outpointName))
      payees.set(name, (payees.get(name) ?? new Set()).add(outputs[0]?.owner ?? ''))
  const rivals = [...payees.values()].find(({ size }) => size > 1)
  const sorted = [...(rivals ?? [])].sort()
  const contested = new Set([...payees].flatMap(([name, { size }]) => (size > 1 ? [name] : [])))
  return ({ inputs, outputs }) =>
    inputs.some(input => contested.has(outpointName(input)))
      ? hues[sorted.indexOf(outputs[0]?.owner ?? '') % hues.length]
      : undefined
}
