// The <swarm-proof-of-work> element lets the peers of a swarm mine a shared blockchain, fork it and reorganize it.

import { html, type PropertyValues, type TemplateResult } from 'lit'
import type { MinerModel, ReportedBlock } from '../../../services/activities/chains/miner-model.ts'
import { blocksAround } from '../../../services/activities/proof-of-work/block-tree.ts'
import { ownerName } from '../../../services/activities/proof-of-work/captions.ts'
import { proofOfWorkActivity } from '../../../services/activities/proof-of-work/definition.ts'
import type { ProofOfWorkSession } from '../../../services/activities/proof-of-work/session.ts'
import { describeProofOfWork } from '../../../services/activities/proof-of-work/text.ts'
import { ProofOfWorkTour } from '../../../services/activities/proof-of-work/tour.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import { pageMiner } from '../../../services/mining/page-miner.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { loadElement } from '../../element-loaders.ts'
import { payFormStyles } from '../chains/pay-form.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { cardStyles, renderCard } from './card.ts'
import { paymentsText } from './ledger.ts'
import { overviewStyles, renderOverview } from './overview.ts'

/**
 * A live proof-of-work blockchain. Each peer can mine and pay, and a partition makes the chain fork.
 *
 * @tag swarm-proof-of-work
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
export class SwarmProofOfWork extends ActivityElement<ProofOfWorkTour> {
  static override readonly styles = [ActivityElement.styles, payFormStyles, overviewStyles, cardStyles]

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
    // A figure has no panel to inspect a block in.
    return renderOverview(view, size, this.compact ? {} : { select: block => this.#inspect(view, block, size) })
  }

  protected describe(view: View<ProofOfWorkTour>): readonly TextSection[] {
    return describeProofOfWork(view)
  }

  protected renderCard(model: MinerModel, { scene }: View<ProofOfWorkTour>): Card {
    return renderCard(model, scene)
  }

  protected override renderMenu({ t, session, tour }: View<ProofOfWorkTour>): TemplateResult {
    const { isPartitioned, secondSide } = tour
    return html`<button type="button" ?disabled=${!isPartitioned && secondSide.length === 0}
        @click=${() => tour.partition(isPartitioned ? [] : secondSide)}>${isPartitioned ? t('Heal the partition') : t('Partition the network')}</button>
      <button type="button" @click=${() => session.perform('startOver', {}).catch(console.warn)}>${t('Restart the chain')}</button>`
  }

  /** The copy is taken once, so neither new blocks nor the visitor's edits pass between it and the real chain. */
  #inspect({ t, scene, picture: tree }: View<ProofOfWorkTour>, selected: ReportedBlock, size: Size): void {
    if (tree === null) return
    const fittingCount = size.width < 650 ? 2 : 3
    const blocks = blocksAround(tree, selected, fittingCount).map(({ header, height, miner, reward, payments }) => {
      const parts = [`${ownerName(scene, miner)} +${reward}`, paymentsText(scene, payments, Infinity)]
      const payment = height === 0 ? '' : parts.filter(part => part !== '').join(', ')
      return { header, height, payment, isSelected: height === selected.height }
    })
    loadElement('swarm-mining').catch(console.warn)
    const title = selected.height === 0 ? t('Genesis block') : t('Block {number}', { number: selected.height })
    this.showPanel(title, () => html`<swarm-mining .blocks=${blocks}></swarm-mining>`)
  }
}
