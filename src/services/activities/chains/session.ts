// The part of a session that both blockchain activities share. It makes the peers meet on one chain.

import type { PeerId } from '../../../engine/core/ids.ts'
import { msg, type Text } from '../../../engine/core/text.ts'
import { sleep, waitAtMost } from '../../../network/base/async/sleep.ts'
import type { ModelOptions } from '../activity-model.ts'
import { ActionError, type ActivityDefinition, SettingError } from '../definition.ts'
import type { HostedPeer } from '../host.ts'
import { ActivitySession } from '../session.ts'
import type { ChainModel, ChainOptions, Spending } from './chain-model.ts'

/** Of two competing chains, one is discarded. So only the first visitor's peer starts one, unless that takes too long. */
const startTimeoutMs = 5000
/** Tabs that follow this one open the activity a moment later. They take turns, and the first chain waits for all of them. */
const followMs = 1500
const turnMs = 750
const turnsMax = 4
/** A slow or lossy link must not hold up an action’s result for longer. */
const spreadMs = 4000

/** What the protocols answer if the balance would cover a transaction, but pending ones are spending it. */
const spentReasons = ['the payer has too little', 'the account does not allow it', 'the money was spent otherwise']

export abstract class ChainSession<
  Definition extends ActivityDefinition,
  Model extends ChainModel<any, any, Report>,
  Report,
  Picture,
> extends ActivitySession<Definition, Model, Report, Picture> {
  protected readonly chainActions = {
    pay: (model: Model, { to, amount }: { readonly to: string; readonly amount: number }) =>
      this.#pay(model, to, amount),
    startOver: (model: Model) => this.#startOver(model),
  }

  protected abstract openChain(options: ChainOptions): Promise<Model>

  /** A model opens before its node has started, and before it knows the other nodes. */
  override get isReady(): boolean {
    const knowsAll = ([peer, { node, recipients }]: [HostedPeer, Model]) =>
      !peer.isOnline || (node !== undefined && this.reachableFrom(peer).every(({ id }) => recipients.includes(id)))
    return this.isSettled && [...this.models].every(knowsAll)
  }

  protected async openModel(options: ModelOptions, peer: HostedPeer): Promise<Model> {
    const model = await this.openChain(await this.chainOptionsFor(options, peer))
    model.cluster.on('warning', ({ subject, message }) => console.warn(`${subject}: ${message}`))
    return model
  }

  /** Decides how long the peer looks for a chain, and whom a new genesis block waits for. */
  protected async chainOptionsFor(options: ModelOptions, { isVisitor, number }: HostedPeer): Promise<ChainOptions> {
    if (isVisitor) await this.#waitForLocalPeers(options)
    const members = () => this.host.directory(this.t)?.members ?? []
    const isOpenElsewhere = members().some(({ place, isOnline }) => isOnline && (place === 'tab' || place === 'device'))
    const isOnlyPage = [...options.room.peers.keys()].every(id => this.host.peers.some(peer => peer.id === id))
    const waitMs = (isOpenElsewhere ? startTimeoutMs : followMs) + turnMs * Math.min(number, turnsMax)
    return {
      ...options,
      discoveryMs: isVisitor ? (isOnlyPage && !isOpenElsewhere ? 500 : waitMs) : 3 * startTimeoutMs,
      isExpected: peer => members().some(({ id, isOnline }) => id === peer && isOnline),
    }
  }

  protected nameOf(peer: PeerId): string {
    return this.snapshot?.scene.peers.nameOf(peer) ?? peer
  }

  /** Waits a few seconds at most until the condition holds for this model, and for those here that it can reach. */
  protected async untilReached(origin: Model, condition: (model: Model) => boolean): Promise<void> {
    const hasReachedAll = () => {
      const { models } = this
      const [peer] = [...models].find(([, model]) => model === origin) ?? []
      const others = peer === undefined ? [] : this.reachableFrom(peer).flatMap(other => models.get(other) ?? [])
      return [origin, ...others].every(condition)
    }
    await waitAtMost(spreadMs, this.waitFor(hasReachedAll))
  }

  /** Only the peers that a chain starts with get a share of its genesis block. */
  async #waitForLocalPeers({ room, signal }: ModelOptions): Promise<void> {
    const { host } = this
    const isMissing = ({ id, isVisitor, isOnline }: HostedPeer) => isOnline && !isVisitor && !room.peers.has(id)
    const deadlineMs = performance.now() + startTimeoutMs
    while ((host.isStarting || host.peers.some(isMissing)) && performance.now() < deadlineMs && !signal.aborted)
      await sleep(50)
  }

  async #pay(model: Model, to: string, amount: number) {
    const [recipient, ...others] = this.peersNamed(to)
    if (recipient === undefined || others.length > 0) throw new SettingError(msg('A payment goes to exactly one peer.'))
    const { self } = model.cluster
    const payer = this.nameOf(self)
    const payee = this.nameOf(recipient)
    if (recipient === self)
      throw new ActionError(msg('{name} cannot be both the payer and the payee.', { name: payer }))
    if (model.node === undefined || !model.recipients.includes(recipient))
      throw new ActionError(msg('{name} has not joined the chain yet.', { name: model.node ? payee : payer }))
    const { balance } = model
    const status = await model.pay(recipient, amount)
    if (status.type === 'refused') throw new ActionError(refusalOf(payer, status.reason, { amount, balance }))
    if (status.type === 'timedOut')
      throw new ActionError(msg('{name}’s payment has timed out, but it may still go through.', { name: payer }))
    return { payer, payee, amount }
  }

  async #startOver(model: Model): Promise<void> {
    await model.restart()
    const { id } = model.cluster.manifest
    await this.untilReached(model, ({ cluster, node }) => cluster.manifest.id === id && node !== undefined)
  }
}

/** `reason` comes from the protocol. */
function refusalOf(name: string, reason: string, { amount, balance }: Spending): Text {
  if (amount > balance)
    return msg(
      '{name} cannot pay {amount, plural, one {# coin} other {# coins}} with a balance of {balance, plural, one {# coin} other {# coins}}.',
      { name, amount, balance },
    )
  return spentReasons.includes(reason)
    ? msg('{name}’s earlier transactions are already spending these coins.', { name })
    : msg('{name}’s payment was rejected: {reason}.', { name, reason })
}
