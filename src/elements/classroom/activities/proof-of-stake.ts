// Proof of stake in a class. A few students found the chain, and the others become validators by staking their first coins.

import { html, nothing } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { StakeReport } from '../../../services/activities/chains/stake-report.ts'
import type { ValidatorModel } from '../../../services/activities/chains/validator-model.ts'
import { payFormStyles } from '../../activities/chains/pay-form.ts'
import { stakeCaption } from '../../activities/proof-of-stake/captions.ts'
import { cardStyles, renderCard } from '../../activities/proof-of-stake/card.ts'
import { consensusOf } from '../../activities/proof-of-stake/consensus.ts'
import { ChainHistory } from '../../activities/proof-of-stake/history.ts'
import { overviewStyles, renderOverview } from '../../activities/proof-of-stake/overview.ts'
import { withPacedVotes } from '../../activities/proof-of-stake/vote-pacer.ts'
import { type ActivityViews, fromFirstSide } from './activity-views.ts'
import { leaderboardStyles, withLeaderboard } from './leaderboard.ts'

export const views: ActivityViews<ValidatorModel, StakeReport> = {
  styles: [overviewStyles, cardStyles, payFormStyles, leaderboardStyles],
  createCard: () => (model, context) => {
    const { t } = context
    const [{ main, details }, { chain }] = [renderCard(model, context), model.report]
    const state =
      chain &&
      t(
        'Your node is in slot {slot}. It has finalized slot {finalizedSlot}, and knows of {count, plural, one {# validator} other {# validators}}.',
        {
          slot: chain.slot,
          finalizedSlot: chain.finalizedSlot,
          count: chain.voters.length,
        },
      )
    return { main: html`${main}${details}`, details: html`<p class="chain-state">${state}</p>` }
  },
  createOverview() {
    const history = new ChainHistory()
    return (classScene, size) => {
      const { t, reports } = classScene
      const scene = fromFirstSide(classScene)
      const consensus = consensusOf(scene)
      if (consensus === null) return { picture: nothing, caption: t('Starting the chain…') }
      history.follow(consensus)
      const stakeOf = (id: PeerId) => consensus.voters.find(({ peer }) => peer === id)?.stake ?? 0
      return {
        picture: withLeaderboard(
          scene,
          size,
          id => (reports.get(id)?.balance ?? 0) + stakeOf(id),
          area => html`${withPacedVotes(consensus, votes => renderOverview(consensus, votes, scene, area))}`,
        ),
        caption: stakeCaption(consensus, history, scene),
      }
    }
  },
}
