// The main actions of the snapshot lab, and its background payments in a live run.

import { backgroundWorkload, type MainAction, msg, type PeerId } from '../../protocol.ts'
import { channelOf, type SnapshotNode } from './node-state.ts'
import type { Snapshot } from './schemas.ts'

const takeSnapshot = {
  request: 'count',
  describeResponse: (coins: number) => ({
    sentence: msg('The snapshot recorded a total of {coins} coins.', { coins }),
  }),
}

export const mainActions: readonly MainAction<SnapshotNode>[] = [
  { label: msg('Take a snapshot'), ...takeSnapshot },
  {
    label: msg('Send a payment'),
    target: ({ saved }, _id, { members }) => saved.coins > 0 && members.length > 1,
    request: 'pay',
    // A channel holds a limited number of unconfirmed payments, so this takes the emptiest one.
    values({ id, node, members }) {
      const backlogOf = (peer: PeerId) => channelOf(node, peer).unconfirmed.length
      const [to] = members.filter(peer => peer !== id).sort((left, right) => backlogOf(left) - backlogOf(right))
      return { to, coins: Math.min(2, node.saved.coins) }
    },
    describeResponse: (_response, { to }) => ({ sentence: msg('The payment was sent to {to}.', { to }) }),
  },
  {
    // A real network is too fast for anyone to catch a payment in its channel by hand.
    label: msg('Snapshot mid-payment'),
    precededBy: ({ id, nodes }) =>
      [...nodes].flatMap(([peer, { saved }]) =>
        peer === id || saved.coins === 0 ? [] : { node: peer, request: { type: 'pay', to: id, coins: 1 } },
      ),
    // A node without coins refuses to pay.
    onOwnNode: [
      {
        precededBy: ({ id, members }) =>
          members.flatMap(node => (node === id ? [] : { node, request: { type: 'pay', to: id, coins: 1 } })),
      },
    ],
    ...takeSnapshot,
  },
]

export const lightWorkload = backgroundWorkload<Snapshot>({
  thinkTimeMs: [2_000, 4_000],
  next({ members, random }) {
    const [node, to = node] = random.shuffle(members)
    return { node: node!, request: { type: 'pay', to: to!, coins: random.between(1, 3) } }
  },
})
