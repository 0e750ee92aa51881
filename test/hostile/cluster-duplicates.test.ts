// Goal: a network that duplicates every message cannot make the nodes of a page multiply them without end. Method: random walks with
// the largest hop limit, in which each copy is passed on.

import { expect, it, onTestFinished, vi } from 'vitest'
import { MemberList } from '../../src/core/cluster-members.ts'
import { memberIds } from '../../src/core/ids.ts'
import { networkLatency } from '../../src/faults/network-conditions.ts'
import { search } from '../../src/protocols/search/protocol.ts'
import { hopLimitMax } from '../../src/protocols/search/schemas.ts'
import { duplicationLimit, LiveHostEnvironment } from '../../src/swarm/cluster/hosting/host-environment.ts'

it('duplicated messages stop multiplying at a limit, and are duplicated again once the others have arrived', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const members = memberIds(8)
  let queryCount = 0
  const protocol = search({ method: 'random-walks', hopLimit: hopLimitMax, walkerCount: 1, neighbourCount: 4 })
  const environment = new LiveHostEnvironment(protocol, networkLatency(10, 10), {
    nowUs: () => 1000 * Date.now(),
    seed: 1,
    firstTicket: 1,
    members: () => new MemberList(members),
    appendToLog(event) {
      if (event.type === 'step' && event.input.type === 'message' && event.input.message.type === 'query') queryCount++
    },
    forwardMessage: () => expect.unreachable(),
    saveDisk: () => null,
    failed: () => expect.unreachable(),
    callbackFailed: () => expect.unreachable(),
  })
  for (const node of members) environment.startNode(node, undefined, null)
  await vi.advanceTimersByTimeAsync(1000)
  environment.applyFault({ type: 'duplicate', perMille: 1000, from: null, to: null }, 0)
  for (const search of [1, 2]) {
    queryCount = 0
    environment.ask(members[0]!, { type: 'get', key: 'nothing' }, () => {}, null)
    await vi.advanceTimersByTimeAsync(140)
    expect(vi.getTimerCount(), `search ${search}`).toBeLessThan(2 * duplicationLimit)
    await vi.advanceTimersByTimeAsync(10_000)
    expect(queryCount, `search ${search}`).toBeGreaterThan(10 * hopLimitMax)
  }
})
