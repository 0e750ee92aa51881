// Transactions transfer coins between accounts, deposit stake, or start a validator's exit.

import { encode, record } from '../../protocol.ts'
import { type ConsensusParameters, faucet } from './chain-state.ts'
import {
  accountsMax,
  type ChainState,
  type Transaction,
  transactionFields,
  transactionsPerBlockMax,
  validatorsMax,
} from './schemas.ts'

/** Long enough that a depositor cannot know the seeds of its first active epochs. */
const activationDelayEpochs = 3

type UnsignedTransaction = Omit<Transaction, 'signature'>

const content = record(transactionFields)
export const transactionBytes = (transaction: UnsignedTransaction): Uint8Array => encode(content, transaction)

export const signTransaction = (
  transaction: UnsignedTransaction,
  { signatures }: ConsensusParameters,
): Transaction => ({
  ...transaction,
  signature: signatures.sign(transaction.from, transactionBytes(transaction)),
})

/** The faucet's payments to the members that have no account yet. Any proposer can add them to its block. */
export function faucetGrants(
  { accounts }: ChainState,
  members: readonly string[],
  parameters: ConsensusParameters,
): readonly Transaction[] {
  const account = accounts.get(faucet)
  if (account === undefined) return []
  const newcomers = members.filter(member => !accounts.has(member)).slice(0, transactionsPerBlockMax)
  return newcomers.map((payee, index) => {
    const action = { type: 'pay', payee, amount: parameters.options.faucetGrant } as const
    return signTransaction({ from: faucet, sequenceNumber: account.sequenceNumber + index, action }, parameters)
  })
}

/** Returns null if the transaction is invalid in this state. */
export function applyTransaction(
  state: ChainState,
  transaction: Transaction,
  epoch: number,
  { decisions, signatures, options }: ConsensusParameters,
): ChainState | null {
  const { from, sequenceNumber, action, signature } = transaction
  const account = state.accounts.get(from)
  const cost = action.type === 'exit' ? 0 : action.amount
  if (account === undefined || account.balance < cost) return null
  // The faucet can only open an account. Accounts are never closed, so no node gets a second grant.
  const isGrant = action.type === 'pay' && cost === options.faucetGrant && !state.accounts.has(action.payee)
  if (from === faucet && !isGrant) return null
  if (!decisions.isNext(sequenceNumber, account.sequenceNumber)) return null
  if (!decisions.isSignedBy(signatures, from, transactionBytes(transaction), signature)) return null
  const accounts = new Map(state.accounts)
  accounts.set(from, { balance: account.balance - cost, sequenceNumber: sequenceNumber + 1 })
  const next = { ...state, accounts }
  const validator = state.validators.get(from)
  const changeEpoch = epoch + activationDelayEpochs
  switch (action.type) {
    case 'pay': {
      const payee = accounts.get(action.payee) ?? { balance: 0, sequenceNumber: 0 }
      accounts.set(action.payee, { ...payee, balance: payee.balance + action.amount })
      return accounts.size <= accountsMax ? next : null
    }
    case 'deposit': {
      if (validator !== undefined || action.amount === 0 || state.validators.size === validatorsMax) return null
      const deposited = { stake: action.amount, activeFrom: changeEpoch, activeUntil: null, slashedStake: null }
      return { ...next, validators: new Map(state.validators).set(from, deposited) }
    }
    case 'exit':
      if (validator === undefined || validator.activeUntil !== null) return null
      return {
        ...next,
        validators: new Map(state.validators).set(from, { ...validator, activeUntil: changeEpoch }),
      }
  }
}
