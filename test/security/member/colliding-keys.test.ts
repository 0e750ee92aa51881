// Guarantee: one member's traffic is bounded. The budget cannot interrupt a single message, so JSON whose keys collide in
// the browser's hash tables must not freeze the page. Which keys collide depends on the engine, so these tests check
// that `JSON.parse` interns no strings.

import { expect, it, onTestFinished, vi } from 'vitest'
import { decode, encode } from '../../../src/engine/core/codec.ts'
import { textOf } from '../../../src/engine/core/schema.ts'
import { wireValue } from '../../../src/engine/core/wire-value.ts'
import { openJsonRpc } from '../../../src/network/app/json-rpc-endpoint.ts'
import { decodeOrNull } from '../../../src/network/base/encoding/schema-codec.ts'
import { nativeStringsMax } from '../../../src/network/base/encoding/untrusted-json.ts'
import { json } from '../../../src/network/base/encoding/value-schemas.ts'
import { checkResultFile } from '../../../src/services/voting/vote-result.ts'
import { joinPair, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { attackStoredDocument, bytesOf } from '../malicious-document-peer.ts'

const text = JSON.stringify({ word: 'flood', others: Array(nativeStringsMax).fill('') })

async function sendPresence(): Promise<void> {
  onTestFinished(() => void vi.useRealTimers())
  const { member, post } = await attackStoredDocument()
  await post({ type: 'awareness', bytes: bytesOf(1, 7, 1, text) })
  await vi.advanceTimersByTimeAsync(100)
  expect(member.document.awareness.getStates().get(7)).toMatchObject({ word: 'flood' })
}

async function sendJsonRpc(type: 'request' | 'response'): Promise<void> {
  onTestFinished(leaveRooms)
  const [room, attacker] = await joinPair()
  const endpoint = openJsonRpc(room, 'calls')
  const channel = attacker.channel('calls', { request: textOf(1000), response: textOf(1000) })
  channel.onRequest(() => text)
  if (type === 'request') await channel.request(room.self, text)
  else await expect(endpoint.call(attacker.self, 'add')).rejects.toThrow('no JSON-RPC response')
}

it.each([
  ['a value without a schema', () => decodeOrNull(json, bytesOf(text), 'value')],
  ['a JSON-RPC request', () => sendJsonRpc('request')],
  ['a JSON-RPC response', () => sendJsonRpc('response')],
  ['a result file', () => checkResultFile(text)],
  ['the presence in a document', sendPresence],
])('numerous strings in %s are padded before they reach JSON.parse', async (_, receive) => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  await receive()
  const parsed = parse.mock.calls.map(([source]) => source).filter(source => source.includes('flood'))
  expect(parsed).toEqual([`"${' '.repeat(11)}flood"`])
})

it('plain data cannot have non-ASCII field names in any message form', () => {
  const value = { list: [{ '\u4b93\u8bb8 1 \uacc9\u962e': null }] }
  expect(() => wireValue.check(value, 'command')).toThrow('command.list.0 field: expected ASCII')
  expect(() => decode(wireValue, encode(wireValue, value), 'command')).toThrow('field: expected ASCII')
})
