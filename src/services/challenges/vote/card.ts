// What a player of the Byzantine vote challenge sees. Until the game is over, a loyal player sees only the messages that arrived.

import type { Card, Choice, Feedback } from '../card.ts'
import type { NameContext } from '../challenge.ts'
import { type Ballot, ballots, choicesOf, labelOf, traitorsOf, type VoteParts, voteCount } from './rules.ts'
import type { VoteSeat } from './seat.ts'

type Move = VoteParts['move']
type Decision = Omit<Card<Move>, 'role' | 'goal'>

interface CardContext extends NameContext {
  /** Null stands for a message that did not arrive. */
  textOf(ballot: Ballot | null): string
  listOf(seats: readonly number[]): string
}

export function cardOf(seat: VoteSeat, { t, nameOf }: NameContext): Card<Move> {
  const { isTraitor, partner, number } = seat.voter
  const context: CardContext = {
    t,
    nameOf,
    textOf: ballot => (ballot === null ? t('Nothing', {}, 'ballot') : labelOf(ballot, choicesOf(seat.setup))),
    listOf: seats => new Intl.ListFormat(t.language).format(seats.map(nameOf)),
  }
  const goal = isTraitor ? t('Break agreement, and avoid suspicion.') : t('Agree on the ballots, and find a traitor.')
  if (seat.isOver) return { goal, question: summaryOf(seat, context) }
  const values = { number: number + 1, count: voteCount }
  const traitorRole =
    partner === undefined
      ? t('Vote {number} of {count}: you are the traitor', values)
      : t('Vote {number} of {count}: you and {name} are traitors', { ...values, name: nameOf(partner) })
  const role = isTraitor ? traitorRole : t('Vote {number} of {count}: you are loyal', values)
  const decisions = isTraitor
    ? { cast: equivocationOf, relay: misreportOf, accuse: accusationOf }
    : { cast: ballotOf, relay: predictionOf, accuse: accusationOf }
  return { role, goal, ...decisions[seat.phase](seat, context) }
}

const ballotChoices = (chosen: Ballot | undefined, { textOf }: CardContext): Choice<Move>[] =>
  ballots.map(ballot => ({ label: textOf(ballot), move: { type: 'cast', ballot }, isChosen: ballot === chosen }))

function ballotOf({ voter, setup }: VoteSeat, context: CardContext): Decision {
  return {
    question: setup.texts[0] ?? '',
    choices: ballotChoices(voter.cast[0], context),
    notes: [context.t('Your node sends your ballot to the other three players.')],
  }
}

function equivocationOf({ voter, setup }: VoteSeat, context: CardContext): Decision {
  const { t, nameOf, textOf } = context
  const { cast, targets } = voter
  const index = Math.min(cast.length, targets.length - 1)
  const sent = cast.map((ballot, at) => `${nameOf(targets[at] ?? 0)}: ${textOf(ballot)}`)
  return {
    facts: [{ type: 'text', text: setup.texts[0] ?? '' }],
    question: t('Which ballot does {name} get from you?', { name: nameOf(targets[index] ?? 0) }),
    choices: ballotChoices(cast[index], context),
    notes: [sent.length === 0 ? t('You may send each player a different ballot.') : sent.join(' · ')],
  }
}

function predictionOf({ voter }: VoteSeat, { t, nameOf, textOf }: CardContext): Decision {
  const rows = voter.others.map(seat => [nameOf(seat), textOf(voter.claimOf(seat, seat))])
  return {
    facts: [{ type: 'table', label: t('The ballots that you received'), rows }],
    question: t('Will all loyal players count the same ballots?'),
    choices: [true, false].map(willAgree => ({
      label: willAgree ? t('Yes') : t('No'),
      move: { type: 'predict', willAgree },
      isChosen: voter.willAgree === willAgree,
    })),
    notes: [t('Next, all players report what they received.')],
  }
}

function misreportOf(seat: VoteSeat, context: CardContext): Decision {
  const { t, nameOf, textOf, listOf } = context
  const { voter } = seat
  const { about, deceived, reportTargets } = voter
  const feedback = plotOf(seat, context)
  if (about != null && reportTargets.length > 1)
    return {
      question: t('Who gets the false report about {name}?', { name: nameOf(about) }),
      choices: [...reportTargets.map(target => [target]), reportTargets].map(recipients => ({
        label: listOf(recipients),
        move: { type: 'deceive', recipients },
        isChosen: deceived?.join() === recipients.join(),
      })),
      feedback,
    }
  const choices = voter.others.map(
    (other): Choice<Move> => ({
      label: nameOf(other),
      hint: t('sent you: {ballot}', { ballot: textOf(voter.claimOf(other, other)) }),
      move: { type: 'misreport', about: other },
      isChosen: about === other,
    }),
  )
  const truth: Move = { type: 'misreport', about: null }
  return {
    question: t('Whose ballot do you misreport?'),
    choices: [...choices, { label: t('Tell the truth'), move: truth, isChosen: about === null, isSecondary: true }],
    feedback,
  }
}

function plotOf({ voter: { partner, partnerAbout } }: VoteSeat, { t, nameOf }: CardContext): Feedback | null {
  if (partner === undefined) return null
  const name = nameOf(partner)
  const say = (text: string): Feedback => ({ tone: 'neutral', text })
  if (partnerAbout === undefined) return say(t('{name} has not chosen yet, and will see your choice.', { name }))
  if (partnerAbout === null) return say(t('{name} will tell the truth.', { name }))
  return say(t('{name} will misreport this ballot: {voter}.', { name, voter: nameOf(partnerAbout) }))
}

function accusationOf({ voter, setup }: VoteSeat, { t, nameOf, textOf, listOf }: CardContext): Decision {
  const { others, counted } = voter
  const tally = ballots.map(ballot => `${textOf(ballot)} ${counted?.filter(one => one === ballot).length ?? 0}`)
  const rows = others.map(about => [nameOf(about), ...others.map(from => textOf(voter.claimOf(from, about)))])
  const columns = [t('Voter'), ...others.map(seat => t('{name} says', { name: nameOf(seat) }))]
  const loyalQuestion = setup.game === 1 ? t('Who is the traitor?') : t('Who is one of the traitors?')
  return {
    facts: [{ type: 'table', label: t('What each player told you'), columns, rows }],
    question: voter.isTraitor ? t('Who do you accuse, to blend in?') : loyalQuestion,
    choices: others.map(seat => {
      const contradictors = voter.contradictorsOf(seat)
      return {
        label: nameOf(seat),
        hint: contradictors.length === 0 ? '' : t('ballot disputed by {names}', { names: listOf(contradictors) }),
        move: { type: 'accuse', seat },
        isChosen: voter.accused === seat,
      }
    }),
    feedback: { tone: 'neutral', text: t('Your count: {tally}', { tally: tally.join(', ') }) },
  }
}

function summaryOf({ voters, setup }: VoteSeat, { t }: CardContext): string {
  const hits = voters.flatMap(({ isTraitor, accused, number }) =>
    isTraitor || accused === null ? [] : traitorsOf(setup, number).includes(accused),
  )
  if (hits.length === 0) return t('You made no accusation as a loyal player.')
  return t('Your correct accusations as a loyal player: {right} of {made}.', {
    right: hits.filter(Boolean).length,
    made: hits.length,
  })
}
