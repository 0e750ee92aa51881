// The base class of the two blockchain activities. It makes the page's peers meet on one chain.

import { html, type TemplateResult } from 'lit'
import { sleep } from '../../../network/base/async/sleep.ts'
import type { ModelOptions } from '../../../services/activities/activity-model.ts'
import type { ChainModel, ChainOptions } from '../../../services/activities/chains/chain-model.ts'
import type { LocalPeer } from '../../../services/page/swarm-members.ts'
import { ActivityElement } from '../frame/activity-element.ts'
import type { Notice } from '../frame/notices.ts'
import { payFormStyles } from './pay-form.ts'

/** Of two competing chains, one is discarded. So only the first visitor's peer starts one, unless that takes too long. */
const startTimeoutMs = 5000

export abstract class ChainActivity<Model extends ChainModel, Report> extends ActivityElement<Model, Report> {
  static override readonly styles = [ActivityElement.styles, payFormStyles]

  protected abstract openChain(options: ChainOptions): Promise<Model>

  protected async openModel(options: ModelOptions, { isVisitor }: LocalPeer): Promise<Model> {
    if (isVisitor) await this.#waitForLocalPeers(options)
    const { members } = this.scene.peers
    const isOpenElsewhere = members.some(({ place, isOnline }) => isOnline && (place === 'tab' || place === 'device'))
    const model = await this.openChain({
      ...options,
      discoveryMs: isVisitor ? (isOpenElsewhere ? startTimeoutMs : 500) : 3 * startTimeoutMs,
      isExpected: peer => this.scene.peers.get(peer)?.isOnline ?? false,
    })
    model.cluster.on('warning', ({ subject, message }) => console.warn(`${subject}: ${message}`))
    return model
  }

  /** The model that acts for the whole page: the visitor's, unless that peer is offline. */
  protected get viewer(): Model {
    const models = [...this.models]
    return (models.find(([{ isOnline }]) => isOnline) ?? models[0]!)[1]
  }

  /** Explains why the page's blocks and coins are gone after its chain has met an older one. */
  protected override notices(): Notice[] {
    const { hasYielded, manifest } = this.viewer.cluster
    const text = this.t(
      'Two chains that started separately have met. This page’s chain was younger, so its peers gave it up and joined the older one.',
    )
    return [...(hasYielded ? [{ key: manifest.id, text }] : []), ...super.notices()]
  }

  protected override renderMenu(): TemplateResult {
    return html`<button type="button" @click=${() => this.viewer.restart().catch(console.warn)}>${this.t('Restart the chain')}</button>`
  }

  /** Only the peers that a chain starts with get a share of its genesis block. */
  async #waitForLocalPeers({ room, signal }: ModelOptions): Promise<void> {
    const swarm = this.swarm!
    const isMissing = ({ id, isVisitor, isOnline }: LocalPeer) => isOnline && !isVisitor && !room.peers.has(id)
    const deadlineMs = performance.now() + startTimeoutMs
    while ((swarm.isStarting || swarm.peers.some(isMissing)) && performance.now() < deadlineMs && !signal.aborted)
      await sleep(50)
  }
}
