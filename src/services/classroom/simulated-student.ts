// Does what a student would do, for a rehearsal. Only the person is simulated: the device is a full member with a real node.

import { SeededRandom } from '../../engine/core/seeded-random.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { randomElement, randomInteger } from '../../network/base/identity/random-id.ts'
import type { ChainModel } from '../activities/chains/chain-model.ts'
import { usualStake } from '../activities/chains/voter-stakes.ts'
import type { DhtSession } from '../activities/dht/session.ts'
import type { DocumentSession } from '../activities/document/session.ts'
import { words } from '../activities/document/words.ts'
import type { GossipModel } from '../activities/gossip/gossip-model.ts'
import type { GossipSession } from '../activities/gossip/session.ts'
import type { ProofOfStakeSession } from '../activities/proof-of-stake/session.ts'
import type { ProofOfWorkSession } from '../activities/proof-of-work/session.ts'
import { type ClassActivityKind, dhtKeyOf } from './class-activity.ts'
import type { JoinedClass } from './joined-class.ts'
import { currentQuestionOf } from './lesson.ts'

/** Each student takes a little longer than this, so that they do not act in lockstep. */
const turnMs = 2000
const paidCoins = 10

export interface SimulatedStudentOptions {
  /** A rumor to spread, or a value to store. */
  textFor(model: GossipModel | null): string
}

interface Turn extends SimulatedStudentOptions {
  readonly joined: JoinedClass
  /** How many turns this student has had since the lesson last changed. */
  readonly count: number
}

/** Each acts on the model, as a student's card does. */
const moves: Readonly<Record<ClassActivityKind, (session: any, turn: Turn) => unknown>> = {
  gossip: ({ actor }: GossipSession, { joined, count, textFor }) =>
    count === 1 && joined.session.lesson.activity?.starter === joined.room.self && actor.send(textFor(actor)),
  dht({ actor }: DhtSession, { count, textFor }) {
    const classmate = randomElement(actor.peers)
    if (actor.report.operation === null) return actor.put(dhtKeyOf(actor.self), textFor(null))
    return count % 5 === 2 && classmate && actor.get(dhtKeyOf(classmate))
  },
  document: ({ actor }: DocumentSession, { count }) => count === 1 && actor.insertWord(randomElement(words)!),
  'proof-of-work': ({ actor }: ProofOfWorkSession, { count }) =>
    actor.isMining ? payNowAndThen(actor, count) : actor.setMining(true),
  'proof-of-stake': ({ actor }: ProofOfStakeSession, { count }) =>
    actor.account?.status === 'unstaked' && actor.balance >= usualStake
      ? actor.stake(usualStake)
      : payNowAndThen(actor, count),
}

function payNowAndThen(model: ChainModel, count: number): unknown {
  const recipient = randomElement(model.recipients)
  return count % 8 === 3 && recipient && model.balance >= paidCoins && model.pay(recipient, paidCoins)
}

export function simulateStudent(joined: JoinedClass, options: SimulatedStudentOptions): void {
  let [situation, count] = ['', 0]
  const random = new SeededRandom(randomInteger(32))
  const takeTurn = () => {
    const { session, activity } = joined
    const { lesson } = session
    const question = currentQuestionOf(lesson)
    if (question?.phase === 'open' && session.ownPrediction === null)
      session.predict(randomInteger(16) % question.options.length)
    const player = joined.labs?.run?.player
    if (player?.question) player.answer(player.question, player.question.correctAnswers[0]!)
    const game = joined.challenge?.game
    if (game?.seat && game.mayMove) game.move(game.seat.table.seat(game.seat.number)?.botMove(random))
    if (lesson.activity === null || !activity?.session) return
    const { runId, starter, settings, crashed } = lesson.activity
    const current = JSON.stringify([runId, starter, settings, crashed, lesson.sides])
    count = current === situation ? count + 1 : 0
    situation = current
    void moves[settings.kind](activity.session, { ...options, joined, count })
  }
  joined.beforeLeave(startInterval(turnMs + randomInteger(10), takeTurn))
}
