// The <swarm-proof-of-stake> element makes the peers of a swarm the validators of a blockchain with finality and slashing.

import { html, nothing, type PropertyValues, type TemplateResult } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import type { ChainSessionOptions } from '../../services/chains/chain-session.ts'
import type {
  StakeBlock,
  StakeSummary,
  ValidatorSession,
  ValidatorSummary,
} from '../../services/chains/validator-session.ts'
import type { Annotation } from '../swarm/graph.ts'
import type { LocalPeer, SwarmMember } from '../swarm/members.ts'
import { type DrawnBlock, renderChain } from './chain-picture.ts'
import { ChainWidget } from './chain-widget.ts'

/**
 * A live proof-of-stake blockchain. Each peer is a validator that proposes, attests and pays, and is slashed if it equivocates.
 *
 * @tag swarm-proof-of-stake
 * @csspart widget
 */
export class SwarmProofOfStake extends ChainWidget<ValidatorSession> {
  protected readonly kind = 'proof-of-stake'
  #summary: StakeSummary | null = null

  protected async openChain(options: ChainSessionOptions): Promise<ValidatorSession> {
    const { ValidatorSession } = await import('../../services/chains/validator-session.ts')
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
    // The button is never `disabled`, which would drop the keyboard focus right after it is pressed.
    return html`${this.renderWallet(session)}
      <div class="row">
        <button type="button" aria-disabled=${!canEquivocate} @click=${() => canEquivocate && session.equivocate()}>${t('Sign two conflicting votes')}</button>
        <span class="small number" role="status">${session.isEquivocating ? t('Waiting for the next slot…') : this.#stakeText(own)}</span>
      </div>`
  }

  /** The caption is a live region, so it does not follow every slot. */
  protected renderCaption(): string {
    const { t } = this
    if (this.#summary === null) return t('Joining the chain…')
    const { hasQuorum, validators } = this.#summary
    const namesWith = (wanted: ValidatorSummary['status']) =>
      validators.filter(({ status }) => status === wanted).map(({ node }) => this.ownerOf(node).name)
    const [caught, slashed] = [namesWith('caught'), namesWith('slashed')]
    if (!hasQuorum)
      return t(
        'The quorum is lost: less than two thirds of the stake is reachable, so no block can be finalized. Reconnect the missing validators, or restart the chain.',
      )
    if (caught.length > 0)
      return t(
        'Two conflicting votes signed by {names} have been detected. The next block will include them as evidence.',
        {
          names: this.listOf(caught),
        },
      )
    if (slashed.length > 0)
      return t(
        '{count, plural, one {{names} was slashed for signing two conflicting votes.} other {{names} were slashed for signing two conflicting votes.}} A slashed validator loses stake, and can no longer propose or attest.',
        { count: slashed.length, names: this.listOf(slashed) },
      )
    return t(
      'In each slot, a proposer is drawn by stake and the validators attest to its block. Two thirds of the stake justify a block, which is finalized when the next one is justified too.',
    )
  }

  protected override renderOverview(): TemplateResult | typeof nothing {
    const { t } = this
    if (this.#summary === null) return nothing
    const { slot, proposer, finalizedSlot, blocks } = this.#summary
    const name = proposer === null ? t('nobody') : this.ownerOf(proposer).name
    return html`<p class="slot number">${t('Slot {slot} · Proposer: {name} · Finalized up to slot {finalizedSlot}', { slot, name, finalizedSlot })}</p>
      ${renderChain(
        blocks.map(block => this.#drawnBlock(block)),
        t('Latest blocks'),
      )}
      ${this.renderBalances([
        { title: t('Stake'), cellOf: node => this.#validator(node)!.stake },
        { title: t('Last attestation'), cellOf: node => this.#attestationText(this.#validator(node)!) },
      ])}`
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const { t } = this
    const validator = this.#validator(this.viewer.nodeOf(id))
    if (validator === undefined) return {}
    const { node, stake, status, attestedSlot } = validator
    const stakeLine = t('stake {stake}', { stake })
    if (status !== 'active') return { lines: [stakeLine, this.#attestationText(validator)], mark: 'faulty' }
    if (node === this.#summary!.proposer) return { lines: [stakeLine, t('proposer')], mark: 'active' }
    return { lines: [stakeLine], mark: attestedSlot === this.#summary!.slot ? 'done' : undefined }
  }

  #validator(node: PeerId | undefined): ValidatorSummary | undefined {
    return this.#summary?.validators.find(validator => validator.node === node)
  }

  #stakeText({ stake, status, penalty }: ValidatorSummary): string {
    const { t } = this
    if (status !== 'slashed') return t('Stake: {stake}', { stake })
    if (penalty === null) return t('Slashed. Any remaining stake was returned.')
    return t('Slashed: lost {penalty}, {stake} left', { penalty, stake })
  }

  #attestationText({ status, attestedSlot: slot }: ValidatorSummary): string {
    const { t } = this
    if (status !== 'active') return status === 'slashed' ? t('slashed') : t('double vote')
    return slot === null ? '' : t('Slot {slot}', { slot })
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
