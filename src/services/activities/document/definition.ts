// Declares the shared document activity.

import { list, text, textOf } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName } from '../definition.ts'
import { groupsSetting } from '../groups-setting.ts'

export const documentActivity = defineActivity({
  kind: 'document',
  title: msg('Shared document'),
  lab: 'crdt',
  channelPrefixes: ['\x01', '\x02'],
  terms: ['replica', 'crdt', 'concurrent', 'tombstone', 'converge'],
  hasFreeText: true,
  settings: {
    groups: groupsSetting,
    text: { schema: textOf(200), default: '', only: 'class', description: 'The starter text.' },
  },
  actions: {
    insert: { parameters: { text }, description: 'Inserts text before the word that changed last.' },
    restoreStarterText: { parameters: {}, description: 'Replaces the whole text with the starter text.' },
  },
  classActions: {},
  events: {
    merge: {
      detail: { peers: list(peerName) },
      description: 'Peers that were cut off have merged their replicas with the others.',
    },
  },
})
