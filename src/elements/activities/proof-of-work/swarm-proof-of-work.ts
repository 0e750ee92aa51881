// The <swarm-proof-of-work> element lets the peers of a swarm mine a shared blockchain, fork it and reorganize it.

import { css, html, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { ChainOptions } from '../../../services/activities/chains/chain-model.ts'
import type { MinerModel, MinerReport } from '../../../services/activities/chains/miner-model.ts'
import { pageMiner } from '../../../services/mining/page-miner.ts'
import { ChainActivity } from '../chains/chain-activity.ts'
import type { Experiment } from '../frame/experiments.ts'
import { stepDurationMs } from '../frame/replay.ts'
import type { Card, CardContext, Content, Size } from '../frame/scene.ts'
import { type BlockTree, blockTreeOf } from './block-tree.ts'
import { captionOf } from './captions.ts'
import { cardStyles, renderCard } from './card.ts'
import { overviewStyles, renderOverview } from './overview.ts'

const paidCoins = 10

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
 * @csspart menu
 * @csspart next
 * @csspart overview
 * @csspart panel
 * @csspart status
 */
export class SwarmProofOfWork extends ChainActivity<MinerModel, MinerReport> {
  static override readonly styles = [...ChainActivity.styles, overviewStyles, cardStyles, tableStyles]

  protected readonly kind = 'proof-of-work'
  protected readonly lab = 'proof-of-work'
  protected override readonly terms = ['nonce', 'fork', 'reorganization', 'partition']
  #tree: BlockTree | null = null
  /** The peers that were mining when the element was hidden. They resume when it returns. */
  #pausedMiners: readonly MinerModel[] = []

  protected titleText(): string {
    return this.t('Proof of work')
  }

  protected async openChain(options: ChainOptions): Promise<MinerModel> {
    const { MinerModel } = await import('../../../services/activities/chains/miner-model.ts')
    return await MinerModel.open(options)
  }

  protected override sceneChanged(): void {
    this.#tree = blockTreeOf(this.scene)
    if (this.isConnected) pageMiner.setViewHidden(this, this.isHidden)
    const models = [...this.models.values()]
    const toggled = models.filter(model => (this.isHidden ? model.isMining : this.#pausedMiners.includes(model)))
    this.#pausedMiners = this.isHidden ? [...this.#pausedMiners, ...toggled] : []
    for (const model of toggled) model.setMining(!this.isHidden)
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback()
    pageMiner.setViewHidden(this, null)
  }

  protected renderOverview(size: Size): Content {
    return renderOverview(this.scene, size)
  }

  protected renderCard(model: MinerModel, context: CardContext): Card {
    return renderCard(model, context)
  }

  protected caption(): string {
    return this.#tree ? captionOf(this.#tree, this.scene) : this.t('Joining the chain…')
  }

  protected override renderMenu(): TemplateResult {
    const { t, viewer } = this
    const showNodes = () => this.showPanel({ title: t('Nodes'), render: () => this.#renderNodes() })
    const cutOff = this.#secondSide
    return html`<button type="button" ?disabled=${!viewer.isPartitioned && cutOff.length === 0}
        @click=${() => (viewer.isPartitioned ? viewer.heal() : viewer.partition(cutOff))}>${viewer.isPartitioned ? t('Heal the partition') : t('Partition the network')}</button>
      <button type="button" @click=${showNodes}>${t('Inspect the nodes')}</button>
      ${super.renderMenu()}`
  }

  protected nextExperiment(): Experiment {
    const { t, swarm, viewer } = this
    const tree = this.#tree
    const models = [...this.models.values()]
    const offline = swarm!.peers.filter(({ isOnline }) => !isOnline)
    if (offline.length > 0) {
      const { label, run } = this.reconnectExperiment(offline)
      return { label, run: signal => Promise.all([run!(signal), this.#untilInSync(signal)]) }
    }
    if (tree === null || models.length < swarm!.peers.length) return { label: t('Mine a block') }
    if (viewer.isPartitioned) return this.#duringPartition(tree)

    const confirmer = models.find(({ report }) => report.mempool.count > 0)
    if (confirmer !== undefined)
      return { label: t('Mine a block to confirm'), run: signal => this.#confirm(confirmer, signal) }
    const payer = models.find(({ balance }) => balance >= paidCoins)
    const isAlone = this.#secondSide.length === 0 && !swarm!.canAddPeer
    if (payer === undefined || tree.isForked || isAlone)
      return { label: t('Mine a block'), run: () => viewer.mineBlock() }
    const payee = this.#secondSide.find(id => payer.recipients.includes(id))
    if (payee !== undefined && tree.main.blocks.every(({ payments }) => payments.count === 0)) {
      const run = async (signal: AbortSignal) => {
        await payer.pay(payee, paidCoins)
        await sleep(2 * stepDurationMs) // Time to see it in the mempool.
        await this.#confirm(models.find(model => model !== payer && model.report.mempool.count > 0) ?? payer, signal)
      }
      return {
        label: t('Pay {coins} coins to {name}', { coins: paidCoins, name: this.scene.peers.nameOf(payee) }),
        run,
      }
    }
    const run = async (signal: AbortSignal) => {
      await this.growTo(2, signal)
      await this.#untilInSync(signal)
      this.viewer.partition(this.#secondSide)
      await this.waitFor(() => [...this.models.values()].every(model => model.isPartitioned), signal)
    }
    return { label: tree.rival === undefined ? t('Partition the network') : t('Partition it again'), run }
  }

  /** Until the block reaches the other peers, the payment is still in their mempools, and the button would offer to confirm it. */
  async #confirm(miner: MinerModel, signal: AbortSignal): Promise<void> {
    await miner.mineBlock()
    await this.#untilInSync(signal)
  }

  #duringPartition({ isForked, main }: BlockTree): Experiment {
    const { t, viewer } = this
    const models = [...this.models.values()]
    const [first = [], second = []] = [0, 1].map(side => models.filter(({ report }) => report.side === side))
    const isOneSided = first.length === 0 || second.length === 0
    if (!isForked && !isOneSided)
      return { label: t('Mine on both sides'), run: signal => this.#fork(first, second, signal) }
    const { blocks, work } = viewer.report
    if (!isForked && (work < main.work || blocks[0]?.miner !== viewer.cluster.self))
      return { label: t('Mine on your side'), run: () => viewer.mineBlock() }
    const run = (signal: AbortSignal) => {
      viewer.heal()
      return this.#untilInSync(signal)
    }
    return { label: t('Heal the partition'), run }
  }

  /** One side confirms a payment in a single block, and the other side outmines it. */
  async #fork(first: readonly MinerModel[], second: readonly MinerModel[], signal: AbortSignal): Promise<void> {
    const workOf = (side: readonly MinerModel[]) => Math.max(...side.map(({ report }) => report.work))
    const payerIn = (side: readonly MinerModel[]) => side.find(({ balance }) => balance >= paidCoins)
    const lead = workOf(first) - workOf(second)
    const [winners, losers] = lead > 0 || (lead === 0 && payerIn(second)) ? [first, second] : [second, first]
    const payer = payerIn(losers) ?? losers[0]!
    const payee = [...losers, ...winners].find(model => model !== payer)!
    if (payer.balance >= paidCoins) await payer.pay(payee.cluster.self, paidCoins)
    await payer.mineBlock()
    for (let turn = 0; workOf(winners) <= workOf(losers); turn++) {
      await sleep(stepDurationMs)
      await this.waitFor(() => winners.every(({ report }) => report.work === workOf(winners)), signal)
      await winners[turn % winners.length]!.mineBlock()
    }
  }

  /** Waits until the page's online peers know each other and have chains with equal work, unless a partition prevents that. */
  #untilInSync(signal: AbortSignal): Promise<void> {
    return this.waitFor(() => {
      const { report, recipients, isPartitioned, cluster } = this.viewer
      const others = [...this.models].filter(([{ id, isOnline }]) => isOnline && id !== cluster.self)
      const isInSync = others.every(([{ id }, other]) => recipients.includes(id) && other.report.work === report.work)
      return this.isSettled && (isPartitioned || isInSync)
    }, signal)
  }

  /** The peers that a partition cuts off: half of this page's, so that it can mine on both sides, and half of the others. */
  get #secondSide(): PeerId[] {
    const { recipients, cluster } = this.viewer
    const online = this.scene.peers.members.filter(({ isOnline }) => isOnline).map(({ id }) => id)
    const ids = online.filter(id => id === cluster.self || recipients.includes(id))
    const local = ids.filter(id => this.swarm!.peers.some(peer => peer.id === id))
    const remote = ids.filter(id => !local.includes(id))
    return [...local.slice(Math.ceil(local.length / 2)), ...remote.slice(Math.floor(remote.length / 2))]
  }

  #renderNodes(): TemplateResult {
    const { t, peers } = this.scene
    const titles = [t('Peer'), t('Balance'), t('Height'), t('Tip'), t('Mempool')]
    return html`<table class="nodes number">
      <thead><tr>${titles.map(title => html`<th scope="col">${title}</th>`)}</tr></thead>
      <tbody>${[...(this.#tree?.reports ?? [])].map(
        ([id, { balance, blocks, mempool }]) => html`<tr>
          <th scope="row"><i class="dot ${peers.hueOf(id)}"></i> ${peers.labelOf(id)} <span class="quiet">${peers.noteOf(id)}</span></th>
          <td>${balance}</td><td>${blocks[0]!.height}</td><td class="mono">${blocks[0]!.hash.slice(0, 10)}</td><td>${mempool.count}</td>
        </tr>`,
      )}</tbody>
    </table>`
  }
}
