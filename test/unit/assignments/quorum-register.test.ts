// Grades correct and wrong solutions of the quorum register assignment.

// @module-tag ci

import assignment from '../../../src/assignments/quorum-register/assignment.ts'
import { editedReference, testSolutions } from './test-solutions.ts'

const writeBack = "return this.startPhase(request, { type: 'Store', id, version: newest })"
const majority = 'operation.replied.size <= this.nodes.length / 2'

const alternatives = {
  'the slowest retransmission that the handout allows': editedReference(assignment, [
    ['retryMs = 100', 'retryMs = 200'],
  ]),
  'sending its own replica messages like any other': editedReference(assignment, [
    ["if (call.type === 'Store') this.store(call.version)", ''],
    ['new Set([this.id])', 'new Set()'],
    ['of this.peers', 'of this.nodes'],
  ]),
}

const mistakes = {
  'refuses every request': {
    edits: [["this.startPhase(request, { type: 'Fetch', id })", 'this.refuse(id)']],
    failure: /^reads-and-writes: progress: n\d received a read at 0 ms and did not respond within 3 s/,
  },
  'sleeps instead of waiting for a quorum': {
    edits: [
      [majority, "operation.call.type === 'Store'"],
      [
        'this.sendCall(Number(name))',
        "this.finish(Number(name), this.operations.get(Number(name))!.request.type === 'read' ? { value: this.version.value } : null)",
      ],
      ['retryMs = 100', 'retryMs = 2000'],
    ],
    failure:
      /^reads-and-writes: time-limit: The solution is too slow: after 20 s, it had completed only \d+% of the test/,
  },
  'reads only its own replica': {
    edits: [
      [
        "this.startPhase(request, { type: 'Fetch', id })",
        "if (request.type === 'read') this.respond(id, { value: this.version.value })\nelse this.startPhase(request, { type: 'Fetch', id })",
      ],
    ],
    failure:
      /^reads-and-writes: linearizability: The read that began on n\d at \d+ ms returned .*, although the write of \d+ on n\d \(\d+ to \d+ ms\) had already finished/,
  },
  'returns the counter instead of the value': {
    edits: [['{ value: call.version.value }', '{ value: call.version.counter }']],
    failure: /^reads-and-writes: linearizability: .* returned 0, but that value was never written/,
  },
  'tags writes with a private counter': {
    edits: [
      ['  operations =', '  writes = 0\n  operations ='],
      ['newest.counter + 1', '++this.writes'],
    ],
    failure:
      /^reads-and-writes: linearizability: .* \d+ is the older value, because the .* finished before the .* began/,
  },
  'uses request IDs as timestamps': {
    edits: [['newest.counter + 1', 'id']],
    failure: /^reads-and-writes: linearizability: /,
  },
  'does not break ties between counters': {
    edits: [['writeId: id', 'writeId: 0']],
    failure: /^concurrent-writes: linearizability: /,
  },
  'gives two concurrent writes on one node the same tag': {
    edits: [['writeId: id', 'writeId: this.nodes.indexOf(this.id)']],
    failure: /^concurrent-writes: linearizability: /,
  },
  'waits for every replica': {
    edits: [[majority, 'operation.replied.size < this.nodes.length']],
    failure: /^partitions: progress: /,
  },
  'tags writes with its clock': {
    edits: [['newest.counter + 1', 'this.now']],
    failure: /^partitions: linearizability: /,
  },
  'never retransmits': {
    edits: [['this.setTimer(String(id), retryMs)', '']],
    failure: /^unreliable-network: progress: /,
  },
  'counts a duplicated reply twice': {
    edits: [
      [
        'operation.replied.add(sender)',
        'operation.replied.add(operation.replied.has(sender) ? String(operation.replied.size) : sender)',
      ],
    ],
    failure: /^unreliable-network: linearizability: /,
  },
  'does not write back': {
    edits: [[writeBack, 'return this.finish(id, { value: newest.value })']],
    failure: /^write-back: linearizability: .* although the read of \d+ on n\d \(\d+ to \d+ ms\) had already finished/,
  },
  'responds before its write-back has reached a majority': {
    edits: [[writeBack, `{ this.respond(id, { value: newest.value }); ${writeBack} }`]],
    failure: /^write-back: linearizability: /,
  },
  'saves nothing': {
    edits: [['this.save(version)', '']],
    failure: /^restarts: linearizability: .* returned the initial value, although the write of/,
  },
} as const

testSolutions(assignment, { alternatives, mistakes })
