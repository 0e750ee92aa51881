// Says what the block tree shows, and why.

import type { PeerId } from '../../../engine/core/ids.ts'
import { deepEqual } from '../../../engine/core/state-value.ts'
import type { ReportedPayments } from '../chains/miner-model.ts'
import type { CardContext } from '../scene.ts'
import { attemptsFor, type BlockTree, type Branch, includes, type Reorganization } from './block-tree.ts'

export function captionOf(tree: BlockTree, context: CardContext): string {
  if (tree.isForked) return forkCaption(tree, tree.rival!, context)
  if (tree.isPartitioned && tree.rival !== undefined) return partitionCaption(tree, tree.rival, context)
  return tree.reorganization === null
    ? chainCaption(tree, context)
    : reorganizationCaption(tree, tree.reorganization, context)
}

function forkCaption({ main, isPartitioned }: BlockTree, rival: Branch, { t, peers }: CardContext): string {
  if (rival.work === main.work)
    return t('The chain has forked, and the branches have equal work. The next block will break the tie.')
  const names = peers.listOf(rival.peers)
  if (!isPartitioned)
    return t(
      '{count, plural, one {The chain has a fork. {names} will switch to the branch with the most work as soon as it hears of that branch.} other {The chain has a fork. {names} will switch to the branch with the most work as soon as they hear of that branch.}}',
      { names, count: rival.peers.length },
    )
  const atRisk = rival.blocks.filter(block => !includes(main.blocks, block))
  return t(
    'The chain has a fork. When the partition heals, {names} will switch to the branch with the most work{count, plural, =0 {} one {, which lacks their payment} other {, which lacks their payments}}.',
    { names, count: atRisk.reduce((sum, { payments }) => sum + payments.count, 0) },
  )
}

function partitionCaption({ main, mempool }: BlockTree, rival: Branch, { t, peers }: CardContext): string {
  if (rival.work < main.work)
    return t(
      'Block {height} cannot cross the partition, so {names} would build on an older block and fork the chain.',
      {
        height: main.blocks[0]!.height,
        names: peers.listOf(rival.peers),
      },
    )
  if (mempool.count > 0) return mempoolCaption(mempool, t)
  const [first, second] = [main, rival].map(branch => peers.listOf([...branch.peers, ...branch.stragglers]))
  return t('The network is partitioned: {first} cannot reach {second}. Both sides can still mine.', {
    first: first!,
    second: second!,
  })
}

/** A block can pay an owner that is no peer's node. */
export const ownerName = ({ t, peers }: CardContext, id: PeerId | null): string =>
  id === null ? t('Guest') : peers.nameOf(id)

/** "Yak pays Owl 10 coins", and how many other payments there are. */
export function paymentsSentence({ count, first }: ReportedPayments, context: CardContext): string {
  const { t } = context
  if (first === null) return t('no payments')
  return t(
    '{payer} pays {payee} {amount, plural, one {# coin} other {# coins}}{others, plural, =0 {} one {, and # more payment} other {, and # more payments}}',
    {
      payer: ownerName(context, first.payer),
      payee: ownerName(context, first.payee),
      amount: first.amount,
      others: Math.max(0, count - 1),
    },
  )
}

export const lossText = ({ peer, coins }: Reorganization['losses'][number], { t, peers }: CardContext): string =>
  t('{coins, plural, one {{name}’s coin vanished.} other {{name}’s # coins vanished.}}', {
    name: peers.nameOf(peer),
    coins,
  })

export function reorganizationCaption(tree: BlockTree, reorganization: Reorganization, context: CardContext): string {
  const { t, peers } = context
  const { blocks, losses, unconfirmedPayments: unconfirmed, droppedPayments: dropped } = reorganization
  const loss = losses.find(({ peer }) => peers.isYou(peer)) ?? losses[0]
  const sentences = [
    ...(loss === undefined ? [] : [lossText(loss, context)]),
    t(
      '{count, plural, one {Reorganization: the branch with the most work won, and # block was abandoned by {names}.} other {Reorganization: the branch with the most work won, and # blocks were abandoned by {names}.}}',
      { count: blocks, names: peers.listOf(reorganization.peers) },
    ),
  ]
  // Continuous mining soon confirms those payments again.
  if (unconfirmed > 0 && tree.mempool.count > 0)
    sentences.push(
      t('{count, plural, one {A payment is unconfirmed again.} other {# payments are unconfirmed again.}}', {
        count: unconfirmed,
      }),
    )
  else if (dropped > 0)
    sentences.push(
      t('{count, plural, one {A payment is no longer valid.} other {# payments are no longer valid.}}', {
        count: dropped,
      }),
    )
  else
    sentences.push(t('{count, plural, one {Its reward is gone.} other {Their rewards are gone.}}', { count: blocks }))
  return sentences.join(' ')
}

const mempoolCaption = ({ count }: ReportedPayments, t: CardContext['t']): string =>
  t(
    '{count, plural, one {A payment is waiting in the mempool. It counts only once a miner includes it in a block.} other {# payments are waiting in the mempool. They count only once a miner includes them in a block.}}',
    { count },
  )

function chainCaption({ main, rival, mempool, newBlock }: BlockTree, { t, peers }: CardContext): string {
  if (mempool.count > 0) return mempoolCaption(mempool, t)
  const { height, payments } = main.blocks[0]!
  const away = peers.members.filter(({ isOnline }) => !isOnline)
  const absence = t('{names} {count, plural, one {is} other {are}} offline, and cannot send or receive blocks.', {
    names: peers.listOf(away.map(({ id }) => id)),
    count: away.length,
  })
  if (newBlock === null && away.length > 0) return absence
  if (height === 0)
    return t('Nobody has any coins yet. To earn some, a miner tries nonces until its block’s hash is below the target.')
  if (newBlock === null)
    return t(
      'Miners have added {height, plural, one {# block} other {# blocks}} so far. To add another, a miner tries nonces until its block’s hash is below the target.',
      { height },
    )
  const mined = peers.isYou(newBlock.miner)
    ? t('You mined block {height} and earned the reward.', { height })
    : t('{name} mined block {height} and earned the reward.', { height, name: peers.nameOf(newBlock.miner) })
  if (away.length > 0) return `${mined} ${absence}`
  const { first, count } = payments
  const wasUndone = rival?.blocks.some(
    block => !includes(main.blocks, block) && first !== null && deepEqual(block.payments.first, first),
  )
  if (wasUndone && height - rival!.blocks[0]!.height <= 2)
    return `${mined} ${t('The payment is confirmed again. Forks are why recipients wait for several confirmations.')}`
  if (count > 0)
    return `${mined} ${t('{count, plural, one {The block confirms a payment, so the coins have changed hands.} other {The block confirms # payments, so the coins have changed hands.}}', { count })}`
  const offline = main.stragglers.filter(id => !peers.get(id)!.isOnline)
  if (offline.length > 0 || main.peers.every(id => !peers.get(id)!.isOnline))
    return `${mined} ${t('Blocks do not travel to or from a peer that is offline.')}`
  return `${mined} ${t('Finding the nonce took {attempts, plural, one {# hash} other {# hashes}}, but the other peers need only one to check it.', { attempts: attemptsFor(newBlock) })}`
}
