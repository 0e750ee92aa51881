// Draws a saga: the orchestrator's log, and each service's booking or compensation.

import { type DisplayNames, type Message, type PeerId, type ProtocolDiagram, withLastReceived } from '../../protocol.ts'
import {
  drawJourney,
  journeyNames,
  noTravelers,
  observeTravelers,
  type Travelers,
} from '../shared/travel-booking/diagram.ts'
import type { Saga, SagaNode, SagaOptions } from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  ...journeyNames,
  orchestrator: 'orchestrator',
  initiator: 'initiator',
  logged: '{role}: {done} of {all} logged',
  isCompensating: '{role}: compensating',
  book: 'BOOK',
  yes: 'OK',
  no: 'FAILED',
  compensate: 'COMPENSATE',
  partly: '{parts} of {all} booked',
  undoing: 'compensating',
  compensated: 'compensated',
  givenBack: 'ACK',
  noRefund: 'REFUSED',
}

interface Memory extends Travelers {
  /** The services whose latest booking was compensated. */
  readonly compensated: Set<PeerId>
}

export const diagram: ProtocolDiagram<Saga, SagaNode, Memory> = {
  memory: () => ({ ...noTravelers(), compensated: new Set() }),
  observe(memory, event) {
    observeTravelers(memory, event)
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      if (effect.type === 'emit' && effect.event.type === 'compensated') memory.compensated.add(event.node)
      if (effect.type === 'emit' && effect.event.type === 'booked') memory.compensated.delete(event.node)
    }
  },
  draw(moment) {
    const { nodes, messages, memory, text } = moment
    const orchestrator = nodes.find(({ state }) => state?.role === 'orchestrator')
    const sagas = orchestrator?.state?.role === 'orchestrator' ? [...orchestrator.state.saved.sagas.values()] : []
    const role = text((moment.options as SagaOptions).coordination === 'choreography' ? 'initiator' : 'orchestrator')
    const latest = sagas.at(-1)
    const agentCaption =
      latest === undefined
        ? role
        : text(latest.isUndoing ? 'isCompensating' : 'logged', {
            role,
            done: latest.booked.length,
            all: latest.booked.length + latest.remaining.length,
          })
    const { signOf, cluster } = drawJourney<SagaNode>({
      moment,
      agentCaption,
      statusOf: ({ id }) => (memory.compensated.has(id) ? text('compensated') : null),
      ownerOf: state => (state.role === 'service' ? (state.saved.owner?.traveler ?? null) : null),
      progressOf(traveler, parts) {
        const saga = sagas.find(saga => saga.traveler === traveler)
        if (saga?.isUndoing) return text('undoing')
        const isIncomplete = saga === undefined ? isPartOfSaga(traveler) : saga.remaining.length > 0
        return isIncomplete ? text('partly', { parts, all: nodes.length - 1 }) : null
      },
    })
    const isPartOfSaga = (traveler: string): boolean =>
      nodes.some(({ state }) => {
        const owner = state?.role === 'service' ? state.saved.owner : null
        return owner?.traveler === traveler && owner.sagaId !== null
      })
    const shown = withLastReceived<Saga>(messages, memory.received).map(({ body, ...message }) => ({
      ...message,
      text: text(nameOf(body)),
    }))
    return { node: signOf, cluster: signs => cluster(signs, shown) }
  },
}

const nameOf = (body: Message<Saga>): string => {
  switch (body.type) {
    case 'bookReply':
      return body.response ? 'yes' : 'no'
    case 'compensateReply':
      return body.response ? 'givenBack' : 'noRefund'
    default:
      return body.type
  }
}
