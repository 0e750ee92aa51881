// Grades correct and wrong solutions of the causal broadcast assignment.

import { readFileSync } from 'node:fs'
import assignment from '../../../src/assignments/causal-broadcast/assignment.ts'
import { testSolutions } from './test-solutions.ts'

const isReady = 'this.nodes.every(node => post.after[node]! <= this.delivered[node]!)'
const announce = "this.broadcast({ type: 'status', delivered: this.delivered })"

testSolutions(assignment, {
  alternatives: {
    'flooding over FIFO links': readFileSync(
      new URL('solutions/causal-broadcast/acknowledged-flooding.ts', import.meta.url),
      'utf8',
    ),
  },
  mistakes: {
    'waits for its own message to come back': {
      edits: [['this.deliver(post)\n    this.broadcast(post)', 'for (const node of this.nodes) this.send(node, post)']],
      failure: /^any-order: local-delivery: /,
    },
    'attaches its whole history': {
      edits: [['this.broadcast(post)', 'this.broadcast({ ...post, history: this.history.map(({ value }) => value) })']],
      failure: /^any-order: small-messages: n\d sent n\d a message of 4\d\d characters/,
    },
    'delivers on arrival': {
      edits: [
        ['} else if (isNew(message, this.delivered)) {', '} else {'],
        [isReady, 'true'],
        [announce, ''],
      ],
      failure: /^fifo-order: fifo-order: n\d delivered “post \d+” before “post \d+”, although n\d broadcast/,
    },
    'checks only the origin’s entry of the vector': {
      edits: [[isReady, '(post.after[post.origin] === this.delivered[post.origin])']],
      failure: /^causal-order: causal-order: .* had already delivered/,
    },
    'never retransmits': {
      edits: [[announce, '']],
      failure: /^unreliable-network: delivery: /,
    },
    'retransmits only its own values': {
      edits: [
        ['if (isNew(post, message.delivered))', 'if (post.origin === this.id && isNew(post, message.delivered))'],
      ],
      failure: /^partition-and-crash: delivery: /,
    },
  },
})
