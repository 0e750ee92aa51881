// Declares the Byzantine vote activity.

import { bool, enumOf, list, nullable, text, textOf, uint } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { questionBytesMax } from '../../voting/limits.ts'
import { defineActivity, peerName } from '../definition.ts'
import { peerReference } from '../public-actions.ts'

const ballots = textOf(1024)

const outcome = {
  verdict: enumOf('holds', 'stalled', 'violated'),
  winner: nullable(text),
  options: list(text),
  tally: list(uint),
  traitors: list(peerName),
}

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
    ballots: {
      schema: ballots,
      default: '',
      only: 'page',
      description:
        'The option that each peer votes for, in the peers’ order and separated by commas. A shorter list is repeated.',
    },
    traitors: {
      schema: peerReference,
      default: '',
      only: 'page',
      description: 'The peers that start as traitors, by name or number and separated by commas.',
    },
  },
  actions: {
    holdVote: {
      parameters: { traitors: peerReference, ballots, crashed: peerReference },
      defaults: { traitors: undefined, ballots: undefined, crashed: '' },
      result: outcome,
      description:
        'Holds a whole vote, in which this page’s peers cast their own ballots, and resolves with the verdict. `traitors` and `ballots` replace the current ones, and an empty `traitors` makes everyone honest. The `crashed` peers are down until the next `holdVote`.',
    },
    start: { parameters: {}, description: 'Starts a vote among the peers that are online.' },
    cast: { parameters: { option: text }, description: 'Casts a ballot in the current vote.' },
    setTraitor: { parameters: { isTraitor: bool }, description: 'Chooses the peer’s role in the next vote.' },
  },
  roles: {
    primary: 'The primary of the latest vote, after any view change that the diagram shows.',
    backups: 'The other replicas of that vote.',
    traitors: 'The peers that will be traitors in the next vote. A vote’s traitors keep that role.',
    honest: 'The other peers.',
  },
  classActions: {},
  events: {
    'ballot-request': {
      detail: { chair: nullable(peerName) },
      description: 'A vote has started or stopped waiting for the visitor’s ballot. `chair` is null once none is.',
    },
    verdict: {
      detail: outcome,
      description:
        'A vote has ended in agreement, has stalled, or has violated agreement. `tally` has the votes for each of the `options`, and is empty without agreement. `winner` is null then, and after a tie.',
    },
  },
})
