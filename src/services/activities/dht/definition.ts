// Declares the DHT activity.

import { nullable, text, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName } from '../definition.ts'

export const dhtActivity = defineActivity({
  kind: 'dht',
  title: msg('DHT lookup'),
  lab: 'kademlia',
  channelPrefixes: ['tabswarm dht/'],
  terms: ['dht', 'xor-distance', 'bucket', 'hop', 'replica'],
  hasFreeText: true,
  settings: {},
  actions: {
    put: { parameters: { key: text, value: text }, description: 'Stores a value on the peers closest to its key.' },
    get: { parameters: { key: text }, description: 'Looks up a key.' },
  },
  classActions: {},
  events: {
    lookup: {
      detail: { caller: peerName, key: text, value: nullable(text), hops: nullable(uint) },
      description: 'A peer has looked up a key. `value` and `hops` are null if it found nothing.',
    },
  },
})
