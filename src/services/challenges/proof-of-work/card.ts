// What the players of the proof-of-work challenge see. A merchant's card says nothing about the team or its branch.

import type { Translator } from '../../../locales/translator.ts'
import type { Card, Choice, Fact, Feedback } from '../card.ts'
import type { NameContext, Setup } from '../challenge.ts'
import type { Step } from '../schedule.ts'
import { leadOf, type Plan, points, rolesOf, type TeamStatus, type WorkParts } from './rules.ts'
import type { Offer, Shop } from './shop.ts'
import type { AttackerSeat } from './team.ts'

type WorkCard = Card<WorkParts['move']>

/** This many fit in one row on a phone. */
const shownBlocksMax = 5

function blocksFact(label: string, after: number, count: number, t: Translator): Fact {
  if (count === 0) return { type: 'text', label, text: t('No blocks yet') }
  const nameOf = (index: number) => `#${after + 1 + index}`
  const blocks =
    count <= shownBlocksMax
      ? Array.from({ length: count }, (_, index) => nameOf(index))
      : [nameOf(0), nameOf(1), '…', nameOf(count - 2), nameOf(count - 1)]
  return { type: 'blocks', label, blocks }
}

export function merchantCardOf(shop: Shop | undefined, step: Step, { t }: NameContext): WorkCard {
  const { offer = null, chosen, sales = [], score = 0 } = shop ?? {}
  const common = {
    role: t('Merchant'),
    goal: t('Some customers will try to take their payment back.'),
    notes: [t('Your score: {score}', { score })],
  }
  if (step.type === 'over') {
    const counts = { shipped: sales.length, lost: sales.filter(({ isLost }) => isLost).length }
    return {
      ...common,
      question: t('You shipped {shipped, plural, one {# order} other {# orders}}, and lost {lost}.', counts),
    }
  }
  if (step.type === 'ending') return { ...common, question: t('The shops have closed, but mining goes on.') }
  if (offer === null) return { ...common, question: t('Mining…') }
  const { confirmations, height, reward, isLastRound } = offer
  return {
    ...common,
    facts: [
      blocksFact(t('The payment’s block, and the blocks on top of it'), height - confirmations, confirmations, t),
    ],
    question: t(
      'Order {number} has {confirmations, plural, one {# confirmation} other {# confirmations}}. Do you ship it?',
      {
        number: offer.order + 1,
        confirmations,
      },
    ),
    choices: [
      {
        label: t('Ship now for {reward, plural, one {# point} other {# points}}', { reward }),
        hint: t('−{goods} if the payment is reversed', points),
        move: { type: 'ship' },
        isChosen: chosen?.type === 'ship',
      },
      {
        label: isLastRound ? t('Keep the goods') : t('Wait for another block'),
        hint: isLastRound ? t('This is the last round.') : '',
        move: { type: 'wait' },
        isChosen: chosen?.type === 'wait',
      },
    ],
    feedback: newsOf(offer, t),
  }
}

function newsOf({ news, isStalled }: Offer, t: Translator): Feedback | null {
  const { undoneBlocks, lost, canceled } = news
  if (undoneBlocks === 0)
    return isStalled ? { tone: 'neutral', text: t('No new block has confirmed it. Mining takes luck.') } : null
  const cause = t('A reorganization replaced {undoneBlocks, plural, one {# block} other {# blocks}}.', news)
  const after = (tone: Feedback['tone'], effect: string) => ({ tone, text: `${cause} ${effect}` })
  if (lost > 0) return after('bad', t('You lost the goods of {lost, plural, one {# order} other {# orders}}.', news))
  if (canceled > 0) return after('good', t('Your last customer’s payment is gone, but you still have the goods.'))
  return after('neutral', t('Your payments are still valid.'))
}

export function attackerCardOf({ step, shown, vote }: AttackerSeat, setup: Setup, { t }: NameContext): WorkCard {
  const { attack, votes, stolen } = shown
  const common = { role: t('Attacker'), goal: t('Get the goods, then take your payments back.') }
  const total = t('Your team has stolen {stolen, plural, one {# order} other {# orders}}.', { stolen })
  if (step.type === 'over') return { ...common, question: total }
  if (step.type === 'opening') return { ...common, question: t('Mining…') }
  if (step.type === 'ending') return { ...common, question: t('The shops have closed, but mining goes on.') }
  const lead = leadOf(attack)
  const choiceOf = (plan: Plan, label: string): Choice<WorkParts['move']> => {
    const count = votes.filter(other => other === plan).length
    const hasVotes = count > 0 && rolesOf(setup).team.length > 1
    const hint = hasVotes ? t('{count, plural, one {# vote} other {# votes}}', { count }) : ''
    return { label, hint, move: { type: 'vote', plan }, isChosen: vote === plan }
  }
  const loot = t('Orders that your branch would steal: {loot} of {targets}.', attack)
  return {
    ...common,
    facts: [
      blocksFact(t('Public branch'), attack.fork, attack.publicBlocks, t),
      blocksFact(t('Secret branch'), attack.fork, attack.secretBlocks, t),
    ],
    question: `${standingOf(lead, t)} ${loot}`,
    choices: [
      choiceOf('mine', t('Keep mining in secret')),
      // Nodes ignore a branch that is not ahead, and a branch that is ahead is never worth giving up.
      lead > 0 ? choiceOf('publish', t('Publish the secret branch')) : choiceOf('restart', t('Give up and fork again')),
    ],
    feedback: endOf(shown, t),
    notes: [t('An order counts once it has shipped and your branch spends its coin.'), ...(stolen > 0 ? [total] : [])],
  }
}

function standingOf(lead: number, t: Translator): string {
  if (lead === 0) return t('The branches are tied.')
  return lead > 0
    ? t('You are {count, plural, one {# block} other {# blocks}} ahead.', { count: lead })
    : t('You are {count, plural, one {# block} other {# blocks}} behind.', { count: -lead })
}

function endOf({ ended }: TeamStatus, t: Translator): Feedback | null {
  if (ended === null) return null
  if (ended.plan !== 'publish') return { tone: 'bad', text: t('Your team gave up, and forked again.') }
  const text = t(
    'Your team published, stole {loot, plural, one {# order} other {# orders}}, and forked again.',
    ended.attack,
  )
  return { tone: ended.attack.loot > 0 ? 'good' : 'neutral', text }
}
