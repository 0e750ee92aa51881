// Proof of stake in a class. A few students found the chain, and the others become validators by staking their first coins.

import { html, nothing } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ClassProofOfStakeSession } from '../../../services/classroom/activities/proof-of-stake.ts'
import { payFormStyles } from '../../activities/chains/pay-form.ts'
import { cardStyles, renderCard } from '../../activities/proof-of-stake/card.ts'
import { overviewStyles, renderOverview } from '../../activities/proof-of-stake/overview.ts'
import type { ActivityViews } from './activity-views.ts'
import { leaderboardStyles, withLeaderboard } from './leaderboard.ts'

export const views: ActivityViews<ClassProofOfStakeSession> = {
  styles: [overviewStyles, cardStyles, payFormStyles, leaderboardStyles],
  renderCard({ actor: model }, context) {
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
  renderOverview({ scene, picture: consensus }, size) {
    if (consensus === null) return nothing
    const stakeOf = (id: PeerId) => consensus.voters.find(({ peer }) => peer === id)?.stake ?? 0
    return withLeaderboard(
      scene,
      size,
      id => (scene.reports.get(id)?.balance ?? 0) + stakeOf(id),
      area => renderOverview(consensus, scene, area),
    )
  },
}
