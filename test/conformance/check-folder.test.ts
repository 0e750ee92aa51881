// Uses small data folders to check that the conformance report says what is right, wrong, malformed or not covered, and
// why.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { encodeHeader, hashOfHeader, meetsTarget } from '../../src/algorithms/blockchain/block-header.ts'
import { targetOf } from '../../src/algorithms/blockchain/difficulty.ts'
import { toHex } from '../../src/engine/core/bytes.ts'
import { testGroundTruth } from '../support/ground-truth.ts'
import { checkFolder, type FileReport } from './check-folder.ts'
import { clockSynchronization } from './clock-synchronization.ts'
import { dottedVersionVectors } from './quorum-stores.ts'
import { versionVectors } from './vector-clocks.ts'

const folder = mkdtempSync(join(tmpdir(), 'facts-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function reportOn(path: string, contents: unknown): Promise<FileReport | undefined> {
  rmSync(folder, { recursive: true })
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), typeof contents === 'string' ? contents : JSON.stringify(contents))
  for await (const report of checkFolder(folder)) return report
  return undefined
}

const sha256OfAbc = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'
const hashes = 'crypto/SHA256ShortMsg.rsp'
const vector = (digest: string) => `Len = 24\nMsg = 616263\nMD = ${digest}\n`

test('reports matching data as right, and each mismatch as wrong with its difference', async () => {
  const wrongDigest = sha256OfAbc.replace('b', 'c')
  const name = (index: number) => `vector ${index}, 3 bytes`
  expect(await reportOn(hashes, vector(sha256OfAbc) + vector(wrongDigest))).toEqual({
    path: hashes,
    type: 'checked',
    results: [
      { type: 'right', name: name(1) },
      { type: 'wrong', name: name(2), difference: `expected "${wrongDigest}", got "${sha256OfAbc}"` },
    ],
  })
})

test('reports data that no topic reads as not covered', async () => {
  expect(await reportOn('weather/rain.json', {})).toEqual({ path: 'weather/rain.json', type: 'not covered' })
})

test('ignores README and license files', async () => {
  expect(await reportOn('crypto/README.txt', 'Vectors.')).toBeUndefined()
  expect(await reportOn('shiviz/LICENSE.txt', 'MIT')).toBeUndefined()
})

const transaction = { name: 'one', txns: ['ok ax1'], anomalies: [], violates: [] }
const quorumScript = 'etcd-raft/quorum/testdata/votes.txt'

test.each([
  [hashes, 'Len = 24\nMD = 00\n', 'vector 1.Msg: expected pairs of hexadecimal digits, got undefined'],
  [hashes, 'abc', "line 1: expected 'Field = value', got 'abc'"],
  [hashes, '# nothing', 'file: expected at least one case, got none'],
  ['crypto/ed25519-sign.input', 'ab:cd:ef:01:', 'line 1.keys: expected 128 hexadecimal digits'],
  ['elle/cases.json', '{', 'file: expected JSON'],
  ['elle/cases.json', {}, 'cases: expected list, got undefined'],
  [
    'elle/cases.json',
    { cases: [{ ...transaction, txns: ['ok bx1'] }] },
    "cases.0.txns.0: expected text such as 'ok ax1ry12'",
  ],
  ['histories/a.jsonl', '{"history":1,"model":"mutex"}\n', 'linearizable: expected true or false, got undefined'],
  ['histories/a.jsonl', '{"history":1,"model":"mutex","linearizable":true}\n{"type":"ok"}', 'line 2: process'],
  [quorumScript, 'vote cfg=(1,2) votes=(y)\n----\nVoteWon\n', 'line 1.votes: expected 2 answers'],
  [quorumScript, 'vote cfg=(1) votes=(y)\n----\nYes\n', 'line 1.output: expected VoteWon, VoteLost or VotePending'],
  ['versions/vector-clocks.json', { order: [{ a: { x: -1 } }] }, 'order.0.a.x: expected integer from 0, got -1'],
])('%s is malformed: %j', async (path, contents, error) => {
  const report = await reportOn(path, contents)
  expect(report).toMatchObject({ type: 'malformed', error: expect.stringContaining(error) })
})

test('detects a wrong claim about transactions, quorums, clocks or documents', async () => {
  const wrongFacts: readonly (readonly [path: string, contents: unknown])[] = [
    ['elle/cases.json', { cases: [{ ...transaction, anomalies: ['G0'] }] }],
    [quorumScript, 'vote cfg=(1) votes=(y)\n----\nVoteLost\n'],
    ['versions/vector-clocks.json', { order: [{ a: { x: 1 }, b: { x: 2 }, 'a is': 'after' }] }],
    [
      'time-sync/cristian.json',
      { 'round trip ms, server time': [[20, '10:00:00.000']], 'set to': '10:00:00.020', 'accuracy ms': 10 },
    ],
    [
      'time-sync/marzullo.json',
      {
        cases: [
          {
            sources: [
              [8, 12],
              [11, 13],
            ],
            agree: 2,
            best: [[8, 13]],
          },
        ],
      },
    ],
    ['editing-traces/one.json', { endContent: 'b', txns: [{ patches: [[0, 0, 'a']] }] }],
    ['histories/a.jsonl', '{"history":1,"model":"mutex","linearizable":false}\n'],
  ]
  for (const [path, contents] of wrongFacts) {
    const report = await reportOn(path, contents)
    const types = report?.type === 'checked' ? report.results.map(({ type }) => type) : []
    expect(types, path).toContain('wrong')
  }
})

/** Every result that is not right. */
async function findings(path: string, contents: unknown): Promise<string[]> {
  const report = await reportOn(path, contents)
  if (report?.type !== 'checked') throw new Error(JSON.stringify(report))
  return report.results.filter(({ type }) => type !== 'right').map(({ type, name }) => `${type}: ${name}`)
}

const clockOrder = { a: { x: 1 }, b: { x: 2 }, 'a is': 'before', extra: 1 }

test.each([
  [
    'versions/vector-clocks.json',
    { source: 'a paper', order: [clockOrder, clockOrder], prune: [] },
    ['order.*.extra', 'prune'],
  ],
  ['failure-detectors/a.json', { swim: { extra: 1 } }, ['swim.extra']],
  [hashes, `Extra = 1\n${vector(sha256OfAbc)}`, ['vector *.Extra']],
  [quorumScript, 'vote cfg=(1) votes=(y) extra=(2)\n----\nVoteWon\n', ['line *.extra']],
  ['histories/a.jsonl', '{"history":1,"model":"mutex","linearizable":true,"sequential":true}\n', ['sequential']],
])('unknown fields in %s are reported as not covered', async (path, contents, fields) => {
  expect(await findings(path, contents)).toEqual(fields.map(field => `not covered: field ${field}`))
})

/** Mines a chain at minimal difficulty, with one header for each entry of `targets`. */
function mineHeaders(firstHeight: number, targets = [0x207fffff, 0x207fffff]) {
  let previousHash = '0'.repeat(64)
  return targets.map((bits, index) => {
    const header = { version: 1, previousHash, merkleRoot: '0'.repeat(64), time: index, bits, nonce: 0 }
    while (!meetsTarget(hashOfHeader(header), targetOf(bits)!)) header.nonce++
    previousHash = hashOfHeader(header)
    return { height: firstHeight + index, hex: toHex(encodeHeader(header)), digest: previousHash }
  })
}

test('a field that is validated but never used is reported as not covered', async () => {
  const facts = { oldPeriodStart: mineHeaders(0)[0], chain: mineHeaders(5) }
  expect(await findings('bitcoin/a.json', facts)).toContain('not covered: field oldPeriodStart.digest')
})

test('Bitcoin headers need oldPeriodStart only to check a retarget', async () => {
  const check = (chain: unknown) => findings('bitcoin/a.json', { chain })
  expect(await check(mineHeaders(5))).toEqual([])
  expect(await check(mineHeaders(5, [0x207fffff, 0x207ffffe]))).toEqual(['wrong: block 6, target'])
  expect(await check(mineHeaders(2015))).toEqual(['not covered: block 2016, target (needs block 0)'])
})

test('siblings match in any order', async () => {
  const check = (siblings: string[]) =>
    findings('versions/dotted-version-vectors.json', {
      sequences: [],
      sync: [{ a: { x: [1, ['v1']] }, b: { y: [1, ['v2']] }, synced: { siblings, vector: { x: 1, y: 1 } } }],
    })
  expect(await check(['v2', 'v1'])).toEqual([])
  expect(await check(['v2', 'v3'])).toContain('wrong: sync 1')
})

// More updates than a document accepts in one burst.
const keystrokes = 600
const typing = Array.from({ length: keystrokes }, (_, at) => ({
  agent: 0,
  parents: at === 0 ? [] : [at - 1],
  patches: [[at, 0, 'a']],
}))

test.each([
  ['starts typing late', [{ agent: 1, parents: [keystrokes - 1], patches: [[0, keystrokes, 'b']] }]],
  [
    'returns from a long time offline',
    [
      { agent: 1, parents: [0], patches: [[0, 0, 'b']] },
      { agent: 1, parents: [keystrokes - 1, keystrokes], patches: [[1, keystrokes, '']] },
    ],
  ],
])('an editing trace replays when a writer %s', async (_, edits) => {
  const trace = { kind: 'concurrent', numAgents: 2, endContent: 'b', txns: [...typing, ...edits] }
  expect(await findings('editing-traces/a.json', trace)).toEqual([])
})

testGroundTruth('version vector ordering and merging', versionVectors)
testGroundTruth('siblings and dotted version vectors', dottedVersionVectors)
testGroundTruth('Cristian’s algorithm', clockSynchronization)
