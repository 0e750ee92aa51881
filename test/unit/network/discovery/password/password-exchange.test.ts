// Password exchange: it is bound to the ids of both peers.

import { describe, expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { PasswordExchange, sessionBytes } from '../../../../../src/network/discovery/password/password-exchange.ts'

const common = { password: Uint8Array.of(1), session: new Uint8Array(sessionBytes) }

describe('a password exchange from ann to bob', () => {
  it.each([
    ['succeeds', 'ann', 'bob'],
    ['fails', 'eve', 'bob'],
    ['fails', 'ann', 'eve'],
    ['fails', 'bob', 'ann'],
  ])('%s if the responder believes it is from %s to %s', (outcome, from, to) => {
    const left = new PasswordExchange({
      ...common,
      role: 'initiator',
      initiator: peerId('ann'),
      responder: peerId('bob'),
    })
    const right = new PasswordExchange({ ...common, role: 'responder', initiator: peerId(from), responder: peerId(to) })
    const tag = Buffer.from(left.keysWith(right.share)!.ownTag)
    expect(tag.equals(right.keysWith(left.share)!.expectedTag)).toBe(outcome === 'succeeds')
  })
})
