// A vote's result and the file that proves it. The file has a readable summary and a proof from which the summary is derived.

import { sha256Hex } from '../../algorithms/crypto/hash.ts'
import { MalformedError } from '../../engine/core/byte-reader-writer.ts'
import { toHex, utf8Encode } from '../../engine/core/bytes.ts'
import { decode, encode } from '../../engine/core/codec.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { fromBase64Url, toBase64Url } from '../../network/base/encoding/base64url.ts'
import { parseUntrustedJson } from '../../network/base/encoding/untrusted-json.ts'
import { BallotBox } from './ballot-box.ts'
import {
  cleanText,
  type Election,
  electionIdOf,
  type Voter,
  voterNameBytesMax,
  voter as voterSchema,
} from './election.ts'
import { ballotBoxIn, problemWith, type RecordProblem, type VoteRecord, voteRecord } from './result-certificate.ts'

interface VoterChoice {
  readonly voter: Voter
  /** An index of the options; `none` without a ballot, and `unopened` for a secret one that was not opened. */
  readonly choice: number | 'none' | 'unopened'
}

export interface VoteResult {
  readonly counts: readonly number[]
  readonly choices: readonly VoterChoice[]
}

export function resultOf(box: BallotBox, state: ReturnType<typeof ballotBoxIn>): VoteResult {
  const choices = box.votersIn(state).map((voter): VoterChoice => {
    const ballot = state.ballots.find(ballot => ballot.voter === voter.id)
    return { voter, choice: ballot === undefined ? 'none' : (ballot.opening?.choice ?? 'unopened') }
  })
  const counts = box.election.options.map((_, option) => choices.filter(({ choice }) => choice === option).length)
  return { counts, choices }
}

/** 128 bits: a chair can vary both the true result and a forged one, and would need 2^64 attempts for a collision. */
const checkCodeDigits = 32

/** The code that people compare. It hashes the election and every voter's key and choice. */
export function checkCodeOf(electionId: string, { choices }: VoteResult): string {
  const lines = choices.map(({ voter, choice }) => `${toHex(encode(voterSchema, voter))} ${choice}`)
  const hash = sha256Hex(utf8Encode([electionId, ...lines].join('\n')))
  return hash.slice(0, checkCodeDigits).toUpperCase().match(/.{4}/g)!.join(' ')
}

const format = 'Tabswarm vote, version 2'
/** Thirty voters need about a tenth of this. */
export const resultFileBytesMax = 524_288

/** What people read in the file. */
function summaryOf({ signed, certified }: VoteRecord): Readonly<Record<string, unknown>> {
  const { election } = signed
  const { question, options, isSecret, startedMs, chair, traitors } = election
  const result = resultOf(new BallotBox(signed), ballotBoxIn(certified))
  const { counts, choices } = result
  const unlessAnOption = (word: string) => (options.includes(word) ? null : word)
  const nameOf = (id: PeerId) => election.voters.find(voter => voter.id === id)!.name
  return {
    format,
    question,
    votes: options.map((option, index) => ({ option, votes: counts[index]! })),
    ballots: choices.map(({ voter, choice }) => ({
      voter: voter.name,
      choice: typeof choice === 'number' ? options[choice]! : unlessAnOption(choice),
    })),
    isSecret,
    started: new Date(startedMs).toISOString(),
    startedBy: nameOf(chair),
    traitorsForPractice: traitors.map(nameOf),
    checkCode: checkCodeOf(electionIdOf(election), result),
  }
}

export const resultFileText = (record: VoteRecord): string =>
  `${JSON.stringify({ ...summaryOf(record), proof: toBase64Url(encode(voteRecord, record)) }, null, 2)}\n`

export type FileProblem =
  | { readonly type: Exclude<RecordProblem['type'], 'forged'> | 'unreadable' }
  | { readonly type: 'forged'; readonly name: string }
  | { readonly type: 'changed'; readonly field: string }

export type CheckedFile =
  | { readonly type: 'genuine'; readonly election: Election; readonly result: VoteResult; readonly checkCode: string }
  | { readonly type: 'rejected'; readonly problem: FileProblem }

const rejected = (problem: FileProblem): CheckedFile => ({ type: 'rejected', problem })

export function checkResultFile(text: string): CheckedFile {
  const file = parseFile(text)
  if (file === null) return rejected({ type: 'unreadable' })
  const { record, fields } = file
  const { election } = record.signed
  const problem = problemWith(record)
  const box = new BallotBox(record.signed)
  const state = ballotBoxIn(record.certified)
  if (problem?.type === 'forged') {
    const name = box.votersIn(state).find(({ id }) => id === problem.voter)?.name
    return rejected({ type: 'forged', name: cleanText(name ?? problem.voter, voterNameBytesMax) })
  }
  if (problem !== null) return rejected(problem)
  const summary = summaryOf(record)
  const changed = [...new Set([...Object.keys(summary), ...Object.keys(fields)])].find(
    field => !Object.hasOwn(summary, field) || JSON.stringify(summary[field]) !== JSON.stringify(fields[field]),
  )
  // The UI quotes the field's name, so a forger must not be able to put a sentence there.
  if (changed !== undefined)
    return rejected(/^[a-z]{1,20}$/i.test(changed) ? { type: 'changed', field: changed } : { type: 'unreadable' })
  const result = resultOf(box, state)
  return { type: 'genuine', election, result, checkCode: checkCodeOf(box.electionId, result) }
}

function parseFile(text: string): { readonly record: VoteRecord; readonly fields: Record<string, unknown> } | null {
  if (text.length > resultFileBytesMax) return null
  try {
    const parsed = parseUntrustedJson(text) as Record<string, unknown>
    // Rejects duplicate keys: a person would read the first, but the parser keeps the last.
    if (withoutSpace(text) !== withoutSpace(JSON.stringify(parsed))) return null
    const { proof, ...fields } = parsed
    return { record: decode(voteRecord, fromBase64Url(String(proof)), 'proof', resultFileBytesMax), fields }
  } catch (error) {
    // Each parser throws its own error type, and deep nesting throws a `RangeError`.
    if ([SyntaxError, MalformedError, TypeError, RangeError].some(type => error instanceof type)) return null
    throw error
  }
}

const withoutSpace = (text: string): string => text.replace(/\s/g, '')
