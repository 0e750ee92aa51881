// Checks that leases and fencing tokens work as their papers say, by feeding in one input at a time.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { type LeaseLockOptions, lockServer, storage } from '../../../../src/protocols/lease-lock/node-state.ts'
import { leaseLock } from '../../../../src/protocols/lease-lock/protocol.ts'
import { SteppedNode } from '../stepped-node.ts'

const [n3, n4] = [peerId('n3'), peerId('n4')]
const members = [lockServer, storage, n3, n4]
const nodeOf = (self: typeof n3, options: Partial<LeaseLockOptions> = {}) =>
  new SteppedNode(
    leaseLock(options),
    self,
    members.filter(peer => peer !== self),
  )
const acquire = { type: 'acquire' } as const

test('leases: the lock has one holder until release or expiry, and each grant has a higher token', () => {
  const server = nodeOf(lockServer)
  expect(server.receiveCall(n3, acquire)).toEqual({ token: 1 })
  expect(server.receiveCall(n4, acquire)).toEqual({ token: null })
  server.reachTimer({ type: 'leaseEnds', token: 1 })
  expect(server.receiveCall(n4, acquire)).toEqual({ token: 2 })
  server.receiveCall(n3, { type: 'release', token: 1 }) // too late
  expect(server.receiveCall(n3, acquire)).toEqual({ token: null })
  server.receiveCall(n4, { type: 'release', token: 2 })
  expect(server.receiveCall(n3, acquire)).toEqual({ token: 3 })
})

test('leases: a restarted lock server waits for any earlier lease to expire', () => {
  const server = nodeOf(lockServer)
  server.receiveCall(n3, acquire)
  server.restart()
  expect(server.receiveCall(n4, acquire)).toEqual({ token: null })
  server.reachTimer({ type: 'leaseEnds', token: 1 })
  expect(server.receiveCall(n4, acquire)).toEqual({ token: 2 })
})

test('fencing: storage rejects a token lower than any it has seen, even after a restart', () => {
  const server = nodeOf(storage)
  expect(server.receiveCall(n3, { type: 'write', token: 1, slides: 'a' })).toBe(true)
  expect(server.receiveCall(n4, { type: 'read', token: 2 })).toBe('a')
  server.restart()
  expect(server.receiveCall(n3, { type: 'write', token: 1, slides: 'ab' })).toBe(false)
  expect(server.receiveCall(n4, { type: 'write', token: 2, slides: 'ac' })).toBe(true)
})

test('a client whose lease has expired reacquires the lock instead of writing', () => {
  const author = nodeOf(n3, { leaseMs: 1_000 })
  author.request({ type: 'append', slides: 'b' })
  author.nowMs = 1_400 // it counts from when it asked
  author.respond(author.calls[0]!, { token: 1 })
  author.respond(author.calls[0]!, 'a')
  author.nowMs = 1_000 + 950
  author.reachTimer({ type: 'save' })
  expect(author.calls.map(({ message }) => message.type)).toEqual(['release', 'acquire'])
})

test('a client retries a rejected write on fresh data, and reports a timeout as unknown', () => {
  const author = nodeOf(n3)
  author.request({ type: 'append', slides: 'c' })
  const writeAfterReading = (token: number, slides: string) => {
    author.respond(author.calls.at(-1)!, { token })
    author.respond(author.calls[0]!, slides)
    author.reachTimer({ type: 'save' })
    author.reachTimer({ type: 'send' })
    return author.calls[0]!
  }
  author.respond(writeAfterReading(1, 'a'), false)
  const second = writeAfterReading(3, 'ab')
  expect(second.message).toMatchObject({ token: 3, slides: 'abc' })
  author.timeOut(second)
  expect(author.outcome).toBe('unknown')
})
