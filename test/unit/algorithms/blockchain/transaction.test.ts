// Tests how a payment selects the outputs that it spends.

import { describe, expect, test } from 'vitest'
import { toBlockHash } from '../../../../src/algorithms/blockchain/block-hash.ts'
import { signedPayment, type UnspentOutput } from '../../../../src/algorithms/blockchain/transaction.ts'
import { signatureSchemes } from '../../../../src/algorithms/crypto/signature-scheme.ts'

const transactionId = toBlockHash(new Uint8Array(32))
const spendableOf = (amounts: readonly number[]): readonly UnspentOutput[] =>
  amounts.map((amount, index) => ({ transactionId, index, owner: 'ann', amount }))
const spentBy = (amount: number, amounts: readonly number[]) =>
  signedPayment(
    { payer: 'ann', payee: 'bob', amount, fee: 1 },
    spendableOf(amounts),
    signatureSchemes.modelled,
  )?.inputs.map(({ index }) => index)

describe('a payment', () => {
  test('spends the first outputs that cover the amount', () => expect(spentBy(4, [3, 3, 9])).toEqual([0, 1]))
  test('falls back to the largest outputs if it would need too many inputs', () =>
    expect(spentBy(17, [1, 2, 1, 1, 1, 1, 1, 1, 1, 10])).toEqual([1, 3, 4, 5, 6, 7, 8, 9]))
  test('fails if even the largest outputs cannot cover it within the input limit', () =>
    expect(spentBy(8, Array(20).fill(1))).toBeUndefined())
})
