// The DHT activity's caption says whom the asker knows at each hop, and reports the outcome of a lookup.

import { expect, it } from 'vitest'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { captionOf } from '../../../../../src/services/activities/dht/captions.ts'
import { byDistance } from '../../../../../src/services/activities/dht/report.ts'
import { type Focus, storyOf } from '../../../../../src/services/activities/dht/story.ts'
import { sceneOf } from '../scenes.ts'
import { lookupAmong } from './lookups.ts'

it.for([0, 1, 2])('quotes the value that a lookup found in %i hops', hops => {
  const { scene, story } = lookupAmong(5)
  const { caller, operation } = story.focus!
  const focus = { caller, operation: { ...operation, source: { ...operation.source!, hops } } }
  expect(captionOf(storyOf(scene, focus, 2), Infinity, scene)).toContain('found “exam” = “Friday”')
})

it('explains each hop by whom the asker knows', () => {
  const { scene, story } = lookupAmong(5)
  const [holder, , contact, , asker] = byDistance(story.named, 'exam').map(peer => scene.peers.nameOf(peer))
  expect(captionOf(story, 0, scene)).toContain(`${asker} knows only ${contact}. To look up “exam”, it asks ${contact}`)
  expect(captionOf(story, 1, scene)).toContain(`${asker} did not know ${holder}, but ${contact} did`)
  expect(captionOf(story, Infinity, scene)).toContain(`in 2 hops, because ${asker} knew only ${contact}.`)
})

it('points to a peer that has to hop, after a lookup that did not', () => {
  const { scene, story } = lookupAmong(5)
  const [holder, , contact] = byDistance(story.named, 'exam') as [PeerId, PeerId, PeerId]
  const { caller, operation } = story.focus as Focus
  const direct = {
    ...operation,
    contacts: story.closest,
    calls: operation.calls.slice(1),
    source: { peer: holder, hops: 1 },
  }
  const window = { key: 'tab 2', place: 'tab', device: 'computer', number: 2 } as const
  const tabs = sceneOf(scene.reports, id => (id === caller ? { window } : {}), {
    contacts: [],
    replicas: [],
    operation: null,
  })
  expect(captionOf(storyOf(tabs, { caller: contact, operation: direct }, 2), Infinity, tabs)).toContain(
    `already knew ${holder}. A lookup from ${caller}, which knows no holder`,
  )
})
