// Declares the Byzantine vote activity.

import { accepts } from '../../../engine/core/codec.ts'
import { bool, enumOf, intBetween, list, nullable, text, textOf } from '../../../engine/core/schema.ts'
import { msg } from '../../../engine/core/text.ts'
import { optionBytesMax, questionBytesMax } from '../../voting/limits.ts'
import { defineActivity, peerName, SettingError } from '../definition.ts'
import { groupsSetting } from '../groups-setting.ts'

/** A traitor in a class signs one ballot for each of the two. */
const choices = list(textOf(optionBytesMax), 2)

function parseChoices(name: string, typed: string): readonly string[] {
  const values = typed.split(',').map(value => value.trim())
  if (new Set(values).size === 2 && !values.includes('') && accepts(choices, values)) return values
  throw new SettingError(msg('“{name}” needs two short, different values with a comma between them.', { name }))
}

export const voteActivity = defineActivity({
  kind: 'vote',
  title: msg('Byzantine vote'),
  lab: 'pbft',
  channelPrefixes: ['vote '],
  terms: ['quorum', 'primary', 'equivocation', 'view-change', 'safety', 'liveness'],
  hasFreeText: false,
  settings: {
    groups: groupsSetting,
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
    choices: {
      schema: choices,
      parse: parseChoices,
      default: [],
      only: 'class',
      description: 'Two choices, as in `Tabs, Spaces`.',
    },
    traitors: {
      schema: intBetween(0, 3),
      default: 1,
      only: 'class',
      description: 'The number of hidden traitors in each group.',
    },
  },
  actions: {
    start: { parameters: {}, description: 'Starts a vote among the peers that are online.' },
    cast: { parameters: { option: text }, description: 'Casts a ballot in the current vote.' },
    setTraitor: { parameters: { isTraitor: bool }, description: 'Chooses the peer’s role in the next vote.' },
  },
  classActions: {
    'end-voting': {
      label: msg('End voting now'),
      doneLabel: msg('Voting has ended'),
      effect: () => ({ hasVotingEnded: true }),
      description: 'Makes the groups count the ballots that they have.',
    },
    reveal: {
      label: msg('Reveal the traitors'),
      effect: () => ({ isRevealed: true, hasVotingEnded: true }),
      description: 'Ends the voting and shows the traitors.',
    },
  },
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
