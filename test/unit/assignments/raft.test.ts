// Grades correct and wrong solutions of the Raft assignment.

// @module-tag ci

import { expect, test } from 'vitest'
import assignment from '../../../src/assignments/raft/assignment.ts'
import { failuresOf, grade } from './grading.ts'
import { editedReference, testSolutions } from './test-solutions.ts'

const timing = (electionTimeoutMs: string, heartbeatMs: number) =>
  [
    ['[200, 400]', electionTimeoutMs],
    ['heartbeatMs = 75', `heartbeatMs = ${heartbeatMs}`],
  ] as const

const save = 'this.save({ term: this.term, votedFor: this.votedFor, log: this.log })'
const isUpToDate = 'lastLogTerm === ownLastTerm ? lastLogIndex >= this.log.length : lastLogTerm > ownLastTerm'

const noOp = [
  [
    "this.cancelTimer('election')",
    "this.cancelTimer('election')\nthis.log.push({ term: this.term, command: null })\nthis.persist()",
  ],
  ['this.log.length + 1]', 'this.log.length]'],
] as const

const preVote = [
  ['  commitIndex = 0', '  commitIndex = 0\nheardMs = -1000\npreVotes: Set<string> | null = null'],
  [
    "if (name === 'election') this.startElection()",
    `if (name === 'election') {
        this.role = 'follower'
        this.preVotes = new Set([this.id])
        this.resetElectionTimer()
        this.broadcast({ type: 'PreVote', next: this.term + 1, last: [this.termAt(this.log.length), this.log.length] })
      }`,
  ],
  [
    '    if (message.term > this.term) {',
    `if (message.type === 'PreVote') {
        const isCurrent = (message.last[0] - this.termAt(this.log.length) || message.last[1] - this.log.length) >= 0
        const isGranted = isCurrent && message.next > this.term && this.role !== 'leader' && this.now > this.heardMs + 150
        return this.send(sender, { type: 'PreVoted', term: this.term, next: message.next, isGranted })
      }
      if (message.type === 'PreVoted' && message.term <= this.term) {
        if (!message.isGranted || message.next !== this.term + 1 || !this.preVotes) return
        if (this.isMajority(this.preVotes.add(sender).size)) this.startElection()
        return
      }
      if (message.term > this.term) {`,
  ],
  ['if (term === this.term) {', 'if (term === this.term) {\nthis.heardMs = this.now\nthis.preVotes = null'],
] as const

const votesTwice = ['this.votedFor === null || this.votedFor === candidate', 'true'] as const
const forgetsVote = [save, save.replace('this.votedFor', 'null')] as const
const acceptsOld = (type: string) =>
  [
    'if (message.term < this.term) return',
    `if (message.term < this.term && message.type !== '${type}') return`,
  ] as const

const alternatives = {
  'the slowest timing that the handout allows, with entries sent only in heartbeats': editedReference(assignment, [
    ...timing('[450, 600]', 100),
    ['this.waiting.set(command, id)\n    this.replicate()', 'this.waiting.set(command, id)'],
  ]),
  'the paper’s timing, with a no-op and pipelining': editedReference(assignment, [
    ...timing('[150, 300]', 50),
    ...noOp,
    [
      'this.nextIndex.get(peer)! - 1\n',
      'this.nextIndex.get(peer)! - 1\nthis.nextIndex.set(peer, this.log.length + 1)\n',
    ],
    ['index !== this.nextIndex.get(follower)! - 1 || index === 0', 'index <= this.matchIndex.get(follower)!'],
    ['this.nextIndex.set(follower, index)', 'this.nextIndex.set(follower, this.matchIndex.get(follower)! + 1)'],
    ['this.nextIndex.set(follower, matchIndex + 1)', ''],
  ]),
  PreVote: editedReference(assignment, preVote),
  'PreVote with a no-op': editedReference(assignment, [...preVote, ...noOp]),
}

const mistakes = {
  'never grants a vote': {
    edits: [['term === this.term && canVote && isUpToDate', 'false']],
    stage: 'first-election',
    failure: /: leader-elected: Nodes n1, n2, n3 were connected from 0 ms on, but none of them became/,
  },
  'uses a fixed election timeout': {
    edits: [['this.random(...electionTimeoutMs)', '300']],
    stage: 'first-election',
    failure: /: leader-elected: /,
  },
  'declares itself the leader without an election': {
    edits: [['this.votes = new Set([this.id])', "this.emit({ type: 'leader', term: this.term })"]],
    stage: 'first-election',
    failure: /: elected-by-majority: n\d became the leader for term 1 after hearing from only 1 of the 3/,
  },
  'sends only one heartbeat': {
    edits: [["this.setTimer('heartbeat', heartbeatMs)", '']],
    stage: 'first-election',
    failure: /: stable-leader: /,
  },
  'needs only two votes': {
    edits: [['!this.isMajority(this.votes.size)', 'this.votes.size < 2']],
    stage: 'reelection',
    failure: /: elected-by-majority: /,
  },
  'votes twice in a term': {
    edits: [votesTwice],
    stage: 'contested-elections',
    failure: /: election-safety: n\d became the leader for term \d+, but n\d had already won/,
  },
  'votes twice in a term, with a no-op': {
    edits: [...noOp, votesTwice],
    stage: 'contested-elections',
    failure: /: election-safety: /,
  },
  'votes twice in a term, with PreVote and a no-op': {
    edits: [...preVote, ...noOp, votesTwice],
    stage: 'contested-elections',
    failure: /: election-safety: /,
  },
  'counts votes from earlier terms': {
    edits: [acceptsOld('Vote')],
    stage: 'contested-elections',
    failure: /: election-safety: /,
  },
  'counts votes from earlier terms, with PreVote and a no-op': {
    edits: [...preVote, ...noOp, acceptsOld('Vote')],
    stage: 'contested-elections',
    failure: /: election-safety: /,
  },
  'forgets its vote on a heartbeat': {
    edits: [['if (term === this.term) {', 'if (term === this.term) {\nthis.votedFor = null']],
    stage: 'contested-elections',
    failure: /: election-safety: /,
  },
  'responds before the command is committed': {
    edits: [['this.waiting.set(command, id)', 'this.respond(id, { index: this.log.length })']],
    stage: 'replication',
    failure: /: correct-responses: n\d told the client that command c1-\d+ is committed at index 1, but no node/,
  },
  'counts indexes from zero': {
    edits: [["'apply', index: this.commitIndex", "'apply', index: this.commitIndex - 1"]],
    stage: 'replication',
    failure: /: apply-order: n\d applied index 0, but its next index was 1/,
  },
  'applies the entry’s term instead of its command': {
    edits: [
      [
        'index: this.commitIndex, command }',
        'index: this.commitIndex, command: String(this.termAt(this.commitIndex)) }',
      ],
    ],
    stage: 'replication',
    failure: /: validity: n\d applied command \d, which no client submitted/,
  },
  'never tells followers what is committed': {
    edits: [['leaderCommit: this.commitIndex', 'leaderCommit: 0']],
    stage: 'replication',
    failure: /: progress: .* committed command c1-\d+ at index 1. After 5 s, n\d had applied only 0 entries/,
  },
  'remembers only one waiting client': {
    edits: [['this.waiting.set(command, id)', 'this.waiting = new Map([[command, id]])']],
    stage: 'replication',
    failure: /: leader-responds: The leader, n\d, received command c\d+-\d+ at \d+ ms, but did not respond/,
  },
  'has no election restriction': {
    edits: [[isUpToDate, 'true']],
    stage: 'leader-changes',
    failure: /: state-machine-safety: n\d applied command c\d+-\d+ at index \d+, but n\d had applied command/,
  },
  'votes for the longer log regardless of its term': {
    edits: [[isUpToDate, 'lastLogIndex >= this.log.length']],
    stage: 'leader-changes',
    failure: /: state-machine-safety: /,
  },
  'counts acknowledgments from earlier terms': {
    edits: [acceptsOld('Appended')],
    stage: 'leader-changes',
    failure: /: state-machine-safety: /,
  },
  'truncates its log on a stale AppendEntries': {
    edits: [['if (firstNew !== -1) {', '{']],
    stage: 'stale-messages',
    failure: /: state-machine-safety: /,
  },
  'commits an entry from an earlier term by counting its copies': {
    edits: [[' && this.termAt(index) === this.term', '']],
    stage: 'figure-8',
    failure: /: state-machine-safety: /,
  },
  'does not save its vote': {
    edits: [forgetsVote],
    stage: 'persistence',
    failure: /: election-safety: /,
  },
  'does not save its vote, with PreVote and a no-op': {
    edits: [...preVote, ...noOp, forgetsVote],
    stage: 'persistence',
    failure: /: election-safety: /,
  },
  'does not save its log': {
    edits: [[save, save.replace('this.log', '[]')]],
    stage: 'persistence',
    failure: /: state-machine-safety: /,
  },
  'does not save the entries that it receives as a follower': {
    edits: [['...entries]\n      this.persist()', '...entries]']],
    stage: 'persistence',
    failure: /: state-machine-safety: /,
  },
} as const

testSolutions(assignment, { alternatives, mistakes: {} })

// An earlier stage may catch a mistake by chance, so each one faces only the stage that is designed to expose it.
for (const [mistake, { edits, stage, failure }] of Object.entries(mistakes))
  test(`${stage} catches a solution that ${mistake}`, { timeout: 120_000, tags: ['full'] }, async () => {
    const result = await grade(assignment, editedReference(assignment, edits), 'ts', { stages: [stage] })
    expect(failuresOf(result)).toEqual([expect.stringMatching(failure)])
  })
