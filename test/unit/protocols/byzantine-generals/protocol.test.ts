// Steps one lieutenant through OM(m) and SM(m), and checks its effects and state.

import { describe, expect, test } from 'vitest'
import { signatureSchemes } from '../../../../src/algorithms/crypto/signature-scheme.ts'
import { MemberList } from '../../../../src/engine/core/cluster-members.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import { StepContext } from '../../../../src/engine/core/step.ts'
import { strictStep } from '../../../../src/engine/core/strict-step.ts'
import { majorityOrder } from '../../../../src/protocols/byzantine-generals/decision-functions.ts'
import type { General, SignedOrder } from '../../../../src/protocols/byzantine-generals/node-state.ts'
import {
  type ByzantineGeneralsOptions,
  byzantineGenerals,
} from '../../../../src/protocols/byzantine-generals/protocol.ts'
import type { ByzantineGenerals } from '../../../../src/protocols/byzantine-generals/schemas.ts'
import { addSignature } from '../../../../src/protocols/byzantine-generals/signed-messages.ts'

const members = ['n1', 'n2', 'n3', 'n4'].map(peerId)
const [n1, n2, n3, n4] = members as [PeerId, PeerId, PeerId, PeerId]

class Lieutenant {
  readonly #protocol
  readonly context = new StepContext<ByzantineGenerals>(n2, new MemberList(members))
  readonly node: General

  constructor(
    options: Partial<ByzantineGeneralsOptions> = {},
    durable?: { readonly obeyed: 'attack' | 'retreat' | null },
  ) {
    this.#protocol = byzantineGenerals(options)
    this.node = strictStep(this.#protocol, undefined, { type: 'start', durable, random: [1, 2, 3, 4] }, this.context)
  }

  receive(from: PeerId, message: Message<ByzantineGenerals>): void {
    strictStep(this.#protocol, this.node, { type: 'message', from, message }, this.context)
  }

  /** Ends the current round and returns the messages that this sends. */
  endRound(): readonly Message<ByzantineGenerals>[] {
    const timer = { type: 'round', number: this.node.round } as const
    strictStep(this.#protocol, this.node, { type: 'timer', timer }, this.context)
    return this.context.effects.flatMap(effect => (effect.type === 'send' ? [effect.message] : []))
  }
}

const attack = 'attack' as const
const oral = (...path: readonly PeerId[]): Message<ByzantineGenerals> => ({ type: 'oral', order: attack, path })

describe('with oral messages', () => {
  test('[validity] the order of the commander is relayed to the generals that are not on its path (§3, OM(m) step 2)', () => {
    const general = new Lieutenant()
    general.endRound()
    general.receive(n1, oral(n1))
    expect(general.endRound()).toEqual([oral(n1, n2), oral(n1, n2)])
  })

  test('[termination] a missing order is relayed as retreat (§3, OM(m) step 1)', () => {
    const general = new Lieutenant()
    general.endRound()
    expect(general.endRound()).toMatchObject([{ order: 'retreat' }, { order: 'retreat' }])
  })

  test.each([
    ['a sender that is not last on the path', n3, oral(n1)],
    ['a path that does not begin with the commander', n3, oral(n3)],
    ['a path with a repeated general', n1, oral(n1, n3, n1)],
    ['a path that contains the receiver', n3, oral(n1, n2, n3)],
    ['a sender that is not a member', peerId('stranger'), oral(n1, peerId('stranger'))],
    ['a path that is longer than the number of rounds', n4, oral(n1, n3, n4)],
    [
      'a signed message in the oral algorithm',
      n1,
      { type: 'signed', ...addSignature({ order: attack, signatures: [] }, n1, signatureSchemes.modelled) },
    ],
  ] as const)('[validity] a message is ignored if it has %s (A2)', (_, from, message) => {
    const general = new Lieutenant()
    general.endRound()
    general.receive(from, message)
    expect([general.node.ordersByPath.size, general.node.signedOrders.length]).toEqual([0, 0])
  })

  test('[agreement] a second order along the same path is ignored', () => {
    const general = new Lieutenant()
    general.receive(n1, oral(n1))
    general.receive(n1, { type: 'oral', order: 'retreat', path: [n1] })
    expect([...general.node.ordersByPath.values()]).toEqual(['attack'])
  })

  test('[agreement] an order of an earlier round is ignored (A3)', () => {
    const general = new Lieutenant()
    general.endRound()
    general.endRound()
    general.receive(n1, oral(n1))
    expect(general.node.ordersByPath.size).toBe(0)
  })

  test('[agreement] a tie is not a majority', () => {
    expect([majorityOrder(['attack', 'retreat']), majorityOrder(['attack', 'attack', 'retreat'])]).toEqual([
      'retreat',
      'attack',
    ])
  })

  test('[message-complexity] a general that restarted sends nothing, and keeps the order that it obeyed', () => {
    const general = new Lieutenant({}, { obeyed: attack })
    expect([general.context.effects, general.node.obeyed]).toEqual([[], 'attack'])
    general.receive(n1, oral(n1))
    expect(general.node.ordersByPath.size).toBe(0)
  })
})

describe.each(['modelled', 'ed25519'] as const)('with signed messages, %s', scheme => {
  const unsealed: SignedOrder = { order: attack, signatures: [] }
  const letterOf = (...by: readonly PeerId[]): SignedOrder =>
    by.reduce((letter, signer) => addSignature(letter, signer, signatureSchemes[scheme]), unsealed)
  const heardBy = (from: PeerId, letter: SignedOrder): number => {
    const general = new Lieutenant({ algorithm: 'signed', signatureScheme: scheme })
    general.endRound()
    general.receive(from, { type: 'signed', ...letter })
    return general.node.signedOrders.length
  }

  test('[validity] an order with valid signatures is accepted, signed and relayed (§4, SM(m) step 2)', () => {
    expect([heardBy(n1, letterOf(n1)), heardBy(n3, letterOf(n1, n3))]).toEqual([1, 1])
    const general = new Lieutenant({ algorithm: 'signed', signatureScheme: scheme })
    general.endRound()
    general.receive(n1, { type: 'signed', ...letterOf(n1) })
    expect(general.endRound()[0]).toEqual({ type: 'signed', ...letterOf(n1, n2) })
  })

  test('[validity] signatures are not valid for another order (A4)', () => {
    expect(heardBy(n1, { ...letterOf(n1), order: 'retreat' })).toBe(0)
  })

  test('[validity] a signature cannot be removed from a chain (A4)', () => {
    const { signatures } = letterOf(n1, n3, n4)
    expect(heardBy(n4, { order: attack, signatures: [signatures[0]!, signatures[2]!] })).toBe(0)
  })

  test('[validity] a signature is not valid for another signer (A4)', () => {
    const { signatures } = letterOf(n3)
    expect(heardBy(n1, { order: attack, signatures: [{ by: n1, signature: signatures[0]!.signature }] })).toBe(0)
  })
})
