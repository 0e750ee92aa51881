// Mines a block, pays, partitions the network, mines on both sides, and heals the partition to show a reorganization.

import type { PeerId } from '../../../engine/core/ids.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { MinerModel } from '../chains/miner-model.ts'
import { ChainTour, paidCoins } from '../chains/tour.ts'
import { stepDurationMs } from '../replay.ts'
import type { SnapshotOf } from '../session.ts'
import type { Experiment, TourOptions } from '../tour.ts'
import type { BlockTree } from './block-tree.ts'
import { ProofOfWorkSession } from './session.ts'

export class ProofOfWorkTour extends ChainTour<ProofOfWorkSession> {
  protected override readonly explainsPartitions = true

  constructor(swarm: PageSwarm, options: TourOptions<ProofOfWorkSession>) {
    super(swarm, host => new ProofOfWorkSession(host, options))
  }

  /** The peers that a partition cuts off: half of this page's, so that it can mine on both sides, and half of the others. */
  get secondSide(): PeerId[] {
    const { recipients, cluster } = this.session.actor
    const members = this.session.snapshot?.scene.peers.members ?? []
    const online = members.filter(({ isOnline }) => isOnline).map(({ id }) => id)
    const ids = online.filter(id => id === cluster.self || recipients.includes(id))
    const local = ids.filter(id => this.swarm.peers.some(peer => peer.id === id))
    const remote = ids.filter(id => !local.includes(id))
    return [...local.slice(Math.ceil(local.length / 2)), ...remote.slice(Math.floor(remote.length / 2))]
  }

  override setShown(isShown: boolean): void {
    if (isShown === this.isShown) return
    super.setShown(isShown)
    for (const model of this.#models) model.setPaused(!isShown)
  }

  protected suggest({ picture: tree, scene }: SnapshotOf<ProofOfWorkSession>): Experiment {
    const { t, swarm, session, offlinePeers, secondSide } = this
    const models = this.#models
    if (offlinePeers.length > 0) {
      const { label, run } = this.reconnectExperiment(offlinePeers)
      return { label, run: signal => Promise.all([run?.(signal), this.#untilInSync(signal)]) }
    }
    if (tree === null || models.length < swarm.peers.length) return { label: t('Mine a block') }
    if (this.isPartitioned) return this.#duringPartition(tree)

    const confirmer = models.find(({ report }) => report.mempool.count > 0)
    if (confirmer !== undefined)
      return { label: t('Mine a block to confirm'), run: signal => this.#mine(confirmer, signal) }
    const payer = models.find(({ balance }) => balance >= paidCoins)
    const isAlone = secondSide.length === 0 && !swarm.canAddPeer
    if (payer === undefined || tree.isForked || isAlone)
      return { label: t('Mine a block'), run: () => session.perform('mine', {}) }
    const payee = secondSide.find(id => payer.recipients.includes(id))
    if (payee !== undefined && tree.main.blocks.every(({ payments }) => payments.count === 0))
      return {
        label: t('Pay {coins} coins to {name}', { coins: paidCoins, name: scene.peers.nameOf(payee) }),
        run: signal => this.#payAndConfirm(payer, payee, signal),
      }
    const label = tree.rival === undefined ? t('Partition the network') : t('Partition it again')
    return { label, run: signal => this.#partition(signal) }
  }

  protected override explainLoss(peer: PeerId, { scene }: SnapshotOf<ProofOfWorkSession>): string {
    const { t, peers, reports } = scene
    const lost = reports.get(peer)
    const tip = lost?.blocks[0]?.hash
    const others = peers.members.flatMap(({ id }) => (id === peer ? [] : (reports.get(id) ?? [])))
    const isKnown = others.some(({ blocks }) => blocks.some(({ hash }) => hash === tip))
    if (lost !== undefined && !isKnown && others.every(({ work }) => work <= lost.work))
      return t('Its newest block had reached no other peer, so the chain continues without it.')
    if (lost === undefined || lost.balance === 0 || !isKnown)
      return t('Every peer has its own copy of the chain, and any of them can mine the next block.')
    return t(
      'The other peers have the whole chain, which still records its {count, plural, one {# coin} other {# coins}}.',
      { count: lost.balance },
    )
  }

  get #models(): MinerModel[] {
    return [...this.session.models.values()]
  }

  async #payAndConfirm(payer: MinerModel, payee: PeerId, signal: AbortSignal): Promise<void> {
    await payer.pay(payee, paidCoins)
    await sleep(2 * stepDurationMs, signal) // Time to see it in the mempool.
    await this.#mine(this.#models.find(model => model !== payer && model.report.mempool.count > 0) ?? payer, signal)
  }

  /** Until the block reaches the other peers, its payment is still in their mempools, and the tour would offer to confirm it. */
  async #mine(miner: MinerModel, signal: AbortSignal): Promise<void> {
    await miner.mineBlock()
    await this.#untilInSync(signal)
  }

  async #partition(signal: AbortSignal): Promise<void> {
    if (!this.isOneOfSeveral) await this.growTo(2, signal)
    await this.#untilInSync(signal)
    this.partition(this.secondSide)
  }

  #duringPartition({ isForked, main, rival }: BlockTree): Experiment {
    const { t, session } = this
    const { actor } = session
    const [first = [], second = []] = [0, 1].map(side => this.#models.filter(({ report }) => report.side === side))
    const isOneSided = first.length === 0 || second.length === 0
    if (!isForked && !isOneSided)
      return { label: t('Mine on both sides'), run: signal => this.#fork(first, second, signal) }
    const { blocks, work } = actor.report
    if (!isForked && (work < main.work || rival?.work === main.work || blocks[0]?.miner !== actor.cluster.self))
      return { label: t('Mine on your side'), run: () => session.perform('mine', {}) }
    return this.healExperiment(() => this.#isInSync)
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
      await sleep(stepDurationMs, signal)
      await this.session.waitFor(() => winners.every(({ report }) => report.work === workOf(winners)), signal)
      await winners[turn % winners.length]!.mineBlock()
    }
  }

  #untilInSync(signal: AbortSignal): Promise<void> {
    return this.session.waitFor(() => this.#isInSync, signal)
  }

  /** Whether the page's online peers know each other and have chains with equal work, unless a partition prevents that. */
  get #isInSync(): boolean {
    const { actor, models, isSettled } = this.session
    const others = [...models].filter(([{ isOnline }, model]) => isOnline && model !== actor)
    const agree = others.every(
      ([{ id }, { report }]) => actor.recipients.includes(id) && report.work === actor.report.work,
    )
    return isSettled && (this.isPartitioned || agree)
  }
}
