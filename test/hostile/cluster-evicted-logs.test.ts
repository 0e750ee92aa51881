// Goal: ids that come and leave cannot have the log of another page merged twice. Method: a merged log, without a room.

import { expect, it, vi } from 'vitest'
import { MemberList } from '../../src/core/cluster-members.ts'
import { MergedLog } from '../../src/swarm/cluster/log/merged-log.ts'
import { writersMax } from '../../src/swarm/cluster/messages.ts'
import { effectsProtocol } from '../host/effects-on-request-protocol.ts'

const ann = 'ann 1'
const entryOf = (fault: object): string => JSON.stringify({ type: 'fault', atMs: 0, cause: null, fault })
const heal = entryOf({ type: 'heal' })
const skipped = entryOf({ type: 'pause', node: 'nobody' })

/** Ann writes these entries, and is away while other ids take all places. */
function evictedAfter(entries: readonly string[]) {
  const faultReceived = vi.fn()
  const log = new MergedLog({
    protocol: effectsProtocol,
    members: new MemberList([]),
    nowMs: () => 0,
    otherWriters: () => [],
    faultReceived,
    eventMerged() {},
    writerRejected() {},
  })
  for (const [index, entry] of entries.entries()) {
    log.receiveBatch(ann, index, [entry])
    log.mergeReady(true)
  }
  for (let number = 0; number < writersMax; number++) log.receiveBatch(`eve${number} 1`, 0, [], 1)
  faultReceived.mockClear()
  return { log, faultReceived }
}

it('an evicted log continues where it was: no entry is asked for, applied or merged again', () => {
  const { log, faultReceived } = evictedAfter([heal, skipped])
  expect([log.missingIndexOf(ann), log.isMerged({ writer: ann, index: 1 })]).toEqual([2, true])
  log.receiveBatch(ann, 0, [heal, skipped, heal])
  log.mergeReady(true)
  expect(log.entries.map(({ index }) => index)).toEqual([0, 2])
  expect(faultReceived.mock.calls.map(([{ index }]) => index)).toEqual([2])
})

it('an evicted log stays rejected', () => {
  const { log } = evictedAfter([heal, '{'])
  expect(log.isMissingEntries(ann, 2)).toBe(false)
  log.receiveBatch(ann, 0, [heal, heal])
  log.mergeReady(true)
  expect(log.entries).toHaveLength(1)
})

it('nothing is kept of an evicted log without merged entries, since their number has no limit', () => {
  expect(evictedAfter([skipped]).log.missingIndexOf(ann)).toBe(0)
})
