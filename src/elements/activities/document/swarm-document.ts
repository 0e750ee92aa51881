// The <swarm-document> element shows the shared document activity.

import { html, nothing } from 'lit'
import { documentActivity } from '../../../services/activities/document/definition.ts'
import type { DocumentModel } from '../../../services/activities/document/document-model.ts'
import type { DocumentSession } from '../../../services/activities/document/session.ts'
import { describeDocument } from '../../../services/activities/document/text.ts'
import { DocumentTour } from '../../../services/activities/document/tour.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { cardStyles, renderCard, renderInternals } from './card.ts'
import { overviewStyles, renderOverview } from './overview.ts'

/**
 * A text that every peer in the swarm can edit, even while it is offline. It shows how the replicas diverge and merge.
 *
 * @tag swarm-document
 * @fires {CustomEvent<{ message: string }>} swarm-error - An attribute is invalid, or a button's command has failed.
 * @slot caption - Your own caption, below the widget.
 * @csspart caption
 * @csspart card
 * @csspart chips
 * @csspart frame
 * @csspart invite
 * @csspart menu
 * @csspart network
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 * @csspart text
 */
export class SwarmDocument extends ActivityElement<DocumentTour> {
  static override readonly styles = [ActivityElement.styles, overviewStyles, cardStyles]

  static {
    ActivityElement.implement(SwarmDocument, documentActivity)
  }

  protected openTour(swarm: PageSwarm, options: TourOptions<DocumentSession>): DocumentTour {
    return new DocumentTour(swarm, options)
  }

  protected renderOverview(view: View<DocumentTour>, size: Size): Content {
    return renderOverview(view, size)
  }

  protected describe(view: View<DocumentTour>): readonly TextSection[] {
    return describeDocument(view)
  }

  protected renderCard(model: DocumentModel, { scene }: View<DocumentTour>): Card {
    return renderCard(model, scene)
  }

  protected override renderMenu({ t, tour }: View<DocumentTour>): Content {
    const title = t('Inside this replica')
    const render = ({ scene }: View<DocumentTour>) =>
      tour.selectedModel ? renderInternals(tour.selectedModel, scene) : nothing
    return html`<button type="button" @click=${() => this.showPanel(title, render)}>${title}</button>
      <button type="button" @click=${() => tour.selectedModel?.restoreStarterText()}>${t('Restore the starter text')}</button>`
  }
}
