// A replica whose storage is full waits for space, and the others neither count on it nor take it for gone.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { searchMs } from '../../../../src/services/replicated-state/outage.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { fillable } from '../../storage/test-storage.ts'
import { failureOf, type Peers, peersWithFakeTimers, slowStorage, until, untilRecoverable } from './in-memory-peers.ts'

let peers: Peers
peersWithFakeTimers(fresh => (peers = fresh))

/** Call this before the peer opens the state. */
function diskOf(name: string) {
  const disk = fillable(slowStorage(5))
  const reports: string[] = []
  peers.storages.set(name, disk.storage)
  peers.roomOf(name).on('storage-error', ({ code, message }) => reports.push(`${code}: ${message}`))
  peers.roomOf(name).on('storage-recovery', ({ message }) => reports.push(message))
  return Object.assign(disk, { reports })
}

/** The always-on peer is the only voter. It has committed "first", and has failed to save "second". */
async function fillAlwaysOnPeer() {
  const disk = diskOf('server')
  const server = await settled(peers.open('server', { voter: 'preferred' }))
  const [ann] = await peers.start('ann')
  await settled(ann.dispatch('first'))
  await peers.settle() // The entry is on disk already, but the fact that it is committed is saved later.
  disk.isFull = true
  expect(await failureOf(ann.dispatch('second'))).toMatchObject({ outcome: 'unknown' })
  return { disk, server, ann }
}

it('resumes once there is space, reports both events once, and offers no recovery in between', async () => {
  const { disk, server, ann } = await fillAlwaysOnPeer()
  const statuses = [server, ann].map(({ status }) => status)
  for (const state of [server, ann]) state.subscribe((_, status) => statuses.push(status))
  await vi.advanceTimersByTimeAsync(2 * searchMs)
  expect([server.status, ann.status]).toMatchObject(Array(2).fill({ isAvailable: false, reason: 'storage-full' }))
  expect([server.state, ann.state]).toEqual([['first'], ['first']])
  const calls: Promise<unknown>[] = [ann.dispatch('refused'), ann.read(), ann.recover(), server.dispatch('refused')]
  for (const call of calls.map(call => call.catch(error => error)))
    expect(await settled(call)).toMatchObject({ code: 'storage-full', outcome: 'refused' })

  disk.isFull = false
  await until(() => ann.status.isHeldByAlwaysOnPeers, 2000)
  await settled(ann.dispatch('third'))
  expect(await settled(server.read())).toEqual(['first', 'second', 'third'])
  expect(statuses.filter(({ canRecover, reason }) => canRecover || reason === 'no-majority')).toEqual([])
  expect(disk.reports).toEqual([
    `full: Cannot save replicated state ${server.id}, and will keep trying. There is no space.`,
    `Saving replicated state ${server.id} works again.`,
  ])
})

it('shows the state to a newcomer, and after a restart, while the only voter has no space', async () => {
  const { disk } = await fillAlwaysOnPeer()
  await peers.close('ann', 'server')
  peers.roomOf('server').on('storage-error', () => {})
  const server = await settled(peers.open('server', { voter: 'preferred' }))
  const bob = await settled(peers.open('bob'))
  await vi.advanceTimersByTimeAsync(2 * searchMs)
  for (const state of [server, bob]) expect([state.state, state.status.reason]).toEqual([['first'], 'storage-full'])
  disk.isFull = false
  await until(() => bob.status.isAvailable)
  expect(await settled(bob.dispatch('third'))).toBe(1)
})

it('offers recovery only after a full search once that voter has gone, and writes nothing after leaving', async () => {
  const { disk, ann } = await fillAlwaysOnPeer()
  await vi.advanceTimersByTimeAsync(2 * searchMs)
  await peers.close('server')
  const write = vi.spyOn(disk.storage, 'write')
  await vi.advanceTimersByTimeAsync(searchMs - 1000)
  expect(ann.status).toMatchObject({ reason: 'no-majority', canRecover: false })
  await untilRecoverable(ann)
  expect(write).not.toHaveBeenCalled()
})

it.each(['ann', 'bob'])('replaces the voter %s, which catches up once it has space', async name => {
  const disk = diskOf(name)
  const [, , cy] = await peers.start('ann', 'bob', 'cy', 'dee')
  expect([cy.status.leader, cy.status.voters]).toEqual(['ann', ['ann', 'bob', 'cy']])
  disk.isFull = true
  await settled(cy.dispatch('first'))
  await peers.settle()
  expect(cy.status).toMatchObject({ voterCount: 3, voters: ['ann', 'bob', 'cy', 'dee'].filter(id => id !== name) })
  disk.isFull = false
  await until(() => peers.states.get(name)!.status.isAvailable)
  expect(await settled(peers.states.get(name)!.dispatch('second'))).toBe(1)
})

it('offers no recovery while two of three voters have no space', async () => {
  const disks = [diskOf('bob'), diskOf('cy')]
  const [ann] = await peers.start('ann', 'bob', 'cy')
  for (const disk of disks) disk.isFull = true
  await failureOf(ann.dispatch('first', { timeoutMs: 2 * searchMs }))
  expect(ann.status).toMatchObject({ reason: 'storage-full', canRecover: false })
  disks[0]!.isFull = false
  await until(() => ann.status.isAvailable)
  await settled(ann.dispatch('second'))
})

it.each(['create', 'join'])('a tab refuses to %s a state without space for a first copy', async call => {
  if (call === 'join') await peers.start('ann')
  diskOf('bob').isFull = true
  expect(await failureOf(peers.open('bob'))).toMatchObject({ code: 'storage-full', cause: { code: 'full' } })
})

it.each(['create', 'join'])('an always-on peer waits for space to %s a state', async call => {
  if (call === 'join') await peers.start('ann')
  const disk = diskOf('server')
  disk.isFull = true
  const opening = peers.open('server', { voter: 'preferred' })
  await vi.advanceTimersByTimeAsync(5000)
  expect(disk.reports).toHaveLength(1)
  disk.isFull = false
  const server = await settled(opening)
  await until(() => server.status.isHeldByAlwaysOnPeers)
  expect(await settled(server.dispatch('first'))).toBe(0)
})
