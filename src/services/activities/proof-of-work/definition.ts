// Declares the proof-of-work activity.

import { bool, intBetween, list, text, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { chainActions } from '../chains/definition.ts'
import { defineActivity, peerName } from '../definition.ts'

const block = { height: uint, hash: text, miner: peerName, attempts: uint, payments: uint }

export const proofOfWorkActivity = defineActivity({
  kind: 'proof-of-work',
  title: msg('Proof of work'),
  lab: 'proof-of-work',
  channelPrefixes: ['cluster widget proof-of-work'],
  terms: ['nonce', 'fork', 'reorganization', 'partition'],
  hasFreeText: false,
  settings: {
    blocks: {
      schema: intBetween(0, 24),
      default: 0,
      only: 'page',
      description: 'How many blocks the chain starts with. The peers mine them in turn, and earn 50 coins for each.',
    },
    difficulty: {
      // A node refuses to search for longer in one step.
      schema: intBetween(8, 14),
      default: 12,
      only: 'page',
      description:
        'How many zero bits a block’s hash must start with. Each one doubles the expected number of attempts.',
    },
  },
  actions: {
    mine: {
      parameters: { blocks: intBetween(1, 6) },
      defaults: { blocks: 1 },
      result: block,
      description: 'Mines blocks on the peer’s own tip, one after another. The result describes the last one.',
    },
    setMining: { parameters: { isMining: bool }, description: 'Starts or stops mining continuously.' },
    ...chainActions,
  },
  roles: {
    miner: 'The peer that mined the tip of the branch with the most work.',
    richest: 'The peer with the highest balance, if any has coins.',
    ahead: 'The peers whose chain has the most work.',
    behind: 'The peers whose chain has less work than another’s.',
  },
  classActions: {},
  events: {
    block: {
      detail: block,
      description:
        'The branch with the most work has a new tip. `attempts` counts the nonces that its miner tried, and `payments` the payments in it.',
    },
    reorganization: {
      detail: { peers: list(peerName), abandonedBlocks: uint, undonePayments: uint },
      description:
        'Peers have switched to a branch with more work. An undone payment is back in the mempool, or is no longer valid.',
    },
  },
})
