// Replicated state in a room that is too large for a full mesh, where learners send few beacons.

// @module-tag full

import '../../../../src/services/replicated-state/open-state.ts' // Virtual time would run on during the import.
import { expect, it } from 'vitest'
import {
  createReplicatedState,
  joinReplicatedState,
} from '../../../../src/services/replicated-state/replicated-state.ts'
import { settled, until, usePlayingClasses, wait } from '../classroom/playing-class.ts'
import { withOverlayRooms } from '../scaling/overlay-rooms.ts'

usePlayingClasses()

const reducer = (state: number, amount: number) => ({ state: state + amount })

it('keeps listing learners between their beacons, and serves them after a failover', { timeout: 300_000 }, () =>
  withOverlayRooms(22, async (rooms, network) => {
    const [creator, ...others] = rooms
    const first = await settled(createReplicatedState(creator, { reducer, initial: 0 }))
    const joining = others.map(room => joinReplicatedState(room, first.id, { reducer }))
    const replicas = [first, ...(await settled(Promise.all(joining)))]
    const learnerCounts = () => replicas.map(({ status }) => status.learners.length)
    await until(() => learnerCounts().every(count => count === 17))
    for (let second = 0; second < 8; second++) {
      await wait(1000)
      expect(learnerCounts()).toEqual(replicas.map(() => 17))
    }
    const leaderIndex = replicas.findIndex(({ status }) => status.role === 'leader')
    network.setAsleep(rooms[leaderIndex]!.self, true)
    const survivors = replicas.filter((_, index) => index !== leaderIndex)
    await settled(survivors.find(({ status }) => status.role === 'learner')!.dispatch(1))
    await until(() => survivors.every(({ state }) => state === 1), 5000)
  }),
)
