// Lets a tour operate the peers in this browser's other tabs, which belong to the same person but are out of sight. Requests
// travel on the parent room, so they also reach a peer that is offline. Those from other devices are refused.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { SwarmMember } from '../page/swarm-members.ts'
import type { ActivityModel } from './activity-model.ts'
import type { Tour } from './tour.ts'

/** Starting a vote can take several rounds of requests. */
const timeoutMs = 30_000

export interface TabRequestOptions<Model, Request, Response> {
  readonly request: Schema<Request>
  readonly response: Schema<Response>
  respond(model: Model, request: Request): Response | Promise<Response>
}

export const isInThisBrowser = ({ place }: SwarmMember): boolean => ['you', 'page', 'tab'].includes(place)

export class TabRequests<Model extends ActivityModel<unknown>, Request, Response> {
  readonly #tour: Pick<Tour, 'swarm' | 'session'>
  readonly #options: TabRequestOptions<Model, Request, Response>
  readonly #served = new Map<Model, { id: PeerId; channel: Channel<Request, Response, unknown>; stop(): void }>()

  constructor(tour: Pick<Tour, 'swarm' | 'session'>, options: TabRequestOptions<Model, Request, Response>) {
    this.#tour = tour
    this.#options = options
    tour.session.subscribe(() => this.#followModels())
    tour.session.signal.addEventListener('abort', () => this.#followModels())
  }

  /** The peer may also run on this page. */
  async ask(peer: PeerId, request: Request, signal: AbortSignal): Promise<Response> {
    for (const [model, { id }] of this.#served) if (id === peer) return await this.#options.respond(model, request)
    const [own] = this.#served.values()
    if (own === undefined) throw new Error('No peer has joined the activity yet.')
    return await own.channel.request(peer, request, { signal, timeoutMs })
  }

  #followModels(): void {
    const { swarm, session } = this.#tour
    const { request, response, respond } = this.#options
    const models = session.signal.aborted ? [] : [...session.models]
    for (const [model, { stop }] of this.#served) {
      if (models.some(([, open]) => open === model)) continue
      stop()
      this.#served.delete(model)
    }
    for (const [{ id, room }, model] of models) {
      if (this.#served.has(model)) continue
      const channel = room.channel(`${model.instance ?? session.definition.kind} tour`, { request, response })
      const stop = channel.onRequest((asked, { from }) => {
        if (swarm.runsInThisBrowser(from)) return respond(model, asked)
        throw new RequestError('refused', 'only this browser may operate its peers')
      })
      this.#served.set(model, { id, channel, stop })
    }
  }
}
