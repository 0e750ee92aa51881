// A change of the set-up of a live run, until the cluster has restarted with it. Only then do the attributes of the lab change.

import type { LitElement } from 'lit'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { SwarmLiveCluster } from '../../live-cluster/swarm-live-cluster.ts'
import type { LabAttributes } from '../session/experiment-from-attributes.ts'
import { discardOptionChanges } from '../session/options-attribute.ts'

type LabElement = LitElement & { readonly session: LabSession | null }

export class PendingSetUp {
  readonly #host: LabElement
  #change: LabAttributes = {}
  /** Key of the set-up form. Controls keep what the user has entered, so the form is replaced when that is discarded. */
  formKey = 0

  constructor(host: LabElement) {
    this.#host = host
    host.addEventListener('swarm-run', () => void (this.#change = {}))
  }

  appliedTo(attributes: LabAttributes): LabAttributes {
    return { ...attributes, ...this.#change }
  }

  async propose(change: LabAttributes, cluster: SwarmLiveCluster): Promise<void> {
    this.#change = { ...this.#change, ...change }
    this.#host.requestUpdate()
    await this.#host.updateComplete // passes the change to the cluster element
    await cluster.requestRestart(() => this.#discard())
  }

  #discard(): void {
    this.#change = {}
    if (this.#host.session !== null) discardOptionChanges(this.#host.session)
    this.formKey++
    this.#host.requestUpdate()
  }
}
