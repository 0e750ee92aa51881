// Checks that a light client trusts only the header chain with the most work (§8), by feeding it genuine and tampered
// responses from a full node.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Protocol } from '../../../../src/engine/core/protocol.ts'
import type { FullNode } from '../../../../src/protocols/proof-of-work/full-node.ts'
import type { LightClient } from '../../../../src/protocols/proof-of-work/light-client.ts'
import { proofOfWork } from '../../../../src/protocols/proof-of-work/protocol.ts'
import type { PaymentProof, ProofOfWork } from '../../../../src/protocols/proof-of-work/schemas.ts'
import { SteppedNode } from '../stepped-node.ts'

const [phone, laptop] = [peerId('n1'), peerId('n2')]
const protocol: Protocol<ProofOfWork, any> = proofOfWork({
  hashesPerSecond: 0,
  initialWork: 2,
  adjustmentBlocks: 2_016,
  lightClients: 1,
  confirmations: 2,
})

/** A chain in which Ana is paid in block 2, together with four others. */
function payAna(blocks: number) {
  const full = new SteppedNode<ProofOfWork, FullNode>(protocol, laptop, [phone])
  const headers = () => full.calls.flatMap(({ message }) => message.headers ?? [])
  const announced = []
  for (let height = 1; height <= blocks; height++) {
    if (height === 2)
      for (const payee of ['a', 'b', 'Ana', 'c', 'd'])
        full.request({ type: 'pay', payer: laptop, payee, amount: 1, fee: 0 })
    full.request({ type: 'mine' })
    announced.push(...headers())
  }
  return { full, headers: announced }
}

function waitForAna() {
  const client = new SteppedNode<ProofOfWork, LightClient>(protocol, phone, [laptop])
  client.request({ type: 'awaitPayment', payee: 'Ana' })
  return client
}

test('follows announced headers and learns of a payment once it has enough confirmations', () => {
  const { full, headers } = payAna(3)
  const client = waitForAna()
  const hear = (header: (typeof headers)[number]) => {
    client.receiveMessage(laptop, { type: 'headers', headers: [header] })
    const [question] = client.calls
    client.respond(question!, full.receiveCall(phone, question!.message))
    return client.events.map(({ type }) => type)
  }
  expect(headers.map(hear)).toEqual([[], [], ['confirmed']])
  expect(client.state.payees).toEqual([])
})

test('requests missed headers', () => {
  const { full, headers } = payAna(3)
  const client = waitForAna()
  client.receiveMessage(laptop, { type: 'headers', headers: headers.slice(2) })
  const [question] = client.calls
  client.respond(question!, full.receiveCall(phone, question!.message))
  expect(client.state.headers.map(({ hash }) => hash)).toEqual([...full.state.blockchain.blocks.keys()])
  client.restart()
  expect(client.state.headers.length).toBe(4)
})

test('rejects a tampered proof and ignores a proof for an unknown block', () => {
  const { full, headers } = payAna(3)
  const [proof]: readonly PaymentProof[] = full.receiveCall(phone, { type: 'getProofs', payee: 'Ana' })
  expect(proof!.merkleBranch.length).toBe(3)
  const told = (forged: PaymentProof) => {
    const client = waitForAna()
    client.receiveMessage(laptop, { type: 'headers', headers })
    client.respond(client.calls[0]!, [forged])
    return client.events.map(({ type }) => type)
  }
  const outputs = [{ owner: 'Ana', amount: 9 }]
  expect(told(proof!)).toEqual(['confirmed'])
  expect(told({ ...proof!, payment: { ...proof!.payment, outputs } })).toEqual(['rejectedProof'])
  expect(told({ ...proof!, index: 2 })).toEqual(['rejectedProof'])
  expect(told({ ...proof!, merkleBranch: proof!.merkleBranch.slice(1) })).toEqual(['rejectedProof'])
  expect(told({ ...proof!, blockHash: '0'.repeat(64) })).toEqual([])
})

test('rejects headers without proof of work, and switches to the branch with the most work', () => {
  const [{ headers }, { full, headers: longer }] = [payAna(3), payAna(0)]
  for (let height = 1; height <= 4; height++) {
    full.request({ type: 'mine' })
    longer.push(...full.calls.flatMap(({ message }) => message.headers ?? []))
  }
  const client = waitForAna()
  client.receiveMessage(laptop, { type: 'headers', headers: headers.map(header => ({ ...header, bits: 0x2100_ffff })) })
  expect(client.state.headers.length).toBe(1)
  client.receiveMessage(laptop, { type: 'headers', headers })
  client.receiveMessage(laptop, { type: 'headers', headers: longer.slice(0, 3) })
  expect(client.state.headers.slice(1).map(({ header }) => header)).toEqual(headers)
  client.receiveMessage(laptop, { type: 'headers', headers: longer })
  expect(client.state.headers.slice(1).map(({ header }) => header)).toEqual(longer)
})
