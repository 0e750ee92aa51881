// The <swarm-dht> element shows the DHT activity.

import { html, nothing } from 'lit'
import { keyed } from 'lit/directives/keyed.js'
import { dhtActivity } from '../../../services/activities/dht/definition.ts'
import type { DhtModel } from '../../../services/activities/dht/dht-model.ts'
import type { DhtOperation } from '../../../services/activities/dht/report.ts'
import type { DhtSession } from '../../../services/activities/dht/session.ts'
import { describeDht } from '../../../services/activities/dht/text.ts'
import { DhtTour } from '../../../services/activities/dht/tour.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { renderDhtCard, renderInternals } from './card.ts'
import { renderDhtOverview } from './overview.ts'
import { dhtStyles } from './styles.ts'

/**
 * A Kademlia distributed hash table among the page's swarm. It shows the tree of IDs, XOR distances, replicas and each lookup's hops.
 *
 * @tag swarm-dht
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
 */
export class SwarmDht extends ActivityElement<DhtTour> {
  static override readonly styles = [ActivityElement.styles, dhtStyles]

  static {
    ActivityElement.implement(SwarmDht, dhtActivity)
  }

  /** The visitor's choice lasts until the tour's next operation. */
  #chosen: { readonly mode: DhtOperation['type']; readonly operationCount: number } | null = null

  protected openTour(swarm: PageSwarm, options: TourOptions<DhtSession>): DhtTour {
    return new DhtTour(swarm, options)
  }

  protected renderOverview(view: View<DhtTour>, size: Size): Content {
    return renderDhtOverview(view, size)
  }

  protected describe(view: View<DhtTour>): readonly TextSection[] {
    return describeDht(view)
  }

  protected renderCard(model: DhtModel, { scene, picture, tour: { operationCount } }: View<DhtTour>): Card {
    const usualMode = picture.focus === null && picture.holders.length === 0 ? 'put' : 'get'
    const { main, details } = renderDhtCard(model, scene, {
      mode: this.#chosen?.operationCount === operationCount ? this.#chosen.mode : usualMode,
      key: picture.key,
      chooseMode: mode => {
        this.#chosen = { mode, operationCount }
        this.requestUpdate()
      },
      showInternals: this.#showInternals,
    })
    return { main: html`${keyed(operationCount, main)}`, details }
  }

  protected override renderSetting({ t, picture }: View<DhtTour>): Content {
    return html`<span class="quiet">${t('{count, plural, one {# replica} other {# replicas}} per key', { count: picture.replicaCount })}</span>`
  }

  protected override renderMenu({ t, picture, session }: View<DhtTour>): Content {
    return html`<button type="button" ?disabled=${picture.steps.length === 0} @click=${session.replayAgain}>${t('Replay')}</button>
      <button type="button" @click=${this.#showInternals}>${t('K-buckets and stored keys')}</button>`
  }

  readonly #showInternals = (): void =>
    this.showPanel(this.language.t('K-buckets and stored keys'), ({ tour: { selectedModel }, scene }) =>
      selectedModel ? renderInternals(selectedModel, scene) : nothing,
    )
}
