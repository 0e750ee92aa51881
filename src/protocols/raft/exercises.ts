// In "Play the node", the student casts a server's votes and decides when it has won an election.

import { type Exercises, msg, peerId, received } from '../../protocol.ts'
import { votersOf } from './configuration.ts'
import type { RaftNode } from './figure-2.ts'
import { lastIndex, lastTerm } from './log.ts'
import type { RaftOptions } from './options.ts'
import type { RaftDecisions } from './protocol.ts'
import type { Raft } from './schemas.ts'

export default {
  exercises: [
    { title: msg('Voter in a split vote'), scenario: 'split-vote', node: peerId('n2') },
    { title: msg('Candidate in a split vote'), scenario: 'split-vote', node: peerId('n3') },
    { title: msg('Follower when a stale server rejoins'), scenario: 'disruptive-rejoin', node: peerId('n2') },
  ],
  // The extensions are off, because they would turn candidates away before anyone is asked to vote.
  liveOptions: { electionTimeoutMs: [10_000, 30_000], heartbeatIntervalMs: 2_000, preVote: false, checkQuorum: false },
  uneventfulTimers: ['minElectionTimeout'],
  questions: {
    mayVoteFor({ node, input }, _votedFor, from) {
      const { term, lastLogIndex, lastLogTerm } = received(input, 'requestVote')!.message
      const own = { term: node.term, votedFor: node.votedFor, index: lastIndex(node.log), last: lastTerm(node.log) }
      return {
        state:
          node.votedFor === null
            ? msg('You are in term {term} and have not voted. Your log ends at index {index}, term {last}.', own)
            : msg('You are in term {term} and voted for {votedFor}. Your log ends at index {index}, term {last}.', own),
        prompt: msg(
          'RequestVote from {from} for term {term}. Its log ends at index {lastLogIndex}, term {lastLogTerm}. Grant or reject?',
          { from, term, lastLogIndex, lastLogTerm },
        ),
        answers: [
          { label: msg('Grant the vote'), choice: { mayVoteFor: true, isUpToDate: true } },
          { label: msg('Reject the request'), choice: { mayVoteFor: false } },
        ],
        explanation: msg(
          'A server has one vote per term, and a higher term gives it a new one. It grants that vote only if the candidate’s log is at least as up to date as its own.',
        ),
      }
    },

    hasWonElection: (_situation, configuration, votes) => ({
      state: msg('You are a candidate in a cluster of {servers} servers.', {
        servers: [...votersOf(configuration)].length,
      }),
      prompt: msg(
        'You have {votes, plural, one {only your own vote} other {{votes} votes, including your own}}. Have you won?',
        {
          votes: votes.size,
        },
      ),
      answers: [
        { label: msg('Become the leader'), choice: { hasWonElection: true } },
        { label: msg('Wait for more votes'), choice: { hasWonElection: false } },
      ],
      explanation: msg(
        'A candidate needs votes from more than half of the servers. Any two majorities overlap, so a term cannot have two winners.',
      ),
    }),
  },
} satisfies Exercises<Raft, RaftNode, RaftOptions, RaftDecisions>
