// Declares the Byzantine vote activity.

import { bool, enumOf, nullable, text, textOf } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { questionBytesMax } from '../../voting/limits.ts'
import { defineActivity, peerName } from '../definition.ts'

export const voteActivity = defineActivity({
  kind: 'vote',
  title: msg('Byzantine vote'),
  lab: 'pbft',
  channelPrefixes: ['vote '],
  terms: ['quorum', 'primary', 'equivocation', 'view-change', 'safety', 'liveness'],
  hasFreeText: false,
  settings: {
    question: {
      schema: textOf(questionBytesMax),
      default: '',
      description: 'The question to vote on. If an element has none, voters can ask their own.',
    },
    options: {
      schema: text,
      default: '',
      only: 'page',
      isLive: true,
      description:
        'The choices, separated by commas. By default, they are taken from a question such as `Zoo or sea?` or are "Yes" and "No".',
    },
  },
  actions: {
    start: { parameters: {}, description: 'Starts a vote among the peers that are online.' },
    cast: { parameters: { option: text }, description: 'Casts a ballot in the current vote.' },
    setTraitor: { parameters: { isTraitor: bool }, description: 'Chooses the peer’s role in the next vote.' },
  },
  classActions: {},
  events: {
    'ballot-request': {
      detail: { chair: nullable(peerName) },
      description: 'A vote has started or stopped waiting for the visitor’s ballot. `chair` is null once none is.',
    },
    verdict: {
      detail: { verdict: enumOf('holds', 'stalled', 'violated') },
      description: 'A vote has ended in agreement, has stalled, or has violated agreement.',
    },
  },
})
