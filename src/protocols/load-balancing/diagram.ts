// Draws each server's queue of requests, labeled by client, and the longest wait so far.

import type { DiagramCell, DiagramNode, DisplayNames, PeerId, ProtocolDiagram } from '../../protocol.ts'
import {
  type Balancer,
  balancer,
  type LoadBalancing,
  type LoadBalancingNode,
  type LoadBalancingOptions,
} from './protocol.ts'

/** The diagram's text, including display names that other views share. */
export const names: DisplayNames = {
  longestWait: 'longest wait',
  waitsLong: 'waits more than {seconds} s',
  balancer: 'balancer',
  server: 'server',
  slowServer: 'slow server',
}

/** A minimum row length keeps the scale the same across scenarios. */
const placesMin = 14
/** A request is highlighted if it waits longer than this many service times. */
const timeoutInServiceTimes = 9

export const diagram: ProtocolDiagram<LoadBalancing, LoadBalancingNode, { longestWaitMs: number }> = {
  memory: () => ({ longestWaitMs: 0 }),

  observe(memory, event) {
    for (const effect of event.type === 'step' ? event.effects : [])
      if (effect.type === 'emit' && effect.event.type === 'left')
        memory.longestWaitMs = Math.max(memory.longestWaitMs, effect.event.spentMs)
  },

  draw({ nodes, atMs, memory, text, ...moment }) {
    const options = moment.options as LoadBalancingOptions
    const front = nodes.find(({ id }) => id === balancer)?.state as Balancer | undefined
    const servers = nodes.filter(({ id }) => id !== balancer)
    /** How long each queued request will have waited by the time it is served. */
    const waitsMs = new Map(
      servers.map(({ id, state }) => {
        const requests = [...(front?.requests.values() ?? [])].filter(({ server }) => server === id)
        const serviceTimeMs = options.serviceMs * (state?.role === 'server' ? state.slowness : 1)
        const startedMs = state?.role === 'server' && state.queue.length > 0 ? state.startedMs : atMs
        const waits = requests.map(({ arrivedMs }, place) => Math.max(0, startedMs + place * serviceTimeMs - arrivedMs))
        return [id, waits] as const
      }),
    )
    const inSharedQueue = [...(front?.requests.values() ?? [])].filter(({ server }) => server === null)
    const longestMs = Math.max(memory.longestWaitMs, ...[...waitsMs.values()].flat())
    const timeoutMs = timeoutInServiceTimes * options.serviceMs

    return {
      node({ id, state }) {
        const isSlow = state?.role === 'server' && state.slowness > 1
        return { caption: text(id === balancer ? 'balancer' : isSlow ? 'slowServer' : 'server') }
      },

      cluster: signs => ({
        type: 'column',
        parts: [
          {
            type: 'row',
            parts: [
              { type: 'metric', value: `${Math.round(longestMs / 1000)} s`, text: text('longestWait') },
              { type: 'metric', hue: 'vermillion', text: text('waitsLong', { seconds: timeoutMs / 1000 }) },
            ],
          },
          {
            type: 'cells',
            isCompact: true,
            rows: signs.map(sign => ({ header: sign, cells: queueOf(sign) })),
          },
        ],
      }),
    }

    function queueOf({ id }: DiagramNode): readonly (DiagramCell | null)[] {
      const waits =
        id === balancer ? inSharedQueue.map(({ arrivedMs }) => atMs - arrivedMs) : waitsMs.get(id as PeerId)!
      const requests = [...(front?.requests.values() ?? [])].filter(({ server }) => (server ?? balancer) === id)
      return Array.from({ length: Math.max(placesMin, waits.length) }, (_, place) => {
        const waitMs = waits[place]
        if (waitMs === undefined) return null
        return {
          text: `${requests[place]!.client}`,
          status: place === 0 && id !== balancer ? 'committed' : 'pending',
          hue: waitMs > timeoutMs ? 'vermillion' : 'blue',
        }
      })
    }
  },
}
