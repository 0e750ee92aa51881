// These are the network conditions that `bench network` puts a connected pair of browsers through.

import { setTimeout as delay } from 'node:timers/promises'
import type { Laptop, TestNetwork } from '../../e2e/network/network-namespaces.ts'

export interface Condition {
  readonly name: string
  readonly title: string
  /** The route at the start. The other libraries have no relayed route without a TURN server. */
  readonly route: 'direct' | 'relay'
  readonly roundTripMs?: number
  /** Sends one message of this size after `impair`, instead of ten small ones per second in each direction throughout. */
  readonly messageBytes?: number
  readonly resumeTargetSeconds?: number
  /** The time to resume is measured from when this finishes. */
  impair(laptops: readonly [Laptop, Laptop], network: TestNetwork): Promise<void> | void
}

const blackout = (route: Condition['route'], seconds: number): Condition => ({
  name: `${route === 'relay' ? 'relayed-' : ''}blackout-${seconds}`,
  title: `Blackout of ${seconds} s on a ${route === 'relay' ? 'relayed' : 'direct'} route`,
  route,
  async impair([laptop]) {
    laptop.startBlackout()
    await delay(seconds * 1000)
    laptop.endBlackout()
  },
})

export const conditions: readonly Condition[] = [
  ...[8, 15, 30].map(seconds => blackout('direct', seconds)),
  ...[5, 30].map(seconds => blackout('relay', seconds)),
  {
    name: 'new-address',
    title: 'New address with no direct path',
    route: 'direct',
    resumeTargetSeconds: 5,
    impair(laptops) {
      for (const laptop of laptops) laptop.isolate()
      laptops[0].changeAddress()
    },
  },
  {
    name: 'relay-restart',
    title: 'Relay restart on a relayed route',
    route: 'relay',
    impair: (_, network) => network.restartRelay(),
  },
  {
    name: 'large-message',
    title: 'A 200 kB message at 440 ms RTT and 5% loss',
    route: 'direct',
    roundTripMs: 440,
    messageBytes: 200_000,
    impair(laptops) {
      for (const laptop of laptops) laptop.losePackets(5)
    },
  },
]
