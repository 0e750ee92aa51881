// The diagram shows which nodes have delivered the latest alarm, and the messages that got it there. Each value has a
// color.

import type { DiagramMessage, DisplayNames, Hue, MessageMoment, PeerId, ProtocolDiagram } from '../../protocol.ts'
import { type BroadcastNode, type BroadcastOptions, broadcastDecisions, type FailureModels } from './protocol.ts'

/** The diagram's text and the scenarios' data, including display names that other views share. */
export const names: DisplayNames = {
  fire: 'fire',
  drill: 'drill',
  flood: 'flood',
  storm: 'storm',
  broadcasts: 'source',
  lies: 'Byzantine',
  delivers: 'delivered “{reason}”',
  sleeps: 'not delivered',
  haveHeard: 'of {count} nodes have delivered the latest alarm',
  cutOff: 'An isolated node counts as faulty, so it is not required to deliver.',
  'phase.send': 'SEND',
  'phase.echo': 'ECHO',
  'phase.ready': 'READY',
}

const hues: Readonly<Record<string, Hue>> = { fire: 'vermillion', drill: 'blue', flood: 'green', storm: 'purple' }

type Told = Pick<MessageMoment<FailureModels>, 'from' | 'to' | 'body' | 'progress' | 'isLost'>

/** The latest alarm. */
interface Latest {
  source: PeerId | null
  /** The arrows that stay visible, one per link: the source's messages, and those that triggered a delivery. */
  told: readonly Told[]
}

const isSameLink = (one: Told, other: Told): boolean => one.from === other.from && one.to === other.to

function topCount(votes: ReadonlyMap<PeerId, string>): number {
  const values = [...votes.values()]
  return Math.max(0, ...values.map(value => values.filter(other => other === value).length))
}

function remember(latest: Latest, message: Told): void {
  if (message.body.type !== 'tell' || message.body.source !== latest.source) return
  if (latest.told.some(other => isSameLink(other, message) && !other.isLost)) return
  latest.told = [...latest.told.filter(other => !isSameLink(other, message)), message]
}

export const diagram: ProtocolDiagram<FailureModels, BroadcastNode, Latest> = {
  memory: () => ({ source: null, told: [] }),
  observe(latest, event) {
    if (event.type === 'lost' && event.from === latest.source)
      remember(latest, { from: event.from, to: event.to, body: event.message, progress: 0.7, isLost: true })
    if (event.type !== 'step') return
    const { node, input, effects } = event
    if (input.type === 'request') Object.assign(latest, { source: node, told: [] })
    if (input.type !== 'message') return
    const hears = effects.some(effect => effect.type === 'emit' && effect.event.type === 'delivers')
    if (hears || input.from === latest.source)
      remember(latest, { from: input.from, to: node, body: input.message, progress: 1, isLost: false })
  },
  draw({ nodes, messages, options, partitions, memory: { source, told }, text, translated }) {
    const heardBy = (state: BroadcastNode | undefined) =>
      source === null ? null : (state?.saved.instances.get(source)?.delivered ?? null)
    const count = nodes.filter(({ state }) => heardBy(state) !== null).length
    const onTheWay = messages.filter(message => message.progress > 0 && !told.some(other => isSameLink(other, message)))

    /** The Bracha threshold that a node is working toward: ECHOs until it sends READY, and READYs after that. */
    function votesAt(id: PeerId, state: BroadcastNode | undefined) {
      const alarm = source === null ? undefined : state?.saved.instances.get(source)
      if (alarm === undefined || (options as BroadcastOptions).method !== 'agreed') return {}
      return {
        detail: alarm.ready.has(id)
          ? `${text('phase.ready')} ${topCount(alarm.ready)}/${broadcastDecisions.readyNeeded(nodes.length)}`
          : `${text('phase.echo')} ${topCount(alarm.echoes)}/${broadcastDecisions.echoesNeeded(nodes.length)}`,
      }
    }

    return {
      node({ id, isHonest, state, previousState }) {
        if (!isHonest) return { caption: text('lies') }
        const role = id === source ? 'leader' : 'member'
        const heard = heardBy(state)
        if (heard === null)
          return { role, ...(source === null ? {} : { caption: text('sleeps') }), ...votesAt(id, state) }
        const isChanged = previousState !== undefined && heardBy(previousState) === null
        const caption = id === source ? text('broadcasts') : text('delivers', { reason: translated(heard) })
        return { role, hue: hues[heard], caption, isChanged, ...votesAt(id, state) }
      },
      cluster: signs => ({
        type: 'column',
        parts: [
          { type: 'metric', value: count, text: text('haveHeard', { count: nodes.length }) },
          {
            type: 'network',
            nodes: signs.map((sign, index) => ({ ...sign, isCaptionAbove: index === 0 })), // Avoids the arrows.
            partitions,
            messages: [...told, ...onTheWay].flatMap(({ body, ...message }): readonly DiagramMessage[] => {
              if (body.type !== 'tell') return []
              const reason = translated(body.reason)
              return [
                {
                  ...message,
                  text: `${text(`phase.${body.phase}`)} ${reason}`,
                  shortText: reason,
                  hue: hues[body.reason],
                },
              ]
            }),
          },
          ...(partitions.length === 0 ? [] : [{ type: 'metric', text: text('cutOff') } as const]),
        ],
      }),
    }
  },
}
