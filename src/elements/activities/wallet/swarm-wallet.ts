// The <swarm-wallet> element.

import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit'
import { repeat } from 'lit/directives/repeat.js'
import type { BlockHash } from '../../../algorithms/blockchain/block-hash.ts'
import type { Account, Wallet } from '../../../algorithms/blockchain/wallet.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import type { RoomCluster } from '../../../services/cluster/cluster.ts'
import { pageMiner } from '../../../services/mining/page-miner.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { refusalText, type Spending } from './refusal-text.ts'
import { walletStyles } from './styles.ts'

interface Payer {
  readonly cluster: RoomCluster
  readonly wallet: Wallet
  readonly self: PeerId
}

interface SentPayment extends Spending {
  readonly payee: PeerId
  /** Null until the node has answered. */
  outcome: Outcome | null
}

const balanceIn = (wallet: Wallet, node: unknown, self: PeerId): number =>
  node === undefined ? 0 : (wallet.accountsIn(node).find(({ owner }) => owner === self)?.amount ?? 0)

const redrawIntervalMs = 1_000
const paymentsShownMax = 5

/**
 * Lets the user mine and pay in a live cluster, and shows each participant's share of the work. The blockchain widgets
 * put a compact one on each peer's card.
 *
 * @tag swarm-wallet
 * @csspart wallet
 */
export class SwarmWallet extends LitElement {
  static override readonly styles = [baseStyles, walletStyles]
  static override readonly properties = {
    cluster: { attribute: false },
    wallet: { attribute: false },
    names: { attribute: false },
    mayMine: { attribute: false },
    compact: { type: Boolean },
    payments: { state: true },
  }

  /** The live cluster that runs the blockchain. The element is empty until this and `wallet` are set. */
  declare cluster: RoomCluster | null
  /** The protocol's functions for reading balances and making payments, from its lab's `onRealPeers.wallet`. */
  declare wallet: Wallet | null
  /** The name of the participant behind each node. */
  declare names: ReadonlyMap<PeerId, string>
  /** Whether this participant is allowed to mine. */
  declare mayMine: boolean
  /** Shows only the balance, the payment form and the last payment. The parent element decides when to redraw. */
  declare compact: boolean
  declare private payments: readonly SentPayment[]
  readonly #language = new LocalizeController(this)
  /** The selected payee, or null before the list is first rendered. */
  #payee: string | null = null
  #redrawTimer: ReturnType<typeof setInterval> | undefined
  #hashes = { atMs: performance.now(), tried: pageMiner.triedNonces, perSecond: 0 }

  constructor() {
    super()
    this.cluster = this.wallet = null
    this.names = new Map()
    this.mayMine = true
    this.compact = false
    this.payments = []
  }

  override connectedCallback(): void {
    super.connectedCallback()
    if (!this.compact) this.#redrawTimer = setInterval(() => this.#measureAndRedraw(), redrawIntervalMs)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    clearInterval(this.#redrawTimer)
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (!changed.has('cluster')) return
    this.payments = []
    this.#payee = null
  }

  /** Clears the selection if the payee has left. Otherwise the browser would silently select someone else. */
  protected override updated(): void {
    const select = this.renderRoot.querySelector('select')
    if (select === null) return
    this.#payee ??= select.value
    if (select.value !== this.#payee) select.value = this.#payee
  }

  #measureAndRedraw(): void {
    const [atMs, tried] = [performance.now(), pageMiner.triedNonces]
    const latest = (1_000 * (tried - this.#hashes.tried)) / (atMs - this.#hashes.atMs)
    this.#hashes = { atMs, tried, perSecond: (this.#hashes.perSecond + latest) / 2 }
    this.requestUpdate()
  }

  protected override render(): TemplateResult | typeof nothing {
    const { t } = this.#language
    const { cluster, wallet } = this
    if (cluster === null || wallet === null) return nothing
    // The first node that is up on this page: its own, or else one of its bots.
    const self = cluster.members.find(member => cluster.node(member) !== undefined)
    const node = self && cluster.node(self)
    if (this.compact) return self && node ? this.#renderCompact({ cluster, wallet, self }, node) : nothing
    // If this page is mining, the user must be able to see that and stop it, whatever other peers do to the run.
    const showsMiner = this.mayMine && (self !== undefined || pageMiner.hasSearches)
    return html`<section part="wallet" aria-labelledby="title">
      <h4 id="title">${t('Miner and wallet')}</h4>
      ${showsMiner ? this.#renderMiner() : nothing}
      ${self && node ? [this.#renderAccounts(cluster.members, self, wallet.accountsIn(node)), this.#renderPaymentForm(cluster, wallet, self), this.#renderPayments(wallet, node)] : html`<p role="status">${t('Your miner is starting…')}</p>`}
    </section>`
  }

  #renderCompact({ cluster, wallet, self }: Payer, node: unknown): TemplateResult {
    const coins = balanceIn(wallet, node, self)
    return html`<div class="compact" part="wallet">
      <p class="balance number">${this.#language.t('{coins, plural, one {Balance: # coin} other {Balance: # coins}}', { coins })}</p>
      ${this.#renderPaymentForm(cluster, wallet, self)}${this.#renderPayments(wallet, node)}
    </div>`
  }

  #renderMiner(): TemplateResult {
    const { t } = this.#language
    const { isStopped, isThrottled } = pageMiner
    const toggle = () => {
      if (isStopped) pageMiner.resume('user')
      else pageMiner.stop('user')
      this.requestUpdate()
    }
    return html`<div class="row">
      <button type="button" @click=${toggle}>${isStopped ? t('Start mining') : t('Stop mining')}</button>
      <p class="number">${isStopped ? t('Mining is stopped.') : t('Mining at {hashesPerSecond} hashes per second.', { hashesPerSecond: this.#number(this.#hashes.perSecond) })}
        ${isThrottled && !isStopped ? t('Mining is throttled while the page is hidden or the device is on battery.') : nothing}</p>
    </div>`
  }

  #renderAccounts(members: readonly PeerId[], self: PeerId, accounts: readonly Account[]): TemplateResult {
    const { t } = this.#language
    const known = new Map(accounts.map(account => [account.owner, account]))
    const rows = members
      .map(owner => ({ amount: 0, latestBlocks: 0, ...known.get(owner), owner }))
      .sort((left, right) => right.latestBlocks - left.latestBlocks)
    const blocks = accounts.reduce((sum, { latestBlocks }) => sum + latestBlocks, 0)
    return html`<table>
      <thead><tr><th>${t('Participant')}</th><th>${blocks < 2 ? t('Blocks mined') : t('Share of the last {blocks} blocks', { blocks })}</th><th>${t('Coins')}</th></tr></thead>
      <tbody>${rows.map(({ owner, amount, latestBlocks }) => {
        const share = blocks === 0 ? 0 : Math.round((100 * latestBlocks) / blocks)
        return html`<tr class=${owner === self ? 'self' : ''}>
          <td>${this.#nameOf(owner)}</td>
          <td class="number"><meter max="100" value=${share} aria-hidden="true"></meter> ${this.#number(share)} %</td>
          <td class="number">${this.#number(amount)}</td>
        </tr>`
      })}</tbody>
    </table>`
  }

  #renderPaymentForm(cluster: RoomCluster, wallet: Wallet, self: PeerId): TemplateResult | typeof nothing {
    const { t } = this.#language
    const payees = (this.compact ? [...this.names.keys()] : cluster.members).filter(node => node !== self)
    if (payees.length === 0) return nothing
    const choose = (event: Event) => {
      this.#payee = (event.target as HTMLSelectElement).value
    }
    return html`<form class="row" @submit=${(event: SubmitEvent) => this.#pay(event, { cluster, wallet, self })}>
      <label><span>${t('Pay to')}</span>
        <select name="payee" required @change=${choose}>${repeat(
          payees,
          node => node,
          node => html`<option value=${node}>${this.#nameOf(node)}</option>`,
        )}</select></label>
      <label><span class=${this.compact ? 'unseen' : ''}>${t('Coins')}</span>
        <input name="amount" type="number" min="1" step="1" value="10" required /></label>
      <button type="submit" class=${this.compact ? '' : 'primary'}>${t('Pay')}</button>
    </form>`
  }

  #renderPayments(wallet: Wallet, node: unknown): TemplateResult {
    const { t } = this.#language
    const stateOf = ({ outcome, ...spending }: SentPayment) => {
      if (outcome === null) return t('pending')
      if (outcome.type === 'refused') return refusalText(outcome.reason, spending, t)
      if (outcome.type === 'unknown') return t('timed out, but it may still go through')
      if (wallet.confirmationsOf === undefined) return t('finalized')
      const count = wallet.confirmationsOf(node, outcome.response as BlockHash)
      if (count === null) return t('dropped, because its coins are not available on this branch')
      return count === 0 ? t('pending') : t('{count, plural, one {# confirmation} other {# confirmations}}', { count })
    }
    return html`<div role="status"><ul class="payments">${this.payments.map(
      payment =>
        html`<li>${t('{amount} to {payee}', { amount: this.#number(payment.amount), payee: this.#nameOf(payment.payee) })}: ${stateOf(payment)}</li>`,
    )}</ul></div>`
  }

  #pay(event: SubmitEvent, { cluster, wallet, self }: Payer): void {
    event.preventDefault()
    const fields = new FormData(event.target as HTMLFormElement)
    const [payee, amount] = [fields.get('payee') as PeerId, Number(fields.get('amount'))]
    const request = wallet.requestFor({ payer: self, payee, amount, fee: 0 })
    const payment: SentPayment = { payee, amount, balance: balanceIn(wallet, cluster.node(self), self), outcome: null }
    this.payments = [payment, ...this.payments].slice(0, this.compact ? 1 : paymentsShownMax)
    void cluster.request(self, request).then(outcome => {
      payment.outcome = outcome
      this.requestUpdate()
    })
  }

  /** Labs name nodes in their diagrams, so the full wallet shows both names. */
  #nameOf(node: PeerId): string {
    const name = this.names.get(node) ?? this.#language.t('away')
    return this.compact ? name : `${name} · ${node}`
  }

  #number(value: number): string {
    return value.toLocaleString(this.#language.code, { maximumFractionDigits: 0 })
  }
}
