// Goal: a page that waits for a vote opens no connections. Method: a room and a channel that the test provides.

import { expect, it, vi } from 'vitest'
import { viaOtherPeers } from '../../../src/swarm/network-adapters/network-adapter.ts'
import { VoteFollower } from '../../../src/swarm/voting/vote-follower.ts'

it('asks only connected members whether there is a vote', () => {
  const peers = new Map(Object.entries({ ann: { route: 'direct' }, bob: { route: viaOtherPeers } }))
  const ask = vi.fn(async (_member: string) => null)
  const follower = new VoteFollower({ room: { peers }, channel: { ask } } as never)
  for (let count = 0; count < 50; count++) follower.follow(null, null)
  expect(new Set(ask.mock.calls.map(([member]) => member))).toEqual(new Set(['ann']))
})
