// Checks what the shared document's Text view says about real replicas.

// @module-tag ci

import { expect, it } from 'vitest'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { documentActivity } from '../../../../../src/services/activities/document/definition.ts'
import { historyOf } from '../../../../../src/services/activities/document/history.ts'
import { describeDocument } from '../../../../../src/services/activities/document/text.ts'
import { DocumentTour } from '../../../../../src/services/activities/document/tour.ts'
import { sceneOf, snapshotOf } from '../scenes.ts'
import { expectCaption, runExperiment, swarmPages, until } from '../swarm-pages.ts'

const openPage = swarmPages(documentActivity, DocumentTour)

it('tells who made which edit, how the branches merged, and why in that order', async () => {
  const tour = openPage()
  const describe = () => describeDocument(tour.session.snapshot!)
  for (const label of ['Type a word', 'Take Fox offline', 'Edit your replica', 'Edit Fox’s replica'])
    await runExperiment(tour, label)
  await expectCaption(tour, 'Neither side has seen')
  expect(describe()[0]?.table?.rows).toEqual([
    ['Elk (you), Owl, Yak', 'pizza taco kiwi sushi', 'Elk wrote “taco kiwi”.'],
    ['Fox (offline)', 'pizza curry sushi', 'Fox wrote “curry”.'],
  ])

  await runExperiment(tour, 'Reconnect Fox')
  await expectCaption(tour, 'inserted at the same position')
  const [replicas, history, items] = describe()
  const { text } = tour.session.actor
  expect(replicas?.table?.rows.map(row => row[1])).toEqual([text])
  expect(history?.steps).toEqual([
    'The last text that all replicas shared was “pizza kiwi sushi”.',
    'Fox was cut off, so the history forked.',
    'On the side of Elk, Owl, and Yak, the text became “pizza taco kiwi sushi”.',
    'On the side of Fox, the text became “pizza curry sushi”.',
    `The peers reconnected and exchanged the edits that they had missed. The merged text is “${text}”.`,
  ])
  const [, first, lower, higher] = /puts (\w+)’s item first, because client ID (\d+) is lower than (\d+)/.exec(
    items!.text!,
  )!
  expect([first, Number(lower) < Number(higher)]).toEqual([text.startsWith('pizza taco') ? 'Elk' : 'Fox', true])
  expect(items?.table?.rows).toContainEqual(['tombstone', 'Elk', expect.stringMatching(/^\d+:\d+$/)])
})

it('stays short when 40 replicas have different texts', async () => {
  const tour = openPage()
  await until(() => tour.session.isReady)
  const { report } = tour.session.actor
  const reports = Array.from(
    { length: 40 },
    (_, index) => [peerId(`p${index}`), { ...report, current: { ...report.current, digest: `${index}` } }] as const,
  )
  const scene = sceneOf(new Map(reports), id => ({ isOnline: id < 'p2' }))
  const [replicas, history] = describeDocument(snapshotOf(scene, { history: historyOf(scene), isMoving: false }))
  expect([replicas?.table?.rows.length, history?.steps?.length]).toEqual([12, 15])
})
