// A peer without the password that sends a share to one member, in the role that their ids give it, and computes nothing.

import { ristretto255 } from '@noble/curves/ed25519.js'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { tagBytes } from '../../../../../src/network/discovery/password/cpace.ts'
import { sessionBytes } from '../../../../../src/network/discovery/password/password-exchange.ts'
import {
  type PasswordMessage,
  passwordMessage,
} from '../../../../../src/network/discovery/password/password-messages.ts'
import type { NetworkAdapter } from '../../../../../src/network/transport/network-adapter.ts'

const share = ristretto255.Point.BASE.toBytes()

/** `tags` are the answers by which it could test a guess. */
export function openGuesser(adapter: NetworkAdapter, member: PeerId) {
  const tags: Uint8Array[] = []
  const send = (message: PasswordMessage) => void adapter.send(member, encodeWithSchema(passwordMessage, message))
  const start = () => send({ type: 'start', session: crypto.getRandomValues(new Uint8Array(sessionBytes)), share })
  let hasStarted = false
  const close = adapter.open({
    peersChanged() {},
    receive(from, bytes) {
      const message = decodeOrNull(passwordMessage, bytes, 'password')
      if (from !== member || message === null) return
      if ('tag' in message) tags.push(message.tag)
      if (message.type === 'start')
        send({ type: 'reply', session: message.session, share, tag: new Uint8Array(tagBytes) })
      if (message.type === 'request' && !hasStarted) start()
      hasStarted = true
    },
  })
  return { tags, send, start, close }
}
