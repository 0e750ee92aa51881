// Guarantee: one member's traffic is bounded. Replies to a member that reads nothing must not stay in memory where its
// budget cannot count them. As on a full stream, every send returns the same promise, which never resolves.

import { setImmediate as nextTask } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { partBytesMax } from '../../../src/network/base/encoding/multipart-payload.ts'
import { Account } from '../../../src/network/base/limits/budget.ts'
import { messageBudgetBytes } from '../../../src/network/base/limits/unsent-bytes.ts'
import { ByteStreams } from '../../../src/network/messaging/byte-streams.ts'
import { RequestResponse } from '../../../src/network/messaging/request-response.ts'
import { defaultLimits } from '../../../src/network/room/limits.ts'
import { collectGarbage } from '../../support/collect-garbage.ts'

const drained = new Promise<void>(() => {})
const send = () => drained
const delays = () => ({ roundTripMs: null, congestedMs: 0, stalledMs: 0 })
const account = new Account(defaultLimits, () => 0)

async function isKept(reference: WeakRef<object>): Promise<boolean> {
  await nextTask() // a weak reference keeps its target until the end of the task
  collectGarbage()
  return reference.deref() !== undefined
}

it.each([1, 100])('the last of %i requests is freed if it is canceled while its response is waiting', async count => {
  let question!: WeakRef<object>
  const handler = async (_: Uint8Array, signal: AbortSignal) => {
    question = new WeakRef(signal) // the bytes of a question are kept together with its signal
    return Uint8Array.of(1)
  }
  const requests = new RequestResponse({
    send,
    account,
    delays,
    handlerOf: () => handler,
    concurrentRequestsMax: count,
  })
  for (let call = 1; call <= count; call++)
    requests.receive({ type: 'request', call, channel: '', size: 100, bytes: new Uint8Array(100) })
  expect(await isKept(question)).toBe(true)
  requests.receive({ type: 'cancel', call: count })
  expect(await isKept(question)).toBe(false)
})

it('the unsent parts of a timed-out request are freed', async () => {
  const requests = new RequestResponse({ send, account, delays, handlerOf: () => undefined, concurrentRequestsMax: 1 })
  const question = new WeakRef(new ArrayBuffer(3 * partBytesMax))
  const outcome = await requests.request('', new Uint8Array(question.deref()!), { timeoutMs: 1 }).catch(String)
  expect(outcome).toMatch('no answer')
  expect(await isKept(question)).toBe(false)
})

it('a stream can be aborted during a write', { timeout: 5000 }, async () => {
  const writer = new ByteStreams({ send, account, opened() {}, concurrentStreamsMax: 1 }).open({ name: '' }).getWriter()
  void writer.write(new Uint8Array(1)).catch(() => {})
  await nextTask()
  await expect(writer.abort()).resolves.toBeUndefined()
})

it('responses to concurrent requests take turns, so they do not overflow the write buffer', async () => {
  const { concurrentRequestsMax } = defaultLimits
  const unread: (() => void)[] = []
  const requests = new RequestResponse({
    send: () => new Promise(resolve => unread.push(resolve)),
    account,
    delays,
    handlerOf: () => async () => new Uint8Array(2 * partBytesMax),
    concurrentRequestsMax,
  })
  for (let call = 0; call < concurrentRequestsMax; call++)
    requests.receive({ type: 'request', call, channel: '', size: 0, bytes: new Uint8Array() })
  let readCount = 0
  for (await nextTask(); unread.length > 0; await nextTask()) {
    expect(unread.length * partBytesMax).toBeLessThan(messageBudgetBytes / 2)
    readCount += unread.length
    for (const read of unread.splice(0)) read()
  }
  expect(readCount).toBe(2 * concurrentRequestsMax)
})
