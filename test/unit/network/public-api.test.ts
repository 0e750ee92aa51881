// Tests what an application can do with only the package's public exports.

import { afterEach, expect, it } from 'vitest'
import * as tabswarm from '../../../src/index.ts'
import { joinPair, leaveRooms } from './room/in-memory-rooms.ts'

afterEach(leaveRooms)

it('defines a channel with schemas, and can tell why a request or message failed', async () => {
  const [room, other] = await joinPair()
  const { record, float, int, RequestError, MalformedError } = tabswarm
  const rounding = { request: record({ value: float }), response: int }
  const channel = room.channel('rounding', rounding)
  await expect(channel.request(other.self, { value: 1.4 })).rejects.toBeInstanceOf(RequestError) // nobody answers yet
  other.channel('rounding', rounding).onRequest(({ value }) => Math.round(value))
  expect(await channel.request(other.self, { value: 1.4 })).toBe(1)
  await expect(channel.request(other.self, { value: '1' as never })).rejects.toBeInstanceOf(MalformedError)
})
