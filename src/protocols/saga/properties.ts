// The properties of sagas, which are eventually atomic but not isolated.

import {
  type ClusterView,
  completedStep,
  emitted,
  isFullyConnected,
  msg,
  type ObservedEvent,
  type PeerId,
  propertiesFor,
  type RequestId,
  received,
  withNoClientWaiting,
} from '../../protocol.ts'
import { roles, type Saga, type SagaNode, type SagaOptions } from './protocol.ts'

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<Saga, SagaNode, SagaOptions>()

const ownerOf = (node: SagaNode | undefined) => (node?.role === 'company' ? node.saved.owner : null)

/** The services that hold a booking for this saga. */
const servicesWith = (saga: number, peers: readonly PeerId[], cluster: ClusterView<SagaNode>) =>
  peers.filter(peer => ownerOf(cluster.node(peer))?.journey === saga)

export const properties = [
  withNoClientWaiting(
    liveness({
      id: 'eventual-atomicity',
      title: 'Eventual atomicity',
      description:
        'Once the nodes are reachable and messages arrive in time, every saga is either completed or fully compensated.',
      memory: ({ finalPart }) => ({ finalPart, bookings: new Map() as ClientBookings }),
      observe: ({ bookings }, event, cluster) => observeBookings(bookings, event, cluster),
      check({ finalPart, bookings }, cluster) {
        const { livenessCore } = cluster
        const orchestrator = livenessCore.map(peer => cluster.node(peer)!).find(node => node.role === 'agent')
        if (orchestrator === undefined) return true
        // Past the pivot, the orchestrator retries for as long as it takes.
        const mayWait = finalPart !== 'none' && !isFullyConnected(cluster)
        for (const peer of livenessCore) {
          const owner = ownerOf(cluster.node(peer))
          if (owner === null) continue
          const isWanted = [...bookings.values()].some(({ traveller }) => traveller === owner.traveller)
          const saga = owner.journey === null ? null : orchestrator.saved.journeys.get(owner.journey)
          const isUnfinished = saga === undefined || saga?.isUndoing || (saga?.remaining.length && !mayWait)
          if (!isWanted || isUnfinished)
            return msg('{peer} kept a booking for {traveller}, whose trip was not completed', {
              peer,
              traveller: owner.traveller,
            })
        }
        for (const [number, { traveller, booked, isUndoing }] of orchestrator.saved.journeys) {
          const isPossible = booked.every(peer => livenessCore.includes(peer))
          if (isPossible && (isUndoing || servicesWith(number, booked, cluster).length < booked.length))
            return msg('{traveller}’s saga was neither completed nor compensated', { traveller })
        }
        return true
      },
    }),
  ),

  safety({
    id: 'accurate-outcome',
    title: 'Accurate outcome',
    description: 'A client that is told its trip is booked holds every booking until it cancels.',
    memory: (): ClientBookings => new Map(),
    check(bookings, event, cluster) {
      observeBookings(bookings, event, cluster)
      const step = completedStep(event, cluster)
      if (step === null) return true
      const promised = [...bookings.values()].filter(({ isPromised, isCancelling }) => isPromised && !isCancelling)
      // After a restart, the orchestrator also completes sagas that no client is waiting for.
      const completed = emitted(step.effects, 'completed').map(({ traveller }) => ({
        traveller,
        askedAt: step.peer,
        services: roles.in('company', cluster.members),
      }))
      for (const { traveller, askedAt, services } of [...promised, ...completed]) {
        const missing = services.find(service => {
          const state = cluster.node(service)
          return state !== undefined && ownerOf(state)?.traveller !== traveller
        })
        if (missing === askedAt)
          return msg('{askedAt} confirmed {traveller}’s booking but did not keep it', { askedAt, traveller })
        if (missing !== undefined)
          return msg('{askedAt} confirmed {traveller}’s trip without a booking at {missing}', {
            askedAt,
            traveller,
            missing,
          })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'no-double-booking',
    title: 'No double booking',
    description: 'A booked resource is not given to another client until it is released.',
    before: ownerOf,
    check(_memory, { peer, node }, _cluster, before = null) {
      const owner = ownerOf(node)
      if (before === null || owner === null || owner.traveller === before.traveller) return true
      return msg('{peer} gave {before}’s booking to {traveller}', {
        peer,
        before: before.traveller,
        traveller: owner.traveller,
      })
    },
  }),

  safetyAfterStep({
    id: 'compensation-is-final',
    title: 'Compensation is final',
    description: 'A step never takes effect after its compensation.',
    memory: () => ({ returned: new Map<PeerId, number>() }),
    check({ returned }, { peer, node, input }) {
      const owner = ownerOf(node)
      if (owner?.journey != null && owner.journey === returned.get(peer))
        return msg('{peer} booked for {traveller} after the step had been compensated', {
          peer,
          traveller: owner.traveller,
        })
      const cancelled = received(input, 'giveBack')?.message.journey
      if (cancelled !== undefined && owner?.journey !== cancelled) returned.set(peer, cancelled)
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'dirty-read',
    title: 'Dirty read',
    description: 'A client is turned down because of a booking that is later compensated.',
    memory: () => ({ refused: new Map<PeerId, string>() }),
    check({ refused }, { peer, node, effects }) {
      const owner = ownerOf(node)
      const isRefused = effects.some(effect => effect.type === 'respond' && effect.response === false)
      if (owner?.journey != null && isRefused) refused.set(peer, owner.traveller)
      return emitted(effects, 'returned').some(({ traveller }) => refused.get(peer) === traveller)
    },
  }),

  reachabilityAfterStep({
    id: 'compensation-overtakes',
    title: 'Early compensation',
    description: 'A compensation arrives before the step that it undoes.',
    before: node => (node.role === 'company' ? node.saved.latestJourney : 0),
    check: (_memory, { node, input }, _cluster, latestSagaId = 0) =>
      node.role === 'company' && (received(input, 'giveBack')?.message.journey ?? 0) > latestSagaId,
  }),
]

// The properties track each client's requests and replies themselves, instead of trusting the saga log.

interface Booking {
  readonly traveller: string
  /** The orchestrator for a whole trip, or the service for a single booking. */
  readonly askedAt: PeerId
  readonly services: readonly PeerId[]
  isPromised: boolean
  /** A cancellation with an unknown outcome may or may not take effect. */
  isCancelling: boolean
}

/** The bookings that have not definitely been rejected or canceled. */
type ClientBookings = Map<RequestId, Booking>

function observeBookings(bookings: ClientBookings, event: ObservedEvent<Saga>, cluster: ClusterView<SagaNode>): void {
  const ownAt = (peer: PeerId, name: string) =>
    [...bookings].filter(([, { askedAt, traveller }]) => askedAt === peer && traveller === name)
  if (event.type === 'step' && event.input.type === 'request') {
    const {
      node: askedAt,
      input: {
        requestId,
        request: { type, traveller },
      },
    } = event
    const services = roles.of(askedAt) === 'agent' ? roles.in('company', cluster.members) : [askedAt]
    if (type === 'book')
      bookings.set(requestId, { traveller, askedAt, services: services, isPromised: false, isCancelling: false })
    else for (const [, booking] of ownAt(askedAt, traveller)) booking.isCancelling = true
  }
  const step = completedStep(event, cluster)
  if (step === null) return
  const { peer, input, effects } = step
  for (const effect of effects) {
    if (effect.type === 'refuse') bookings.delete(effect.requestId)
    if (effect.type !== 'respond') continue
    const booking = bookings.get(effect.requestId)
    if (booking !== undefined && effect.response === true) booking.isPromised = true
    else if (booking !== undefined) bookings.delete(effect.requestId)
    else if (input.type === 'request')
      for (const [requestId] of ownAt(peer, input.request.traveller)) bookings.delete(requestId)
  }
}
