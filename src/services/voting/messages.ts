// The requests and messages that a vote's pages send each other directly. Elections and results travel as records.

import { signatureBytes } from '../../algorithms/crypto/ed25519.ts'
import { sha256Hex } from '../../algorithms/crypto/hash.ts'
import { utf8Encode } from '../../engine/core/bytes.ts'
import { schemasOf } from '../../engine/core/codec.ts'
import { bytesOf, type Infer, intBetween, variantOf } from '../../engine/core/schema.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import { schema } from '../../protocols/pbft/schemas.ts'
import { opening, voteCommand } from './ballot-box.ts'
import { acceptance, election, hash, voter } from './election.ts'

const request = variantOf({
  /** The roll call: the chair asks for a new key, then for a signature on the roll. */
  invite: {},
  sign: { election },
  /** A latecomer asks the chair to join, and asks replicas to execute its commands. */
  join: { electionId: hash, voter, signature: bytesOf(signatureBytes) },
  execute: { command: voteCommand },
})
export type VoteRequest = Infer<typeof request>

const response = variantOf({
  invited: { voter },
  signed: { acceptance },
  done: {},
})
export type VoteResponseMessage = Infer<typeof response>
/** A response holds one voter or one signature. */
export const responseBytesMax = 1024

/** With a committee of seven and a checkpoint after every request, even the largest valid NewView fits in one channel message. */
const pbftMessage = schemasOf(schema).message

const message = variantOf({
  agreement: { electionId: hash, message: pbftMessage },
  /** Between the matching faces of two practice traitors. */
  conspiracy: { electionId: hash, face: intBetween(0, 1), message: pbftMessage },
  /** Sent to every replica in addition to the PBFT request, which a faulty primary could hold back. */
  opening: { electionId: hash, opening },
})
export type VoteMessage = Infer<typeof message>

export const voteChannelSchemas = {
  request,
  response,
  message,
  // PBFT retransmits its own messages.
  isTransient: ({ type }: VoteMessage) => type !== 'opening',
  reportsUndelivered: false,
}
export type VoteChannel = Channel<VoteRequest, VoteResponseMessage, VoteMessage>

/** Names both the channel and the record topic, so that pages with the same question vote together. */
export const voteChannelName = (question: string): string => `vote ${sha256Hex(utf8Encode(question)).slice(0, 16)}`
