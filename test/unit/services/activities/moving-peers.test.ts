// All six activities survive a peer's move to another tab, its loss, and its return with its disk.

// @module-tag ci

import { describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { ActivityDefinition } from '../../../../src/services/activities/definition.ts'
import { dhtActivity } from '../../../../src/services/activities/dht/definition.ts'
import { DhtSession } from '../../../../src/services/activities/dht/session.ts'
import { documentActivity } from '../../../../src/services/activities/document/definition.ts'
import { DocumentSession } from '../../../../src/services/activities/document/session.ts'
import { gossipActivity } from '../../../../src/services/activities/gossip/definition.ts'
import { GossipSession } from '../../../../src/services/activities/gossip/session.ts'
import { proofOfStakeActivity } from '../../../../src/services/activities/proof-of-stake/definition.ts'
import { ProofOfStakeSession } from '../../../../src/services/activities/proof-of-stake/session.ts'
import { proofOfWorkActivity } from '../../../../src/services/activities/proof-of-work/definition.ts'
import { ProofOfWorkSession } from '../../../../src/services/activities/proof-of-work/session.ts'
import type { AnySession } from '../../../../src/services/activities/session.ts'
import { voteActivity } from '../../../../src/services/activities/vote/definition.ts'
import { ByzantineVoteSession } from '../../../../src/services/activities/vote/session.ts'
import { closePagesBetweenTests, MovingPeers, type Name, names, pass, type SessionClass } from './moving-peers.ts'
import { settle, until } from './swarm-pages.ts'

closePagesBetweenTests()

interface Case<Session extends AnySession> {
  readonly definition: ActivityDefinition
  readonly Session: SessionClass<Session>
  /** Makes the peer change the shared state. Returns a test of whether a peer has that change. */
  change(peers: MovingPeers<Session>, name: Name): Promise<(model: Session['actor']) => boolean>
  /** How many of the peers keep a change. By default, all do. */
  readonly holderCount?: number
}

async function start<Session extends AnySession>({ definition, Session }: Case<Session>) {
  const peers = new MovingPeers(definition, Session)
  await peers.open(...names)
  await pass(500)
  return peers
}

const gossip: Case<GossipSession> = {
  definition: gossipActivity,
  Session: GossipSession,
  async change(peers, name) {
    await settle(peers.session(name).perform('spread', { text: name }))
    return ({ rumors }) => rumors.some(({ text }) => text === name)
  },
}

const dht: Case<DhtSession> = {
  definition: dhtActivity,
  Session: DhtSession,
  holderCount: 2,
  async change(peers, name) {
    await settle(peers.session(name).perform('store', { key: name, value: 'value' }))
    return model => model.storedValue(name) === 'value'
  },
}

const document: Case<DocumentSession> = {
  definition: documentActivity,
  Session: DocumentSession,
  async change(peers, name) {
    await settle(peers.session(name).perform('insert', { text: name }))
    return ({ text }) => text.includes(name)
  },
}

const proofOfWork: Case<ProofOfWorkSession> = {
  definition: proofOfWorkActivity,
  Session: ProofOfWorkSession,
  async change(peers, name) {
    await settle(peers.session(name).perform('mine', {}))
    return ({ report }) => report.blocks.some(({ miner }) => miner === name)
  },
}

const proofOfStake: Case<ProofOfStakeSession> = {
  definition: proofOfStakeActivity,
  Session: ProofOfStakeSession,
  async change(peers, name) {
    const balance = peers.model(name).balance - 10
    await settle(peers.session(name).perform('pay', { to: 'Yak', amount: 10 }))
    expect(peers.model(name).payment?.status.type).toBe('finalized')
    return ({ accounts }) => accounts.some(account => account.peer === name && account.balance <= balance + 5)
  },
}

const vote: Case<ByzantineVoteSession> = {
  definition: voteActivity,
  Session: ByzantineVoteSession,
  async change(peers, name) {
    await settle(peers.session(name).perform('start', {}))
    const id = peers.model(name).session.vote?.id
    await castAll(peers)
    await until(() => peers.model(name).session.vote?.phase === 'closed')
    return ({ session }) =>
      [session.vote, session.previousVote].some(vote => vote?.id === id && vote?.phase === 'closed')
  },
}

async function castAll(peers: MovingPeers<ByzantineVoteSession>): Promise<void> {
  await until(() => peers.models.every(({ canCast }) => canCast))
  for (const model of peers.models) void model.cast(0)
}

const cases: Record<string, Case<any>> = { gossip, dht, document, proofOfWork, proofOfStake, vote }

describe.each(Object.entries(cases))('%s', (kind, activity) => {
  const { change, holderCount } = activity
  const untilHeld = (peers: MovingPeers<any>, has: (model: any) => boolean) =>
    until(() => peers.models.filter(has).length >= (holderCount ?? peers.models.length), 30_000)

  it('is restored from a peer’s own disk, with no other peer to ask', async () => {
    const peers = await start(activity)
    const has = await change(peers, 'Fox')
    await untilHeld(peers, has)
    const holder = names.findLast(name => has(peers.model(name))) ?? 'Yak'
    await pass(100)
    peers.close(...names)
    await peers.open(holder)
    await until(() => has(peers.model(holder)), 10_000)
  }, 60_000)

  it('goes on after three peers have moved at once', async () => {
    const peers = await start(activity)
    const hasFirst = await change(peers, 'Fox')
    await peers.move(['Fox', 'Owl', 'Yak'])
    await untilHeld(peers, hasFirst)
    await pass(500)
    await untilHeld(peers, await change(peers, 'Owl'))
  }, 60_000)

  it('goes on without the first peer, which catches up when it is reopened', async () => {
    const peers = await start(activity)
    const hasFirst = await change(peers, 'Elk')
    await untilHeld(peers, hasFirst)
    peers.close('Elk')
    await pass(500)
    const hasSecond = await change(peers, 'Fox')
    await untilHeld(peers, hasSecond)
    await vi.advanceTimersByTimeAsync(20_000)
    await peers.open('Elk')
    await untilHeld(peers, hasFirst)
    await pass(500)
    await untilHeld(peers, kind === 'vote' ? await change(peers, 'Elk') : hasSecond)
  }, 60_000)
})

it('does not say that a moved peer missed a rumor that it had heard', async () => {
  const peers = await start(gossip)
  peers.session('Elk').configure({ fanout: 3 })
  await pass(1000)
  await gossip.change(peers, 'Elk')
  await pass(6000)
  const before = peers.session('Elk').snapshot
  await peers.move(['Elk', 'Fox'])
  await pass(3000)
  for (const { snapshot } of peers.sessions)
    expect(snapshot?.picture.spread?.firsts).toEqual(before?.picture.spread?.firsts)
  expect(peers.session('Fox').snapshot?.caption).toBe('Every peer knows the newest rumor.')
})

it('confirms a STORE only once the value is on the disk', async () => {
  const peers = await start(dht)
  peers.writeMs = 1000
  const has = await dht.change(peers, 'Elk')
  peers.close(...names)
  await peers.open(...names) // This fences off any write that is still on its way.
  expect(peers.models.filter(has)).toHaveLength(2)
})

it('finds a value although its holders move during the lookup, and does not replay the put', async () => {
  const peers = await start(dht)
  const has = await dht.change(peers, 'Elk')
  const holders = names.filter(name => has(peers.model(name)))
  const reader = peers.session(names.find(name => !holders.includes(name)) ?? 'Elk')
  await pass(5000)
  await peers.move(holders)
  await pass(200)
  expect(reader.snapshot?.replay.isPlaying).toBe(false)
  const interrupted = reader.actor.get('Elk')
  await peers.move(holders)
  await settle(interrupted)
  await settle(reader.perform('lookUp', { key: 'Elk' }))
  expect(reader.actor.report.operation?.value).toBe('value')
})

it('merges the edits that a peer had not sent when it moved', async () => {
  const peers = await start(document)
  peers.network.partition([peerId('Fox')])
  const has = await document.change(peers, 'Fox')
  await pass(100)
  expect(peers.models.filter(has)).toHaveLength(1)
  peers.close('Fox')
  peers.network.heal()
  await peers.move(['Fox'])
  await until(() => peers.models.every(has))
})

it('keeps a miner’s pending payment', async () => {
  const peers = await start(proofOfWork)
  await proofOfWork.change(peers, 'Fox')
  await settle(peers.session('Fox').perform('pay', { to: 'Yak', amount: 10 }))
  await peers.move(names)
  await until(() => peers.model('Fox').report.mempool.count === 1)
  await proofOfWork.change(peers, 'Fox')
  await until(() => peers.model('Yak').balance === 10)
})

it('never slashes a validator that moves at any point of a slot, even while its last write is on its way', async () => {
  const peers = await start(proofOfStake)
  peers.writeMs = 300
  for (let move = 0; move < 12; move++) {
    await pass(2000 + 170 * move)
    await peers.move(move % 4 === 3 ? ['Fox', 'Owl', 'Yak'] : [names[move % 4] ?? 'Elk'], move % 2 === 0 ? 40 : 1000)
  }
  const finalizedSlotOf = ({ report }: ProofOfStakeSession['actor']) => report.chain?.finalizedSlot ?? 0
  const slot = Math.max(...peers.models.map(({ node }) => node?.slot ?? 0))
  await until(() => peers.models.every(model => finalizedSlotOf(model) > slot))
  for (const { accounts, node } of peers.models) {
    expect(accounts.map(({ status }) => status)).toEqual(names.map(() => 'active'))
    expect(node?.votes.evidence.size).toBe(0)
  }
}, 60_000)

describe('an open vote', () => {
  const verdictsOf = ({ sessions }: MovingPeers<ByzantineVoteSession>) =>
    sessions.map(({ snapshot }) => snapshot?.picture.summary?.verdict.type)

  it.each([
    ['its chair', ['Elk']],
    ['a replica', ['Owl']],
    ['three replicas', ['Fox', 'Owl', 'Yak']],
  ] as const)(
    'counts every ballot despite a move of %s',
    async (_, moved) => {
      const peers = await start(vote)
      peers.writeMs = 30
      await settle(peers.session('Elk').perform('start', {}))
      await castAll(peers)
      await pass(100)
      await peers.move(moved)
      await until(() => {
        for (const model of peers.models) if (model.canCast) void model.cast(0)
        return verdictsOf(peers).every(verdict => verdict === 'holds')
      })
      for (const { report } of peers.models)
        expect(report.vote?.voters.map(({ hasBallot }) => hasBallot)).toEqual(names.map(() => true))
    },
    60_000,
  )

  it('says how to end it without its chair, and then reaches a verdict', async () => {
    const peers = await start(vote)
    await settle(peers.session('Elk').perform('start', {}))
    await until(() => peers.models.every(({ canCast }) => canCast))
    peers.close('Elk')
    await castAll(peers)
    const caption = 'The vote is waiting for Elk. Without the chair, 3 voters must each choose “End voting now”.'
    await until(() => peers.session('Fox').snapshot?.caption === caption)
    for (const session of peers.sessions) void session.endVoting()
    await until(() => verdictsOf(peers).every(verdict => verdict === 'holds'))
  }, 60_000)
})

it('keeps the messages of the latest vote, and a role that was chosen after it', async () => {
  const peers = await start(vote)
  await vote.change(peers, 'Elk')
  peers.model('Fox').setTraitor(true)
  await pass(1000)
  const broadcasts = peers.model('Fox').report.vote?.broadcasts
  expect(broadcasts?.length).toBeGreaterThan(0)
  await peers.move(['Fox'])
  await until(() => peers.model('Fox').session.vote !== null)
  expect(peers.model('Fox').report.vote?.broadcasts).toEqual(broadcasts)
  expect(peers.models.map(model => model.isTraitor(peerId('Fox')))).toEqual(names.map(() => true))
}, 60_000)
