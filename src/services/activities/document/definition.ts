// Declares the shared document activity.

import { list, text, textOf } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName } from '../definition.ts'
import { groupsSetting } from '../groups-setting.ts'

const words = textOf(200)
const replica = { peer: peerName, text }

export const documentActivity = defineActivity({
  kind: 'document',
  title: msg('Shared document'),
  lab: 'crdt',
  channelPrefixes: ['\x01', '\x02'],
  terms: ['replica', 'crdt', 'concurrent', 'tombstone', 'converge'],
  hasFreeText: true,
  settings: {
    groups: groupsSetting,
    text: { schema: words, default: '', description: 'The text that every replica starts with.' },
  },
  actions: {
    insert: {
      parameters: { text: words, after: words, before: words },
      defaults: { after: '', before: '' },
      result: replica,
      description: 'Inserts words after or before the given words, or else at the end.',
    },
    delete: { parameters: { text: words }, result: replica, description: 'Deletes words.' },
    replace: {
      parameters: { text: words, with: words },
      result: replica,
      description: 'Deletes words and inserts others in their place, as one edit.',
    },
    read: { parameters: {}, result: replica, description: 'Resolves with the text of a peer’s replica.' },
    restoreStarterText: {
      parameters: {},
      result: replica,
      description: 'Replaces the whole text with the starter text. Unlike `reset`, this is an edit.',
    },
  },
  roles: {
    connected: 'The peers on the main branch of the history.',
    separated: 'The peers that are offline, have crashed, or were cut off by `partition`.',
  },
  classActions: {},
  events: {
    merge: {
      detail: { peers: list(peerName), text },
      description: 'Peers that were cut off have merged their replicas with the others. `text` is the result.',
    },
  },
})
