// What happens when a state has two histories, after recoveries or a restored backup, and when voters only seem to be gone.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { wireVersion } from '../../../../src/network/base/versions/greeting.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import {
  copyOf,
  failureOf,
  type List,
  type Peers,
  peersWithFakeTimers,
  range,
  slowStorage,
  until,
  untilRecoverable,
} from './in-memory-peers.ts'

let peers: Peers
peersWithFakeTimers(fresh => (peers = fresh))

const dispatchAll = (state: List, commands: readonly unknown[]) =>
  settled(Promise.all(commands.map(command => state.dispatch(command))))
const archivesOf = ({ archives }: List) => archives.map(({ state }) => state)

async function recoverAlone(name: string): Promise<List> {
  const state = await settled(peers.open(name))
  await untilRecoverable(state)
  await settled(state.recover())
  return state
}

async function expectEveryoneToHave(commands: readonly unknown[]): Promise<void> {
  await peers.settle()
  for (const state of peers.states.values()) expect(await settled(state.read())).toEqual(commands)
}

describe('two recoveries', () => {
  async function closeThreeVoters(): Promise<void> {
    const [a] = await peers.start('a', 'b', 'c')
    await settled(a.dispatch('base'))
    await peers.settle()
    await peers.close('a', 'b', 'c')
  }

  it.each([1, 2])('never let %i without new commands displace one that has some', async count => {
    await closeThreeVoters()
    await recoverAlone('a')
    if (count === 2) {
      await peers.start('d')
      await peers.close('a', 'd')
      await recoverAlone('d')
      await peers.start('a')
      await peers.close('d')
    }
    await peers.close('a')
    await recoverAlone('b')
    await dispatchAll((await peers.start('c'))[0], range(30))
    await peers.start('a')
    await expectEveryoneToHave(['base', ...range(30)])
    expect([...peers.states.values()].flatMap(archivesOf)).toEqual([])
  })

  it('archive the shorter history until the app discards it', async () => {
    await closeThreeVoters()
    await dispatchAll(await recoverAlone('a'), ['mine'])
    await peers.close('a')
    const b = await recoverAlone('b')
    await dispatchAll(b, ['one', 'two'])
    peers.network.partition([peerId('a')])
    const a = await settled(peers.open('a'))
    const told: unknown[] = []
    a.subscribe(() => told.push(...archivesOf(a)))
    peers.network.heal()
    await until(() => told.length > 0)
    await expectEveryoneToHave(['base', 'one', 'two'])
    expect([a.archives, b.archives]).toMatchObject([[{ state: ['base', 'mine'], commandCount: 2, version: 1 }], []])

    await peers.close('a')
    const [reopened] = await peers.start('a')
    expect(archivesOf(reopened)).toEqual([['base', 'mine']])
    await settled(reopened.discardArchive(reopened.archives[0]!.id))
    await peers.close('a')
    expect(archivesOf((await peers.start('a'))[0])).toEqual([])
  })
})

it('keeps one history if a command reaches a reloaded leader before its election is saved', async () => {
  const disk = slowStorage(100)
  peers.storages.set('ann', disk)
  const [, bob] = await peers.start('ann', 'bob')
  await settled(bob.dispatch('before'))
  await peers.close('ann')
  const dispatching = bob.dispatch('during')
  const ann = await settled(peers.open('ann'))
  await settled(dispatching)
  await settled(bob.dispatch('after'))
  await peers.settle()
  for (const state of [ann, bob]) expect([state.state, archivesOf(state)]).toEqual([['before', 'during', 'after'], []])
})

describe('a recovery without new commands', () => {
  it('gives way to an old voter that has more, and resumes the old group with it', async () => {
    const [a, b] = await peers.start('a', 'b', 'c')
    peers.drops = (_, to) => to === 'c'
    await settled(a.dispatch('later'))
    await until(() => b.state.length === 1)
    await peers.close('a', 'b', 'c')
    peers.drops = () => false
    expect((await recoverAlone('c')).state).toEqual([])
    await peers.start('b')
    await expectEveryoneToHave(['later'])
    expect(peers.states.get('c')!.status.recoveryCount).toBe(0)
  })

  it('gives way to a voter that does not know that its last command was committed', async () => {
    const [a, b] = await peers.start('a', 'b', 'c')
    await settled(a.dispatch('first'))
    await peers.settle()
    a.subscribe(state => state.length === 2 && (peers.drops = () => true))
    let sent = 0
    peers.drops = (from, to) => from === 'a' && (to === 'c' || sent++ > 0)
    await settled(a.dispatch('second'))
    expect(b.state).toEqual(['first'])
    await peers.close('a', 'b', 'c')
    peers.drops = () => false
    await recoverAlone('c')
    await peers.start('b')
    await expectEveryoneToHave(['first', 'second'])
  })
})

describe('a peer that runs another release', () => {
  it.each([
    [-1, 'older version'],
    [1, 'newer version'],
  ])('does not look dead if its version differs by %i', async (difference, message) => {
    await settled(peers.open('server', { voter: 'preferred' }))
    await peers.start('ann')
    await peers.close('ann', 'server')
    peers.wireVersions.set('server', wireVersion + difference)
    await dispatchAll(await settled(peers.open('server', { voter: 'preferred' })), range(20))
    const ann = await settled(peers.open('ann'))
    await vi.advanceTimersByTimeAsync(30_000)
    expect(ann.status).toMatchObject({ canRecover: false, message: expect.stringContaining(message) })
    for (const call of [() => ann.recover(), () => ann.read(), () => ann.dispatch('never')])
      expect(await failureOf(call())).toMatchObject({ code: 'incompatible', outcome: 'refused' })

    await peers.close('server')
    peers.wireVersions.clear()
    await settled(peers.open('server', { voter: 'preferred' }))
    await expectEveryoneToHave(range(20))
  })
})

describe.each(['open', 'reopened'])('an always-on peer that is restored from a backup, with a tab that is %s', tab => {
  const openServer = () => settled(peers.open('server', { voter: 'preferred' }))

  /** The tab and the restored peer each commit commands that the other lacks, and then they meet. */
  async function fork(byTab: readonly unknown[], byServer: readonly unknown[]): Promise<[List, List]> {
    await dispatchAll(await openServer(), ['base'])
    let [ann] = await peers.start('ann')
    const backup = await copyOf(peers.storages.get('server')!)
    await peers.close('server')
    await openServer()
    await dispatchAll(ann, byTab)
    await peers.start('visitor')
    await peers.close('visitor', 'server')
    peers.network.partition([peerId('ann')])
    if (tab === 'reopened') ann = await peers.close('ann').then(() => settled(peers.open('ann')))
    peers.storages.set('server', backup)
    const server = await openServer()
    for (const command of byServer) await settled(server.dispatch(command))
    peers.network.heal()
    return [ann, server]
  }

  it("gets the later commands back from the tab, whose reads never miss the tab's own writes", async () => {
    const [ann, server] = await fork(['mine'], [])
    await until(() => ann.status.isAvailable)
    expect(await settled(ann.read())).toEqual(['base', 'mine'])
    await until(() => ann.status.isHeldByAlwaysOnPeers)
    await expectEveryoneToHave(['base', 'mine'])
    expect([ann, server].flatMap(archivesOf)).toEqual([])
  })

  it('archives its own commands if the tab has more', async () => {
    const [ann, server] = await fork([1, 2], ['a'])
    await expectEveryoneToHave(['base', 1, 2])
    expect([ann, server].map(archivesOf)).toEqual([[], [['base', 'a']]])
  })

  it.each([1, 100])('makes the tab archive its command if the peer has committed %i since', async count => {
    const [ann, server] = await fork(['mine'], range(count))
    await expectEveryoneToHave(['base', ...range(count)])
    expect([ann, server].map(archivesOf)).toEqual([[['base', 'mine']], []])
  })

  it.each([0, 3])('carries on after %i new commands if only the logs differ', async count => {
    const [ann, server] = await fork([], range(count))
    await peers.settle()
    await settled(ann.dispatch('next'))
    await expectEveryoneToHave(['base', ...range(count), 'next'])
    expect([ann, server].flatMap(archivesOf)).toEqual([])
  })
})
