// Tests the replicas behind <swarm-document> over an in-memory network.

import { afterEach, expect, it } from 'vitest'
import { DocumentReplica, starterText } from '../../../../../src/elements/activities/document/document-replica.ts'
import { yjsTextName } from '../../../../../src/elements/documents/plain-text.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../../../src/network/network-adapters/in-memory.ts'
import type { DocumentEvents } from '../../../../../src/services/documents/public-types.ts'
import { eventually } from '../../../network/eventually.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'

const opened: DocumentReplica[] = []
afterEach(async () => {
  await Promise.all(opened.splice(0).map(({ document }) => document.close()))
  await leaveRooms()
})

function open(network: InMemoryNetwork, name: string, items = new Map<string, string>()): DocumentReplica {
  const replica = new DocumentReplica(join(network, peerId(name)), () => ({
    getItem: key => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
  }))
  opened.push(replica)
  return replica
}

const textOf = ({ document }: DocumentReplica) => document.doc.getText(yjsTextName)
const expectPeerCounts = (counts: readonly number[]) =>
  eventually(() => opened.map(({ document }) => document.status.peerCount)).toEqual(counts)
const expectEverywhere = (text: string) =>
  eventually(() => opened.map(replica => replica.text)).toEqual(opened.map(() => text))

it('has the starter text once, however many peers start at the same time', async () => {
  const network = new InMemoryNetwork()
  const [ann] = ['ann', 'ben', 'cleo'].map(name => open(network, name))
  textOf(ann!).insert(0, '!')
  await expectEverywhere(`!${starterText}`)
})

it('does not bring deleted starter text back when a peer joins', async () => {
  const network = new InMemoryNetwork()
  textOf(open(network, 'ann')).delete(0, starterText.length)
  open(network, 'ben')
  await expectEverywhere('')
})

it('keeps offline edits apart, and merges them with diffs after reconnecting', async () => {
  const network = new InMemoryNetwork()
  const [ann, ben] = [open(network, 'ann'), open(network, 'ben'), open(network, 'cleo')]
  await expectPeerCounts([2, 2, 2])
  network.partition([peerId('ben')])
  await expectPeerCounts([1, 0, 1])
  const transfers: DocumentEvents['transfer'][] = []
  ann.document.on('transfer', transfer => transfers.push(transfer))
  textOf(ben).insert(starterText.length, 'B')
  textOf(ann).insert(0, 'A')
  await eventually(() => opened.map(({ text }) => text)).toEqual([
    `A${starterText}`,
    `${starterText}B`,
    `A${starterText}`,
  ])
  expect([ann.hasOfflineEdits, ben.hasOfflineEdits]).toEqual([false, true])
  expect(transfers).toMatchObject([{ from: 'ann', to: 'cleo', kind: 'update' }])

  network.heal()
  await expectEverywhere(`A${starterText}B`)
  expect(ben.hasOfflineEdits).toBe(false)
  expect(transfers).toContainEqual({ from: 'ben', to: 'ann', kind: 'diff', bytes: expect.any(Number) })
})

it("restores each peer's own text after a reload, even when several peers share a tab", () => {
  const items = new Map<string, string>()
  textOf(open(new InMemoryNetwork(), 'ann', items)).insert(0, 'A')
  expect(open(new InMemoryNetwork(), 'ann', items).text).toBe(`A${starterText}`)
  expect(open(new InMemoryNetwork(), 'ben', items).text).toBe(starterText)
})

it('works when storage is blocked', () => {
  const replica = new DocumentReplica(join(new InMemoryNetwork(), peerId('ann')), () => {
    throw new Error('blocked')
  })
  opened.push(replica)
  textOf(replica).insert(0, 'A')
  expect(replica.text).toBe(`A${starterText}`)
})
