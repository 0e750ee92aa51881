// A round finalizes a payment, takes validators offline until finality stalls, reconnects them, and slashes one.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { PageSwarm } from '../../page/swarm.ts'
import { ChainTour, paidCoins } from '../chains/tour.ts'
import type { StakeAccount, ValidatorModel } from '../chains/validator-model.ts'
import { canAdvanceSlots, stakeOf, usualStake } from '../chains/voter-stakes.ts'
import type { HostedPeer } from '../host.ts'
import type { CardContext } from '../scene.ts'
import type { SnapshotOf } from '../session.ts'
import type { Experiment, Subject, TourOptions } from '../tour.ts'
import { type Consensus, isSupermajority, percentText } from './consensus.ts'
import { ProofOfStakeSession } from './session.ts'

/** With fewer, one validator holds a third of the stake, and could finalize a chain of its own while it is offline. */
const validatorsMin = 4
/** Each round replaces a slashed validator with a new peer. Beyond this many, it restarts the chain instead. */
const pagePeersMax = 6

export class ProofOfStakeTour extends ChainTour<ProofOfStakeSession> {
  constructor(swarm: PageSwarm, options: TourOptions<ProofOfStakeSession>) {
    super(swarm, host => new ProofOfStakeSession(host, options))
  }

  protected suggest({ picture: consensus, scene }: SnapshotOf<ProofOfStakeSession>): Experiment {
    const { t, session, offlinePeers: offline } = this
    const { stage } = session.history
    if (consensus === null) return { label: t('Make a payment') }
    if (consensus.isSplit || consensus.voters.length === 0) return this.#restart(consensus)
    if (offline.length > 0)
      return (stage === 'paid' ? this.#stall(consensus) : null) ?? this.reconnectExperiment(offline)
    if (!consensus.canRecover) return this.#restart(consensus)
    if (consensus.isStalled || session.history.isRecovering(consensus)) return { label: t('Wait for finality') }

    const unstaked = this.#peersThatAre('unstaked').filter(peer => (session.models.get(peer)?.balance ?? 0) > 0)
    if (unstaked.length > 0) return this.#stake(unstaked)
    const count = this.session.actor.accounts.filter(
      ({ status }) => status === 'active' || status === 'activating',
    ).length
    const missing = validatorsMin - count
    const hasSlashed = consensus.slashings.length > 0
    if (missing > 0 && this.#mayAdd(missing) && !(hasSlashed && this.isOneOfSeveral))
      return this.#addValidators(missing)
    if (missing > 0 && hasSlashed) return this.#restart(consensus)
    if (stage === 'start') return this.#pay(consensus, scene)

    const subject = this.#subjects.at(-1)
    if (subject === undefined && this.#peersThatAre('activating').length > 0)
      return { label: t('Wait for the deposit') }
    if (subject === undefined) return this.#mayAdd(1) ? this.#addValidators(1) : this.#pay(consensus, scene)
    if (stage === 'paid') return this.#takeOffline([subject], consensus)
    // Only its own page can corrupt a validator. The visitor's comes first, so it is the last resort.
    const cheater = this.#peersThatAre('active').at(-1)
    return cheater === undefined ? this.#pay(consensus, scene) : this.#cheat(cheater)
  }

  protected override explainLoss(peer: PeerId, { picture }: SnapshotOf<ProofOfStakeSession>): string {
    const { t } = this
    if (!picture?.voters.some(voter => voter.peer === peer))
      return t('It was not a validator, so finality does not depend on it.')
    const { voters, absent } = picture
    const rest = voters.filter(voter => voter.peer !== peer && !absent.includes(voter))
    const share = percentText(stakeOf(rest) / stakeOf(voters), t)
    if (isSupermajority(rest, voters))
      return t('The other validators hold {share} of the stake, enough to finalize blocks.', { share })
    return canAdvanceSlots(rest, voters)
      ? t('Only {share} of the stake still votes. Finalizing a block takes two thirds.', { share })
      : t('Only {share} of the stake still votes, so the chain has stopped.', { share })
  }

  get #consensus(): Consensus | null {
    return this.session.snapshot?.picture ?? null
  }

  #peersThatAre(status: StakeAccount['status']): HostedPeer[] {
    return [...this.session.models].filter(([, { account }]) => account?.status === status).map(([peer]) => peer)
  }

  /** The validators that an experiment may take offline. The visitor stays to watch. */
  get #subjects(): Subject[] {
    const { accounts } = this.session.actor
    return this.subjects.filter(({ id }) => accounts.some(({ peer, status }) => peer === id && status === 'active'))
  }

  #mayAdd(count: number): boolean {
    return this.swarm.canAddPeer && this.swarm.peers.length + count <= pagePeersMax
  }

  #restart({ id }: Consensus): Experiment {
    return {
      label: this.t('Restart the chain'),
      run: async signal => {
        for (const peer of this.offlinePeers) this.swarm.setOnline(peer, true)
        await this.session.waitFor(() => this.session.isSettled, signal)
        await this.session.actor.restart()
        await this.session.waitFor(() => this.#consensus?.id !== id, signal)
      },
    }
  }

  #pay(consensus: Consensus, { t, peers }: CardContext): Experiment {
    const payers = [...this.session.models].filter(([, { balance }]) => balance >= paidCoins)
    // If the card's peer pays, the step names the same recipient as the card's form.
    const [payer, model] = payers.find(([peer]) => peer === this.selected) ?? payers[0] ?? []
    const recipient = peers.members.find(({ id }) => model?.recipients.includes(id))
    if (payer === undefined && consensus.slot > 0 && this.#peersThatAre('unstaked').length === 0)
      return this.#restart(consensus)
    if (model === undefined || recipient === undefined) return { label: t('Make a payment') }
    return {
      label: t('Pay {coins} coins to {name}', { name: recipient.name, coins: paidCoins }),
      run: () => {
        this.select(payer)
        return model.pay(recipient.id, paidCoins)
      },
    }
  }

  /** Finishes once the strip shows the effect: a newly finalized slot, or several that are not justified. */
  #takeOffline(subjects: readonly Subject[], before: Consensus): Experiment {
    const count = subjects.length
    const hasEffect = ({ slot, finalizedSlot, isStalled }: Consensus) =>
      finalizedSlot > before.slot || slot >= before.slot + (isStalled ? 3 : 8)
    return {
      label:
        count === 1
          ? this.presenceExperiment(subjects[0]!, false).label
          : this.t('Take {count} more offline', { count }),
      run: signal => {
        for (const peer of subjects) this.swarm.setOnline(peer, false)
        return this.session.waitFor(() => this.#consensus !== null && hasEffect(this.#consensus), signal)
      },
    }
  }

  /** Takes just enough further validators offline to stall finality. Null if it has stalled, or this browser runs too few. */
  #stall(consensus: Consensus): Experiment | null {
    if (consensus.isStalled) return null
    const { voters, absent } = consensus
    const chosen: Subject[] = []
    for (const subject of this.#subjects.reverse()) {
      chosen.push(subject)
      const rest = voters.filter(voter => !absent.includes(voter) && !chosen.some(({ id }) => id === voter.peer))
      if (!isSupermajority(rest, voters)) return this.#takeOffline(chosen, consensus)
    }
    return null
  }

  #cheat(peer: HostedPeer): Experiment {
    const run = () => this.session.perform('equivocate', {}, peer.id)
    return {
      label: this.t('Make {name} vote twice', { name: peer.name }),
      run: this.session.models.get(peer)?.mayEquivocate ? run : undefined,
    }
  }

  #stake(unstaked: readonly HostedPeer[]): Experiment {
    const { t } = this
    const { name, isVisitor } = unstaked[0]!
    const single = isVisitor ? t('Stake your coins') : t('Stake {name}’s coins', { name })
    return {
      label: unstaked.length === 1 ? single : t('Stake the newcomers’ coins'),
      run: signal => {
        const models = unstaked.flatMap(peer => this.session.models.get(peer) ?? [])
        this.select(unstaked[0])
        for (const model of models) void model.stake(Math.min(usualStake, model.balance))
        const isDone = ({ account, isChangingStake }: ValidatorModel) =>
          !isChangingStake && account?.status !== 'activating'
        return this.session.waitFor(() => models.every(isDone), signal)
      },
    }
  }

  /** The new peers get coins from the faucet, which the following experiment stakes. */
  #addValidators(count: number): Experiment {
    return {
      label: this.t('{count, plural, one {Add a new peer} other {Add # new peers}}', { count }),
      run: async signal => {
        const known = new Set<HostedPeer>(this.swarm.peers)
        await this.growTo(known.size + count, signal)
        await this.session.waitFor(
          () => [...this.session.models].every(([peer, { balance }]) => known.has(peer) || balance > 0),
          signal,
        )
      },
    }
  }
}
