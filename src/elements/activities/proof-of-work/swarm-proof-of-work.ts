// The <swarm-proof-of-work> element lets the peers of a swarm mine a shared blockchain, fork it and reorganize it.

import { css, html, type PropertyValues, type TemplateResult } from 'lit'
import type { MinerModel } from '../../../services/activities/chains/miner-model.ts'
import { proofOfWorkActivity } from '../../../services/activities/proof-of-work/definition.ts'
import type { ProofOfWorkSession } from '../../../services/activities/proof-of-work/session.ts'
import { ProofOfWorkTour } from '../../../services/activities/proof-of-work/tour.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import { pageMiner } from '../../../services/mining/page-miner.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { payFormStyles } from '../chains/pay-form.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { cardStyles, renderCard } from './card.ts'
import { overviewStyles, renderOverview } from './overview.ts'

const tableStyles = css`
  .nodes { inline-size: 100%; border-collapse: collapse; font-size: var(--small); }
  .nodes :is(th, td) { padding: var(--space-1) var(--space-2) var(--space-1) 0; font-weight: 400; text-align: start; }
  .nodes thead { color: var(--quiet); }
  .nodes tbody tr { border-block-start: 1px solid var(--line); }
`

/**
 * A live proof-of-work blockchain. Each peer can mine and pay, and a partition makes the chain fork.
 *
 * @tag swarm-proof-of-work
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart invite
 * @csspart menu
 * @csspart network
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 */
export class SwarmProofOfWork extends ActivityElement<ProofOfWorkTour> {
  static override readonly styles = [ActivityElement.styles, payFormStyles, overviewStyles, cardStyles, tableStyles]

  static {
    ActivityElement.implement(SwarmProofOfWork, proofOfWorkActivity)
  }

  protected openTour(swarm: PageSwarm, options: TourOptions<ProofOfWorkSession>): ProofOfWorkTour {
    return new ProofOfWorkTour(swarm, options)
  }

  protected override updated(changes: PropertyValues): void {
    super.updated(changes)
    if (this.isConnected) pageMiner.setViewHidden(this, this.isHidden)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    pageMiner.setViewHidden(this, null)
  }

  protected renderOverview(view: View<ProofOfWorkTour>, size: Size): Content {
    return renderOverview(view, size)
  }

  protected renderCard(model: MinerModel, { scene }: View<ProofOfWorkTour>): Card {
    return renderCard(model, scene)
  }

  protected override renderMenu({ t, session, tour }: View<ProofOfWorkTour>): TemplateResult {
    const { isPartitioned, secondSide } = tour
    return html`<button type="button" ?disabled=${!isPartitioned && secondSide.length === 0}
        @click=${() => tour.partition(isPartitioned ? [] : secondSide)}>${isPartitioned ? t('Heal the partition') : t('Partition the network')}</button>
      <button type="button" @click=${() => this.showPanel(t('Nodes'), renderNodes)}>${t('Inspect the nodes')}</button>
      <button type="button" @click=${() => session.perform('restart', {}).catch(console.warn)}>${t('Restart the chain')}</button>`
  }
}

function renderNodes({ t, scene: { peers }, picture }: View<ProofOfWorkTour>): TemplateResult {
  const titles = [t('Peer'), t('Balance'), t('Height'), t('Tip'), t('Mempool')]
  return html`<table class="nodes number">
      <thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${[...(picture?.reports ?? [])].map(
        ([id, { balance, blocks, mempool }]) => html`<tr>
          <th scope="row"><i class="dot ${peers.hueOf(id)}"></i> ${peers.nameOf(id)} <span class="quiet">${peers.noteOf(id)}</span></th>
          <td>${balance}</td><td>${blocks[0]!.height}</td><td class="mono">${blocks[0]!.hash.slice(0, 10)}</td><td>${mempool.count}</td>
        </tr>`,
      )}</tbody>
    </table>`
}
