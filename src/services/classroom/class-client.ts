// A student as a client of their group's cluster: they choose what to request and which server to ask. A partition
// separates only the servers, so a client can reach both of its sides.

import { clientNameOf } from '../../diagrams/model/node-names.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { RequestStatus, SentRequest } from '../../lab/interactive/send-request.ts'
import type { ClientAction } from '../../lab/main-action.ts'
import type { RequestForm } from '../../lab/request-forms.ts'
import type { RoomCluster } from '../cluster/cluster.ts'
import type { ClassCluster } from './class-cluster.ts'

/** Enough to compare the responses of two leaders. */
const attemptsShownMax = 2

export interface Attempt {
  readonly choice: string
  sent: SentRequest
  status: RequestStatus
}

export class ClassClient {
  readonly action: ClientAction
  readonly #cluster: RoomCluster
  readonly #formName: string
  readonly #form: RequestForm
  #attempts: readonly Attempt[] = []
  #offer: ReturnType<ClientAction['choices']>
  #choice: string | null = null
  #server: PeerId | null = null

  /** Null unless the lab makes students clients. */
  static of({ lab, cluster }: Pick<ClassCluster, 'lab' | 'cluster'>): ClassClient | null {
    for (const main of lab.mainActions ?? []) {
      if (!('request' in main) || main.asClient === undefined) continue
      const form = lab.requestForms?.[main.request]
      if (form !== undefined) return new ClassClient(cluster, main.asClient, main.request, form)
    }
    return null
  }

  private constructor(cluster: RoomCluster, action: ClientAction, formName: string, form: RequestForm) {
    this.action = action
    this.#cluster = cluster
    this.#formName = formName
    this.#form = form
    this.#offer = action.choices(undefined)
  }

  /** Newest first. */
  get attempts(): readonly Attempt[] {
    return this.#attempts
  }

  get choices(): readonly string[] {
    return this.#currentOffer.all
  }

  /** Follows the lab's suggestion, except from when the student chooses or sends until a server answers. */
  get choice(): string {
    return this.#choice ?? this.#currentOffer.suggested
  }

  set choice(choice: string) {
    this.#choice = choice
  }

  /** Starts at the student's own node, so that finding the leader is up to them. */
  get server(): PeerId | undefined {
    const { ownNode, members } = this.#cluster
    return this.#server ?? (this.#ownState === undefined ? members.find(id => id !== ownNode) : (ownNode ?? undefined))
  }

  set server(server: PeerId) {
    this.#server = server
  }

  /** Resolves once the request has an outcome. It is never retried, because that is the student's decision. */
  async send(): Promise<void> {
    const { choice, server } = this
    const { ownNode } = this.#cluster
    if (server === undefined || ownNode === null) return
    this.#choice = choice
    const values = this.action.values(choice, clientNameOf(ownNode))
    const action = { type: 'request', node: server, request: this.#form.requestFor(values, undefined) } as const
    const sent = { action, formName: this.#formName, values, otherLeader: null }
    const attempt: Attempt = { choice, sent, status: { type: 'waiting' } }
    this.#attempts = [attempt, ...this.#attempts].slice(0, attemptsShownMax)
    const outcome = await this.#cluster.request(server, action.request)
    if (outcome.type === 'refused') attempt.sent = { ...sent, otherLeader: await this.#otherLeaderOf(server) }
    if (outcome.type === 'answered' && this.#choice === choice) this.#choice = null
    attempt.status = outcome
  }

  /** The response comes from another student's page, so it only selects among the members. */
  async #otherLeaderOf(server: PeerId): Promise<PeerId | null> {
    const outcome = await this.#cluster.request(server, this.action.leaderRequest)
    if (outcome.type !== 'answered') return null
    return this.#cluster.members.find(id => id === outcome.response && id !== server) ?? null
  }

  get #ownState(): unknown {
    const { ownNode } = this.#cluster
    return ownNode === null ? undefined : this.#cluster.node(ownNode)
  }

  /** While the student's node is down, they keep what it knew last. */
  get #currentOffer(): ReturnType<ClientAction['choices']> {
    const node = this.#ownState
    if (node !== undefined) this.#offer = this.action.choices(node)
    return this.#offer
  }
}
