// The fork choice once more, slowly and from its definition, to judge that of the nodes.

import type { BlockHash } from '../../../algorithms/blockchain/block-hash.ts'
import { branchTo } from '../block-tree.ts'
import { activeStakes, type ConsensusParameters } from '../chain-state.ts'
import type { ProofOfStakeNode } from '../node-state.ts'
import type { Vote } from '../schemas.ts'

export function heaviestBranch(
  { tree, head, justified, votes }: ProofOfStakeNode,
  parameters: ConsensusParameters,
): BlockHash {
  const branches = [...tree.keys()].map(tip => branchTo(tree, tip).map(({ hash }) => hash))
  const possible = branches.filter(branch => tree.get(branch.at(-1)!)!.state.justified.at(-1)!.epoch >= justified.epoch)
  const stakes = activeStakes((tree.get(justified.hash) ?? tree.get(head)!).state, parameters)
  const voted = stakes.flatMap(([name, stake]) => {
    const newest = (votes.votes.get(name) ?? []).reduce<Vote | null>(
      (best, vote) => (best !== null && best.target.epoch >= vote.target.epoch ? best : vote),
      null,
    )
    const branch = branches.find(branch => branch.at(-1) === newest?.head)
    return branch === undefined || votes.evidence.has(name) ? [] : [{ branch, stake }]
  })
  const weightOf = (hash: BlockHash) =>
    voted.reduce((sum, { branch, stake }) => sum + (branch.includes(hash) ? stake : 0), 0)
  let at = tree.has(justified.hash) ? justified.hash : [...tree.keys()][0]!
  for (;;) {
    const children = new Set(possible.flatMap(branch => branch[branch.indexOf(at) + 1] ?? []))
    const next = [...children].filter(child => tree.get(child)!.block?.parent === at)
    if (next.length === 0) return at
    at = next.reduce((best, child) => {
      const difference = weightOf(child) - weightOf(best)
      return difference > 0 || (difference === 0 && child > best) ? child : best
    })
  }
}
