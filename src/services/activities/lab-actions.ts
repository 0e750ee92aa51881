// Declares the actions of <swarm-lab>. Its methods, its commands and their reference are derived from these, as an
// activity's are from its definition. `elements/lab/actions` performs them.

import { enumOf, type Schema, textOf } from '../../engine/core/schema.ts'
import { type Action, peerName } from './definition.ts'
import { faultActions, peerReference } from './public-actions.ts'

const name = textOf(256)

/** Only the lab that is open knows the schema of this value, so the action checks it. */
export const anyValue: Schema<any> = { ...name, name: 'any value', check: value => value }

export const labActions = {
  play: { parameters: {}, description: 'Starts playback. At the end of the run, it starts from the beginning.' },
  pause: { parameters: {}, description: 'Pauses playback.' },
  step: { parameters: {}, description: 'Goes to the next step, like the Next button.' },
  stepBack: { parameters: {}, description: 'Goes to the previous step, like the Back button.' },
  seek: {
    parameters: { to: name },
    description: 'Goes to a step by its ID or title, to `start` or `end`, or to a time such as `1.5s` or `200ms`.',
  },
  request: {
    parameters: { name, values: anyValue, peer: peerReference },
    defaults: { values: undefined, peer: '' },
    result: {
      peer: peerName,
      outcome: enumOf('answered', 'refused', 'unknown', 'waiting'),
      response: anyValue,
      text: textOf(4096),
    },
    description: 'Sends a client request, and plays until it has an outcome. `values` holds the request’s fields.',
  },
  set: {
    parameters: { name, to: anyValue },
    description: 'Reruns the lab with another value for a protocol option, `nodes`, `seed`, `scenario` or `mutant`.',
  },
  ...faultActions,
  reset: { parameters: {}, description: 'Returns to the run and the step at which the page opened the lab.' },
} as const satisfies Record<string, Action>

export type LabActionName = keyof typeof labActions
