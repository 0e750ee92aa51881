// One side of a CPace exchange, bound to both peer IDs.

import { equalBytes } from '@noble/ciphers/utils.js'
import { hkdfSha256 } from '../../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import {
  type CpaceInputs,
  type CpaceMessage,
  confirmationTag,
  randomScalar,
  sessionKeyOf,
  sharedSecretOf,
  shareOf,
  withLengths,
} from './cpace.ts'
import type { PairwiseKeys } from './pairwise-cipher.ts'

export const sessionBytes = 16

export interface PasswordExchangeOptions {
  readonly password: Uint8Array
  readonly initiator: PeerId
  readonly responder: PeerId
  readonly role: 'initiator' | 'responder'
  /** Chosen by the initiator. */
  readonly session: Uint8Array
}

export interface ExchangedKeys extends PairwiseKeys {
  /** Proves to the other side that this one knows the password. */
  readonly ownTag: Uint8Array
  /** What the other side must send to prove the same. */
  readonly expectedTag: Uint8Array
}

export class PasswordExchange {
  readonly session: Uint8Array
  /** To be sent to the other side. */
  readonly share: Uint8Array
  readonly #role: PasswordExchangeOptions['role']
  readonly #scalar = randomScalar()

  constructor({ password, initiator, responder, role, session }: PasswordExchangeOptions) {
    const channel = withLengths(utf8Encode('tabswarm password 1'), utf8Encode(initiator), utf8Encode(responder))
    const inputs: CpaceInputs = { password, channel, session }
    this.session = session
    this.#role = role
    this.share = shareOf(this.#scalar, inputs)
  }

  /** Returns null if the share is invalid, or is our own reflected back, which would make both tags equal. */
  keysWith(remoteShare: Uint8Array): ExchangedKeys | null {
    if (equalBytes(remoteShare, this.share)) return null
    const sharedSecret = sharedSecretOf(this.#scalar, remoteShare)
    if (sharedSecret === null) return null
    const [own, remote] = [messageOf(this.share), messageOf(remoteShare)]
    const [initiator, responder] = this.#role === 'initiator' ? [own, remote] : [remote, own]
    const sessionKey = sessionKeyOf({ session: this.session, sharedSecret, initiator, responder })
    const keyFrom = (sender: CpaceMessage) =>
      hkdfSha256({ secret: sessionKey, purpose: utf8Encode(sender === initiator ? 'initiator' : 'responder') })
    return {
      ownTag: confirmationTag(this.session, sessionKey, own),
      expectedTag: confirmationTag(this.session, sessionKey, remote),
      sendKey: keyFrom(own),
      receiveKey: keyFrom(remote),
    }
  }
}

const messageOf = (share: Uint8Array): CpaceMessage => ({ share, associatedData: new Uint8Array(0) })
