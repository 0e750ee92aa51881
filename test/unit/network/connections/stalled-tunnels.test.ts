// A tunnel recovers after its carrier drops data. Two members of a simulated class have no direct path.

// @module-tag ci

import { expect, it, onTestFinished, vi } from 'vitest'
import { sleep } from '../../../../src/network/base/async/sleep.ts'
import { TunnelPort } from '../../../../src/network/transport/message-ports/tunnel.ts'
import { SimulatedClass } from '../room/simulated-class.ts'

it('a tunnel is replaced if it has lost a whole flow control window, but not if its members are only idle', async () => {
  const simulation = new SimulatedClass('nostr')
  const wait = (ms: number) => simulation.clock.advanceUntilSettled(sleep(ms))
  const join = async (number: number) => {
    const { room } = await simulation.join(new Uint8Array(32).fill(number + 1), `page ${number}`)
    await wait(15_000)
    return room
  }
  simulation.webRtc.behindSymmetricNat.add('computer1').add('computer2')
  const [, ann, bob] = [await join(0), await join(1), await join(2)]
  const [received, closed] = [vi.fn(), vi.spyOn(TunnelPort.prototype, 'close')]
  onTestFinished(() => void vi.restoreAllMocks())
  bob.on('message', received)
  await wait(60_000)
  expect([bob.peers.get(ann.self)?.route, closed.mock.calls]).toEqual(['member', []])

  const dropping = vi.spyOn(TunnelPort.prototype, 'receive').mockImplementation(() => {})
  for (let count = 0; count < 2; count++) {
    void ann.send(bob.self, new Uint8Array(150_000))
    void bob.send(ann.self, new Uint8Array(150_000))
  }
  await wait(2000)
  dropping.mockRestore()
  await wait(15_000)
  void ann.send(bob.self, 'again')
  await wait(1000)
  expect(received.mock.calls.map(([{ message }]) => message.length)).toEqual([150_000, 150_000, 'again'.length])
})
