// The <swarm-proof-of-work> element lets the peers of a swarm mine a shared blockchain, fork it and reorganize it.

import { html, nothing, type TemplateResult } from 'lit'
import { live } from 'lit/directives/live.js'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { BlockSummary, ChainSessionOptions } from '../../../services/chains/chain-session.ts'
import type { MinerSession, MinerStatus } from '../../../services/chains/miner-session.ts'
import type { SwarmMember } from '../../../services/page/swarm-members.ts'
import type { Annotation, LinkStyle } from '../swarm/graph.ts'
import { type DrawnBlock, renderChain } from './chain-picture.ts'
import { ChainWidget } from './chain-widget.ts'

/**
 * A live proof-of-work blockchain. Each peer can mine and pay, and a partition makes the chain fork.
 *
 * @tag swarm-proof-of-work
 * @csspart widget
 */
export class SwarmProofOfWork extends ChainWidget<MinerSession> {
  protected readonly kind = 'proof-of-work'

  protected async openChain(options: ChainSessionOptions): Promise<MinerSession> {
    const { MinerSession } = await import('../../../services/chains/miner-session.ts')
    return await MinerSession.open(options)
  }

  protected override renderControls(): TemplateResult {
    const { t, viewer } = this
    const isPartitioned = viewer.sides !== null
    return html`<button type="button" ?disabled=${!isPartitioned && viewer.statuses.size < 2}
        @click=${() => (isPartitioned ? viewer.heal() : viewer.partition())}>${isPartitioned ? t('Heal the network') : t('Partition the network')}</button>
      ${this.renderRestart()}`
  }

  protected renderPeer(session: MinerSession): TemplateResult {
    if (session.node === undefined) return this.renderWallet(session)
    const { t } = this
    const { isMining, reorganization } = session.status
    const toggle = ({ target }: Event) => session.setMining((target as HTMLInputElement).checked)
    return html`<div class="row">
        <button type="button" class="primary" @click=${() => session.mineBlock()}>${t('Mine a block')}</button>
        <label><input type="checkbox" .checked=${live(isMining)} @change=${toggle} /> ${t('Keep mining')}</label>
      </div>
      ${this.#renderAttempt(session)}${this.renderWallet(session)}
      ${reorganization === null ? nothing : html`<p class="small">${t('{count, plural, one {Last reorganization: # block abandoned} other {Last reorganization: # blocks abandoned}}', { count: reorganization.abandonedBlocks })}</p>`}`
  }

  protected renderCaption(): string {
    const count = this.viewer.pendingPaymentCount
    if (count === 0) return this.#chainText()
    const pending = this.t(
      '{count, plural, one {# payment is pending in the mempool. Mine a block to confirm it.} other {# payments are pending in the mempool. Mine a block to confirm them.}}',
      { count },
    )
    return `${this.#chainText()} ${pending}`
  }

  #chainText(): string {
    const { t } = this
    const { sides } = this.viewer
    if (sides !== null) {
      const [first = '', second = ''] = sides.map(side => this.namesOf(side))
      return t(
        'The network is partitioned: {first} on one side, {second} on the other. Mine on both sides to fork the chain, then heal the partition.',
        { first, second },
      )
    }
    const reachable = [...this.viewer.statuses]
    const tips = reachable.flatMap(([, { blocks }]) => blocks.at(-1) ?? []).sort((a, b) => b.number - a.number)
    const [tip] = tips
    if (tip === undefined || tip.number === 0)
      return t('Nobody has any coins yet. Mine a block: the miner tries nonces until the hash is below the target.')
    if (tips.some(({ number, hash }) => number === tip.number && hash !== tip.hash))
      return t('The chain has forked, and the branches have equal work. The next block will break the tie.')
    const reorganized = reachable.filter(([, { reorganization }]) => reorganization?.isNews)
    if (reorganized.length > 0)
      return t(
        '{count, plural, one {Reorganization: the branch with the most work won. # block was abandoned by {names}, along with its reward.} other {Reorganization: the branch with the most work won. # blocks were abandoned by {names}, along with their rewards.}}',
        {
          count: Math.max(...reorganized.map(([, { reorganization }]) => reorganization!.abandonedBlocks)),
          names: this.namesOf(reorganized.map(([peer]) => peer)),
        },
      )
    return t(
      '{name} mined block {height} and earned the reward.{count, plural, =0 {} one { The block confirms # payment.} other { The block confirms # payments.}}',
      {
        name: this.ownerOf(tip.producer).name,
        height: tip.number,
        count: tip.paymentCount,
      },
    )
  }

  protected override renderOverview(): TemplateResult | typeof nothing {
    const { t } = this
    const statuses = this.#statuses
    const tipOf = (peer: PeerId) => statuses.get(peer)?.blocks.at(-1)
    return this.renderBalances([
      { title: t('Height'), cellOf: (_node, peer) => tipOf(peer)?.number ?? '' },
      { title: t('Tip'), cellOf: (_node, peer) => tipOf(peer)?.hash.slice(0, 10) ?? '' },
    ])
  }

  protected override renderDetails(): TemplateResult | typeof nothing {
    return renderChain(this.#drawnBlocks(this.#statuses), this.t('Latest blocks'))
  }

  protected override annotate({ id }: SwarmMember): Annotation {
    const status = this.#statuses.get(id)
    const height = status?.blocks.at(-1)?.number
    if (height === undefined) return {}
    return status!.isMining
      ? { lines: [this.t('mining block {height}', { height: height + 1 })], mark: 'active' }
      : { lines: [this.t('height {height}', { height })] }
  }

  protected override showsLink(a: PeerId, b: PeerId): LinkStyle {
    return this.viewer.sides?.some(side => side.includes(a) !== side.includes(b)) ? 'cut' : 'normal'
  }

  /** Includes this page's offline peers, which can mine branches of their own. */
  get #statuses(): ReadonlyMap<PeerId, MinerStatus> {
    const { statuses, cluster } = this.viewer
    const local = [...this.sessions].map(([{ id }, { status }]) => [id, status] as const)
    return new Map([...statuses, ...local.filter(([, { runId }]) => runId === cluster.manifest.id)])
  }

  #renderAttempt({ attempt, target }: MinerSession): TemplateResult | typeof nothing {
    const { t } = this
    if (attempt === null) return nothing
    const { nonce, hash, minedHeight: height } = attempt
    return html`<dl class="attempt">
      <dt>${t('Nonce')}</dt><dd>${height === null ? nonce : t('{nonce} (mined block {height})', { nonce: `${nonce}`, height })}</dd>
      <dt>${t('Hash')}</dt><dd>${hash}</dd>
      <dt>${t('Target')}</dt><dd>${target}</dd>
    </dl>`
  }

  #drawnBlocks(statuses: ReadonlyMap<PeerId, MinerStatus>): DrawnBlock[] {
    const { t } = this
    const byHash = (blocks: readonly BlockSummary[]) => new Map(blocks.map(block => [block.hash, block]))
    const followed = byHash([...statuses.values()].flatMap(({ blocks }) => blocks))
    // Below this height, a block can be missing from the statuses merely because it is old.
    const firstHeight = Math.max(0, ...[...statuses.values()].map(({ blocks }) => blocks[0]?.number ?? 0))
    const sessions = [...this.sessions].filter(([{ id }, { status }]) => statuses.get(id)?.runId === status.runId)
    const stored = sessions.flatMap(([, session]) => session.blocksFrom(firstHeight))
    return [...byHash([...followed.values(), ...stored]).values()].map(block => {
      const { hash, number: height, paymentCount: count } = block
      const { name, color } = this.ownerOf(block.producer)
      const followers = [...statuses].filter(([, { blocks }]) => blocks.at(-1)?.hash === hash).map(([id]) => id)
      const tip =
        followers.length === statuses.size
          ? t('Tip')
          : `${t('Tip')}: ${followers.map(id => this.nameOf(id)).join(', ')}`
      const lines = [
        height === 0 ? t('Genesis block') : t('Block {number}', { number: height }),
        height === 0 ? '' : `${name} · ${hash.slice(0, 8)}`,
        count === 0 ? '' : t('{count, plural, one {# payment} other {# payments}}', { count }),
        followers.length > 0 ? tip : followed.has(hash) ? '' : t('Abandoned'),
      ]
      return { ...block, lines, color, look: followed.has(hash) ? 'normal' : 'abandoned' }
    })
  }
}
