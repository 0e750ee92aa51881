// One workload for each service of a room. A workload resolves once every member has seen its result.

// Services load these on demand, and virtual time would run on during an import.
import '../../../../src/services/cluster/open-cluster.ts'
import '../../../../src/services/dht/kademlia.ts'
import '../../../../src/services/files/file-sharing.ts'
import '../../../../src/services/replicated-state/open-state.ts'
import { expect } from 'vitest'
import { utf8Encode } from '../../../../src/engine/core/bytes.ts'
import { uint } from '../../../../src/engine/core/schema.ts'
import { ping } from '../../../../src/protocols/ping/protocol.ts'
import { Chat } from '../../../../src/services/chat.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import {
  createReplicatedState,
  joinReplicatedState,
} from '../../../../src/services/replicated-state/replicated-state.ts'
import { VoteSession } from '../../../../src/services/voting/vote-session.ts'
import { settled, until, wait } from '../classroom/playing-class.ts'
import { watchFiles } from '../files/file-fixtures.ts'
import { zooOrSea } from '../voting/in-memory-votes.ts'
import type { Rooms } from './overlay-rooms.ts'

const all = <Result>(promises: readonly Promise<Result>[]) => settled(Promise.all(promises))

export const serviceWorkloads: Readonly<Record<string, (rooms: Rooms) => Promise<void>>> = {
  async 'Idle room'(rooms) {
    await wait(10_000)
    expect(rooms.map(({ peers }) => peers.size)).toEqual(rooms.map(() => rooms.length - 1))
  },

  async Chat(rooms) {
    const counts = rooms.map(() => 0)
    const chats = rooms.map(
      (room, index) =>
        new Chat(room, { nameOf: ({ name }) => name, onChange: ({ length }) => (counts[index] = length) }),
    )
    for (const chat of chats.slice(0, 10)) chat.send('The exam is on Friday')
    await until(() => counts.every(count => count === 10))
  },

  async Presence(rooms) {
    for (const room of rooms) room.setPresence({ isReady: true })
    await until(() => rooms.every(({ peers }) => [...peers.values()].every(({ presence }) => presence !== null)))
  },

  async Records(rooms) {
    const scores = rooms.map(room => room.records('score', uint))
    for (const [index, score] of scores.entries()) score.publish(index)
    await until(() => scores.every(score => score.all.size === rooms.length))
  },

  async Documents(rooms) {
    const documents = rooms.map(room => openDocument(room, 'notes', { storage: 'memory' }))
    for (const { doc } of documents) doc.getMap('keys').set(`${doc.clientID}`, true)
    await until(() =>
      documents.every(({ doc, status }) => doc.getMap('keys').size === rooms.length && status.sync === 'synced'),
    )
  },

  async Files([owner, ...others]) {
    const lists = others.map(watchFiles)
    const file = new File([crypto.getRandomValues(new Uint8Array(50_000))], 'slides.pdf')
    const id = await settled(owner.files.share(file))
    await until(() => lists.every(list => list().length === 1))
    const downloads = await all(others.map(room => room.files.download(id)))
    expect(downloads.map(({ size }) => size)).toEqual(others.map(() => file.size))
  },

  async DHT(rooms) {
    await all(rooms.map((room, index) => room.dht.put(`key ${index}`, utf8Encode(`value ${index}`))))
    const ownerFor = (index: number) => (index + 7) % rooms.length
    const values = await all(rooms.map((room, index) => room.dht.get(`key ${ownerFor(index)}`)))
    expect(values).toEqual(rooms.map((_, index) => utf8Encode(`value ${ownerFor(index)}`)))
  },

  async 'Replicated state'([creator, ...others]) {
    const reducer = (state: number, amount: number) => ({ state: state + amount })
    const first = await settled(createReplicatedState(creator, { reducer, initial: 0 }))
    const replicas = [first, ...(await all(others.map(room => joinReplicatedState(room, first.id, { reducer }))))]
    await all(replicas.map(replica => replica.dispatch(1)))
    await until(() => replicas.every(({ state }) => state === replicas.length))
  },

  async Cluster([creator, ...others]) {
    const participants = [creator, ...others].map(({ self }) => self)
    const clusters = await all([
      creator.createCluster(ping(), { participants, nodes: 5 }),
      ...others.map(room => room.joinCluster(ping())),
    ])
    const outcomes = await all(
      clusters.map((cluster, index) => cluster.request(cluster.members[index % 5]!, { type: 'getAlivePeers' })),
    )
    expect(outcomes.map(({ type }) => type)).toEqual(clusters.map(() => 'answered'))
  },

  async Voting(rooms) {
    const sessions = rooms.map(room => {
      const session = new VoteSession(room, { question: '', changed: () => {} })
      room.onLeave(() => session.close())
      return session
    })
    const voters = rooms.slice(0, 10).map(({ self }) => self)
    expect(await settled(sessions[0]!.start(zooOrSea, voters.slice(1)))).toBe(true)
    await until(() => sessions.every(({ vote }) => vote !== null))
    await all(sessions.slice(0, voters.length).map(({ vote }) => vote!.vote(1)))
    await until(() => sessions.every(({ vote }) => vote!.result.counts[1] === voters.length))
  },
}
