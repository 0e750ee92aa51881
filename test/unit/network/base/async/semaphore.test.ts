// Semaphore: limit, order, and changes of the limit.

import { describe, expect, it } from 'vitest'
import { Semaphore } from '../../../../../src/network/base/async/semaphore.ts'

describe('a semaphore', () => {
  it('grants released permits in the order of the requests', async () => {
    const turns = new Semaphore(2)
    const inside: string[] = []
    const enter = async (name: string) => {
      const leave = await turns.acquire()
      inside.push(name)
      return leave
    }
    const [ann, bob] = [await enter('ann'), await enter('bob')]
    const [cyd, dan] = [enter('cyd'), enter('dan')]
    await Promise.resolve()
    expect([inside, turns.waitingCount]).toEqual([['ann', 'bob'], 2])
    bob()
    const leaveCyd = await cyd
    expect([inside, turns.waitingCount]).toEqual([['ann', 'bob', 'cyd'], 1])
    leaveCyd()
    ann()
    await dan
    expect(turns.waitingCount).toBe(0)
  })
  it('ignores a second release of the same permit', async () => {
    const turns = new Semaphore(1)
    const leave = await turns.acquire()
    leave()
    leave()
    await turns.acquire()
    let isIn = false
    void turns.acquire().then(() => (isIn = true))
    await new Promise(resolve => setTimeout(resolve))
    expect([isIn, turns.waitingCount]).toEqual([false, 1])
  })
  it('applies a lower limit as permits are released, and a higher one at once', async () => {
    const turns = new Semaphore(2)
    const [leave, leaveToo] = [await turns.acquire(), await turns.acquire()]
    let inside = 0
    for (let number = 0; number < 4; number++) void turns.acquire().then(() => inside++)
    turns.permits = 1
    leave()
    await new Promise(resolve => setTimeout(resolve))
    expect(inside).toBe(0)
    turns.permits = 3
    leaveToo()
    await new Promise(resolve => setTimeout(resolve))
    expect([inside, turns.waitingCount]).toEqual([3, 1])
  })
})
