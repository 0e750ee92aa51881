// Log merger: what it does with entries behind a gap, which may never be merged.

import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { beforeEach, expect, it } from 'vitest'
import { LogMerger } from '../../../src/swarm/cluster/log-merger.ts'

let present: string[]
let merger: LogMerger

beforeEach(() => {
  present = ['ann', 'eve']
  merger = new LogMerger({
    nowMs: () => 0,
    otherWriters: () => present,
    entryReceived: () => {},
    writerRejected: () => {},
  })
})

const entry = (event: object): string => JSON.stringify({ atMs: 0, cause: null, ...event })

it('keeps only the text of an entry that waits', () => {
  setFlagsFromString('--expose-gc')
  const usedBytes = () => {
    runInNewContext('gc')()
    return process.memoryUsage().heapUsed
  }
  const text = entry({ padding: Array(20_000).fill({}) })
  const before = usedBytes()
  for (let index = 1; index <= 10; index++) merger.add('eve', index, text, null)
  expect(usedBytes() - before).toBeLessThan(4_000_000) // parsed, they take 13 MB
})

it('drops the entries behind a gap when their writer has left, and no others', () => {
  for (const writer of present) for (const index of [0, 2]) merger.add(writer, index, entry({}), null)
  present = ['ann']
  expect([...merger.takeReady(true)].map(({ writer }) => writer)).toEqual(['ann', 'eve'])
  for (const writer of ['ann', 'eve']) merger.add(writer, 1, entry({}), null)
  expect([merger.nextIndexOf('ann'), merger.nextIndexOf('eve')]).toEqual([3, 2])
})
