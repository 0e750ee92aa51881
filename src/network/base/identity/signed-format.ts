// The bytes that our keys sign. Each statement begins with its purpose, so that a signature made for one purpose is never
// valid for another (domain separation).
//
// Other standards fix the bytes of Nostr events, libp2p's handshakes and gossipsub messages. Write grants and votes have their own
// prefixes, because users keep those signatures.

import { record, type Schema, text } from '../../../engine/core/schema.ts'
import { encodeWithSchema } from '../encoding/schema-codec.ts'

type Purpose = 'announcement' | 'direct connection' | 'invitation' | 'nostr page' | 'record' | 'writer proof'

/** Returns a function that turns a statement into the bytes to sign or verify. */
export function signedFormat<Statement>(purpose: Purpose, schema: Schema<Statement>) {
  const prefixed = record({ purpose: text, statement: schema })
  return (statement: Statement): Uint8Array =>
    encodeWithSchema(prefixed, { purpose: `tabswarm ${purpose} 1`, statement })
}
