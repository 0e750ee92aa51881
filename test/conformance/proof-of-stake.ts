// Checks proof of stake against Ethereum's tests for shuffling, finality, fork choice and slashable votes.

import { fromHex } from '../../src/engine/core/bytes.ts'
import { failCheck } from '../../src/engine/core/failed-check.ts'
import { type Finality, justify } from '../../src/protocols/proof-of-stake/finality.ts'
import { heaviestHead, newestVote } from '../../src/protocols/proof-of-stake/fork-choice.ts'
import type { Checkpoint } from '../../src/protocols/proof-of-stake/schemas.ts'
import { isSlashable, mayAlsoSign, type VoteContent } from '../../src/protocols/proof-of-stake/slashing.ts'
import { shuffledIndexes } from '../../src/protocols/proof-of-stake/validator-selection.ts'
import { boolean, count, type Format, listOf, matching, objectOf, optional, parseJson, text } from './format.ts'
import { compare, defineTopic, type Topic } from './topic.ts'

interface Fact {
  readonly name: string
  readonly expected: unknown
  answer(): unknown
}

const topicOf = <Facts>(file: string, format: Format<Facts>, casesOf: (facts: Facts) => readonly Fact[]): Topic<Fact> =>
  defineTopic<Fact>({
    files: new RegExp(`^proof-of-stake/${file}.*\\.json$`),
    parse: contents => casesOf(parseJson(contents.toString(), format)),
    check: facts => facts.map(({ name, expected, answer }) => compare(name, expected, answer)),
  })

const seed: Format<Uint8Array> = (value, path) =>
  fromHex(matching(/0x([\da-f]{64})/i, `0x${'0'.repeat(64)}`)(value, path)[1]!)

const shuffling = topicOf(
  'shuffling',
  objectOf({ cases: listOf(objectOf({ seed, count, mapping: listOf(count) })) }),
  ({ cases }) =>
    cases.map(({ seed, count, mapping }, index) => ({
      name: `case ${index + 1}, ${count} validators`,
      expected: mapping,
      answer: () => shuffledIndexes(count, seed),
    })),
)

const countOrNull: Format<number | null> = (value, path) => (value === null ? null : count(value, path))
const justifiedBefore = { 'previous justified': count, 'current justified': count }
const checkpointAt = (epoch: number): Checkpoint => ({ epoch, hash: `${epoch}` })

const finality = topicOf(
  'finality',
  objectOf({
    cases: listOf(
      objectOf({
        name: text,
        epoch: count,
        'justified before': listOf(count),
        'two thirds voted for': listOf(count),
        ...justifiedBefore,
        expect: objectOf({ ...justifiedBefore, 'newly finalised': countOrNull }),
      }),
    ),
  }),
  ({ cases }) =>
    cases.map(({ name, epoch, expect, ...before }) => ({
      name,
      expected: expect,
      answer() {
        const [previous, current] = [before['previous justified'], before['current justified']].map(checkpointAt)
        const links = before['two thirds voted for']
          .toSorted((left, right) => left - right)
          .map(target => ({ source: target === epoch ? current! : previous!, target: checkpointAt(target) }))
        const initial = { justified: before['justified before'].map(checkpointAt), finalized: checkpointAt(-1) }
        const { justified, finalized } = links.reduce<Finality>((before, link) => justify(before, link), initial)
        return {
          'previous justified': current!.epoch,
          'current justified': Math.max(current!.epoch, justified.at(-1)?.epoch ?? 0),
          'newly finalised': finalized.epoch === -1 ? null : finalized.epoch,
        }
      },
    })),
)

const step = objectOf({
  balances: optional(listOf(count), null),
  head: optional(count, null),
  block: optional(count, null),
  parent: optional(count, null),
  validator: optional(count, null),
  vote: optional(count, null),
  epoch: optional(count, 0),
})

const forkChoice = topicOf(
  'fork-choice',
  objectOf({ cases: listOf(objectOf({ root: count, steps: listOf(step) })) }),
  ({ cases }) =>
    cases.map(({ root, steps }, index) => ({
      name: `case ${index + 1}`,
      expected: steps.flatMap(({ head }) => head ?? []),
      answer() {
        const parents = new Map<number, number>()
        const votes = new Map<number, { readonly head: number; readonly target: { readonly epoch: number } }[]>()
        return steps.flatMap(({ balances, block, parent, validator, vote, epoch }) => {
          if (block !== null) parents.set(block, parent!)
          if (validator !== null)
            votes.set(validator, [...(votes.get(validator) ?? []), { head: vote!, target: { epoch } }])
          if (balances === null) return []
          const newest = [...votes].map(([validator, all]) => ({
            head: newestVote(all)!.head,
            stake: balances[validator] ?? 0,
          }))
          return heaviestHead({ root, parents, votes: newest })
        })
      },
    })),
)

/** Source and target, and perhaps the content. */
const voteFormat: Format<VoteContent> = (value, path) => {
  const [source, target, head = 'unknown'] = Array.isArray(value) ? value : failCheck(path, 'list', value)
  const [from, to] = listOf(count)([source, target], path)
  return { source: checkpointAt(from!), target: checkpointAt(to!), head: `${head}` }
}

const slashing = topicOf(
  'slashing',
  objectOf({
    pairs: optional(listOf(objectOf({ a: voteFormat, b: voteFormat, slashable: boolean })), []),
    'history of votes [source, target]': optional(listOf(voteFormat), []),
    'may sign': optional(listOf(objectOf({ vote: voteFormat, sign: boolean })), []),
  }),
  ({ pairs, 'may sign': questions, 'history of votes [source, target]': history }) => [
    ...pairs.map(({ a, b, slashable }, index) => ({
      name: `pair ${index + 1}`,
      expected: slashable,
      answer: () => isSlashable(a, b),
    })),
    ...questions.map(({ vote, sign }) => ({
      name: `sign ${vote.source.epoch} to ${vote.target.epoch}`,
      expected: sign,
      answer: () => mayAlsoSign(history, { ...vote, head: 'new' }),
    })),
  ],
)

export const proofOfStakeTopics: readonly Topic[] = [shuffling, finality, forkChoice, slashing]
