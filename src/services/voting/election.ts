// An election: the question, the electoral roll that every voter signs, and the randomly drawn committee of replicas.

import {
  publicKeyBytes,
  publicKeyOf,
  secretKeyBytes,
  sign,
  signatureBytes,
  verifySignature,
} from '../../algorithms/crypto/ed25519.ts'
import { sha256Hex } from '../../algorithms/crypto/hash.ts'
import { concatBytes, toHex, utf8Encode } from '../../engine/core/bytes.ts'
import { encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bool, bytesOf, type Infer, intBetween, list, peer, record, textOf } from '../../engine/core/schema.ts'
import { controlCharacters } from '../../network/base/encoding/control-characters.ts'
import { addAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { truncateText } from '../../network/messaging/messages.ts'
import { committeeMax, optionBytesMax, optionsMax, questionBytesMax } from './limits.ts'

export const votersMax = 30
export const voterNameBytesMax = 64
const drawBytes = 16
/** ECMA-262 §21.4.1.1. */
const latestDateMs = 8_640_000_000_000_000

export const hash = textOf(64)

export const voter = record({
  id: peer,
  name: textOf(voterNameBytesMax),
  publicKey: bytesOf(publicKeyBytes),
  /** A commitment to the voter's random number for the draw. The number is revealed once the roll is fixed. */
  drawHash: hash,
})
export type Voter = Infer<typeof voter>

export const election = record({
  question: textOf(questionBytesMax),
  options: list(textOf(optionBytesMax), optionsMax),
  /** Ballots are opened only when the voting has ended. */
  isSecret: bool,
  /** The voter that started the election: it admits latecomers, and can end the voting. */
  chair: peer,
  startedMs: intBetween(0, latestDateMs),
  voters: list(voter, votersMax),
  /** In a practice vote, these voters try to change the result. */
  traitors: list(peer, votersMax),
})
export type Election = Infer<typeof election>

/** A voter's signature on the roll, with its revealed random number. */
export const acceptance = record({ draw: bytesOf(drawBytes), signature: bytesOf(signatureBytes) })
export type Acceptance = Infer<typeof acceptance>

/** The acceptances are in the order of the voters. */
export const signedElection = record({ election, acceptances: list(acceptance, votersMax) })
export type SignedElection = Infer<typeof signedElection>

export const electionIdOf = (value: Election): string => sha256Hex(encode(election, value))

/** The signed content. A signature is valid for only one election and one purpose. */
export interface Statement {
  readonly electionId: string
  readonly purpose: 'roll' | 'ballot' | 'ending' | 'join' | 'admission' | 'agreement'
  readonly content: Uint8Array
}

const messageOf = ({ electionId, purpose, content }: Statement): Uint8Array =>
  concatBytes(utf8Encode(`tabswarm vote ${electionId} ${purpose} `), content)

export const signStatement = (secretKey: Uint8Array, statement: Statement): Uint8Array =>
  sign({ secretKey, message: messageOf(statement) })

export const isSignedBy = (publicKey: Uint8Array, statement: Statement, signature: Uint8Array): boolean =>
  verifySignature({ publicKey, message: messageOf(statement), signature })

export const verifiedSignaturesMax = 2_048

/** Returns an `isSignedBy` that remembers valid signatures, because the same ones arrive repeatedly. */
export function cachedSignatureCheck(): typeof isSignedBy {
  const verified = new Set<string>()
  return (publicKey, statement, signature) => {
    const claim = sha256Hex(concatBytes(utf8Encode(`${toHex(publicKey)} ${toHex(signature)} `), messageOf(statement)))
    const isGenuine = verified.has(claim) || isSignedBy(publicKey, statement, signature)
    if (isGenuine) addAsLatest(verified, claim, verifiedSignaturesMax)
    return isGenuine
  }
}

/** All voters and replicas on a page share one cache, since they verify the same signatures. */
export const isSignedByCached = cachedSignatureCheck()

/** A voter with its secrets. */
export const ownVoter = record({ voter, secretKey: bytesOf(secretKeyBytes), draw: bytesOf(drawBytes) })
export type OwnVoter = Infer<typeof ownVoter>

/** Generates a key for one election. */
export function createVoter(id: PeerId, name: string): OwnVoter {
  const secretKey = crypto.getRandomValues(new Uint8Array(secretKeyBytes))
  const draw = crypto.getRandomValues(new Uint8Array(drawBytes))
  const publicKey = publicKeyOf(secretKey)
  return {
    voter: { id, name: cleanText(name, voterNameBytesMax), publicKey, drawHash: sha256Hex(draw) },
    secretKey,
    draw,
  }
}

/** Whether the voter has this member's ID and a valid name. */
export const isVoterOf = ({ id, name }: Voter, member: PeerId): boolean =>
  id === member && name !== '' && cleanText(name, voterNameBytesMax) === name

const rollStatement = (value: Election): Statement => ({
  electionId: electionIdOf(value),
  purpose: 'roll',
  content: Uint8Array.of(),
})

export const acceptElection = (value: Election, { secretKey, draw }: OwnVoter): Acceptance => ({
  draw,
  signature: signStatement(secretKey, rollStatement(value)),
})

/** Avoids \p{Cf}, which grows with each Unicode version. All replicas must accept the same names. */
const invisible = /[\p{Default_Ignorable_Code_Point}\ufff9-\ufffb]/gu
/** Includes the blank Braille pattern. */
const spaces = /[\s\u2800]+/gu

/** Cleans user input for use in an election. Returns an empty string if nothing is visible. */
export function cleanText(text: string, bytesMax: number): string {
  const cleaned = truncateText(text.replace(controlCharacters, ' ').trim(), bytesMax).trimEnd()
  return visibleText(cleaned) === '' ? '' : cleaned
}

/** Only for comparisons: emoji and some scripts need their invisible joiners. */
export const visibleText = (text: string): string =>
  text.replace(controlCharacters, ' ').replace(invisible, '').replace(spaces, ' ').trim().normalize('NFC')

/** Drops options that look like an earlier one, because they would split its votes. */
export function distinctOptions(options: readonly string[]): readonly string[] {
  const visible = options.map(visibleText)
  return options.filter((_, index) => visible.indexOf(visible[index]!) === index)
}

/** Whether the question and the roll can be used. */
export function isPossibleElection({ question, options, chair, voters, traitors }: Election): boolean {
  const texts = [question, ...options]
  const ids = new Set(voters.map(({ id }) => id))
  const keys = new Set(voters.map(({ publicKey }) => publicKey.join()))
  return (
    texts.every(text => text !== '' && cleanText(text, questionBytesMax) === text) &&
    voters.every(voter => isVoterOf(voter, voter.id)) &&
    options.length >= 2 &&
    distinctOptions(options).length === options.length &&
    ids.size === voters.length &&
    keys.size === voters.length &&
    [chair, ...traitors].every(id => ids.has(id))
  )
}

/** Whether the voter signed this roll and revealed the number it had committed to. */
export const isAcceptedBy = (
  value: Election,
  { publicKey, drawHash }: Voter,
  { draw, signature }: Acceptance,
): boolean => sha256Hex(draw) === drawHash && isSignedByCached(publicKey, rollStatement(value), signature)

export const isSignedElection = ({ election, acceptances }: SignedElection): boolean =>
  isPossibleElection(election) &&
  acceptances.length === election.voters.length &&
  election.voters.every((voter, index) => isAcceptedBy(election, voter, acceptances[index]!))

/** The voters that act as replicas. The draw is unbiased because everyone committed to a number before seeing the others. */
export function committeeOf({ election, acceptances }: SignedElection): readonly PeerId[] {
  const ids = election.voters.map(({ id }) => id)
  if (ids.length <= committeeMax) return ids
  const lot = sha256Hex(concatBytes(...acceptances.map(({ draw }) => draw)))
  const rankOf = (id: PeerId) => sha256Hex(utf8Encode(`${lot} ${id}`))
  const ranked = ids.map(id => ({ id, rank: rankOf(id) })).sort((left, right) => (left.rank < right.rank ? -1 : 1))
  return ranked.slice(0, committeeMax).map(({ id }) => id)
}
