// Checks block headers, header chains and difficulty adjustments against Bitcoin's.

import {
  decodeHeader,
  encodeHeader,
  hashOfHeader,
  headerBytes,
  meetsTarget,
} from '../../src/algorithms/blockchain/block-header.ts'
import { adjustedBits, bitcoinAdjustment, targetOf } from '../../src/algorithms/blockchain/difficulty.ts'
import { toHex } from '../../src/engine/core/bytes.ts'
import { type Format, hex, integer, listOf, mapOf, matching, objectOf, optional, parseJson, text } from './format.ts'
import { checkDoubleSpend, type DoubleSpendCase, doubleSpendTables } from './mining-attacks.ts'
import { type CaseResult, compare, defineTopic, notCovered } from './topic.ts'

interface HeaderCase {
  readonly name: string
  readonly expected: unknown
  answer(): unknown
}

/** Four bytes, as a number in hexadecimal digits. */
const bits: Format<number> = (value, path) =>
  Number.parseInt(matching(/(?:0x)?[\da-f]{8}/i, '1d00ffff')(value, path)[0], 16)
const withoutPrefix = (value: unknown) => (typeof value === 'string' ? value.replace(/^0x/, '') : value)
const header: Format<Uint8Array> = (value, path) => hex(headerBytes)(withoutPrefix(value), path)
const chainedHeader = objectOf({ height: integer, hex: header, digest: text })

const facts = objectOf({
  headers: optional(mapOf(objectOf({ header, hash: text, nBits: bits, time: integer })), new Map<string, never>()),
  retarget: optional(
    listOf(objectOf({ name: text, firstTime: integer, lastTime: integer, bits, expectedBits: bits })),
    [],
  ),
  double_spend: optional(doubleSpendTables, []),
  oldPeriodStart: optional(chainedHeader, null),
  genesis: optional(chainedHeader, null),
  chain: optional(listOf(chainedHeader), []),
})

export const blockchains = defineTopic<HeaderCase | DoubleSpendCase | string>({
  files: /^bitcoin\/.*\.json$/,
  parse(contents) {
    const {
      headers,
      retarget,
      double_spend: attacks,
      oldPeriodStart,
      genesis,
      chain,
    } = parseJson(contents.toString(), facts)
    return [
      ...[...headers].map(([height, fact]) => ({
        name: `block ${height}`,
        expected: { hash: fact.hash, bits: fact.nBits, time: fact.time, ...soundHeader },
        answer: () => {
          const { bits, time } = decodeHeader(fact.header)
          return { hash: hashOfHeader(decodeHeader(fact.header)), bits, time, ...checkHeader(fact.header) }
        },
      })),
      ...retarget.map(({ name, expectedBits, ...period }) => ({
        name,
        expected: expectedBits,
        answer: () => adjustedBits(period, bitcoinAdjustment),
      })),
      ...chainCases(oldPeriodStart, [...(genesis === null ? [] : [genesis]), ...chain]),
      ...attacks,
    ]
  },
  check: (cases): readonly CaseResult[] =>
    cases.flatMap(item => {
      if (typeof item === 'string') return notCovered(item)
      return 'share' in item ? checkDoubleSpend(item) : compare(item.name, item.expected, () => item.answer())
    }),
})

const soundHeader = { isSameAgain: true, hasWork: true }

function checkHeader(bytes: Uint8Array): typeof soundHeader {
  const header = decodeHeader(bytes)
  return {
    isSameAgain: toHex(encodeHeader(header)) === toHex(bytes),
    hasWork: meetsTarget(hashOfHeader(header), targetOf(header.bits)!),
  }
}

type ChainedHeader = ReturnType<typeof chainedHeader>

/** Each block links to its predecessor and keeps its target, except at the start of a difficulty period. */
function chainCases(
  oldPeriodStart: ChainedHeader | null,
  chain: readonly ChainedHeader[],
): readonly (HeaderCase | string)[] {
  const known = oldPeriodStart === null ? chain : [oldPeriodStart, ...chain]
  return chain.flatMap(({ height, hex, digest }, index) => {
    const previous = chain[index - 1]
    const header = decodeHeader(hex)
    const block: HeaderCase = {
      name: `block ${height}`,
      expected: { hash: digest.replace('0x', ''), previousHash: previous?.digest.replace('0x', ''), ...soundHeader },
      answer: () => ({
        hash: hashOfHeader(header),
        previousHash: previous && header.previousHash,
        ...checkHeader(hex),
      }),
    }
    if (previous === undefined) return [block]
    const { periodBlocks } = bitcoinAdjustment
    const { bits, time: lastTime } = decodeHeader(previous.hex)
    const target = { name: `block ${height}, target`, expected: header.bits }
    if (height % periodBlocks !== 0) return [block, { ...target, answer: () => bits }]
    const periodStart = known.find(other => other.height === height - periodBlocks)
    if (periodStart === undefined) return [block, `${target.name} (needs block ${height - periodBlocks})`]
    const firstTime = decodeHeader(periodStart.hex).time
    return [block, { ...target, answer: () => adjustedBits({ bits, firstTime, lastTime }, bitcoinAdjustment) }]
  })
}
