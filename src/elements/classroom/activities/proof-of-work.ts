// Proof of work in a class. The miners share a fixed hash rate, so a phone tries only a few hundred nonces a second.

import { css, html } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { MinerModel, MinerReport } from '../../../services/activities/chains/miner-model.ts'
import { sideIndexOf } from '../../../services/classroom/lesson.ts'
import { payFormStyles, renderPayForm } from '../../activities/chains/pay-form.ts'
import { blockTreeOf } from '../../activities/proof-of-work/block-tree.ts'
import { captionOf } from '../../activities/proof-of-work/captions.ts'
import { cardStyles, renderAttempt } from '../../activities/proof-of-work/card.ts'
import { overviewStyles, renderOverview } from '../../activities/proof-of-work/overview.ts'
import type { ActivityViews } from './activity-views.ts'
import { leaderboardStyles, withLeaderboard } from './leaderboard.ts'

const styles = css`
  .asking .most-work { display: none; }
`

export const views: ActivityViews<MinerModel, MinerReport> = {
  styles: [overviewStyles, cardStyles, payFormStyles, leaderboardStyles, styles],
  createCard: () => (model, context) => {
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
  createOverview: () => (classScene, size) => {
    const { t, lesson } = classScene
    // The nodes do not know about the partition. To them, half of the class has left.
    const sideOf = (id: PeerId) => (lesson.sides.length > 0 ? sideIndexOf(lesson, id) : null)
    const reports = new Map([...classScene.reports].map(([id, report]) => [id, { ...report, side: sideOf(id) }]))
    const scene = { ...classScene, reports }
    const tree = blockTreeOf(scene)
    const coinsOf = (id: PeerId) => reports.get(id)?.balance ?? 0
    const picture = withLeaderboard(scene, size, coinsOf, area => renderOverview(scene, area, false))
    if (tree === null) return { picture, caption: t('Starting the chain…') }
    // The usual caption says how the fork will end, which is for the class to predict.
    const forked = t('The two sides cannot hear each other, so each one extends its own branch.')
    return { picture, caption: lesson.sides.length > 0 ? forked : captionOf(tree, scene) }
  },
}
