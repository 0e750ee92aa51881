// In "Play the node", the student decides when the coordinator commits, or how a participant votes and what it does in doubt.

import { type Exercises, msg, peerId, received } from '../../protocol.ts'
import type { TwoPhaseCommit, TwoPhaseCommitDecisions, TwoPhaseCommitNode, TwoPhaseCommitOptions } from './protocol.ts'

export default {
  exercises: [
    // A long query interval leaves one round of decision requests before the coordinator recovers.
    {
      title: msg('Participant in doubt'),
      scenario: 'agent-crashes',
      node: peerId('n2'),
      options: { inDoubtMs: 4_000 },
    },
    { title: msg('Coordinator when a service is taken'), scenario: 'car-taken', node: peerId('n1') },
    { title: msg('Coordinator in the normal case'), scenario: 'no-failures', node: peerId('n1') },
  ],
  liveOptions: { timeoutMs: 30_000, inDoubtMs: 15_000 },
  questions: {
    canPrepare: ({ input }, isBooked, isLocked) => ({
      state: isBooked
        ? msg('You are a participant, and your resource is already booked.')
        : isLocked
          ? msg('You are a participant, and another transaction has locked your resource.')
          : msg('You are a participant, and your resource is available.'),
      prompt: msg('PREPARE from {from}. Vote yes or no?', { from: received(input, 'prepare')!.from }),
      answers: [
        { label: msg('Vote yes'), choice: { canPrepare: true } },
        { label: msg('Vote no'), choice: { canPrepare: false } },
      ],
      explanation: msg(
        'A yes vote is a promise to commit if asked, so it needs an available resource. A no vote is always safe, but it aborts the whole transaction.',
      ),
    }),

    canCommit: ({ input }, yesVotes, participants) => ({
      state: msg('You are the coordinator, and you sent PREPARE to {participants} participants.', { participants }),
      prompt: msg('{from} votes yes, which makes {yesVotes} of {participants}. Commit or wait?', {
        from: received(input, 'prepareReply')!.from,
        yesVotes,
        participants,
      }),
      answers: [
        { label: msg('Commit the transaction'), choice: { canCommit: true } },
        { label: msg('Keep waiting'), choice: { canCommit: false } },
      ],
      explanation: msg(
        'The coordinator commits once every participant has voted yes. A majority is not enough, because a participant that has not prepared may be unable to commit.',
      ),
    }),

    outcomeFrom({ input }, response) {
      const from = received(input, 'getOutcomeReply')?.from
      return {
        state: msg('You voted yes, and then asked the other nodes for the decision because none had arrived.'),
        prompt:
          response === null
            ? msg('One of your decision requests has timed out. What do you do?')
            : response === 'undecided'
              ? msg('{from} replies that it does not know the decision. What do you do?', { from })
              : response === 'committed'
                ? msg('{from} replies that the transaction has committed. What do you do?', { from })
                : msg('{from} replies that the transaction has aborted. What do you do?', { from }),
        answers: [
          { label: msg('Commit the transaction'), choice: { outcomeFrom: 'committed' } },
          { label: msg('Abort the transaction'), choice: { outcomeFrom: 'aborted' } },
          { label: msg('Keep waiting'), choice: { outcomeFrom: 'undecided' } },
        ],
        explanation: msg(
          'After voting yes, a participant must wait until another node tells it the decision. The coordinator may have decided either way, so any guess can be wrong.',
        ),
      }
    },
  },
} satisfies Exercises<TwoPhaseCommit, TwoPhaseCommitNode, TwoPhaseCommitOptions, TwoPhaseCommitDecisions>
