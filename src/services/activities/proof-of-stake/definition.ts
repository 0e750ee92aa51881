// Declares the proof-of-stake activity.

import { accepts } from '../../../engine/core/codec.ts'
import { bool, intBetween, list, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { chainActions, coins } from '../chains/definition.ts'
import { defineActivity, peerName, SettingError } from '../definition.ts'

const stakesMax = 12
const stakeMax = 1_000_000
const stakes = list(intBetween(0, stakeMax), stakesMax)

function parseStakes(name: string, text: string): readonly number[] {
  if (text.trim() === '') return []
  const amounts = text.split(',').map(part => (/^\s*\d+\s*$/.test(part) ? Number(part) : Number.NaN))
  if (accepts(stakes, amounts) && amounts.some(amount => amount > 0)) return amounts
  throw new SettingError(
    msg('“{name}” must list up to {count} whole numbers from 0 to {max}, such as “40, 30, 20, 10”. Not all can be 0.', {
      name,
      count: stakesMax,
      max: stakeMax,
    }),
  )
}

const deposit = { validator: peerName, stake: uint }
const slashing = { ...deposit, slot: uint, penalty: uint }
const turnout = { percent: uint, absent: list(peerName), isStalled: bool }

export const proofOfStakeActivity = defineActivity({
  kind: 'proof-of-stake',
  title: msg('Proof of stake'),
  lab: 'proof-of-stake',
  channelPrefixes: ['cluster widget proof-of-stake'],
  terms: ['validator', 'attestation', 'finalized', 'slashing'],
  hasFreeText: false,
  settings: {
    stakes: {
      schema: stakes,
      default: [],
      only: 'page',
      parse: parseStakes,
      description:
        'The peers’ stakes in the genesis block, in order, such as `40, 30, 20, 10`. A peer with 0 or with no entry is not a validator, and entries beyond the last peer are ignored. By default, each has 100.',
    },
    pace: {
      schema: intBetween(500, 4000),
      default: 2000,
      only: 'page',
      description: 'The length of a slot in milliseconds.',
    },
    leak: {
      schema: intBetween(5, 300),
      default: 15,
      only: 'page',
      description: 'After this many slots without finality, the absent validators start to lose stake.',
    },
  },
  actions: {
    stake: {
      parameters: { amount: coins },
      result: deposit,
      description:
        'Deposits coins to become a validator, and waits until that is final. By default, the first peer without a stake does.',
    },
    unstake: {
      parameters: {},
      result: deposit,
      description: 'Stops validating, and waits until that is final. The stake is returned 15 slots later.',
    },
    equivocate: {
      parameters: {},
      result: slashing,
      description: 'Signs two conflicting votes in the next slot, and waits until a block has slashed the validator.',
    },
    ...chainActions,
  },
  roles: {
    proposer: 'The validator that is drawn to propose the next block.',
    largest: 'The validator with the most stake, even if it is offline. The first one wins a tie.',
    smallest: 'The validator with the least stake, even if it is offline. The last one wins a tie.',
    validators: 'The peers whose stake counts in the current slot.',
    absent: 'The validators that are offline or have stopped voting.',
  },
  classActions: {},
  events: {
    finalization: { detail: { slot: uint }, description: 'A later slot has been finalized.' },
    turnout: {
      detail: turnout,
      description:
        'Validators have gone absent or returned. `percent` of the stake is voting, and `isStalled` says whether that is less than two thirds.',
    },
    stall: {
      detail: { slot: uint, percent: uint },
      description: 'Only `percent` of the stake is voting, which is too little to finalize blocks.',
    },
    recovery: { detail: { slot: uint }, description: 'After a stall, a slot has been finalized again.' },
    slashing: {
      detail: slashing,
      description: 'A block has slashed a validator, which loses `penalty` coins of its `stake`.',
    },
  },
})
