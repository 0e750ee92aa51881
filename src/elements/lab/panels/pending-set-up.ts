// Holds a change to a live run's setup until the cluster has restarted with it. The lab's attributes change only after
// that.

import type { LitElement } from 'lit'
import type { LabAttributes } from '../../../lab/experiment-from-attributes.ts'
import type { LabSession } from '../../../lab/interactive/session.ts'
import type { SwarmLiveCluster } from '../live-cluster/swarm-live-cluster.ts'
import { discardOptionChanges } from '../session/options-attribute.ts'

type LabElement = LitElement & { readonly session: LabSession | null }

export class PendingSetUp {
  readonly #host: LabElement
  #change: LabAttributes = {}
  /** Controls keep what the user typed, so this key changes to recreate the form when a change is discarded. */
  formKey = 0

  constructor(host: LabElement) {
    this.#host = host
    host.addEventListener('swarm-run', () => void (this.#change = {}))
  }

  appliedTo(attributes: LabAttributes): LabAttributes {
    return { ...attributes, ...this.#change }
  }

  async propose(change: LabAttributes, cluster: SwarmLiveCluster, reason?: string): Promise<void> {
    this.#change = { ...this.#change, ...change }
    this.#host.requestUpdate()
    await this.#host.updateComplete // passes the change to the cluster element
    await cluster.requestRestart(() => this.#discard(), reason)
  }

  #discard(): void {
    this.#change = {}
    if (this.#host.session !== null) discardOptionChanges(this.#host.session)
    this.formKey++
    this.#host.requestUpdate()
  }
}
