// Does what a student would do, for a rehearsal. Only the person is simulated: the device is a full member with a real node.

import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { randomElement, randomInteger } from '../../network/base/identity/random-id.ts'
import type { ChainModel } from '../activities/chains/chain-model.ts'
import type { MinerModel } from '../activities/chains/miner-model.ts'
import type { ValidatorModel } from '../activities/chains/validator-model.ts'
import type { DhtModel } from '../activities/dht/dht-model.ts'
import type { DocumentModel } from '../activities/document/document-model.ts'
import { words } from '../activities/document/words.ts'
import type { GossipModel } from '../activities/gossip/gossip-model.ts'
import { type ActivityKind, dhtKeyOf } from './class-activity.ts'
import type { GroupVote } from './group-vote.ts'
import type { JoinedClass } from './joined-class.ts'
import { currentQuestionOf } from './lesson.ts'

/** Each student takes a little longer than this, so that they do not act in lockstep. */
const turnMs = 2000
const paidCoins = 10
const stakedCoins = 100

export interface SimulatedStudentOptions {
  /** A rumor to spread, or a value to store. */
  textFor(model: GossipModel | null): string
}

interface Turn extends SimulatedStudentOptions {
  readonly joined: JoinedClass
  /** How many turns this student has had since the lesson last changed. */
  readonly count: number
}

const moves: Readonly<Record<ActivityKind, (model: any, turn: Turn) => unknown>> = {
  gossip: (model: GossipModel, { joined, count, textFor }) =>
    count === 1 && joined.session.lesson.activity?.starter === joined.room.self && model.send(textFor(model)),
  dht(model: DhtModel, { count, textFor }) {
    const classmate = randomElement(model.peers)
    if (model.report.operation === null) return model.put(dhtKeyOf(model.self), textFor(null))
    return count % 5 === 2 && classmate && model.get(dhtKeyOf(classmate))
  },
  document: (model: DocumentModel, { count }) => count === 1 && model.insertWord(randomElement(words)!),
  'proof-of-work': (model: MinerModel, { count }) =>
    model.isMining ? payNowAndThen(model, count) : model.setMining(true),
  'proof-of-stake': (model: ValidatorModel, { count }) =>
    model.account?.status === 'unstaked' && model.balance >= stakedCoins
      ? model.stake(stakedCoins)
      : payNowAndThen(model, count),
  vote: (model: GroupVote) => model.decide({ choice: model.isTraitor ? 0 : randomInteger(1), faces: [] }),
}

function payNowAndThen(model: ChainModel, count: number): unknown {
  const recipient = randomElement(model.recipients)
  return count % 8 === 3 && recipient && model.balance >= paidCoins && model.pay(recipient, paidCoins)
}

export function simulateStudent(joined: JoinedClass, options: SimulatedStudentOptions): void {
  let [situation, count] = ['', 0]
  const takeTurn = () => {
    const { session, activity } = joined
    const { lesson } = session
    const question = currentQuestionOf(lesson)
    if (question?.phase === 'open' && session.ownPrediction === null)
      session.predict(randomInteger(16) % question.options.length)
    const player = joined.labs?.run?.player
    if (player?.question) player.answer(player.question, player.question.correctAnswers[0]!)
    if (lesson.activity === null || !activity?.model) return
    const { runId, starter, settings, crashed } = lesson.activity
    const current = JSON.stringify([runId, starter, settings, crashed, lesson.sides])
    count = current === situation ? count + 1 : 0
    situation = current
    void moves[settings.kind](activity.model, { ...options, joined, count })
  }
  joined.beforeLeave(startInterval(turnMs + randomInteger(10), takeTurn))
}
