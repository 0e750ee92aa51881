// The Text view of proof of work: the blocks and their parents, how they traveled, and what a reorganization undid.

import type { MinerReport, ReportedBlock } from '../chains/miner-model.ts'
import type { CardContext } from '../scene.ts'
import type { Snapshot } from '../session.ts'
import type { TextSection } from '../text-view.ts'
import { type BlockTree, includes, type Reorganization } from './block-tree.ts'
import { lossText, ownerName, paymentsSentence, reorganizationCaption } from './captions.ts'

/** Per branch. */
const listedBlocksMax = 8

export function describeProofOfWork({ scene, picture: tree }: Snapshot<MinerReport, BlockTree | null>): TextSection[] {
  if (tree === null) return []
  const { t, peers } = scene
  const { main, rival, mempool, reorganization } = tree
  const sections: TextSection[] = [
    ...(reorganization === null ? [] : [describeReorganization(tree, reorganization, scene)]),
    {
      heading: t('The chain with the most work'),
      text: t(
        'Each block contains its parent’s hash, so changing a block breaks every later one. The newest block comes first.',
      ),
      table: tableOf(main.blocks, scene),
    },
  ]
  const rivalBlocks = rival?.blocks.filter(block => !includes(main.blocks, block)) ?? []
  if (rival !== undefined && rivalBlocks.length > 0)
    sections.push({
      heading: rival.peers.length === 0 ? t('Abandoned branch') : t('Competing branch'),
      text:
        rival.peers.length === 0
          ? t('No peer follows these blocks anymore, so their rewards and payments do not count.')
          : t('These blocks are followed by {names}. Only the branch with the most work will last.', {
              names: peers.listOf(rival.peers),
            }),
      table: tableOf(rivalBlocks, scene),
    })
  if (mempool.count > 0)
    sections.push({
      heading: t('Mempool'),
      text: t('Waiting for a block: {payments}.', { payments: paymentsSentence(mempool, scene) }),
    })
  return [...sections, describePeers(tree, scene)]
}

/** Valid hashes begin with three zeros, so this leaves five digits that tell blocks apart. */
const shortHash = (hash: string): string => hash.slice(0, 8)

function tableOf(blocks: readonly ReportedBlock[], context: CardContext): NonNullable<TextSection['table']> {
  const { t } = context
  const rowOf = ({ hash, header, height, miner, payments }: ReportedBlock) =>
    height === 0
      ? [t('Genesis block'), shortHash(hash), '–', '–', '–']
      : [
          t('Block {number}', { number: height }),
          shortHash(hash),
          shortHash(header.previousHash),
          ownerName(context, miner),
          paymentsSentence(payments, context),
        ]
  return {
    columns: [t('Block'), t('Hash'), t('Parent hash'), t('Miner'), t('Payments')],
    rows: blocks.slice(0, listedBlocksMax).map(rowOf),
  }
}

function describeReorganization(tree: BlockTree, reorganization: Reorganization, context: CardContext): TextSection {
  const { t } = context
  const { abandoned, losses } = reorganization
  const undone = abandoned.toReversed().flatMap(({ height, miner, reward, payments }) => [
    t('Block {height} was abandoned, along with {name}’s reward of {reward} coins.', {
      height,
      name: ownerName(context, miner),
      reward,
    }),
    ...(payments.count === 0 ? [] : [t('Undone: {payments}', { payments: paymentsSentence(payments, context) })]),
  ])
  return {
    heading: t('Reorganization'),
    text: reorganizationCaption(tree, { ...reorganization, losses: [] }, context),
    steps: [...undone, ...losses.map(loss => lossText(loss, context))],
  }
}

function describePeers({ reports, isPartitioned }: BlockTree, context: CardContext): TextSection {
  const { t, peers } = context
  const namesOn = (side: number) =>
    peers.listOf([...reports].filter(([, report]) => (report.side ?? 0) === side).map(([id]) => id))
  const rows = [...reports].flatMap(([id, { blocks, sender, balance }]) => {
    const [tip] = blocks
    if (tip === undefined) return []
    const note = peers.noteOf(id)
    const origin = tip.miner === id ? t('mined it') : '–'
    return [
      [
        note === '' ? peers.nameOf(id) : `${peers.nameOf(id)} (${note})`,
        `${t('Block {number}', { number: tip.height })}, ${shortHash(tip.hash)}`,
        sender === null ? origin : t('received it from {name}', { name: peers.nameOf(sender) }),
        t('{coins, plural, one {# coin} other {# coins}}', { coins: balance }),
      ],
    ]
  })
  return {
    heading: t('Each peer’s tip'),
    text: isPartitioned
      ? t('The network is partitioned: {first} cannot reach {second}. Both sides can still mine.', {
          first: namesOn(0),
          second: namesOn(1),
        })
      : t('A miner sends its block to the other peers. Each peer counts its coins on the branch that ends at its tip.'),
    table: { columns: [t('Peer'), t('Tip'), t('Origin', {}, 'block'), t('Balance')], rows },
  }
}
