// Rules of MapReduce: the result is right, whatever fails, and there is one in the end.

import {
  noRequests,
  noteRequest,
  type OpenRequests,
  observeRequests,
  overdueRequest,
  takeSettled,
} from '../../checkers/rules/client-requests.ts'
import { emitted } from '../../checkers/rules/completed-step.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import type { Request } from '../../core/protocol.ts'
import { countWords } from './count-words.ts'
import type { MapReduceNode } from './node-state.ts'
import type { MapReduceOptions } from './protocol.ts'
import type { MapReduce } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<MapReduce, MapReduceNode, MapReduceOptions>()

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'The result is what one laptop alone would count.',
    memory: () => new Map() as OpenRequests<Request<MapReduce>>,
    /** After the last word of a text, the next one has begun. */
    before: node => (node.role === 'coordinator' ? node.job?.lines : undefined),
    check(texts, { input, effects }, _cluster, lines = []) {
      noteRequest(texts, input, 'count', text => text)
      const results = emitted(effects, 'addedUp').map(({ word, count }) => ({ lines, word, count }))
      for (const [{ lines, words }, outcome] of takeSettled(texts, effects))
        if (outcome.type === 'answer')
          results.push(...words.map((word, index) => ({ lines, word, count: (outcome.answer as number[])[index]! })))
      for (const { lines, word, count } of results) {
        const [expected] = countWords(lines.join(' '), [word], (word, counted) => word === counted)
        if (count !== expected) return `“${word}” is ${expected} times in the text, and not ${count} times`
      }
      return true
    },
  }),

  eventually({
    id: 'R2',
    says: 'Whoever has a text counted gets the result in the end, though laptops fail.',
    memory: () => noRequests<MapReduce>(),
    observe: (requests, event) => observeRequests(requests, event),
    check: (requests, cluster) =>
      cluster.livenessCore.length === 1 ||
      overdueRequest(requests, cluster) === undefined ||
      'a text is still not counted',
  }),

  sometimesAfterStep({
    id: 'R3',
    says: 'A line that was counted is counted again, as its result is gone.',
    check: (_options, { effects }) => emitted(effects, 'lost').length > 0,
  }),

  sometimesAfterStep({
    id: 'R4',
    says: 'A result comes too late, and is thrown away.',
    check: (_options, { effects }) => emitted(effects, 'tooLate').length > 0,
  }),
]
