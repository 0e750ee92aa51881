// Mines a block, pays, partitions the network, mines on both sides, and heals the partition to show a reorganization.
// If another device has joined, the tour goes straight to cutting it off, so that its coins vanish.

import type { PeerId } from '../../../engine/core/ids.ts'
import { empty } from '../../../engine/core/schema.ts'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import type { SwarmMember } from '../../page/swarm-members.ts'
import type { MinerModel } from '../chains/miner-model.ts'
import { ChainTour, paidCoins } from '../chains/tour.ts'
import { stepDurationMs } from '../replay.ts'
import type { SnapshotOf } from '../session.ts'
import { isInThisBrowser, TabRequests } from '../tab-requests.ts'
import type { Experiment, TourOptions } from '../tour.ts'
import { type BlockTree, type Branch, includes } from './block-tree.ts'
import { ProofOfWorkSession } from './session.ts'

/** One experiment mines no more, however far behind its side is. */
const minedBlocksMax = 5

export class ProofOfWorkTour extends ChainTour<ProofOfWorkSession> {
  protected override readonly explainsPartitions = true
  /** The only request is to mine a block. */
  readonly #tabs = new TabRequests(this, {
    request: empty,
    response: empty,
    respond: (model: MinerModel) => model.mineBlock().then(() => undefined),
  })

  constructor(swarm: PageSwarm, options: TourOptions<ProofOfWorkSession>) {
    super(swarm, host => new ProofOfWorkSession(host, options))
  }

  /**
   * The peers that a partition cuts off: a device's, or else half of this page's, so that it can mine on both sides, and half
   * of the others.
   */
  get secondSide(): PeerId[] {
    const device = this.#deviceToCutOff
    if (device.length > 0) return device.map(({ id }) => id)
    const ids = this.#miners.map(({ id }) => id)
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
    const device = this.#deviceToCutOff
    if (device.length > 0 && !tree.isForked)
      return { label: this.#cutOffLabel(device), run: signal => this.#partition(signal) }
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

  /** Nothing interrupts the story of a device, which takes turns between two screens. */
  protected override isBetweenRounds(): boolean {
    return this.#deviceToCutOff.length === 0
  }

  protected override explainLoss(peer: PeerId, { scene }: SnapshotOf<ProofOfWorkSession>): string {
    const { t, peers, reports } = scene
    const lost = reports.get(peer)
    const tip = lost?.blocks[0]?.hash
    const others = peers.members.flatMap(({ id }) => (id === peer ? [] : (reports.get(id) ?? [])))
    const isKnown = others.some(({ blocks }) => blocks.some(({ hash }) => hash === tip))
    if (lost !== undefined && !isKnown && others.every(({ work }) => work <= lost.work))
      return t('Its newest block had reached no other peer, so the chain continues without it.')
    const balance = this.session.actor.balanceOf(peer)
    if (balance === 0) return t('Every peer has its own copy of the chain, and any of them can mine the next block.')
    return t(
      'The other peers have the whole chain, which still records its {count, plural, one {# coin} other {# coins}}.',
      { count: balance },
    )
  }

  get #models(): MinerModel[] {
    return [...this.session.models.values()]
  }

  /** The members that are online and on the chain. */
  get #miners(): SwarmMember[] {
    const { recipients, cluster } = this.session.actor
    const members = this.session.snapshot?.scene.peers.members ?? []
    return members.filter(({ id, isOnline }) => isOnline && (id === cluster.self || recipients.includes(id)))
  }

  /** The peers of a phone or tablet, preferably this one, or else of another computer. Empty if there is only one device. */
  get #deviceToCutOff(): SwarmMember[] {
    const miners = this.#miners
    // A public swarm lets a page cut off only its own peers.
    const mayCutOff = ({ id }: SwarmMember) => this.swarm.faults.mayInject({ type: 'cut', from: id, to: null })
    const away = miners.filter(member => member.place === 'device' && mayCutOff(member))
    if (away.length === 0) return []
    const here = miners.filter(({ place }) => place !== 'device' && place !== 'unknown')
    if (here.some(isHandheld)) return here
    const key = (away.find(isHandheld) ?? away[0])?.window?.key
    return away.filter(({ window }) => window?.key === key)
  }

  #cutOffLabel(device: readonly SwarmMember[]): string {
    const { t } = this
    const [first] = device
    if (first?.window?.device !== 'phone') return t('Cut off {name}', { name: first?.name ?? '' })
    return first.place === 'device' ? t('Cut off the phone') : t('Cut off this phone')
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
    if (this.secondSide.length === 0) await this.growTo(2, signal)
    await this.#untilInSync(signal)
    // A device that has only just joined would otherwise fork from the genesis block.
    const hasCaughtUp = ({ id }: SwarmMember) => this.session.snapshot?.picture?.main.peers.includes(id)
    await this.session.waitFor(() => this.#deviceToCutOff.every(hasCaughtUp), signal)
    this.partition(this.secondSide)
  }

  #duringPartition(tree: BlockTree): Experiment {
    const { t } = this
    const [first = [], second = []] = [0, 1].map(side => this.#models.filter(({ report }) => report.side === side))
    const heal = this.healExperiment(() => this.#isInSync)
    if (first.length === 0 || second.length === 0) return this.#onOneSide(tree) ?? heal
    return tree.isForked ? heal : { label: t('Mine on both sides'), run: signal => this.#fork(first, second, signal) }
  }

  /** The pages take turns: the side that is cut off mines one block, and the other side outmines it. Null once both have. */
  #onOneSide({ main, rival, isPartitioned }: BlockTree): Experiment | null {
    const { t, session } = this
    const { actor } = session
    if (!isPartitioned || rival === undefined || rival.peers.length === 0) return null
    const winners = main.side === 0 ? main : rival
    const losers = main.side === 0 ? rival : main
    const [losingTip] = losers.blocks
    const hasOwnBlock = losingTip !== undefined && losingTip.height > 0 && !includes(winners.blocks, losingTip)
    const missing = Math.min(minedBlocksMax, heightOf(losers) + (hasOwnBlock ? 1 : 2) - heightOf(winners))
    const isPhone = this.#membersOn(losers).every(({ window }) => window?.device === 'phone')
    if (actor.report.side === 1) {
      const label = isPhone ? t('Mine on this phone') : t('Mine on your side')
      if (!hasOwnBlock) return { label, run: signal => this.#mineBlocks(1, signal) }
      return missing > 0 ? this.#mineOn(winners, missing, t('Now mine on the other side')) : null
    }
    if (missing > 0)
      return {
        label: t('{count, plural, one {Mine a block here} other {Mine # blocks here}}', { count: missing }),
        run: signal => this.#mineBlocks(missing, signal),
      }
    if (hasOwnBlock) return null
    return this.#mineOn(losers, 1, isPhone ? t('Now mine on the phone') : t('Now mine on the other side'))
  }

  /** Mines in another of this browser's tabs. If that side has none, a person has to do it. */
  #mineOn(side: Branch, count: number, label: string): Experiment {
    const { session } = this
    const miner = this.#membersOn(side).find(member => member.isOnline && isInThisBrowser(member))
    if (miner === undefined) return { label, isInstruction: true }
    const reportedWork = () => session.snapshot?.scene.reports.get(miner.id)?.work ?? 0
    const run = async (signal: AbortSignal) => {
      for (let mined = 0; mined < count; mined++) {
        if (mined > 0) await sleep(stepDurationMs, signal)
        const work = reportedWork()
        await this.#tabs.ask(miner.id, undefined, signal)
        await session.waitFor(() => reportedWork() > work, signal)
      }
    }
    return { label, run }
  }

  #membersOn({ peers }: Branch): SwarmMember[] {
    return peers.flatMap(id => this.session.snapshot?.scene.peers.get(id) ?? [])
  }

  async #mineBlocks(count: number, signal: AbortSignal): Promise<void> {
    for (let mined = 0; mined < count; mined++) {
      if (mined > 0) await sleep(stepDurationMs, signal) // Time to see the previous block travel.
      await this.session.actor.mineBlock()
    }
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

const isHandheld = ({ window }: SwarmMember): boolean => window !== null && window.device !== 'computer'

const heightOf = ({ blocks }: Branch): number => blocks[0]?.height ?? 0
