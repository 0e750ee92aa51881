// What a player of the gossip challenge sees. It says nothing about who else has heard the rumor.

import type { Card, Choice, Feedback } from '../card.ts'
import type { NameContext } from '../challenge.ts'
import { type GossipParts, points, predictionFor, predictions, type Tally } from './rules.ts'
import type { GossipSeat } from './seat.ts'

type Move = GossipParts['move']

/** `tally` is the result of the player's group, once the game is over. */
export function cardOf(seat: GossipSeat, context: NameContext, tally?: Tally): Card<Move> {
  const { t } = context
  const goal = t('Reach everyone with few messages.')
  const notes = [t('Your score: {score}', { score: seat.score + (tally?.residue === 0 ? points.everyone : 0) })]
  if (seat.step.type !== 'over')
    return { goal, ...decisionOf(seat, context), feedback: feedbackOf(seat, context), notes }
  const question = summaryOf(seat, context)
  if (tally === undefined || seat.prediction === null) return { goal, question, notes }
  const feedback: Feedback =
    seat.prediction === predictionFor(tally.residue)
      ? { tone: 'good', text: t('Your prediction was right: {residue} of {players} never heard.', tally) }
      : { tone: 'bad', text: t('Your prediction was wrong: {residue} of {players} never heard.', tally) }
  return { goal, question, feedback, notes }
}

function decisionOf(seat: GossipSeat, context: NameContext): Pick<Card<Move>, 'question' | 'choices'> {
  const { t } = context
  const { chosen } = seat
  const wayOut = (label: string, type: 'stop' | 'wait'): Choice<Move> => ({
    label,
    move: { type },
    isChosen: chosen?.type === type,
    isSecondary: true,
  })
  if (seat.isInformed && seat.hasStopped && chosen === null)
    return {
      question:
        seat.candidates.length === 0 ? t('All of your neighbors know.') : t('You have stopped spreading the rumor.'),
    }
  if (seat.isInformed)
    return {
      question: t('Who do you tell?'),
      choices: [...callChoices(seat, context), ...(seat.uselessCount > 0 ? [wayOut(t('Stop spreading'), 'stop')] : [])],
    }
  if (seat.mayAsk)
    return {
      question: t('You have not heard the rumor. Who do you ask?'),
      choices: [...callChoices(seat, context), wayOut(t('Wait for a call'), 'wait')],
    }
  if (seat.round > 0) return { question: t('You have not heard the rumor. Wait for a call.') }
  return {
    question: t('Someone has started a rumor. How many of the {count} players will never hear it?', {
      count: seat.playerCount,
    }),
    choices: predictions.map((high, index) => {
      const low = (predictions[index - 1] ?? -1) + 1
      const label = high === 0 ? t('Nobody') : high === Infinity ? t('{low} or more', { low }) : `${low}–${high}`
      return { label, move: { type: 'predict', index }, isChosen: seat.prediction === index }
    }),
  }
}

function callChoices({ neighbors, calls, sources, chosen }: GossipSeat, { t, nameOf }: NameContext): Choice<Move>[] {
  const hintOf = (seat: number) => {
    const call = calls.findLast(call => call.seat === seat)
    if (sources.has(seat)) return t('told you')
    if (call === undefined) return ''
    if (call.purpose === 'ask') return t('asked in round {round}', { round: call.round + 1 })
    return call.isUseful === false ? t('already knew') : t('you told them')
  }
  return neighbors.map(seat => ({
    label: nameOf(seat),
    hint: hintOf(seat),
    move: { type: 'call', seat },
    isChosen: chosen?.type === 'call' && chosen.seat === seat,
  }))
}

/** Describes the round before, so that it appears together with the next decision. */
function feedbackOf({ calls, heardInRound, sources, round }: GossipSeat, { t, nameOf }: NameContext): Feedback | null {
  const [source] = sources
  if (heardInRound === round - 1)
    return round === 0 || source === undefined
      ? { tone: 'good', text: t('You start the rumor.') }
      : { tone: 'good', text: t('{name} told you the rumor.', { name: nameOf(source) }) }
  const call = calls.find(call => call.round === round - 1)
  if (call === undefined) return null
  const name = nameOf(call.seat)
  if (call.purpose === 'ask') return { tone: 'bad', text: t('{name} had nothing to tell you.', { name }) }
  if (call.isUseful === null) return { tone: 'neutral', text: t('{name} did not answer.', { name }) }
  return call.isUseful
    ? { tone: 'good', text: t('It was news to {name}.', { name }) }
    : { tone: 'bad', text: t('{name} already knew.', { name }) }
}

function summaryOf({ calls, heardInRound }: GossipSeat, { t }: NameContext): string {
  if (heardInRound === null) return t('You never heard the rumor.')
  return t(
    'You sent {count, plural, one {# message} other {# messages}}, and informed {news, plural, one {# player} other {# players}}.',
    {
      count: calls.length,
      news: calls.filter(({ purpose, isUseful }) => purpose === 'tell' && isUseful).length,
    },
  )
}
