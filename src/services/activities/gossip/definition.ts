// Declares the gossip activity.

import { bool, enumOf, intBetween, text, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName } from '../definition.ts'

export const fanoutMax = 6

const perHop = (seconds: number) => msg('{seconds} s per hop', { seconds })

export const gossipActivity = defineActivity({
  kind: 'gossip',
  title: msg('Gossip'),
  lab: 'gossip',
  channelPrefixes: ['gossip/'],
  terms: ['anti-entropy'],
  hasFreeText: true,
  settings: {
    fanout: {
      schema: intBetween(1, fanoutMax),
      default: 2,
      classDefault: 3,
      isLive: true,
      label: msg('Fanout'),
      description: 'How many peers each peer passes a rumor to.',
    },
    router: {
      schema: enumOf('rumors', 'gossipsub'),
      default: 'rumors',
      only: 'page',
      isLive: true,
      description: 'Selects rumor mongering or libp2p’s gossipsub, whose mesh degree is the fanout.',
    },
    pace: {
      schema: enumOf('0', '1', '2', '4'),
      default: '0',
      classDefault: '2',
      only: 'class',
      isLive: true,
      label: msg('Pace'),
      choiceLabels: { 0: msg('Full speed'), 1: perHop(1), 2: perHop(2), 4: perHop(4) },
      description: 'The seconds per hop, so that students can watch a rumor travel.',
    },
    autoplay: {
      schema: bool,
      default: false,
      only: 'page',
      isLive: true,
      description: 'Spreads one rumor as soon as a new swarm has connected.',
    },
  },
  actions: {
    spread: { parameters: { text }, description: 'Starts a rumor.' },
  },
  classActions: {
    'pick-starter': {
      label: msg('Pick a student to start'),
      effect: ({ starter }, pickOther) => ({ starter: pickOther(starter) ?? starter }),
      description: 'Lets another student start a rumor.',
    },
  },
  events: {
    rumor: {
      detail: { text, author: peerName, hops: uint },
      description: 'A new rumor has reached every other peer that is online.',
    },
  },
})
