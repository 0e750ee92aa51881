// Checks one server against the Dynamo paper, as the coordinator for its own key.

import { describe, expect, test } from 'vitest'
import { emptyVersionVector } from '../../../../src/algorithms/crdt/version-vector.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { type Content, emptyContent } from '../../../../src/protocols/quorum-store/dotted-version-vectors.ts'
import type { QuorumStoreOptions } from '../../../../src/protocols/quorum-store/options.ts'
import { preferenceList } from '../../../../src/protocols/quorum-store/placement.ts'
import { quorumStore } from '../../../../src/protocols/quorum-store/protocol.ts'
import type { Consistency } from '../../../../src/protocols/quorum-store/schemas.ts'
import { SteppedNode } from '../stepped-node.ts'

const key = '8:44'
const members = ['n1', 'n2', 'n3', 'n4'].map(peerId)
const [first, second, third, standIn] = preferenceList(key, members) as [PeerId, PeerId, PeerId, PeerId]

const serverWith = (options: Partial<QuorumStoreOptions> = {}, self = first) =>
  new SteppedNode(
    quorumStore(options),
    self,
    members.filter(member => member !== self),
  )
type Server = ReturnType<typeof serverWith>

const put = (server: Server, value: string | null = '9', consistency: Consistency = 'asConfigured'): void =>
  server.request({ type: 'put', client: 'Otto', key, value, context: emptyVersionVector, consistency })
const get = (server: Server): void => server.request({ type: 'get', client: 'Ana', key, consistency: 'asConfigured' })
const callTo = (server: Server, peer: PeerId) => server.calls.find(({ to }) => to === peer)!
const contentWith = (value: string | null, count: number): Content => ({
  siblings: [{ value, dot: { actor: second, count }, atMs: count }],
  context: new Map([[second, count]]),
})

describe('execution of requests (§4.5)', () => {
  test.each([
    ['one', 0],
    ['quorum', 2],
    ['all', 3],
  ] as const)('a write with consistency %s completes after %i remote acknowledgments', (consistency, responses) => {
    const server = serverWith({ replicas: 4 })
    put(server, '9', consistency)
    const { calls } = server
    expect(calls.map(({ to }) => to)).toEqual([second, third, standIn])
    for (const call of calls.slice(0, responses)) {
      expect(server.outcome).toBeUndefined()
      server.respond(call, undefined)
    }
    expect(server.outcome).toMatchObject({ response: { siblings: [{ value: '9' }] } })
  })

  test('a write has an unknown outcome if too few replicas respond', () => {
    const server = serverWith({ replicas: 3, writeQuorum: 3 })
    put(server)
    const [toSecond, toThird] = server.calls
    server.respond(toSecond!, undefined)
    server.timeOut(toThird!)
    server.timeOut(callTo(server, standIn))
    expect(server.outcome).toBe('unknown')
  })

  test('a read is answered with the newest of R answers, after W servers have it (write-back)', () => {
    const server = serverWith({ writeQuorum: 3 })
    get(server)
    server.respond(callTo(server, second), contentWith('9', 1))
    expect(server.state.saved.entries.get(key)).toEqual(contentWith('9', 1))
    expect(server.outcome).toBeUndefined()
    server.respond(callTo(server, third), undefined)
    expect(server.outcome).toEqual({ response: contentWith('9', 1) })
  })

  test.each(['9', null])('a read updates a stale replica: %s (read repair)', value => {
    const server = serverWith({ readRepair: 'background' })
    get(server)
    const [toSecond, toThird] = server.calls
    server.respond(toSecond!, contentWith(value, 2))
    server.respond(toThird!, contentWith('4', 1))
    expect(callTo(server, third).message).toMatchObject({ type: 'store', content: contentWith(value, 2), owner: third })
  })
})

describe('hinted handoff (§4.6)', () => {
  test('a fallback node stores an unresponsive replica’s write, and counts only toward a sloppy quorum', () => {
    for (const doHintsCount of [false, true]) {
      const server = serverWith({ doHintsCount })
      put(server)
      server.timeOut(callTo(server, second))
      const hint = callTo(server, standIn)
      expect(hint.message).toMatchObject({ type: 'store', owner: second })
      server.respond(hint, undefined)
      expect(server.outcome !== undefined).toBe(doHintsCount)
    }
  })

  test('a hint is kept until its owner has acknowledged it', () => {
    const server = serverWith({}, standIn)
    server.receiveCall(first, { type: 'store', key, content: contentWith('9', 1), owner: second })
    server.reachTimer({ type: 'repair' })
    server.timeOut(callTo(server, second))
    expect(server.state.saved.hints).toHaveLength(1)
    server.reachTimer({ type: 'repair' })
    server.respond(callTo(server, second), undefined)
    expect(server.state.saved.hints).toEqual([])
  })

  test('a newer hint that arrives during the handoff is kept', () => {
    const server = serverWith({}, standIn)
    const hold = (content: Content) => server.receiveCall(first, { type: 'store', key, content, owner: second })
    hold(contentWith('4', 1))
    server.reachTimer({ type: 'repair' })
    const handoff = callTo(server, second)
    hold(contentWith('9', 2))
    server.respond(handoff, undefined)
    expect(server.state.saved.hints.map(({ content }) => content)).toEqual([contentWith('9', 2)])
  })
})

describe('versions (§4.4)', () => {
  test('a server never reuses a version number, even after a restart', () => {
    const server = serverWith({ conflictResolution: 'siblings' })
    put(server, '4')
    server.restart()
    put(server, '9')
    expect(server.state.saved.entries.get(key)!.siblings.map(({ dot, value }) => [dot.count, value])).toEqual([
      [1, '4'],
      [2, '9'],
    ])
  })

  test('a non-replica forwards a write to a replica, and tries the next on timeout', () => {
    const server = serverWith({ conflictResolution: 'siblings' }, standIn)
    put(server)
    expect(server.calls.map(({ to, message }) => [to, message.type])).toEqual([[first, 'write']])
    server.timeOut(server.calls[0]!)
    expect(server.calls.map(({ to, message }) => [to, message.type])).toEqual([[second, 'write']])
  })
})

test('a tombstone is dropped after its lifetime, and not before', () => {
  const server = serverWith({ tombstoneLifetimeMs: 500 })
  put(server, null)
  server.nowMs = 1_500
  server.reachTimer({ type: 'repair' })
  expect(server.state.saved.entries.has(key)).toBe(true)
  server.nowMs = 1_501
  server.reachTimer({ type: 'repair' })
  expect(server.state.saved.entries.has(key)).toBe(false)
})

test('fetching an unknown key returns empty content', () => {
  expect(serverWith().receiveCall(second, { type: 'fetch', key })).toEqual(emptyContent)
})

test('[no-stale-reads] a replica refuses a sibling that a later merge might have no room for', () => {
  const server = serverWith({ conflictResolution: 'siblings' })
  for (const value of ['1', '2', '3', '4']) put(server, value)
  expect(server.refusal).toBeUndefined()
  put(server, '5')
  expect([server.refusal, server.isSaving, server.calls]).toEqual(['too many versions', false, []])
})

test('limits unknown servers in a client’s context while still accepting real ones', () => {
  const server = serverWith({ conflictResolution: 'siblings' })
  const refusalAfterReading = (actors: readonly string[]) => {
    const context = new Map(actors.map(actor => [actor, 1]))
    server.request({ type: 'put', client: 'Otto', key, value: '9', context, consistency: 'one' })
    return server.refusal
  }
  const invented = Array.from({ length: 31 }, (_, index) => `invented ${index}`)
  expect(refusalAfterReading(invented)).toBeUndefined()
  expect(refusalAfterReading(['one more'])).toBe('too many versions')
  expect(refusalAfterReading([...invented, second, third])).toBeUndefined()
})
