// The real nodes of the proof-of-work challenge, and the hashing that its seats do for them.

import { noBlockHash } from '../../../algorithms/blockchain/block-hash.ts'
import type { BlockHeader } from '../../../algorithms/blockchain/block-header.ts'
import { findNonce } from '../../../algorithms/blockchain/nonce-search.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import { branchFrom } from '../../../protocols/proof-of-work/blockchain.ts'
import type { ChainSetup } from '../../../protocols/proof-of-work/downloads.ts'
import type { FullNode } from '../../../protocols/proof-of-work/full-node.ts'
import { nextBlock } from '../../../protocols/proof-of-work/mining.ts'
import { proofOfWork } from '../../../protocols/proof-of-work/protocol.ts'
import type { Block, ProofOfWork } from '../../../protocols/proof-of-work/schemas.ts'
import { doubleSpendChallengeOptions } from '../../node/protocol-options.ts'
import type { SeatContext } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { nodeOf, type SeatNode, type SeatNodeOptions, seatOf } from '../seat-node.ts'
import {
  customerOf,
  deviceCount,
  devicesOf,
  points,
  rolesOf,
  roundCount,
  shopCount,
  ticksPerRound,
  type WorkParts,
} from './rules.ts'

export type WorkContext = SeatContext<WorkParts['message']>
export type ChainNode = SeatNode<ProofOfWork, FullNode>

/** Each customer has exactly one coin, so any two of its payments conflict. */
const options = doubleSpendChallengeOptions(
  Array.from({ length: shopCount * roundCount }, (_, index) => ({
    transactionId: noBlockHash,
    index,
    owner: customerOf(index % shopCount, Math.floor(index / shopCount)),
    amount: points.goods,
  })),
)
const protocol = proofOfWork(options)
const { parameters } = protocol.options as ChainSetup

/** All devices together solve about one block per tick. */
const hashesPerTick = options.initialWork / deviceCount

export const sendToNode = (context: WorkContext, to: string, message: Message<ProofOfWork>): void =>
  context.send(seatOf(to), { type: 'protocol', message })

/** The node's clock never runs. Messages are reliable here, so it needs neither timeouts nor periodic synchronization. */
export function runChainNode(
  context: WorkContext,
  overrides: Partial<Pick<SeatNodeOptions<ProofOfWork, FullNode>, 'send' | 'onStep' | 'durable'>>,
): ChainNode {
  const { merchants, honestPool, operator } = rolesOf(context.setup)
  return context.runNode({
    protocol,
    self: nodeOf(context.seat),
    members: [...merchants, honestPool, operator].map(nodeOf),
    send: (to, message) => sendToNode(context, to, message),
    ...overrides,
  }) as ChainNode
}

export const heightOf = ({ state: { blockchain } }: ChainNode): number =>
  blockchain.blocks.get(blockchain.tip)?.height ?? 0

/** The latest first. */
export const blocksOf = ({ state: { blockchain } }: ChainNode): Block[] =>
  [...branchFrom(blockchain, blockchain.tip)].map(([, { block }]) => block)

const templates = new WeakMap<ChainNode, Pick<FullNode, 'blockchain' | 'mempool'> & { readonly header: BlockHeader }>()

/** Building a block costs far more than a tick's hashing, so a template is kept until the node's state changes. */
export function templateOf(node: ChainNode, seat: number): BlockHeader {
  const { blockchain, mempool } = node.state
  const known = templates.get(node)
  if (known?.blockchain === blockchain && known.mempool === mempool) return known.header
  const { header } = nextBlock(node.state, { finder: nodeOf(seat), nowSeconds: 0 }, parameters)
  templates.set(node, { blockchain, mempool, header })
  return header
}

/** Nobody mines in these ticks, so that a published branch does not race with a new block. */
export const isQuietTick = (step: Step): boolean => 'tick' in step && step.tick % ticksPerRound === 0

/** The devices of one seat. They rest once the public chain has grown, so that a round is one confirmation. */
export class Miner {
  readonly #context: WorkContext
  readonly #hashCount: number
  #heightAtStart = 0

  constructor(context: WorkContext) {
    this.#context = context
    this.#hashCount = hashesPerTick * devicesOf(context.setup, context.seat)
  }

  /** Does this step's hashing, and returns the solution if it has found one. */
  work(
    step: Step,
    publicHeight: number,
    template: () => BlockHeader | null,
  ): Pick<BlockHeader, 'time' | 'nonce'> | null {
    if (!('tick' in step) || isQuietTick(step)) return null
    if (step.tick === 1) this.#heightAtStart = publicHeight
    if (step.type !== 'ending' && publicHeight > this.#heightAtStart) return null
    const header = template()
    const count = this.#hashCount
    const found = header && findNonce(header, { first: this.#context.random.between(0, 2 ** 32 - count), count })
    return found && { time: found.time, nonce: found.nonce }
  }
}
