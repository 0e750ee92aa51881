// Declares the gossip activity.

import { bool, enumOf, intBetween, text, textOf, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { defineActivity, peerName } from '../definition.ts'

export const fanoutMax = 6
export const textBytesMax = 256

const perHop = (seconds: number) => msg('{seconds} s per hop', { seconds })

const spreadParameters = {
  text: textOf(textBytesMax),
  fanout: intBetween(1, fanoutMax),
  repair: enumOf('anti-entropy', 'none'),
}

const outcome = { text, author: peerName, reached: uint, missed: uint, hops: uint, messages: uint, duplicates: uint }

export const gossipActivity = defineActivity({
  kind: 'gossip',
  title: msg('Gossip'),
  lab: 'gossip',
  channelPrefixes: ['gossip/'],
  terms: ['anti-entropy'],
  hasFreeText: true,
  settings: {
    fanout: {
      schema: spreadParameters.fanout,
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
    repair: {
      schema: spreadParameters.repair,
      default: 'anti-entropy',
      only: 'page',
      isLive: true,
      description:
        'Whether this page’s peers regularly compare their rumors with others, and so repair what the pushes missed.',
    },
    rumor: {
      schema: spreadParameters.text,
      default: '',
      only: 'page',
      isLive: true,
      description: 'The text of the first rumor, for the card, `autoplay` and `spread()`.',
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
    spread: {
      parameters: spreadParameters,
      defaults: { text: '', fanout: undefined, repair: undefined },
      result: outcome,
      description:
        'Starts a rumor, and resolves once the pushes have ended. `fanout` and `repair` change those settings first.',
    },
  },
  roles: {
    author: 'The peer that started the newest rumor.',
    informed: 'The peers that know the newest rumor.',
    uninformed: 'The peers that do not know it.',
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
      detail: outcome,
      description:
        'A rumor’s pushes have ended. `reached` includes the author, and `messages` counts the copies that arrived. No number includes repairs by anti-entropy.',
    },
  },
})
