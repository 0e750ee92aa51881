// The messages that wait for one member of a relay: in which order they are sent, and which are dropped.

import { expect, it } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { FairQueue, type Sender } from '../../../src/server/fair-queue.ts'

const sender = (name: string, network = name): Sender => ({ peer: peerId(name), network })
const [ann, bob, eve] = [sender('ann'), sender('bob'), sender('eve')]

/** The first byte tells the messages apart. */
function message(id: number, size = 1000): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(size)
  bytes[0] = id
  return bytes
}

function takeAll(queue: FairQueue): number[] {
  const ids: number[] = []
  for (let bytes = queue.take(); bytes !== null; bytes = queue.take()) ids.push(bytes[0]!)
  return ids
}

/** Returns how many were accepted. */
function flood(queue: FairQueue, from: Sender, size = 1000): number {
  let count = 0
  while (queue.add(from, message(0, size))) count++
  return count
}

it("senders take turns, and each sender's messages stay in order", () => {
  const queue = new FairQueue(100_000)
  for (const id of [1, 2, 3]) queue.add(eve, message(id))
  for (const id of [11, 12]) queue.add(ann, message(id))
  expect(takeAll(queue)).toEqual([1, 11, 2, 12, 3])
})

it("a small message overtakes other senders' large ones", () => {
  const queue = new FairQueue(1_000_000)
  for (const id of [1, 2, 3]) queue.add(eve, message(id, 50_000))
  queue.take()
  queue.add(ann, message(11, 500))
  expect(takeAll(queue)).toEqual([11, 2, 3])
})

it('a notice overtakes everything except earlier messages from the member that it is about', () => {
  const queue = new FairQueue(100_000)
  queue.add(eve, message(1))
  queue.add(ann, message(11))
  queue.addNotice(ann, message(12, 10))
  queue.addNotice(bob, message(21, 10))
  expect(takeAll(queue)).toEqual([21, 1, 11, 12])
})

it('senders that use up their shares leave room for others', () => {
  const queue = new FairQueue(1_000_000)
  const accepted = ['eve', 'mallory', 'trudy'].map(name => flood(queue, sender(name)))
  expect(Math.min(...accepted)).toBeGreaterThan(50)
  expect(queue.add(ann, message(1, 20_000))).toBe(true)
  expect(queue.bufferedBytes).toBeLessThan(1_000_000)
})

it("a network's share does not grow with its number of members", () => {
  const queue = new FairQueue(1_000_000)
  for (let number = 0; number < 50; number++) flood(queue, sender(`eve ${number}`, 'hostile'))
  expect(queue.add(ann, message(11, 100_000))).toBe(true)
  for (const id of [12, 13]) queue.add(bob, message(id, 5000))
  const order = takeAll(queue)
  expect(order.indexOf(12)).toBeLessThan(20)
  expect(order.indexOf(13)).toBeLessThan(30)
})

it('IDs that reconnect from another network still split a single share', () => {
  const queue = new FairQueue(1_000_000)
  const ids = Array.from({ length: 20 }, (_, index) => `eve ${index}`)
  for (const id of ids) queue.addNotice(sender(id, 'first'), message(0, 10))
  for (const id of ids) queue.add(sender(id, 'second'), message(1))
  queue.add(ann, message(11, 2000))
  expect(takeAll(queue).indexOf(11)).toBe(ids.length)
})

it('a flood of tiny messages does not starve a large one', () => {
  const queue = new FairQueue(10_000_000)
  for (let count = 0; count < 1000; count++) queue.add(eve, message(1, 10))
  queue.add(ann, message(11, 10_000))
  expect(takeAll(queue).indexOf(11)).toBeLessThanOrEqual(10)
})
