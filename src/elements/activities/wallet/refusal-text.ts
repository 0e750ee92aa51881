// Explains why a blockchain node refused to spend coins.

import type { Translator } from '../../../locales/translator.ts'

export interface Spending {
  readonly amount: number
  /** The balance that the user saw when making the request. It does not account for pending transactions. */
  readonly balance: number
}

/** `reason` comes from the proof-of-work or the proof-of-stake protocol, or from the cluster that runs it. */
export function refusalText(reason: string, { amount, balance }: Spending, t: Translator): string {
  if (amount > balance)
    return t(
      '{balance, plural, one {rejected: the balance was only # coin} other {rejected: the balance was only # coins}}',
      { balance },
    )
  switch (reason) {
    case 'the payer has too little':
    case 'the account does not allow it':
    case 'the money was spent otherwise':
      return t('rejected: earlier transactions are already spending these coins')
    case 'others offer a higher fee':
    case 'too many are waiting':
      return t('rejected: too many transactions are pending')
    default:
      return t('rejected: {reason}', { reason })
  }
}
