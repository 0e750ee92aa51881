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

const ownerOf = (node: SagaNode | undefined) => (node?.role === 'service' ? node.saved.owner : null)

/** The services that hold a booking for this saga. */
const servicesWith = (saga: number, peers: readonly PeerId[], cluster: ClusterView<SagaNode>) =>
  peers.filter(peer => ownerOf(cluster.node(peer))?.sagaId === saga)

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
        const orchestrator = livenessCore.map(peer => cluster.node(peer)!).find(node => node.role === 'orchestrator')
        if (orchestrator === undefined) return true
        // Past the pivot, the orchestrator retries for as long as it takes.
        const mayWait = finalPart !== 'none' && !isFullyConnected(cluster)
        for (const peer of livenessCore) {
          const owner = ownerOf(cluster.node(peer))
          if (owner === null) continue
          const isWanted = [...bookings.values()].some(({ traveler }) => traveler === owner.traveler)
          const saga = owner.sagaId === null ? null : orchestrator.saved.sagas.get(owner.sagaId)
          const isUnfinished = saga === undefined || saga?.isUndoing || (saga?.remaining.length && !mayWait)
          if (!isWanted || isUnfinished)
            return msg('{peer} kept a booking for {traveler}, whose trip was not completed', {
              peer,
              traveler: owner.traveler,
            })
        }
        for (const [number, { traveler, booked, isUndoing }] of orchestrator.saved.sagas) {
          const isPossible = booked.every(peer => livenessCore.includes(peer))
          if (isPossible && (isUndoing || servicesWith(number, booked, cluster).length < booked.length))
            return msg('{traveler}’s saga was neither completed nor compensated', { traveler })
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
      const completed = emitted(step.effects, 'completed').map(({ traveler }) => ({
        traveler,
        askedAt: step.peer,
        services: roles.in('service', cluster.members),
      }))
      for (const { traveler, askedAt, services } of [...promised, ...completed]) {
        const missing = services.find(service => {
          const state = cluster.node(service)
          return state !== undefined && ownerOf(state)?.traveler !== traveler
        })
        if (missing === askedAt)
          return msg('{askedAt} confirmed {traveler}’s booking but did not keep it', { askedAt, traveler })
        if (missing !== undefined)
          return msg('{askedAt} confirmed {traveler}’s trip without a booking at {missing}', {
            askedAt,
            traveler,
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
      if (before === null || owner === null || owner.traveler === before.traveler) return true
      return msg('{peer} gave {before}’s booking to {traveler}', {
        peer,
        before: before.traveler,
        traveler: owner.traveler,
      })
    },
  }),

  safetyAfterStep({
    id: 'compensation-is-final',
    title: 'Compensation is final',
    description: 'A step never takes effect after its compensation.',
    memory: () => ({ compensated: new Map<PeerId, number>() }),
    check({ compensated }, { peer, node, input }) {
      const owner = ownerOf(node)
      if (owner?.sagaId != null && owner.sagaId === compensated.get(peer))
        return msg('{peer} booked for {traveler} after the step had been compensated', {
          peer,
          traveler: owner.traveler,
        })
      const cancelled = received(input, 'compensate')?.message.sagaId
      if (cancelled !== undefined && owner?.sagaId !== cancelled) compensated.set(peer, cancelled)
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
      if (owner?.sagaId != null && isRefused) refused.set(peer, owner.traveler)
      return emitted(effects, 'compensated').some(({ traveler }) => refused.get(peer) === traveler)
    },
  }),

  reachabilityAfterStep({
    id: 'compensation-overtakes',
    title: 'Early compensation',
    description: 'A compensation arrives before the step that it undoes.',
    before: node => (node.role === 'service' ? node.saved.latestSagaId : 0),
    check: (_memory, { node, input }, _cluster, latestSagaId = 0) =>
      node.role === 'service' && (received(input, 'compensate')?.message.sagaId ?? 0) > latestSagaId,
  }),
]

// The properties track each client's requests and replies themselves, instead of trusting the saga log.

interface Booking {
  readonly traveler: string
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
    [...bookings].filter(([, { askedAt, traveler }]) => askedAt === peer && traveler === name)
  if (event.type === 'step' && event.input.type === 'request') {
    const {
      node: askedAt,
      input: {
        requestId,
        request: { type, traveler },
      },
    } = event
    const services = roles.of(askedAt) === 'orchestrator' ? roles.in('service', cluster.members) : [askedAt]
    if (type === 'book')
      bookings.set(requestId, { traveler, askedAt, services: services, isPromised: false, isCancelling: false })
    else for (const [, booking] of ownAt(askedAt, traveler)) booking.isCancelling = true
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
      for (const [requestId] of ownAt(peer, input.request.traveler)) bookings.delete(requestId)
  }
}
