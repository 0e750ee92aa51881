// Draws a saga: the orchestrator's log, and each service's booking or compensation.

import { type DisplayNames, type Message, type PeerId, type ProtocolDiagram, withLastReceived } from '../../protocol.ts'
import {
  drawJourney,
  journeyNames,
  noTravellers,
  observeTravellers,
  type Travellers,
} from '../shared/travel-booking/diagram.ts'
import type { Saga, SagaNode, SagaOptions } from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  ...journeyNames,
  agent: 'orchestrator',
  initiator: 'initiator',
  logged: '{role}: {done} of {all} logged',
  isCompensating: '{role}: compensating',
  book: 'BOOK',
  yes: 'OK',
  no: 'FAILED',
  giveBack: 'COMPENSATE',
  partly: '{parts} of {all} booked',
  undoing: 'compensating',
  returned: 'compensated',
  givenBack: 'ACK',
  noRefund: 'REFUSED',
}

interface Memory extends Travellers {
  /** The services whose latest booking was compensated. */
  readonly compensated: Set<PeerId>
}

export const diagram: ProtocolDiagram<Saga, SagaNode, Memory> = {
  memory: () => ({ ...noTravellers(), compensated: new Set() }),
  observe(memory, event) {
    observeTravellers(memory, event)
    if (event.type !== 'step') return
    for (const effect of event.effects) {
      if (effect.type === 'emit' && effect.event.type === 'returned') memory.compensated.add(event.node)
      if (effect.type === 'emit' && effect.event.type === 'booked') memory.compensated.delete(event.node)
    }
  },
  draw(moment) {
    const { nodes, messages, memory, text } = moment
    const orchestrator = nodes.find(({ state }) => state?.role === 'agent')
    const sagas = orchestrator?.state?.role === 'agent' ? [...orchestrator.state.saved.journeys.values()] : []
    const role = text((moment.options as SagaOptions).coordination === 'choreography' ? 'initiator' : 'agent')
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
      statusOf: ({ id }) => (memory.compensated.has(id) ? text('returned') : null),
      ownerOf: state => (state.role === 'company' ? (state.saved.owner?.traveller ?? null) : null),
      progressOf(traveller, parts) {
        const saga = sagas.find(saga => saga.traveller === traveller)
        if (saga?.isUndoing) return text('undoing')
        const isIncomplete = saga === undefined ? isPartOfSaga(traveller) : saga.remaining.length > 0
        return isIncomplete ? text('partly', { parts, all: nodes.length - 1 }) : null
      },
    })
    const isPartOfSaga = (traveller: string): boolean =>
      nodes.some(({ state }) => {
        const owner = state?.role === 'company' ? state.saved.owner : null
        return owner?.traveller === traveller && owner.journey !== null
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
    case 'giveBackReply':
      return body.response ? 'givenBack' : 'noRefund'
    default:
      return body.type
  }
}
