// The <swarm-proof-of-stake> element makes the peers of a swarm the validators of a blockchain with finality and slashing.

import { css, html, nothing, type TemplateResult } from 'lit'
import type { ChainOptions } from '../../../services/activities/chains/chain-model.ts'
import type { StakeReport } from '../../../services/activities/chains/stake-report.ts'
import type { StakeAccount, ValidatorModel } from '../../../services/activities/chains/validator-model.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { ChainActivity } from '../chains/chain-activity.ts'
import type { Experiment } from '../frame/experiments.ts'
import type { Card, CardContext, Content, Size } from '../frame/scene.ts'
import { stakeCaption } from './captions.ts'
import { cardStyles, renderCard, usualStake } from './card.ts'
import { type Consensus, consensusOf, isSupermajority } from './consensus.ts'
import { ChainHistory } from './history.ts'
import { overviewStyles, renderOverview } from './overview.ts'
import { withPacedVotes } from './vote-pacer.ts'

const paymentCoins = 10
/** With fewer, one validator holds a third of the stake, and could finalize a chain of its own while it is offline. */
const validatorsMin = 4
/** Each round replaces a slashed validator with a new peer. Beyond this many, it restarts the chain instead. */
const pagePeersMax = 6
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
 * @csspart caption
 * @csspart card
 * @csspart frame
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 */
export class SwarmProofOfStake extends ChainActivity<ValidatorModel, StakeReport> {
  static override readonly styles = [ChainActivity.styles, overviewStyles, cardStyles, accountStyles]

  protected readonly kind = 'proof-of-stake'
  protected readonly lab = 'proof-of-stake'
  protected override readonly terms = ['validator', 'attestation', 'finalized', 'slashing']
  readonly #history = new ChainHistory()
  #consensus: Consensus | null = null

  protected titleText(): string {
    return this.t('Proof of stake')
  }

  protected async openChain(options: ChainOptions): Promise<ValidatorModel> {
    const { ValidatorModel } = await import('../../../services/activities/chains/validator-model.ts')
    return await ValidatorModel.open(options)
  }

  protected override sceneChanged(): void {
    this.#consensus = consensusOf(this.scene)
    if (this.#consensus !== null) this.#history.follow(this.#consensus)
  }

  protected renderOverview(size: Size): Content {
    const consensus = this.#consensus
    if (consensus === null) return nothing
    return html`${withPacedVotes(consensus, shownVotes => renderOverview(consensus, shownVotes, this.scene, size))}`
  }

  protected renderCard(model: ValidatorModel, context: CardContext): Card {
    const { main, details } = renderCard(model, context)
    const isRunning = model.report.chain !== null && !model.isHalted
    if (!isRunning || model.account?.status !== 'active' || !this.swarm!.canAddPeer) return { main, details }
    const offer = html`<button type="button" class="add-staker" @click=${this.#addStaker}>${this.t('Stake as a new peer')}</button>`
    return { main, details: html`${details}${offer}` }
  }

  /** The first peers are all validators, and a validator cannot add to its stake. */
  readonly #addStaker = async (): Promise<void> => {
    const known = new Set(this.swarm!.peers)
    await this.growTo(known.size + 1, AbortSignal.timeout(joinTimeoutMs)).catch(console.warn)
    const added = this.swarm?.peers.find(peer => !known.has(peer))
    if (added === undefined) return
    this.select(added)
    await this.updateComplete // The card with the focused button is gone.
    this.renderRoot.querySelector<HTMLElement>('.chips :is([aria-pressed="true"], select)')?.focus()
  }

  protected caption(): string {
    if (this.#consensus === null) return this.t('Joining the chain…')
    return stakeCaption(this.#consensus, this.#history, this.scene)
  }

  protected override renderMenu(): TemplateResult {
    const title = this.t('Balances and stakes')
    return html`<button type="button" @click=${() => this.showPanel({ title, render: () => this.#renderAccounts() })}>${title}</button>
      ${super.renderMenu()}`
  }

  #renderAccounts(): Content {
    if (this.models.size === 0) return nothing
    const { t, peers } = this.scene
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
      <tbody>${this.viewer.accounts.map(
        account => html`<tr>
          <th scope="row"><i class="dot ${peers.hueOf(account.peer)}"></i> ${peers.labelOf(account.peer)}</th>
          <td>${account.balance}</td><td>${account.stake}</td><td>${stateOf(account)}</td>
        </tr>`,
      )}</tbody>
    </table>`
  }

  /** A round finalizes a payment, takes validators offline until finality stalls, reconnects them, and slashes one. */
  protected nextExperiment(): Experiment {
    const { t } = this
    const consensus = this.#consensus
    const { stage } = this.#history
    if (consensus === null) return { label: t('Make a payment') }
    if (consensus.isSplit || consensus.voters.length === 0) return this.#restart(consensus)
    const offline = this.swarm!.peers.filter(({ isOnline }) => !isOnline)
    if (offline.length > 0)
      return (stage === 'paid' ? this.#stall(consensus) : null) ?? this.reconnectExperiment(offline)
    if (!consensus.canRecover) return this.#restart(consensus)
    if (consensus.isStalled || this.#history.isRecovering(consensus)) return { label: t('Wait for finality') }

    const unstaked = this.#peersThatAre('unstaked').filter(peer => this.models.get(peer)!.balance > 0)
    if (unstaked.length > 0) return this.#stake(unstaked)
    const count = this.viewer.accounts.filter(({ status }) => status === 'active' || status === 'activating').length
    const missing = validatorsMin - count
    if (missing > 0 && this.#mayAdd(missing)) return this.#addValidators(missing)
    if (missing > 0 && consensus.slashings.length > 0) return this.#restart(consensus)
    if (stage === 'start') return this.#pay(consensus)

    const subject = this.#subjects.at(-1)
    if (subject === undefined && this.#peersThatAre('activating').length > 0)
      return { label: t('Wait for the deposit') }
    if (subject === undefined) return this.#mayAdd(1) ? this.#addValidators(1) : this.#pay(consensus)
    return stage === 'paid' ? this.#takeOffline([subject], consensus) : this.#cheat(subject)
  }

  #peersThatAre(status: StakeAccount['status']): LocalPeer[] {
    return [...this.models].filter(([, { account }]) => account?.status === status).map(([peer]) => peer)
  }

  /** The validators that an experiment may take offline or corrupt. The visitor stays to watch. */
  get #subjects(): LocalPeer[] {
    return this.#peersThatAre('active').filter(({ isOnline, isVisitor }) => isOnline && !isVisitor)
  }

  #mayAdd(count: number): boolean {
    return this.swarm!.canAddPeer && this.swarm!.peers.length + count <= pagePeersMax
  }

  #restart({ id }: Consensus): Experiment {
    return {
      label: this.t('Restart the chain'),
      run: async signal => {
        for (const peer of this.swarm!.peers) if (!peer.isOnline) this.swarm!.setOnline(peer, true)
        await this.waitFor(() => this.isSettled, signal)
        await this.viewer.restart()
        await this.waitFor(() => this.#consensus?.id !== id, signal)
      },
    }
  }

  #pay(consensus: Consensus): Experiment {
    const { t, peers } = this.scene
    const [payer, model] = [...this.models].find(([, { balance }]) => balance >= paymentCoins) ?? []
    const recipient = peers.members.find(({ id }) => model?.recipients.includes(id))
    if (payer === undefined && consensus.slot > 0 && this.#peersThatAre('unstaked').length === 0)
      return this.#restart(consensus)
    if (payer === undefined || recipient === undefined) return { label: t('Make a payment') }
    return {
      label: t('Pay {coins} coins to {name}', { name: recipient.name, coins: paymentCoins }),
      run: () => {
        this.select(payer)
        return model!.pay(recipient.id, paymentCoins)
      },
    }
  }

  /** Finishes once the strip shows the effect: a newly finalized slot, or several that are not justified. */
  #takeOffline(subjects: readonly LocalPeer[], before: Consensus): Experiment {
    const count = subjects.length
    const hasEffect = ({ slot, finalizedSlot, isStalled }: Consensus) =>
      finalizedSlot > before.slot || slot >= before.slot + (isStalled ? 3 : 8)
    return {
      label:
        count === 1
          ? this.presenceExperiment(subjects[0]!, false).label
          : this.t('Take {count} more offline', { count }),
      run: signal => {
        for (const peer of subjects) this.swarm!.setOnline(peer, false)
        return this.waitFor(() => this.#consensus !== null && hasEffect(this.#consensus), signal)
      },
    }
  }

  /** Takes just enough further validators offline to stall finality. Null if it has stalled, or this page runs too few. */
  #stall(consensus: Consensus): Experiment | null {
    if (consensus.isStalled) return null
    const { voters, absent } = consensus
    const chosen: LocalPeer[] = []
    for (const subject of this.#subjects.reverse()) {
      chosen.push(subject)
      const rest = voters.filter(voter => !absent.includes(voter) && !chosen.some(({ id }) => id === voter.peer))
      if (!isSupermajority(rest, voters)) return this.#takeOffline(chosen, consensus)
    }
    return null
  }

  #cheat(peer: LocalPeer): Experiment {
    const model = this.models.get(peer)!
    const run = (signal: AbortSignal) => {
      model.equivocate()
      return this.waitFor(() => this.#consensus?.slashings.some(slashing => slashing.peer === peer.id) ?? false, signal)
    }
    return { label: this.t('Make {name} vote twice', { name: peer.name }), run: model.mayEquivocate ? run : undefined }
  }

  #stake(unstaked: readonly LocalPeer[]): Experiment {
    const { t } = this
    const { name, isVisitor } = unstaked[0]!
    const single = isVisitor ? t('Stake your coins') : t('Stake {name}’s coins', { name })
    return {
      label: unstaked.length === 1 ? single : t('Stake the newcomers’ coins'),
      run: signal => {
        const models = unstaked.map(peer => this.models.get(peer)!)
        this.select(unstaked[0]!)
        for (const model of models) void model.stake(Math.min(usualStake, model.balance))
        const isDone = ({ account, isChangingStake }: ValidatorModel) =>
          !isChangingStake && account?.status !== 'activating'
        return this.waitFor(() => models.every(isDone), signal)
      },
    }
  }

  /** The new peers get coins from the faucet, which the following experiment stakes. */
  #addValidators(count: number): Experiment {
    return {
      label: this.t('{count, plural, one {Add a new peer} other {Add # new peers}}', { count }),
      run: async signal => {
        const known = new Set(this.swarm!.peers)
        await this.growTo(known.size + count, signal)
        await this.waitFor(
          () => [...this.models].every(([peer, { balance }]) => known.has(peer) || balance > 0),
          signal,
        )
      },
    }
  }
}
