// The actions that both blockchain activities declare.

import { intBetween } from '../../../engine/core/schema.ts'
import { peerName } from '../definition.ts'
import { peerReference } from '../public-actions.ts'

export const coins = intBetween(1, 1_000_000)

export const chainActions = {
  pay: {
    parameters: { to: peerReference, amount: coins },
    result: { payer: peerName, payee: peerName, amount: coins },
    description: 'Pays coins to another peer.',
  },
  startOver: { parameters: {}, description: 'Starts over from a new genesis block.' },
} as const
