// Follows real replicas through a fork, and checks the history and the captions that their reports produce.

import { expect, it } from 'vitest'
import { captionOf } from '../../../../../src/services/activities/document/captions.ts'
import type { DocumentModel } from '../../../../../src/services/activities/document/document-model.ts'
import { historyOf } from '../../../../../src/services/activities/document/history.ts'
import type { Version } from '../../../../../src/services/activities/document/report.ts'
import { eventually } from '../../../network/eventually.ts'
import { sceneOf } from '../scenes.ts'
import { disconnect, expectTexts, openTrio, resetReplicasBetweenTests, roomOf } from './replicas.ts'

resetReplicasBetweenTests()

/** A first report that differs from every later one, so the page has seen everything happen. */
const earlier = ({ report }: DocumentModel) => ({ ...report, current: { ...report.current, digest: '' } })

function describeHistory(models: readonly DocumentModel[]) {
  const scene = sceneOf(
    new Map(models.map(({ self, report }) => [self, report])),
    id => ({
      isOnline: roomOf(models.find(({ self }) => self === id)!).isConnected,
    }),
    earlier(models[0]!),
  )
  const history = historyOf(scene)!
  const textOf = ({ runs }: Version) => runs.map(({ text }) => text).join('')
  const groups = history.phase === 'line' ? [history.source, ...history.others] : [history.trunk!, ...history.branches]
  return {
    phase: history.phase,
    isInSync: history.isInSync,
    base: history.phase === 'line' ? null : textOf(history.base),
    groups: groups.map(({ ids, version }) => `${ids.join()}: ${textOf(version)}`),
    caption: captionOf(history, scene),
  }
}

async function reconnect(model: DocumentModel, trio: readonly DocumentModel[]) {
  roomOf(model).reconnect()
  await eventually(() => describeHistory(trio)).toMatchObject({ phase: 'merged', isInSync: true })
  return describeHistory(trio)
}

it('keeps both branches in the picture after a merge, until the next edit', async () => {
  const trio = await openTrio()
  const [ann, ben, cleo] = trio
  await disconnect(ben)
  ann.insertWord('taco')
  ben.insertWord('tofu')
  await expectTexts([cleo], ann.text)
  const fork = { base: 'pizza sushi', groups: ['ann,cleo: pizza taco sushi', 'ben: pizza tofu sushi'] }
  expect(describeHistory(trio)).toMatchObject({ ...fork, phase: 'forked' })
  expect(await reconnect(ben, trio)).toMatchObject({ ...fork, caption: expect.stringContaining('same position') })

  cleo.restoreStarterText()
  await expectTexts(trio, 'pizza sushi')
  expect(describeHistory(trio)).toMatchObject({ phase: 'line', groups: ['cleo: pizza sushi', 'ann,ben: pizza sushi'] })
})

it('credits the latest edit to its author, even if another peer’s update released it at a replica', async () => {
  const trio = await openTrio()
  const [ann, ben, cleo] = trio
  ann.insertWord('taco')
  await expectTexts(trio, ann.text)
  const reports = new Map(trio.map(({ self, report }) => [self, report]))
  reports.set(cleo.self, { ...cleo.report, edit: { author: ben.self, bytes: 1000 } })
  expect(historyOf(sceneOf(reports, undefined, earlier(ann)))).toMatchObject({
    source: { ids: ['ann'] },
    edit: ben.report.edit,
  })
})

it('notices that both sides replaced the same word', async () => {
  const trio = await openTrio()
  const [ann, ben, cleo] = trio
  await disconnect(ben)
  ann.insertWord('taco', { replaces: true })
  ben.insertWord('tofu', { replaces: true })
  await expectTexts([cleo], ann.text)
  expect(await reconnect(ben, trio)).toMatchObject({
    groups: ['ann,cleo: pizza taco ', 'ben: pizza tofu '],
    caption: expect.stringContaining('deleted only once'),
  })
})

it('does not mix an earlier fork into a later one', async () => {
  const trio = await openTrio()
  const [ann, ben, cleo] = trio
  await disconnect(ben)
  ann.insertWord('taco')
  await expectTexts([cleo], ann.text)
  expect((await reconnect(ben, trio)).groups).toEqual(['ann,cleo: pizza taco sushi', 'ben: pizza sushi'])
  await eventually(() => ben.document.status.peerCount).toBe(2)
  await disconnect(cleo)
  cleo.insertWord('tofu')
  expect((await reconnect(cleo, trio)).groups).toEqual(['ann,ben: pizza taco sushi', 'cleo: pizza tofu taco sushi'])
})

it('shows no merge if nothing was edited', async () => {
  const trio = await openTrio()
  await disconnect(trio[1])
  roomOf(trio[1]).reconnect()
  await eventually(() => trio[1].report.fork?.isOver).toBe(true)
  expect(describeHistory(trio).phase).toBe('line')
})
