// Declares the proof-of-stake activity.

import { uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { chainActions, coins } from '../chains/definition.ts'
import { defineActivity, peerName } from '../definition.ts'

export const proofOfStakeActivity = defineActivity({
  kind: 'proof-of-stake',
  title: msg('Proof of stake'),
  lab: 'proof-of-stake',
  channelPrefixes: ['cluster widget proof-of-stake'],
  terms: ['validator', 'attestation', 'finalized', 'slashing'],
  hasFreeText: false,
  settings: {},
  actions: {
    stake: { parameters: { amount: coins }, description: 'Deposits coins to become a validator.' },
    unstake: { parameters: {}, description: 'Stops validating. The stake is returned after a delay.' },
    equivocate: { parameters: {}, description: 'Signs two conflicting votes in the next slot.' },
    ...chainActions,
  },
  classActions: {},
  events: {
    finalization: { detail: { slot: uint }, description: 'A later slot has been finalized.' },
    slashing: { detail: { validator: peerName, slot: uint }, description: 'A block has slashed a validator.' },
  },
})
