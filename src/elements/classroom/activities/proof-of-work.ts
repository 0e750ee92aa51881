// Proof of work in a class. The miners share a fixed hash rate, so a phone tries only a few hundred nonces a second.

import { css, html } from 'lit'
import type { ClassProofOfWorkSession } from '../../../services/classroom/activities/proof-of-work.ts'
import { payFormStyles, renderPayForm } from '../../activities/chains/pay-form.ts'
import { cardStyles, renderAttempt } from '../../activities/proof-of-work/card.ts'
import { overviewStyles, renderOverview } from '../../activities/proof-of-work/overview.ts'
import type { ActivityViews } from './activity-views.ts'
import { leaderboardStyles, withLeaderboard } from './leaderboard.ts'

const styles = css`
  .asking .most-work { display: none; }
`

export const views: ActivityViews<ClassProofOfWorkSession> = {
  styles: [overviewStyles, cardStyles, payFormStyles, leaderboardStyles, styles],
  renderCard({ actor: model }, context) {
    const { t, peers, self } = context
    const [{ isMining, balance }, [tip]] = [model, model.report.blocks]
    const miner = tip?.miner ?? null
    const latest =
      miner === null
        ? t('Nobody has mined a block yet.')
        : miner === self
          ? t('You mined block {height} and earned the reward.', { height: tip!.height })
          : t('{name} mined block {height} and earned the reward.', { height: tip!.height, name: peers.nameOf(miner) })
    return {
      main: html`<p class="big balance number">${t('{coins, plural, one {# coin} other {# coins}}', { coins: balance })}</p>
        <button type="button" class=${isMining ? '' : 'primary'} @click=${() => model.setMining(!isMining)}>${isMining ? t('Stop mining') : t('Start mining')}</button>
        ${renderPayForm(model, context)}
        <p class="result tip ${miner === self ? '' : 'neutral'}">${latest}</p>`,
      details: html`<p>${t('To earn coins, your device tries nonces until a block’s hash is below the target.')}</p>${renderAttempt(model, context)}`,
    }
  },
  renderOverview(snapshot, size) {
    const { scene } = snapshot
    return withLeaderboard(
      scene,
      size,
      id => scene.reports.get(id)?.balance ?? 0,
      area => renderOverview(snapshot, area, { hasLedger: false }),
    )
  },
}
