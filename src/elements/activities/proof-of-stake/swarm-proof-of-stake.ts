// The <swarm-proof-of-stake> element shows the proof-of-stake activity.

import { css, html, nothing } from 'lit'
import type { StakeAccount, ValidatorModel } from '../../../services/activities/chains/validator-model.ts'
import { proofOfStakeActivity } from '../../../services/activities/proof-of-stake/definition.ts'
import type { ProofOfStakeSession } from '../../../services/activities/proof-of-stake/session.ts'
import { describeProofOfStake } from '../../../services/activities/proof-of-stake/text.ts'
import { ProofOfStakeTour } from '../../../services/activities/proof-of-stake/tour.ts'
import type { TextSection } from '../../../services/activities/text-view.ts'
import type { TourOptions } from '../../../services/activities/tour.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { payFormStyles } from '../chains/pay-form.ts'
import { ActivityElement, type View } from '../frame/activity-element.ts'
import type { Card, Content, Size } from '../frame/content.ts'
import { cardStyles, renderCard } from './card.ts'
import { overviewStyles, renderOverview } from './overview.ts'

const joinTimeoutMs = 30_000

const accountStyles = css`
  .accounts { border-collapse: collapse; }
  .accounts :is(th, td) { padding: var(--space-1) var(--space-2); border-block-end: 1px solid var(--line); text-align: start; }
  .accounts thead th { color: var(--quiet); font-weight: 400; }
`

/**
 * A live proof-of-stake blockchain. Peers pay and stake coins. Validators propose and attest, and are slashed if they equivocate.
 *
 * @tag swarm-proof-of-stake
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
export class SwarmProofOfStake extends ActivityElement<ProofOfStakeTour> {
  static override readonly styles = [ActivityElement.styles, payFormStyles, overviewStyles, cardStyles, accountStyles]

  static {
    ActivityElement.implement(SwarmProofOfStake, proofOfStakeActivity)
  }

  protected openTour(swarm: PageSwarm, options: TourOptions<ProofOfStakeSession>): ProofOfStakeTour {
    return new ProofOfStakeTour(swarm, options)
  }

  protected renderOverview({ scene, picture: consensus }: View<ProofOfStakeTour>, size: Size): Content {
    return consensus === null ? nothing : renderOverview(consensus, scene, size)
  }

  protected describe(view: View<ProofOfStakeTour>): readonly TextSection[] {
    return describeProofOfStake(view)
  }

  protected renderCard(model: ValidatorModel, { t, scene, tour }: View<ProofOfStakeTour>): Card {
    const { main, details } = renderCard(model, scene)
    const isRunning = model.report.chain !== null && !model.isHalted
    if (!isRunning || model.account?.status !== 'active' || !tour.swarm.canAddPeer) return { main, details }
    const offer = html`<button type="button" class="add-staker" @click=${() => this.#addStaker(tour)}>${t('Stake as a new peer')}</button>`
    return { main, details: html`${details}${offer}` }
  }

  protected override renderMenu({ t, session }: View<ProofOfStakeTour>): Content {
    const title = t('Balances and stakes')
    return html`<button type="button" @click=${() => this.showPanel(title, renderAccounts)}>${title}</button>
      <button type="button" @click=${() => session.perform('startOver', {}).catch(console.warn)}>${t('Restart the chain')}</button>`
  }

  /** The first peers are all validators, and a validator cannot add to its stake. */
  async #addStaker(tour: ProofOfStakeTour): Promise<void> {
    const known = new Set(tour.swarm.peers)
    await tour.growTo(known.size + 1, AbortSignal.timeout(joinTimeoutMs)).catch(console.warn)
    const added = tour.swarm.peers.find(peer => !known.has(peer))
    if (added === undefined) return
    tour.select(added)
    this.requestUpdate()
    await this.updateComplete // The card with the focused button is gone.
    this.renderRoot.querySelector<HTMLElement>('.chips :is([aria-pressed="true"], select)')?.focus()
  }
}

function renderAccounts({ t, scene: { peers }, session }: View<ProofOfStakeTour>): Content {
  const stateOf = ({ status, attestedSlot: slot }: StakeAccount) =>
    ({
      unstaked: t('no stake'),
      activating: t('activating'),
      active: slot === null ? '' : t('Slot {slot}', { slot }),
      exiting: t('exiting'),
      caught: t('double vote'),
      slashed: t('slashed'),
    })[status]
  return html`<table class="accounts number">
      <thead><tr>${[t('Peer'), t('Balance'), t('Stake'), t('Last attestation')].map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${session.actor.accounts.map(
        account => html`<tr>
          <th scope="row"><i class="dot ${peers.hueOf(account.peer)}"></i> ${peers.nameOf(account.peer)}</th>
          <td>${account.balance}</td><td>${account.stake}</td><td>${stateOf(account)}</td>
        </tr>`,
      )}</tbody>
    </table>`
}
