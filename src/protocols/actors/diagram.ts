// Draws the supervision tree, each actor's mailbox, and the replies that the latest clients have received.

import type {
  CellsPart,
  DiagramCell,
  DiagramNode,
  DisplayNames,
  NetworkPart,
  ProtocolDiagram,
  RequestId,
} from '../../protocol.ts'
import type { Envelope } from './mailbox.ts'
import { type ActorNode, type Cook, roles, supervisor, type Waiter } from './node-state.ts'
import type { ActorOptions } from './protocol.ts'
import type { Actors, Dish } from './schemas.ts'

const dishes: Readonly<Record<Dish, DisplayNames[string]>> = {
  soup: 'soup',
  pizza: 'pizza',
  steak: 'steak',
  fish: 'fish',
  souffle: 'soufflé',
}
/** Display names for the dishes as values of this field. */
const namesOfDishes = (field: string): DisplayNames =>
  Object.fromEntries(Object.entries(dishes).map(([dish, words]) => [`${field}.${dish}`, words]))

/** The diagram's labels, and display names that it shares with the other views. */
export const names: DisplayNames = {
  'role.supervisor': 'supervisor',
  'role.waiter': 'waiter',
  'role.cook': 'cook',
  'status.failed': 'failed',
  'status.stopped': 'stopped',
  'supervision.resume': 'resume',
  'supervision.restart': 'one-for-one restart',
  'supervision.restartAll': 'one-for-all restart',
  'supervision.stop': 'stop',
  blockedOn: 'blocked on {peer}',
  hasAsked: 'asked {peer}',
  processingColumn: 'active',
  askedColumn: 'awaits reply',
  mailboxColumn: 'mailbox {place}',
  clientsRow: 'client orders',
  treeLabel: 'Supervision tree',
  mailboxesLabel: 'Mailboxes',
  // Messages
  cook: 'Cook',
  ready: 'Ready',
  cannotCook: 'CannotCook',
  question: 'Ask',
  reply: 'Reply',
  failed: 'Failed',
  decide: 'Directive',
  restart: 'Restart',
  ...namesOfDishes('dish'),
  ...namesOfDishes('plate'),
}

const requestsShown = 5
const mailboxSlots = [1, 2, 3]

interface ClientRequest {
  readonly requestId: RequestId
  readonly dish: Dish
  /** Null while the request is pending, and empty if it failed. */
  plate: readonly Dish[] | null
}

export const diagram: ProtocolDiagram<Actors, ActorNode, { readonly requests: ClientRequest[] }> = {
  memory: () => ({ requests: [] }),

  observe({ requests }, event) {
    if (event.type !== 'step') return
    const { input, effects } = event
    if (input.type === 'request') requests.push({ requestId: input.requestId, dish: input.request.dish, plate: null })
    for (const effect of effects) {
      if (effect.type !== 'respond' && effect.type !== 'refuse' && effect.type !== 'abandon') continue
      const request = requests.find(({ requestId }) => requestId === effect.requestId)
      if (request !== undefined) request.plate = effect.type === 'respond' ? (effect.response as readonly Dish[]) : []
    }
    requests.splice(0, requests.length - requestsShown)
  },

  draw({ nodes, messages, memory, text, options }) {
    const { whileAsking, supervision } = options as ActorOptions

    return {
      node({ id, state }) {
        const caption = text(`role.${roles.of(id)}`)
        if (id === supervisor) return { role: 'leader', caption, detail: text(`supervision.${supervision}`) }
        if (state === undefined || state.role === 'supervisor') return { caption }
        if (state.role === 'cook' && state.status !== 'working')
          return { hue: 'vermillion', caption, detail: text(`status.${state.status}`) }
        const { asked, processing } = state.mailbox
        if (processing.length > 0) return { hue: 'blue', caption }
        if (asked[0] === undefined) return { caption }
        const detail = text(whileAsking === 'waits' ? 'blockedOn' : 'hasAsked', { peer: asked[0].peer })
        return { hue: 'purple', caption, detail }
      },

      cluster: signs => ({
        type: 'row',
        parts: [treeOf(signs), { type: 'column', parts: [mailboxes(), clients()] }],
      }),
    }

    function treeOf(signs: readonly DiagramNode[]): NetworkPart {
      const children = signs.filter(({ id }) => id !== supervisor)
      const links = children.map(({ id }) => ({ id: `link ${id}`, from: supervisor, to: id }))
      const inFlight = messages.map(({ body, ...message }) => ({
        ...message,
        text: text(body.type),
        hue: body.type === 'failed' ? ('vermillion' as const) : ('blue' as const),
      }))
      return {
        type: 'network',
        label: text('treeLabel'),
        aspectRatio: 1.4,
        nodes: signs.map(sign =>
          sign.id === supervisor
            ? { ...sign, x: 50, y: 29, isCaptionAbove: true }
            : { ...sign, x: (100 * (children.indexOf(sign) + 0.5)) / children.length, y: 73 },
        ),
        messages: [...links, ...inFlight],
      }
    }

    function mailboxes(): CellsPart {
      return {
        type: 'cells',
        label: text('mailboxesLabel'),
        columns: [
          text('processingColumn'),
          text('askedColumn'),
          ...mailboxSlots.map(place => text('mailboxColumn', { place })),
        ],
        rows: nodes.flatMap(({ id, state }) =>
          state === undefined || state.role === 'supervisor' ? [] : { header: id, cells: cellsOf(state) },
        ),
      }
    }

    function cellsOf(node: Waiter | Cook): readonly DiagramCell[] {
      const { processing, asked, waiting } = node.mailbox
      const isCorrupt = node.role === 'cook' && node.privateState.length > 1 && processing.length > 0
      const hue = node.role === 'cook' && node.status === 'failed' ? 'vermillion' : 'blue'
      return [
        isCorrupt ? corruptCell(node.privateState) : slotOf(processing, { hue }),
        slotOf(asked, { hue: 'purple', status: 'pending' }),
        ...mailboxSlots.map(place =>
          slotOf(waiting.slice(place - 1, place < mailboxSlots.length ? place : undefined), {}),
        ),
      ]
    }

    /** Shows the first message, and counts the rest. */
    function slotOf([first, ...rest]: readonly Envelope[], style: DiagramCell): DiagramCell {
      if (first === undefined) return { status: 'missing' }
      const { work } = first
      const dish = work.type === 'question' ? null : work.type === 'ready' ? work.plate.at(-1) : work.dish
      return {
        ...style,
        text: text(dish ? `dish.${dish}` : work.type),
        ...(rest.length > 0 && { detail: `+${rest.length}` }),
      }
    }

    function clients(): CellsPart {
      const cells = Array.from({ length: requestsShown }, (_, index) => cellOfRequest(memory.requests[index]))
      return {
        type: 'cells',
        rows: [{ header: { id: 'clients', label: 'C', role: 'client', detail: text('clientsRow') }, cells }],
      }
    }

    function cellOfRequest(request: ClientRequest | undefined): DiagramCell | null {
      if (request === undefined) return null
      const { dish, plate } = request
      if (plate === null) return { text: text(`dish.${dish}`), status: 'pending' }
      if (plate.length === 0) return { text: text(`dish.${dish}`), status: 'lost' }
      return plate.length === 1 && plate[0] === dish ? { text: text(`dish.${dish}`), hue: 'green' } : corruptCell(plate)
    }

    function corruptCell(dishes: readonly Dish[]): DiagramCell {
      return { text: dishes.map(dish => text(`dish.${dish}`)).join(' + '), hue: 'vermillion' }
    }
  },
}
