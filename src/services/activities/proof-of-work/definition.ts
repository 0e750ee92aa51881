// Declares the proof-of-work activity.

import { bool, list, text, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { chainActions } from '../chains/definition.ts'
import { defineActivity, peerName } from '../definition.ts'

export const proofOfWorkActivity = defineActivity({
  kind: 'proof-of-work',
  title: msg('Proof of work'),
  lab: 'proof-of-work',
  channelPrefixes: ['cluster widget proof-of-work'],
  terms: ['nonce', 'fork', 'reorganization', 'partition'],
  hasFreeText: false,
  settings: {},
  actions: {
    mine: { parameters: {}, description: 'Mines one block.' },
    setMining: { parameters: { isMining: bool }, description: 'Starts or stops mining continuously.' },
    ...chainActions,
  },
  classActions: {},
  events: {
    block: {
      detail: { height: uint, hash: text, miner: peerName },
      description: 'The branch with the most work has a new tip.',
    },
    reorganization: {
      detail: { peers: list(peerName), abandonedBlocks: uint },
      description: 'Peers have switched to a branch with more work.',
    },
  },
})
