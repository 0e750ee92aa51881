// One validator's part in one fork. It runs a real node on each branch, with the same key. Neither node knows what the
// other has signed, so slashing protection does not stop a player who attests to both.

import type { Message } from '../../../engine/core/protocol.ts'
import { stateOf } from '../../../protocols/proof-of-stake/local-chain.ts'
import type { ProofOfStakeNode } from '../../../protocols/proof-of-stake/node-state.ts'
import { proofOfStake } from '../../../protocols/proof-of-stake/protocol.ts'
import type { ProofOfStake } from '../../../protocols/proof-of-stake/schemas.ts'
import { mayAlsoSign, type VoteContent } from '../../../protocols/proof-of-stake/slashing.ts'
import { stakeChallengeOptions } from '../../node/protocol-options.ts'
import type { SeatContext } from '../challenge.ts'
import { nodeOf, type SeatNode, seatOf } from '../seat-node.ts'
import { type Branch, branches, type Choice, coins, type ForkResult, type StakeParts, seats } from './rules.ts'

/** Finality takes two epochs. The others make up for the blocks of a player who has left. */
const attestingSlots = 5
/** The evidence against six validators fills three blocks. Again, the others are spare. */
const evidenceSlots = 7
/** Before it, each slot has one tick for its block and one for its attestations. One more block includes the last of those. */
const meetingTick = 2 * attestingSlots + 1
export const ticksPerFork = meetingTick + evidenceSlots

const { slotMs } = stakeChallengeOptions(true, 0)
/** A node attests a third of the way into a slot. */
const attestsAfterMs = slotMs / 3

export class Fork {
  choice: Choice | null = null
  readonly #context: SeatContext<StakeParts['message']>
  readonly #round: number
  readonly #nodes: Readonly<Record<Branch, SeatNode<ProofOfStake, ProofOfStakeNode>>>
  /** What has arrived on each branch before the two met. */
  readonly #attesters = { A: new Set<string>(), B: new Set<string>() }
  #hasMet = false
  #isReceiving = false

  constructor(context: SeatContext<StakeParts['message']>, round: number) {
    this.#context = context
    this.#round = round
    this.#nodes = { A: this.#runNode('A'), B: this.#runNode('B') }
  }

  tick(tick: number): void {
    if (tick === meetingTick) this.#meet()
    if (tick === 0 || tick >= meetingTick) this.#context.passTime(slotMs)
    else this.#context.passTime(tick % 2 === 1 ? attestsAfterMs : slotMs - attestsAfterMs)
  }

  receive(from: number, { round, branch, content }: StakeParts['message']): void {
    if (round !== this.#round) return
    this.#isReceiving = true
    this.#nodes[branch].receive(nodeOf(from), content)
    this.#isReceiving = false
  }

  /** Reads the result from the two chains, and stops their nodes. */
  finish(): ForkResult {
    const chains = branches.map(branch => stateOf(this.#nodes[branch].state))
    const validators = seats.map(nodeOf).map(name => ({
      choice: choiceWhere(branch => this.#attesters[branch].has(name)),
      reward: chains.reduce((sum, { accounts }) => sum + (accounts.get(name)?.balance ?? 0), 0),
      // Both chains slash the same deposit, which can be lost only once.
      penalty: Math.max(...chains.map(({ validators }) => coins.stake - (validators.get(name)?.stake ?? 0))),
    }))
    const finalized = choiceWhere(branch => hasFinalizedBlock(this.#nodes[branch].state))
    for (const branch of branches) this.#nodes[branch].stop()
    return { finalized, validators }
  }

  #runNode(branch: Branch): SeatNode<ProofOfStake, ProofOfStakeNode> {
    const { setup, seat, runNode } = this.#context
    // Overriding the decision is cheaper than playing it, which would run every input twice.
    const maySign = (signed: readonly VoteContent[], vote: VoteContent) =>
      this.#attestsTo(branch, vote.target.epoch) && mayAlsoSign(signed, vote)
    return runNode({
      protocol: proofOfStake(stakeChallengeOptions(setup.game === 2, branches.indexOf(branch)), { maySign }),
      self: nodeOf(seat),
      members: seats.map(nodeOf),
      send: (to, content) => {
        if (this.#isWorthSending(content)) this.#context.send(seatOf(to), { round: this.#round, branch, content })
      },
    })
  }

  /** Attestations stop at the first finalized block, so a branch pays its reward once. */
  #attestsTo(branch: Branch, epoch: number): boolean {
    const isChosen = this.choice === branch || this.choice === 'both'
    return isChosen && epoch <= attestingSlots && !hasFinalizedBlock(this.#nodes[branch].state)
  }

  /** A game loses no messages, so nodes need not poll for blocks. Nor need they pass on evidence, which every seat finds itself. */
  #isWorthSending({ type }: { readonly type: string }): boolean {
    return type === 'votes' ? !this.#hasMet : type !== 'getBlocks' || this.#isReceiving
  }

  /** Each node gets the other branch's attestations, among which it finds the double votes. */
  #meet(): void {
    this.#hasMet = true
    const seen = { A: this.#nodes.A.state.votes.votes, B: this.#nodes.B.state.votes.votes }
    for (const branch of branches)
      for (const [validator, votes] of seen[branch]) {
        const message: Message<ProofOfStake> = { type: 'votes', votes }
        this.#attesters[branch].add(validator)
        this.#nodes[branch === 'A' ? 'B' : 'A'].receive(nodeOf(seatOf(validator)), message)
      }
  }
}

/** The genesis checkpoint, which both branches share, does not count. */
const hasFinalizedBlock = ({ tree, finalized }: ProofOfStakeNode): boolean => tree.get(finalized.hash)?.block != null

function choiceWhere(holds: (branch: Branch) => boolean): Choice | null {
  const [first = null, second] = branches.filter(holds)
  return second === undefined ? first : 'both'
}
