// The part of a session that both blockchain activities share. It makes the peers meet on one chain.

import { sleep } from '../../../network/base/async/sleep.ts'
import type { ModelOptions } from '../activity-model.ts'
import type { ActivityDefinition } from '../definition.ts'
import type { HostedPeer } from '../host.ts'
import { ActivitySession } from '../session.ts'
import type { ChainModel, ChainOptions } from './chain-model.ts'

/** Of two competing chains, one is discarded. So only the first visitor's peer starts one, unless that takes too long. */
const startTimeoutMs = 5000
/** Tabs that follow this one open the activity a moment later. They take turns, and the first chain waits for all of them. */
const followMs = 1500
const turnMs = 750
const turnsMax = 4

export abstract class ChainSession<
  Definition extends ActivityDefinition,
  Model extends ChainModel<any, any, Report>,
  Report,
  Picture,
> extends ActivitySession<Definition, Model, Report, Picture> {
  protected readonly chainActions = {
    pay: (model: Model, { to, amount }: { readonly to: string; readonly amount: number }) =>
      this.#pay(model, to, amount),
    startOver: (model: Model) => model.restart(),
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

  /** Only the peers that a chain starts with get a share of its genesis block. */
  async #waitForLocalPeers({ room, signal }: ModelOptions): Promise<void> {
    const { host } = this
    const isMissing = ({ id, isVisitor, isOnline }: HostedPeer) => isOnline && !isVisitor && !room.peers.has(id)
    const deadlineMs = performance.now() + startTimeoutMs
    while ((host.isStarting || host.peers.some(isMissing)) && performance.now() < deadlineMs && !signal.aborted)
      await sleep(50)
  }

  async #pay(model: Model, to: string, amount: number): Promise<void> {
    const [recipient] = this.peersNamed(to)
    if (recipient === undefined || !model.recipients.includes(recipient))
      throw new RangeError(`No other peer on the chain is named "${to}".`)
    await model.pay(recipient, amount)
    const status = model.payment?.status
    if (status?.type === 'refused') throw new Error(`The payment was rejected: ${status.reason}.`)
  }
}
