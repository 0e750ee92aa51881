// The <swarm-miners> element is part of a live proof-of-work lab. It controls this page's miner, shows each participant's
// share of the work, and makes payments.

import { css, html, LitElement, nothing, type TemplateResult } from 'lit'
import type { Account, Wallet } from '../../../algorithms/blockchain/wallet.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Outcome } from '../../../engine/core/request-outcome.ts'
import { type Payment, paymentStatus } from '../../../services/activities/chains/chain-model.ts'
import type { RoomCluster } from '../../../services/cluster/cluster.ts'
import { pageMiner } from '../../../services/mining/page-miner.ts'
import { type Payer, payFormStyles, renderPayForm } from '../../activities/chains/pay-form.ts'
import { baseStyles } from '../../shared/base-styles.ts'
import { LocalizeController } from '../../shared/localize-controller.ts'
import { VisibilityController } from '../../shared/visibility-controller.ts'

const redrawIntervalMs = 1_000

const minerStyles = css`
  section, .pay { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); }
  h4 { font-size: var(--text); }
  .row { display: flex; align-items: center; gap: var(--space-2) var(--space-3); }
  .miner { flex-wrap: wrap; }
  table { inline-size: fit-content; border-collapse: collapse; font-size: var(--small); }
  th { color: var(--quiet); font-weight: 400; text-align: start; }
  th, td { padding: var(--space-1) var(--space-3) var(--space-1) 0; overflow-wrap: anywhere; }
  td.number { white-space: nowrap; }
  .self { font-weight: 700; }
  meter { inline-size: min(10rem, 25vw); block-size: 0.75rem; vertical-align: middle; }
  meter::-webkit-meter-optimum-value { background: var(--accent); }
  meter::-moz-meter-bar { background: var(--accent); }
  input, select { min-block-size: 2.25rem; min-inline-size: 0; max-inline-size: 16rem; padding: 0 var(--space-2); border: 1px solid var(--field); border-radius: var(--radius-control); background: var(--ground); }
  summary { min-block-size: 2.25rem; align-content: center; font-size: var(--small); cursor: pointer; }
  .payment { overflow-wrap: anywhere; }
`

/** A lab's node pays other nodes, including bots. */
class NodePayer implements Payer {
  readonly cluster: RoomCluster
  readonly self: PeerId
  readonly #wallet: Wallet
  readonly #changed: () => void
  #payment: (Omit<Payment, 'status'> & { outcome: Outcome | null }) | null = null

  constructor(cluster: RoomCluster, self: PeerId, wallet: Wallet, changed: () => void) {
    this.cluster = cluster
    this.self = self
    this.#wallet = wallet
    this.#changed = changed
  }

  get accounts(): readonly Account[] {
    const node = this.cluster.node(this.self)
    return node === undefined ? [] : this.#wallet.accountsIn(node)
  }

  get recipients(): PeerId[] {
    return this.cluster.members.filter(member => member !== this.self)
  }

  get payment(): Payment | null {
    if (this.#payment === null) return null
    const { outcome, ...payment } = this.#payment
    return { ...payment, status: paymentStatus(outcome, this.#wallet, this.cluster.node(this.self)) }
  }

  async pay(payee: PeerId, amount: number): Promise<void> {
    const payer = this.self
    const balance = this.accounts.find(({ owner }) => owner === payer)?.amount ?? 0
    const payment = { recipient: payee, amount, balance, outcome: null as Outcome | null }
    this.#payment = payment
    this.#changed()
    payment.outcome = await this.cluster.request(payer, this.#wallet.requestFor({ payer, payee, amount, fee: 0 }))
    this.#changed()
  }
}

export class SwarmMiners extends LitElement {
  static override readonly styles = [baseStyles, minerStyles, payFormStyles]
  static override readonly properties = {
    cluster: { attribute: false },
    wallet: { attribute: false },
    names: { attribute: false },
    mayMine: { attribute: false },
    isClass: { attribute: false },
    isCompact: { attribute: false },
  }

  /** The element is empty until this and `wallet` are set. */
  declare cluster: RoomCluster | null
  /** The protocol's functions for reading balances and making payments, from its lab's `onRealPeers.wallet`. */
  declare wallet: Wallet | null
  /** The name of the participant behind each node. */
  declare names: ReadonlyMap<PeerId, string>
  /** Whether this participant is allowed to mine. */
  declare mayMine: boolean
  /** `names` replace the nodes' IDs, instead of accompanying them. */
  declare isClass: boolean
  /** For a phone: shows the balance, and folds the other accounts away. */
  declare isCompact: boolean
  readonly #language = new LocalizeController(this)
  readonly #visibility = new VisibilityController(this)
  #payer: NodePayer | null = null
  #redrawTimer: ReturnType<typeof setInterval> | undefined
  #hashes = { atMs: performance.now(), tried: pageMiner.triedNonces, perSecond: 0 }

  constructor() {
    super()
    this.cluster = this.wallet = null
    this.names = new Map()
    this.mayMine = true
    this.isClass = this.isCompact = false
  }

  override connectedCallback(): void {
    super.connectedCallback()
    this.#redrawTimer = setInterval(() => this.#measureAndRedraw(), redrawIntervalMs)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    clearInterval(this.#redrawTimer)
    pageMiner.setViewHidden(this, null)
  }

  protected override willUpdate(): void {
    if (this.isConnected) pageMiner.setViewHidden(this, this.#visibility.isHidden)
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
    // If this page is mining, the user must be able to see that and stop it, whatever other peers do to the run.
    const showsMiner = this.mayMine && (self !== undefined || pageMiner.hasSearches)
    return html`<section aria-labelledby="title">
      <h4 id="title" class=${this.isCompact ? 'unseen' : nothing}>${t('Miner and wallet')}</h4>
      ${showsMiner ? this.#renderMiner() : nothing}
      ${self === undefined ? html`<p role="status">${t('Your miner is starting…')}</p>` : this.#renderWallet(cluster, self, wallet)}
    </section>`
  }

  #renderWallet(cluster: RoomCluster, self: PeerId, wallet: Wallet): TemplateResult {
    if (this.#payer?.cluster !== cluster || this.#payer.self !== self)
      this.#payer = new NodePayer(cluster, self, wallet, () => this.requestUpdate())
    const nameOf = (node: PeerId) => this.#nameOf(node)
    const peers = { members: cluster.members.map(id => ({ id })), nameOf }
    const { t } = this.#language
    const { accounts, recipients } = this.#payer
    const table = this.#renderAccounts(cluster.members, self, accounts)
    const form = recipients.length === 0 ? nothing : renderPayForm(this.#payer, { t, peers })
    if (!this.isCompact) return html`${table} ${form}`
    const balance = accounts.find(({ owner }) => owner === self)?.amount ?? 0
    return html`<p class="balance number"><b>${t('You have {balance, plural, one {# coin} other {# coins}}.', { balance })}</b></p>
      ${form} <details><summary>${t('All accounts')}</summary>${table}</details>`
  }

  #renderMiner(): TemplateResult {
    const { t } = this.#language
    const { isStopped, isThrottled } = pageMiner
    const toggle = () => {
      if (isStopped) pageMiner.resume('user')
      else pageMiner.stop('user')
      this.requestUpdate()
    }
    return html`<div class="miner row">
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

  /** Outside a class, diagrams show the nodes' IDs, so both names are needed. */
  #nameOf(node: PeerId): string {
    if (this.isClass) return this.names.get(node) ?? node
    return `${this.names.get(node) ?? this.#language.t('away')} · ${node}`
  }

  #number(value: number): string {
    return value.toLocaleString(this.#language.code, { maximumFractionDigits: 0 })
  }
}
