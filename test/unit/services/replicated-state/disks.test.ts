// How replicas are saved, and how the tabs of one browser share their disks. Never regenerate the fixtures.

// @module-tag ci

import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { fromHex } from '../../../../src/engine/core/bytes.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { segmentsMax } from '../../../../src/services/replicated-state/history/lineage.ts'
import { encodeJson, jsonBytesMax } from '../../../../src/services/replicated-state/machine.ts'
import { firstReplicaFormat } from '../../../../src/services/replicated-state/whole-replica.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import {
  append,
  failureOf,
  type Peers,
  peersWithFakeTimers,
  range,
  slowStorage,
  until,
  untilRecoverable,
} from './in-memory-peers.ts'
import secondFormat from './second-format.json' with { type: 'json' }

let peers: Peers
peersWithFakeTimers(fresh => (peers = fresh))

const keepFirst = ([first]: unknown[], command: unknown) => ({ state: [first ?? command], result: 0 })

it('saves a dispatch by appending to the log, whatever the size of the state', async () => {
  const storage = slowStorage(5)
  const reducer = (state: unknown[], length: number) => keepFirst(state, 'x'.repeat(length))
  const ann = await settled(peers.open('ann', { storage, reducer }))
  await settled(ann.dispatch(60_000))
  const write = vi.spyOn(storage, 'write')
  for (const _ of range(200)) await settled(ann.dispatch(0))
  const sizes = write.mock.calls.map(([, changes]) =>
    changes.reduce((sum, change) => sum + ('key' in change ? (change.value as Uint8Array).length : 0), 0),
  )
  expect(sizes.toSorted((left, right) => left - right)[sizes.length >> 1]).toBeLessThan(300)
  expect(sizes.reduce((sum, size) => sum + size) / 200).toBeLessThan(2500) // This includes the snapshots.
  expect((await storage.read((await storage.tables(''))[0]!)).length).toBeLessThan(70)
})

it('has room for the largest state next to the longest lineage', { timeout: 120_000 }, async () => {
  const reducer = (state: unknown[]) => keepFirst(state, 'x'.repeat(jsonBytesMax.state - 4))
  for (const index of range(segmentsMax + 30)) {
    const ann = await settled(peers.open('ann', { reducer }))
    await settled(ann.dispatch(index))
    await settled(ann.leave())
  }
  await settled(peers.open('ann', { reducer }))
  expect((await settled(peers.open('bob', { reducer }))).state[0]).toHaveLength(jsonBytesMax.state - 4)
})

it.each([
  ['damaged', (bytes: Uint8Array) => Uint8Array.of(...bytes, 0)],
  ['newer', (bytes: Uint8Array) => bytes.with(0, 99)],
])('reports a %s replica and leaves it untouched, whichever part is unreadable', async (code, change) => {
  const [ann] = await peers.start('ann')
  await settled(ann.dispatch('first'))
  await peers.close('ann')
  const storage = peers.storages.get('ann')!
  const [table] = (await storage.tables('')) as [string]
  for (const { key, value } of await storage.read(table)) {
    await settled(storage.write(table, [{ key, value: change(value as Uint8Array) }]))
    const write = vi.spyOn(storage, 'write')
    expect(await failureOf(peers.open('ann'))).toMatchObject({ code: 'storage', cause: { code } })
    expect(write).not.toHaveBeenCalled()
    write.mockRestore()
    await settled(storage.write(table, [{ key, value }]))
  }
  expect((await settled(peers.open('ann'))).state).toEqual(['first'])
})

it('opens a replica in the first format, which an only voter saved after 70 commands', async () => {
  const storage = slowStorage(5)
  peers.id = '0123456789abcdef'
  const value = new Uint8Array(readFileSync(new URL('first-format.bin', import.meta.url)))
  await settled(storage.write(`replicas/${peers.roomOf('ann').id}/${peers.id}/migrated`, [{ key: 'replica', value }]))
  const reducer = (state: unknown[]) => append(state, 'other')
  expect(await failureOf(peers.open('ann', { storage, reducer }))).toMatchObject({ code: 'reducer-changed' })
  await settled((await settled(peers.open('ann', { storage }))).dispatch(70))
  await peers.close('ann')
  await settled(peers.open('ann', { storage }))
  expect((await settled(peers.open('bob'))).state).toEqual(range(71))
})

it('archives the shorter of two histories that had forked in the first format', async () => {
  peers.id = '0123456789abcdef'
  const original = firstReplicaFormat.decode(new Uint8Array(readFileSync(new URL('first-format.bin', import.meta.url))))
  const [epoch, machine] = [
    original.epoch + 2 ** 32 + 1,
    { version: 1, digest: 'other', json: encodeJson(['mine'], 'state') },
  ]
  const fork = { node: peerId('fork'), epoch, raft: null, known: { epoch, term: 2, index: 3, machine } }
  for (const [name, saved] of [
    ['ann', original],
    ['bob', fork],
  ] as const) {
    peers.storages.set(name, slowStorage(5))
    const table = `replicas/${peers.roomOf(name).id}/${peers.id}/migrated`
    await settled(peers.storages.get(name)!.write(table, [firstReplicaFormat.entry('replica', saved)]))
  }
  const [, bob] = await peers.start('ann', 'bob')
  expect([bob.state, bob.archives]).toMatchObject([range(70), [{ state: ['mine'] }]])
})

it('opens a replica in the second format, whose log holds commands and an upgrade', async () => {
  const storage = slowStorage(5)
  peers.id = '0123456789abcdef'
  const entries = Object.entries(secondFormat).map(([key, hex]) => ({ key, value: fromHex(hex) }))
  await settled(storage.write(`replicas/${peers.roomOf('bob').id}/${peers.id}/disk`, entries))
  const bob = peers.open('bob', {
    storage,
    reducer: (state, command, { sender }) => append(state, `${sender} ${command}`),
    version: 2,
    migrations: [{ from: 1, migrate: state => [...state, 'upgraded'] }],
  })
  expect((await settled(bob)).state).toEqual(['ann 1', 'upgraded', 'ann 2'])
})

describe('tabs that share a storage', () => {
  async function openTabs(count: number) {
    const storage = slowStorage(5)
    const names = range(count).map(index => `tab${index}`)
    for (const name of [...names, 'reopened', 'another']) peers.storages.set(name, storage)
    const states = await peers.start(...names)
    await settled(states[0]!.dispatch('first'))
    return names
  }

  it.each([2, 3, 5])('continue without a recovery when all but the last of %i close', async count => {
    const names = await openTabs(count)
    const survivor = peers.states.get(names.at(-1)!)!
    const reasons = new Set<unknown>()
    survivor.subscribe((_, { reason }) => reasons.add(reason))
    await peers.close(...names.slice(0, -1))
    expect(await settled(survivor.dispatch('second'))).toBe(1)
    await until(() => survivor.status.role === 'leader' && survivor.status.voterCount === 1)
    await peers.settle()
    expect(survivor.status).toMatchObject({ recoveryCount: 0, voters: [names.at(-1)], learners: [] })
    expect(reasons).not.toContain('no-majority')
  })

  it('resume in one tab after three voters have closed, and free the other disks again', async () => {
    await peers.close(...(await openTabs(3)))
    const reopened = await settled(peers.open('reopened'))
    expect(await settled(reopened.dispatch('second'))).toBe(1)
    await peers.settle()
    await peers.start('another', 'tab0')
    expect(await peers.storages.get('tab0')!.tables('')).toHaveLength(3)
    expect(reopened.status).toMatchObject({ recoveryCount: 0, voters: ['another', 'reopened', 'tab0'] })
  })

  it('open the disk of a tab that closed before they had heard from it', async () => {
    await openTabs(1)
    peers.drops = () => true
    const opening = peers.open('another')
    await peers.settle()
    await peers.close('tab0')
    expect((await settled(opening)).state).toEqual(['first'])
  })

  it.each([
    ['had met', true],
    ['had never met', false],
  ])('show the archive of a closed tab whose history %s the longer one', async (_, haveMet) => {
    await openTabs(2)
    const [longer, shorter] = [peers.states.get('tab0')!, peers.states.get('tab1')!]
    peers.drops = () => true
    await untilRecoverable(shorter)
    await settled(shorter.recover())
    await settled(Promise.all([shorter.dispatch('mine'), longer.dispatch('one'), longer.dispatch('two')]))
    peers.drops = () => !haveMet
    await peers.settle()
    await peers.close('tab0', 'tab1')
    peers.drops = () => false

    const reopened = await settled(peers.open('reopened'))
    await until(() => reopened.archives.length > 0, 15_000)
    expect([reopened.state, reopened.archives]).toMatchObject([['first', 'one', 'two'], [{ state: ['first', 'mine'] }]])
    await peers.settle()
    await peers.close('reopened')
    const again = await settled(peers.open('reopened'))
    await until(() => again.archives.length > 0, 15_000)
    await settled(again.discardArchive(again.archives[0]!.id))
    await vi.advanceTimersByTimeAsync(25_000)
    const [another] = await peers.start('another')
    expect([again.archives, another.archives]).toEqual([[], []])
  })

  it('keep running a voter for a tab that never votes', async () => {
    await openTabs(1)
    const learner = await settled(peers.open('another', { voter: 'never' }))
    await peers.close('tab0')
    await vi.advanceTimersByTimeAsync(10_000)
    expect(await settled(learner.dispatch('second'))).toBe(1)
  })
})
