// Deploying a new version of an app's reducer.

// @module-tag ci

import { expect, it } from 'vitest'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import {
  append,
  failureOf,
  type Peers,
  peersWithFakeTimers,
  range,
  until,
  untilRecoverable,
} from './in-memory-peers.ts'

let peers: Peers
peersWithFakeTimers(fresh => (peers = fresh))

/** Version 1 appends numbers and refuses text. Version 2 stores every item as text. */
const v1 = { reducer: (state: unknown[], item: number) => append(state, Number(item.toFixed())) }
const toText = (state: unknown[]) => state.map(String)
const v2 = {
  version: 2,
  reducer: (state: unknown[], item: unknown) => append(state, `${item}`),
  migrations: [{ from: 1, reducer: v1.reducer, migrate: toText }],
}
const open = (name: string, options: Parameters<Peers['open']>[1]) => settled(peers.open(name, options))

it('moves the vote to a newer tab, migrates through the log, and tells older tabs to reload', async () => {
  const old = [await open('ann', v1), await open('bob', v1), await open('cy', v1)] as const
  await peers.settle()
  await settled(old[0].dispatch(1))
  const dee = await open('dee', v2)
  expect(dee.state).toEqual(['1'])
  expect(await settled(dee.dispatch('new kind'))).toBe(1)
  await until(() => old.every(({ status }) => status.reason === 'outdated'))
  expect([old[0].state, old[0].status.message]).toEqual([[1], expect.stringContaining('Reload')])
  expect(await failureOf(old[0].dispatch(2))).toMatchObject({ code: 'outdated', outcome: 'refused' })
  expect(await failureOf(peers.open('eve', v1))).toMatchObject({ code: 'outdated' })
  await peers.close('ann')
  expect((await open('ann', v2)).state).toEqual(['1', 'new kind'])
})

it('waits for an always-on peer, which never sees a command that is too new for it', async () => {
  const server = await open('server', { ...v1, voter: 'preferred' })
  const [ann, bob] = [await open('ann', v1), await open('bob', v2)]
  await settled(ann.dispatch(1))
  expect(await failureOf(bob.dispatch('new kind'))).toMatchObject({ code: 'timeout', outcome: 'refused' })
  expect([bob.status.reason, await settled(bob.read()), server.state]).toEqual(['upgrading', ['1'], [1]])
  await peers.close('server')
  await open('server', { ...v2, voter: 'preferred' })
  await settled(bob.dispatch('new kind'))
  expect([bob.state, bob.status.recoveryCount]).toEqual([['1', 'new kind'], 0])
})

it.each([2, 3])('waits for the last of %i always-on peers', async count => {
  const names = range(count).map(index => `server${index}`)
  for (const name of names) await open(name, { ...v1, voter: 'preferred' })
  const ann = await open('ann', v1)
  for (const name of names.toReversed()) {
    await peers.settle()
    await settled(ann.dispatch(1))
    await peers.close(name)
    await open(name, { ...v2, voter: 'preferred' })
  }
  await until(() => ann.status.reason === 'outdated')
  expect(await settled(peers.states.get('server0')!.dispatch('new kind'))).toBe(count)
})

it.each([5, 100])('replays %i saved commands with their own reducer, across two versions', async count => {
  const ann = await open('ann', v1)
  for (const item of range(count)) await settled(ann.dispatch(item))
  expect(await failureOf(ann.dispatch('refused'))).toMatchObject({ code: 'reducer' })
  await peers.close('ann')
  const migrations = [...v2.migrations, { from: 2, migrate: (state: unknown[]) => state.toReversed() }]
  await settled((await open('ann', { ...v2, version: 3, migrations })).dispatch('last'))
  await peers.close('ann')
  const reopened = await open('ann', { ...v2, version: 3, migrations })
  expect(reopened.state).toEqual([...toText(range(count)).reverse(), 'last'])
  await peers.close('ann')
  expect(await failureOf(peers.open('ann', v2))).toMatchObject({ code: 'outdated' })
})

it('does not apply a refused command when a newer tab recovers', async () => {
  const [ann] = [await open('ann', v1), await open('bob', v1)]
  await failureOf(ann.dispatch('refused'))
  await peers.settle()
  await peers.close('ann', 'bob')
  const bob = await open('bob', v2)
  await untilRecoverable(bob)
  await settled(bob.recover())
  await settled(bob.dispatch('new kind'))
  expect(bob.state).toEqual(['new kind'])
})

it.each([
  ['is missing', [], 'no migration from that version'],
  ['throws', [{ from: 1, reducer: v1.reducer, migrate: (state: any) => state.a.b }], 'migration from version 1 failed'],
])('leaves the state to the previous version if the migration %s', async (_, migrations, message) => {
  const ann = await open('ann', v1)
  await settled(ann.dispatch(1))
  const expected = { code: 'reducer-changed', message: expect.stringContaining(message) }
  expect(await failureOf(peers.open('bob', { ...v2, migrations }))).toMatchObject(expected)
  await settled(ann.dispatch(2))
  await peers.close('ann')
  expect(await failureOf(peers.open('ann', { ...v2, migrations }))).toMatchObject(expected)
  expect((await open('ann', v1)).state).toEqual([1, 2])
})

it.each([{ version: 0 }, { version: 3, migrations: [{ from: 1 }] }])('rejects the options %j', async options => {
  expect(await failureOf(peers.open('ann', options))).toMatchObject({ code: 'invalid' })
})
