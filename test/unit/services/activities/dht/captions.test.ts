// The DHT activity's caption reports the outcome of a lookup.

import { expect, it } from 'vitest'
import { captionOf } from '../../../../../src/services/activities/dht/captions.ts'
import { storyOf } from '../../../../../src/services/activities/dht/story.ts'
import { lookupAmong } from './lookups.ts'

it.for([0, 1, 2])('quotes the value that a lookup found in %i hops', hops => {
  const { scene, story } = lookupAmong(5)
  const { caller, operation } = story.focus!
  const focus = { caller, operation: { ...operation, source: { ...operation.source!, hops } } }
  expect(captionOf(storyOf(scene, focus), false, scene)).toContain('found “exam” = “Friday”')
})
