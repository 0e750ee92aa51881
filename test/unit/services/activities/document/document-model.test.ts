// Tests the replicas behind <swarm-document> over an in-memory network.

import { expect, it } from 'vitest'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { type DocumentModel, savedBytesMax } from '../../../../../src/services/activities/document/document-model.ts'
import { documentReport } from '../../../../../src/services/activities/document/report.ts'
import { yjsTextName } from '../../../../../src/services/documents/plain-text.ts'
import { eventually } from '../../../network/eventually.ts'
import { disconnect, expectTexts, open, openTrio, resetReplicasBetweenTests, roomOf } from './replicas.ts'

resetReplicasBetweenTests()

const textOf = ({ document }: DocumentModel) => document.doc.getText(yjsTextName)
const byClientId = (...models: DocumentModel[]) =>
  models.sort((a, b) => a.document.doc.clientID - b.document.doc.clientID)

it('has the starter text once, and knows who wrote the rest', async () => {
  const trio = await openTrio()
  trio[0].insertWord('kiwi')
  await expectTexts(trio, 'pizza kiwi sushi')
  expect(trio[1].report.current.runs).toEqual([
    { author: null, text: 'pizza ' },
    { author: 'ann', text: 'kiwi ' },
    { author: null, text: 'sushi' },
  ])
  expect(trio[1].report.edit?.author).toBe('ann')
})

it('does not bring deleted starter text back when a peer joins', async () => {
  const network = new InMemoryNetwork()
  const ann = open(network, 'ann')
  textOf(ann).delete(0, ann.text.length)
  await expectTexts([ann, open(network, 'ben')], '')
})

it('keeps the groups of a room apart, each with its own starter text', async () => {
  const network = new InMemoryNetwork()
  const outsider = open(network, 'cleo')
  const group = ['ann', 'ben'].map(name => open(network, name, { group: 'a', starterText: 'a car' }))
  group[0]!.insertWord('red')
  await expectTexts(group, 'a red car')
  expect([outsider.text, outsider.document.status.peerCount]).toEqual(['pizza sushi', 0])
})

it('orders concurrent inserts by client ID, and keeps a tombstone for a deletion', async () => {
  const trio = await openTrio()
  const [ann, ben, cleo] = trio
  await disconnect(ben)
  ann.insertWord('ann')
  ben.insertWord('ben', { place: ann.placeOfInsertMissingFrom(ben.stateVector), replaces: true })
  await expectTexts([ann, cleo], 'pizza ann sushi')
  expect([ben.text, ben.hasOfflineEdits, ann.hasOfflineEdits]).toEqual(['pizza ben ', true, false])

  roomOf(ben).reconnect()
  const [first, second] = byClientId(ann, ben).map(({ self }) => self)
  await expectTexts(trio, `pizza ${first} ${second} `)
  expect(ben.hasOfflineEdits).toBe(false)
  for (const { report } of trio) {
    expect(report.tie.map(({ author }) => author)).toEqual([first, second])
    expect(report.stored.items).toMatchObject([
      { author: null, clock: 0, text: 'pizza ', isTied: false },
      { author: first, isTied: true },
      { author: second, isTied: true },
      { author: null, clock: 6, text: null },
    ])
  }
})

it.for([
  ['at the start', 0, 'x'],
  ['inside a word', 2, 'x'],
  ['at the end', 11, ' x\ny'],
] as const)('finds the place of an insert %s', async ([, index, typed]) => {
  const [ann, ben] = await openTrio()
  await disconnect(ben)
  textOf(ann).insert(index, typed)
  ben.insertWord('kiwi', { place: ann.placeOfInsertMissingFrom(ben.stateVector), replaces: true })
  roomOf(ben).reconnect()
  await eventually(() => ann.report.tie.length).toBe(2)
})

it('reports a valid window around the latest change, however long and fragmented the text is', async () => {
  const [ann, ben] = await openTrio()
  textOf(ann).insert(0, '🐝群\n'.repeat(5000))
  await expectTexts([ben], ann.text)
  for (let index = 8400; index > 8000; index -= 4) textOf(ben).insert(index, '!')
  textOf(ben).insert(8105, 'here')
  await expectTexts([ann], ben.text)
  const { report } = ben
  expect(documentReport.check(report, 'report')).toEqual(report)
  expect(JSON.stringify(report).length).toBeLessThan(3000)
  expect(report.current.runs.map(({ text }) => text).join('')).toMatch(/^….*here.*…$/s)
  expect(report.stored.items[report.stored.focus]!.text).toBe('here')
})

function diskWith(saved?: Uint8Array) {
  const disk = {
    saved,
    save(stateOf: () => Uint8Array) {
      disk.saved = stateOf()
      return null
    },
  }
  return disk
}

it('restores the text and its authors from the disk', () => {
  const disk = diskWith()
  open(new InMemoryNetwork(), 'ann', { disk }).insertWord('kiwi')
  expect(open(new InMemoryNetwork(), 'ann', { disk }).report.current.runs[1]).toEqual({ author: 'ann', text: 'kiwi ' })
})

it('keeps a replica that was saved with another starter text, even when a peer joins', async () => {
  const old = new Doc()
  old.getText(yjsTextName).insert(0, '# Papers\n- Paxos, 1998')
  const network = new InMemoryNetwork()
  const ann = open(network, 'ann', { disk: diskWith(encodeStateAsUpdate(old)) })
  await expectTexts([ann, open(network, 'ben')], '# Papers\n- Paxos, 1998')
})

it('saves the last state that fits on the disk', () => {
  const disk = diskWith()
  const ann = open(new InMemoryNetwork(), 'ann', { disk })
  textOf(ann).insert(0, 'x'.repeat(savedBytesMax - 1000))
  const { text } = ann
  textOf(ann).insert(0, 'y'.repeat(1000))
  expect(open(new InMemoryNetwork(), 'ann', { disk }).text).toBe(text)
})
