// The shared document in a class. A group writes one text, and a partition makes its two halves diverge and merge.

import { css, html, nothing } from 'lit'
import type { DocumentModel } from '../../../services/activities/document/document-model.ts'
import type { DocumentReport } from '../../../services/activities/document/report.ts'
import { words } from '../../../services/activities/document/words.ts'
import { captionOf } from '../../activities/document/captions.ts'
import { cardStyles, renderCard, renderInternals } from '../../activities/document/card.ts'
import { followHistory, type History, replayed, type Step } from '../../activities/document/history.ts'
import { overviewStyles, renderOverview } from '../../activities/document/overview.ts'
import { Replay } from '../../activities/frame/replay.ts'
import { type ActivityViews, fromFirstSide } from './activity-views.ts'

const styles = css`
  .card .wide-only { display: none; }
  .card .editor { block-size: calc(11 * var(--text)); }
  .words { display: flex; flex-wrap: wrap; gap: var(--space-1); }
`

export const views: ActivityViews<DocumentModel, DocumentReport> = {
  styles: [overviewStyles, cardStyles, styles],
  createCard: () => (model, context) => {
    const { t, lesson } = context
    const { main } = renderCard(model, { ...context, isReadOnly: !lesson.mayType })
    const { sync, peerCount: count } = model.document.status
    const buttons = html`<div class="words" role="group" aria-label=${t('Add a word')}>
      ${words.slice(0, 6).map(word => html`<button type="button" @click=${() => model.insertWord(word)}>${word}</button>`)}</div>`
    return {
      main: html`${main}${lesson.mayType ? nothing : buttons}
        <p class="quiet small">${sync === 'syncing' ? t('Syncing…') : t('{count, plural, =0 {Your edits reach nobody right now.} one {Your edits reach # classmate.} other {Your edits reach # classmates.}}', { count })}</p>`,
      details: renderInternals(model, context),
    }
  },
  createOverview(redraw) {
    const replay = new Replay<Step>(redraw)
    let history: History | null = null
    return (classScene, size) => {
      const { t, lesson } = classScene
      const scene = fromFirstSide(classScene)
      history = followHistory(scene, history, replay)
      const shown = history && replayed(history, replay)
      const picture = renderOverview(scene, size, replay)
      if (shown?.phase === 'forked' && lesson.sides.length > 0)
        return {
          picture,
          caption: t('Both sides keep editing, but neither sees the other’s edits until the partition heals.'),
        }
      if (shown === null || (shown.phase === 'line' && shown.edit === null))
        return { picture, caption: t('Each student’s device has its own replica of the text. No server holds it.') }
      return { picture, caption: captionOf(shown, scene) }
    }
  },
}
