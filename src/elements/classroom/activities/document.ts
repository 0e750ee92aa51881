// The shared document in a class. A group writes one text, and a partition makes its two halves diverge and merge.

import { css, html, nothing } from 'lit'
import { words } from '../../../services/activities/document/words.ts'
import type { ClassDocumentSession } from '../../../services/classroom/activities/document.ts'
import { cardStyles, renderCard, renderInternals } from '../../activities/document/card.ts'
import { overviewStyles, renderOverview } from '../../activities/document/overview.ts'
import type { ActivityViews } from './activity-views.ts'

const styles = css`
  .card .wide-only { display: none; }
  .card .editor { block-size: calc(11 * var(--text)); }
  .words { display: flex; flex-wrap: wrap; gap: var(--space-1); }
`

export const views: ActivityViews<ClassDocumentSession> = {
  styles: [overviewStyles, cardStyles, styles],
  renderCard({ actor: model }, context) {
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
  renderOverview,
}
