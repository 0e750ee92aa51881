// Guarantee: an outsider cannot join a room with a closed roster, even with records that the same owner signed for another room.

import { expect, it, vi } from 'vitest'
import { ownerAuthor, RecordStore } from '../../../src/network/room/records/store.ts'
import { ownerKey } from '../../../src/network/room/roster/owner-key.ts'
import { rosterTopic } from '../../../src/network/room/roster/roster-state.ts'
import { joinAsRealPeer, type RealPeerOptions, startRelayInAnotherProcess, useRelayProcess } from '../real-network.ts'

useRelayProcess()

/** Also returns the store in which the peer keeps the records that it receives. */
async function joinWithStore(options: RealPeerOptions) {
  const subscribe = vi.spyOn(RecordStore.prototype, 'subscribe')
  const { roster } = await joinAsRealPeer(options)
  const store = subscribe.mock.contexts[0] as RecordStore
  subscribe.mockRestore()
  return { roster: roster!, store }
}

it('a roster is not valid in a room that differs only in its password', async () => {
  const key = ownerKey()
  const place = { relay: await startRelayInAnotherProcess(), room: 'cs101', site: 'school' }
  const { roster, store } = await joinWithStore({ ...place, password: 'students', owner: key })
  roster.setAdmission('open')
  const signed = await store.sign(store.get({ author: ownerAuthor, topic: rosterTopic })!)
  const admissionAfterReplay = async (password: string) => {
    const victim = await joinWithStore({ ...place, relay: await startRelayInAnotherProcess(), password, owner: key.id })
    await victim.store.receive(signed)
    return victim.roster.admission
  }
  expect([await admissionAfterReplay('students'), await admissionAfterReplay('staff')]).toEqual(['open', null])
})
