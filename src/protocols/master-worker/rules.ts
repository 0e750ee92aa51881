// Rules of master and workers: the picture is right, and there is one in the end.

import {
  nodeWithFailingRequests,
  noRequests,
  noteRequest,
  type OpenRequests,
  observeRequests,
  overdueRequest,
  takeSettled,
} from '../../checkers/rules/client-requests.ts'
import { emitted, sent } from '../../checkers/rules/completed-step.ts'
import { rulesFor } from '../../checkers/rules/rule.ts'
import type { PeerId, Ticket } from '../../core/ids.ts'
import { computeTile, type ViewName } from './fractal.ts'
import { type MasterWorkerNode, type MasterWorkerOptions, master, roles } from './protocol.ts'
import type { MasterWorker } from './schemas.ts'

const { alwaysAfterStep, eventually, sometimesAfterStep } = rulesFor<
  MasterWorker,
  MasterWorkerNode,
  MasterWorkerOptions
>()

export const rules = [
  alwaysAfterStep({
    id: 'R1',
    says: 'Each tile is what one laptop alone would draw, and a complete picture has all of them.',
    /** `pictures`: by number, who wanted it. */
    memory: () => ({ pictures: new Map<number, Ticket>(), wanted: new Map() as OpenRequests<ViewName> }),
    check({ pictures, wanted }, { node, input, effects }) {
      if (node.role !== 'master' || node.picture === null) return true
      const { id, view, tiles, ticket } = node.picture
      if (ticket !== null && (pictures.get(id) ?? ticket) !== ticket) return `two pictures have number ${id}`
      if (ticket !== null) pictures.set(id, ticket)
      for (const { tile } of emitted(effects, 'drew'))
        if (`${tiles[tile - 1]!.pixels}` !== `${computeTile(view, tile - 1)}`)
          return `tile ${tile} belongs to another picture`
      noteRequest(wanted, input, 'draw', request => request.view)
      for (const [wantedView, { type }] of takeSettled(wanted, effects)) {
        const missing = tiles.findIndex(({ pixels }) => pixels === null || view !== wantedView)
        if (type === 'answer' && missing >= 0) return `tile ${missing + 1} is missing`
      }
      return true
    },
  }),

  eventually({
    id: 'R2',
    says: 'Whoever wants a picture gets it in the end, though laptops fail.',
    memory: () => noRequests<MasterWorker>(),
    observe: (requests, event) => observeRequests(requests, event, { isFailure: ({ type }) => type !== 'answer' }),
    check(requests, cluster) {
      const peer = overdueRequest(requests, cluster)?.peer ?? nodeWithFailingRequests(requests, cluster)
      return cluster.livenessCore.length === 1 || peer !== master || 'somebody does not get a picture'
    },
  }),

  eventually({
    id: 'R4',
    says: 'Nobody keeps a tile for ever that is done: each laptop that is there asks for the next one.',
    memory: ({ timeoutMs }: MasterWorkerOptions) => ({ timeoutMs, askedMs: new Map<PeerId, number>() }),
    observe({ askedMs }, event) {
      if (event.type === 'step' && sent(event.effects, 'getTile').length > 0) askedMs.set(event.node, event.atMs)
    },
    check({ timeoutMs, askedMs }, cluster) {
      const node = cluster.node(master)
      if (node?.role !== 'master' || !cluster.livenessCore.includes(master) || node.picture?.ticket != null) return true
      for (const peer of roles.in('worker', cluster.livenessCore)) {
        const worker = cluster.node(peer)
        if (worker?.role === 'worker' && worker.current !== null) return `${peer} still has a tile`
        if (cluster.nowMs - (askedMs.get(peer) ?? 0) > 2 * timeoutMs) return `${peer} does not ask for tiles any more`
      }
      return true
    },
  }),

  alwaysAfterStep({
    id: 'R5',
    says: 'A tile is given to another laptop only if the first one has had its time, or has left.',
    /** `givenMs`: by tile of the latest picture, on the clock of the master. */
    memory: ({ patienceMs }: MasterWorkerOptions) => ({ patienceMs, givenMs: new Map<number, number>() }),
    check({ patienceMs, givenMs }, { input, effects, clockMs }, { members }) {
      if (input.type === 'request' && !effects.some(({ type }) => type === 'refuse')) givenMs.clear()
      for (const { worker, tile } of emitted(effects, 'givenToAnother'))
        if (members.includes(worker) && Math.ceil(clockMs - (givenMs.get(tile - 1) ?? -Infinity)) < patienceMs)
          return `${worker} has had too little time for tile ${tile}`
      for (const { message } of sent(effects, 'getTileReply'))
        if (message.answer.task !== null) givenMs.set(message.answer.task.tile, clockMs)
      return true
    },
  }),

  sometimesAfterStep({
    id: 'R3',
    says: 'A tile comes too late, as another laptop has drawn it.',
    check: (_options, { effects }) => emitted(effects, 'tooLate').length > 0,
  }),
]
