// The <swarm-proof-of-stake> element makes the peers of a swarm the validators of a blockchain with finality and slashing.

import { html, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { ChainSessionOptions } from '../../../services/chains/chain-session.ts'
import type {
  StakeBlock,
  StakeSummary,
  ValidatorSession,
  ValidatorSummary,
} from '../../../services/chains/validator-session.ts'
import type { LocalPeer, SwarmMember } from '../../../services/page/swarm-members.ts'
import type { Annotation } from '../swarm/graph.ts'
import { type DrawnBlock, renderChain } from './chain-picture.ts'
import { ChainWidget } from './chain-widget.ts'
import { stakeCaption, stakeText } from './stake-captions.ts'

/**
 * A live proof-of-stake blockchain. Peers pay and stake coins. Validators propose and attest, and are slashed if they equivocate.
 *
 * @tag swarm-proof-of-stake
 * @csspart widget
 */
export class SwarmProofOfStake extends ChainWidget<ValidatorSession> {
  protected readonly kind = 'proof-of-stake'
  #summary: StakeSummary | null = null

  protected async openChain(options: ChainSessionOptions): Promise<ValidatorSession> {
    const { ValidatorSession } = await import('../../../services/chains/validator-session.ts')
    return await ValidatorSession.open(options)
  }

  protected override willUpdate(changed: PropertyValues): void {
    super.willUpdate(changed)
    this.#summary = this.sessions.size === 0 ? null : this.viewer.summary
  }

  protected override renderControls(): TemplateResult {
    return this.renderRestart({ isUrgent: this.#summary?.hasQuorum === false })
  }

  protected renderPeer(session: ValidatorSession, { isOnline }: LocalPeer): TemplateResult {
    const { t } = this
    const own = session.ownValidator
    if (own === null) return this.renderWallet(session)
    const hasWitness = isOnline && session.cluster.nodes.filter(({ isReachable }) => isReachable).length > 1
    const canEquivocate = own.status === 'active' && !session.isEquivocating && hasWitness
    // The buttons are never `disabled`, which would drop the keyboard focus right after they are pressed.
    const equivocation = html`<button type="button" aria-disabled=${!canEquivocate} @click=${() => canEquivocate && session.equivocate()}>${t('Sign two conflicting votes')}</button>`
    const isValidator = own.status !== 'unstaked'
    const canSubmit = !session.isChangingStake && !session.isLastValidator && (own.status === 'active' || !isValidator)
    const submit = (event: SubmitEvent) => {
      event.preventDefault()
      if (!canSubmit) return
      const form = event.target as HTMLFormElement
      form.querySelector('button')!.focus() // The amount field is about to disappear.
      void (isValidator ? session.unstake() : session.stake(form.querySelector('input')!.valueAsNumber))
    }
    return html`${this.renderWallet(session)}
      <form class="row stake" @submit=${submit}>
        ${isValidator ? nothing : html`<input type="number" aria-label=${t('Coins to stake')} min="1" step="1" value="10" required />`}
        <button aria-disabled=${!canSubmit}>${isValidator ? t('Unstake') : t('Stake', {}, 'action')}</button>
        ${isValidator ? equivocation : nothing}
      </form>
      <p class="small number" role="status" aria-live=${own.slotsLeft > 0 ? 'off' : 'polite'}>${stakeText(session, own, t)}</p>`
  }

  /** The caption is a live region, so it does not follow every slot. */
  protected renderCaption(): string {
    const { t } = this
    if (this.#summary === null) return t('Joining the chain…')
    return stakeCaption(this.#summary, {
      t,
      namesOf: validators => this.listOf(validators.map(({ node }) => this.ownerOf(node).name)),
      isPresent: node => !this.hasLeft(this.viewer.peerOf(node)!),
    })
  }

  protected override renderOverview(): TemplateResult | typeof nothing {
    const { t } = this
    return this.renderBalances([
      { title: t('Stake'), cellOf: node => this.#validator(node)?.stake ?? 0 },
      { title: t('Last attestation'), cellOf: node => this.#attestationText(this.#validator(node)) },
    ])
  }

  protected override renderDetails(): TemplateResult | typeof nothing {
    const { t } = this
    if (this.#summary === null) return nothing
    const { slot, proposer, finalizedSlot, blocks } = this.#summary
    const name = proposer === null ? t('nobody') : this.ownerOf(proposer).name
    return html`${renderChain(
      blocks.map(block => this.#drawnBlock(block)),
      t('Latest blocks'),
    )}
      <p class="slot number">${t('Slot {slot} · Proposer: {name} · Finalized up to slot {finalizedSlot}', { slot, name, finalizedSlot })}</p>`
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const { t } = this
    const validator = this.#validator(this.viewer.nodeOf(id))
    if (validator === undefined) return {}
    const { node, stake, status, attestedSlot } = validator
    const stakeLine = t('stake {stake}', { stake })
    if (status === 'unstaked') return { lines: [t('no stake')] }
    const mark = status === 'caught' || status === 'slashed' ? 'faulty' : undefined
    if (status !== 'active') return { lines: [stakeLine, this.#attestationText(validator)], mark }
    if (node === this.#summary!.proposer) return { lines: [stakeLine, t('proposer')], mark: 'active' }
    return { lines: [stakeLine], mark: attestedSlot === this.#summary!.slot ? 'done' : undefined }
  }

  #validator(node: PeerId | undefined): ValidatorSummary | undefined {
    return this.#summary?.validators.find(validator => validator.node === node)
  }

  #attestationText(validator: ValidatorSummary | undefined): string {
    const { t } = this
    if (validator === undefined) return ''
    const { status, attestedSlot: slot } = validator
    return {
      unstaked: '',
      activating: t('activating'),
      active: slot === null ? '' : t('Slot {slot}', { slot }),
      exiting: t('exiting'),
      caught: t('double vote'),
      slashed: t('slashed'),
    }[status]
  }

  #drawnBlock(block: StakeBlock): DrawnBlock {
    const { t } = this
    const { number: slot, paymentCount: count, attestationCount, finality } = block
    const { name, color } = this.ownerOf(block.producer)
    const payments = count === 0 ? '' : t('{count, plural, one {# payment} other {# payments}}', { count })
    const lines = [
      slot === 0 ? t('Genesis block') : t('Slot {slot}', { slot }),
      [name, payments].filter(Boolean).join(' · '),
      slot === 0 ? '' : t('{count, plural, one {# attestation} other {# attestations}}', { count: attestationCount }),
      { proposed: t('Proposed'), justified: t('Justified'), finalized: t('Finalized') }[finality],
    ]
    return { ...block, lines, color, look: finality === 'finalized' ? 'final' : 'normal' }
  }
}
