// The <swarm-gossip> element shows the gossip activity.

import { html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import { gossipActivity } from '../../../services/activities/gossip/definition.ts'
import type { GossipModel } from '../../../services/activities/gossip/gossip-model.ts'
import type { GossipSession } from '../../../services/activities/gossip/session.ts'
import { describeGossip } from '../../../services/activities/gossip/text.ts'
import { GossipTour } from '../../../services/activities/gossip/tour.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Size } from '../frame/content.ts'
import { renderSettingControl } from '../frame/setting-control.ts'
import { gossipCardStyles, renderGossipCard } from './card.ts'
import { gossipOverviewStyles, renderGossipOverview } from './overview.ts'

/**
 * Spreads a rumor through the page's swarm and replays it hop by hop, by rumor mongering or over libp2p's gossipsub.
 *
 * @tag swarm-gossip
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
export class SwarmGossip extends ActivityElement<GossipTour> {
  static override readonly styles = [ActivityElement.styles, gossipCardStyles, gossipOverviewStyles]

  static {
    ActivityElement.implement(SwarmGossip, gossipActivity)
  }

  protected openTour(swarm: PageSwarm, options: TourOptions<GossipSession>): GossipTour {
    return new GossipTour(swarm, options)
  }

  protected renderOverview(view: View<GossipTour>, size: Size): TemplateResult {
    return renderGossipOverview(view, size)
  }

  protected describe(view: View<GossipTour>): readonly TextSection[] {
    return describeGossip(view)
  }

  protected renderCard(model: GossipModel, { scene, session }: View<GossipTour>): Card {
    return renderGossipCard(model, scene, session.suggestionFor(model))
  }

  protected override renderSetting({ t, session }: View<GossipTour>): TemplateResult {
    const { router, fanout } = session.settings
    const setting = gossipActivity.settings.fanout
    const label = router === 'gossipsub' ? t('Mesh degree') : t(setting.label)
    return renderSettingControl({ t, setting, label, value: fanout, change: fanout => session.configure({ fanout }) })
  }

  protected override renderMenu({ t, session, picture }: View<GossipTour>): TemplateResult {
    const routers = [
      ['rumors', t('Rumor mongering')],
      ['gossipsub', 'libp2p gossipsub'],
    ] as const
    return html`<fieldset aria-label=${t('Protocol')}>
        ${routers.map(
          ([router, name]) =>
            html`<label class="check"><input type="radio" name="router" .checked=${live(router === session.settings.router)} @change=${() => session.configure({ router })}>${name}</label>`,
        )}
      </fieldset>
      ${picture.spread === null ? nothing : html`<button type="button" @click=${session.replayAgain}>${t('Replay')}</button>`}`
  }
}
