// The main actions of the all-reduce lab.

import { type MainAction, msg } from '../../protocol.ts'
import { type AllReduceNode, examplesMax } from './protocol.ts'
import { digits } from './scenarios.ts'

export const mainActions: readonly MainAction<AllReduceNode>[] = [
  {
    label: msg('Add a training example'),
    target: ({ saved }) => saved.examples.length < examplesMax,
    request: 'draw',
    values({ nodes }) {
      const digit = [...nodes.values()].flatMap(({ saved }) => saved.examples).length % digits.length
      return { pixels: digits[digit], digit }
    },
    describeResponse: (_response, { digit }) => ({
      sentence: msg('This worker trains on a {digit} from the next round on.', { digit }),
    }),
  },
  {
    label: msg('Classify a digit'),
    request: 'recognise',
    // Another worker's example shows what this one has learned through all-reduce.
    values: ({ id, nodes }) => ({
      pixels:
        [...nodes].flatMap(([other, { saved }]) => (other === id ? [] : saved.examples)).at(-1)?.pixels ?? digits[1],
    }),
    describeResponse: digit => ({ sentence: msg('The model classifies the image as a {digit}.', { digit }) }),
  },
  { label: msg('Crash a worker'), fault: 'crash', isToggle: true },
]
