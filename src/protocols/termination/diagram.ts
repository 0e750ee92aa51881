// The diagram shows each node's activity, count and color, the work messages in transit, and the token's path.

import { nextInRing } from '../../algorithms.ts'
import type {
  ClusterMoment,
  Diagram,
  DiagramMessage,
  DisplayNames,
  MessageMoment,
  ProtocolDiagram,
} from '../../protocol.ts'
import type { Termination, TerminationNode, TerminationOptions } from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  works: 'active ({tasks})',
  sits: 'passive',
  ended: 'announced termination',
  worksWithToken: 'active ({tasks}) + token',
  counted: 'last round’s sum (sent − received)',
  clean: 'the round ended white',
  stained: 'the round ended black',
  work: 'work',
  token: 'token',
  ring: 'token’s route',
  notBack: 'no round has ended yet',
  whiteNode: 'count {balance}, white',
  blackNode: 'count {balance}, black',
  whiteToken: 'token: {balance}, white',
  blackToken: 'token: {balance}, black',
}

type Hop = Pick<MessageMoment<Termination>, 'from' | 'to' | 'body'>

interface Memory {
  /** The token's path in the latest round. */
  hops: readonly Hop[]
  /** The result of the last completed round. */
  latest: { readonly balance: number; readonly isBlack: boolean } | null
}

export const diagram: ProtocolDiagram<Termination, TerminationNode, Memory> = {
  memory: () => ({ hops: [], latest: null }),

  observe(memory, event) {
    if (event.type !== 'step') return
    const { node, input, effects } = event
    if (input.type === 'timer' && input.timer.type === 'nextRound') memory.hops = []
    if (input.type === 'message' && input.message.type === 'token') {
      const hop = { from: input.from, to: node, body: input.message }
      memory.hops = [...memory.hops.filter(({ to }) => to !== node), hop]
    }
    for (const effect of effects)
      if (effect.type === 'emit' && (effect.event.type === 'ended' || effect.event.type === 'notYet')) {
        const { balance, isBlack } = effect.event
        memory.latest = { balance, isBlack }
      }
  },

  draw: ({ messages, memory, text, ...moment }) => ({
    node({ state }) {
      if (state === undefined) return {}
      const { tasks, hasEnded, balance, isBlack } = state.saved
      const works = state.token === null ? 'works' : 'worksWithToken'
      const caption = hasEnded ? text('ended') : tasks > 0 ? text(works, { tasks }) : text('sits')
      return {
        caption,
        ...(countsCalls(moment.options) && { detail: text(isBlack ? 'blackNode' : 'whiteNode', { balance }) }),
        ...(tasks > 0 ? { hue: 'blue' } : hasEnded && { hue: 'green', fill: 'light' }),
        ...(tasks === 0 && isBlack && countsCalls(moment.options) && { hue: 'purple', fill: 'light' }),
      }
    },

    cluster: nodes => ({
      type: 'column',
      parts: [
        ...(countsCalls(moment.options) ? [latestRound(memory, text)] : []),
        {
          type: 'network',
          nodes,
          messages: [
            ...[...messages.map(withRoomForText), ...memory.hops].map(
              ({ body, ...message }, index, all): DiagramMessage => ({
                ...message,
                // Completed hops are unlabeled, except for the latest one.
                ...((index < messages.length || index === all.length - 1) && {
                  text:
                    body.type === 'token' && countsCalls(moment.options)
                      ? text(body.isBlack ? 'blackToken' : 'whiteToken', { balance: body.balance })
                      : text(body.type),
                  shortText: text(body.type),
                }),
                hue: body.type === 'work' ? 'vermillion' : body.isBlack ? 'purple' : 'green',
              }),
            ),
            ...routeBeforeFirstRound({ ...moment, messages, memory, text }),
          ],
        },
      ],
    }),
  }),
}

/** Shows the ring until the token sets out. A message with no progress is drawn as a dotted line. */
function routeBeforeFirstRound({
  nodes,
  messages,
  memory,
  text,
}: ClusterMoment<Termination, TerminationNode, Memory>): readonly DiagramMessage[] {
  if (memory.latest !== null || memory.hops.length > 0 || messages.some(({ body }) => body.type === 'token')) return []
  const ring = nodes.map(({ id }) => id)
  return ring
    .map((from, index) => ({
      from,
      to: nextInRing(from, ring)!,
      progress: 0,
      ...(index === 0 && { text: text('ring'), textAt: 0.75 }),
    }))
    .filter(({ from, to }) => from !== to)
}

/** A work message's arrow starts at half length, since a shorter one has no room for its label. */
const withRoomForText = (message: MessageMoment<Termination>): MessageMoment<Termination> =>
  message.body.type === 'work' ? { ...message, progress: (1 + message.progress) / 2 } : message

const countsCalls = (options: unknown): boolean => (options as TerminationOptions).method === 'safra'

function latestRound({ latest }: Memory, text: (name: string) => string): Diagram {
  const { balance, isBlack } = latest ?? { balance: 0, isBlack: false }
  return {
    type: 'row',
    parts: [
      { type: 'metric', value: latest ? balance : '?', text: text('counted') },
      latest
        ? { type: 'metric', hue: isBlack ? 'purple' : 'green', text: text(isBlack ? 'stained' : 'clean') }
        : { type: 'metric', text: text('notBack') },
    ],
  }
}
