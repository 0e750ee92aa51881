// Tabs of one browser exchange document messages over a real BroadcastChannel instead of the room.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { BroadcastChannelTransport } from '../../../../../src/services/documents/network/broadcast-channel-transport.ts'
import { eventually } from '../../../network/eventually.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

beforeEach(() => void vi.stubGlobal('document', new EventTarget())) // Makes the code believe that it runs in a page.
afterEach(() => void vi.unstubAllGlobals())

it('tabs send neither edits nor large diffs through the room', async () => {
  const throughRoom: string[] = []
  const rooms = new InMemoryRooms(adapter => ({
    ...adapter,
    send(to, bytes) {
      throughRoom.push(Buffer.from(bytes).toString('latin1'))
      return adapter.send(to, bytes)
    },
  }))
  const found = vi.spyOn(BroadcastChannelTransport.prototype, 'has')
  const [ann, bob] = [rooms.join('ann'), rooms.join('bob')]
  const hasFound = (peer: string) =>
    found.mock.calls.some(([id], index) => id === peer && found.mock.results[index]!.value === true)
  await eventually(() => ['ann', 'bob'].map(hasFound)).toEqual([true, true])
  found.mockRestore()
  for (const text of ['shortcut', 'shortcut'.repeat(100_000)]) {
    insertText(ann, text)
    await eventually(() => textOf(bob).length).toBe(textOf(ann).length)
  }
  expect(throughRoom.join()).not.toContain('shortcut')
})

function openTab(self: string, onRequest = () => new Promise<null>(() => {})) {
  const received: unknown[] = []
  const transport = new BroadcastChannelTransport({
    name: 'test',
    self: peerId(self),
    onTabFound() {},
    onMessage: (from, { message }) => received.push([from, message.type]),
    onRequest,
  })
  transports.push(transport)
  return { transport, received }
}

const transports: BroadcastChannelTransport[] = []
afterEach(() => {
  for (const transport of transports.splice(0)) transport.close()
})

const [ann, bob] = [peerId('ann'), peerId('bob')]
const document = Uint8Array.of(1)

it('a tab ignores other scripts, and peers that are not in its room', async () => {
  const [ofAnn, ofBob, ofEve] = [openTab(ann), openTab(bob), openTab('eve')]
  ofBob.transport.addPeer(ann)
  for (const { transport } of [ofEve, ofAnn]) transport.addPeer(bob)
  const script = new BroadcastChannel('test ann bob')
  for (const posted of ['hello', Uint8Array.of(), Uint8Array.of(1, 2), Uint8Array.of(9)]) script.postMessage(posted)
  script.close()
  for (const { transport } of [ofEve, ofAnn]) transport.send([bob], { document, alias: 0, message: { type: 'closed' } })
  await eventually(() => ofBob.received).toEqual([[ann, 'closed']])
})

it('a request fails if the tab does not respond in time, or leaves', async () => {
  const [{ transport }, other] = [openTab(ann), openTab(bob)]
  transport.addPeer(bob)
  other.transport.addPeer(ann)
  const request = { document, request: { type: 'catchUp' } } as const
  expect(await transport.request(bob, request, 1)).toBeNull()
  const response = transport.request(bob, request, 3_600_000)
  transport.removePeer(bob)
  expect(await response).toBeNull()
})
