// The properties of the master-worker pattern: every job finishes, and its image is correct.

import {
  deepEqual,
  emitted,
  msg,
  nodeWithFailingRequests,
  noRequests,
  noteRequest,
  type OpenRequests,
  observeRequests,
  overdueRequest,
  type PeerId,
  propertiesFor,
  type RequestId,
  sent,
  takeSettled,
} from '../../protocol.ts'
import { computeTile, type ViewName } from './fractal.ts'
import { type MasterWorker, type MasterWorkerNode, type MasterWorkerOptions, master, roles } from './protocol.ts'

const { safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  MasterWorker,
  MasterWorkerNode,
  MasterWorkerOptions
>()

export const properties = [
  safetyAfterStep({
    id: 'sequential-equivalence',
    title: 'Sequential equivalence',
    description: 'A completed image is identical to the one that a single machine would compute.',
    /** `images` maps each job ID to the request that started it. */
    memory: ({ tileSize }: MasterWorkerOptions) => ({
      tileSize,
      images: new Map<number, RequestId>(),
      wanted: new Map() as OpenRequests<ViewName>,
    }),
    check({ tileSize, images, wanted }, { node, input, effects }) {
      if (node.role !== 'master' || node.image === null) return true
      const { id, view, tiles, requestId } = node.image
      if (requestId !== null && (images.get(id) ?? requestId) !== requestId)
        return msg('two jobs got the ID {id}', { id })
      if (requestId !== null) images.set(id, requestId)
      for (const { tile } of emitted(effects, 'drew'))
        if (!deepEqual(tiles[tile - 1]!.pixels!, computeTile(view, tile - 1, tileSize)))
          return msg('tile {tile} came from another job', { tile })
      noteRequest(wanted, input, 'draw', request => request.view)
      for (const [wantedView, { type }] of takeSettled(wanted, effects)) {
        const missing = tiles.findIndex(({ pixels }) => pixels === null || view !== wantedView)
        if (type === 'respond' && missing >= 0)
          return msg('the job completed without tile {missing}', { missing: missing + 1 })
      }
      return true
    },
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'Once the network is stable, every job finishes, provided that the master and one worker are up.',
    memory: () => noRequests<MasterWorker>(),
    observe: (requests, event) => observeRequests(requests, event, { isFailure: ({ type }) => type !== 'respond' }),
    check(requests, cluster) {
      const peer = overdueRequest(requests, cluster)?.peer ?? nodeWithFailingRequests(requests, cluster)
      return cluster.livenessCore.length === 1 || peer !== master || msg('a job never finished')
    },
  }),

  liveness({
    id: 'workers-progress',
    title: 'Workers make progress',
    description: 'Once the network is stable, every running worker delivers its result and asks for another task.',
    memory: ({ timeoutMs }: MasterWorkerOptions) => ({ timeoutMs, askedMs: new Map<PeerId, number>() }),
    observe({ askedMs }, event) {
      if (event.type === 'step' && sent(event.effects, 'getTile').length > 0) askedMs.set(event.node, event.atMs)
    },
    check({ timeoutMs, askedMs }, cluster) {
      const node = cluster.node(master)
      if (node?.role !== 'master' || !cluster.livenessCore.includes(master) || node.image?.requestId != null)
        return true
      for (const peer of roles.in('worker', cluster.livenessCore)) {
        const worker = cluster.node(peer)
        if (worker?.role === 'worker' && worker.current !== null) return msg('{peer} never released its task', { peer })
        if (cluster.nowMs - (askedMs.get(peer) ?? 0) > 2 * timeoutMs)
          return msg('{peer} stopped asking for tasks', { peer })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'justified-reassignment',
    title: 'No early reassignment',
    description: 'A task is reassigned only if it has timed out or its worker has left.',
    /** `given` holds each task's latest assignment, timed by the master's clock. */
    memory: ({ tileTimeoutMs }: MasterWorkerOptions) => ({
      tileTimeoutMs,
      given: new Map<number, { readonly worker: PeerId; readonly atMs: number }>(),
    }),
    check({ tileTimeoutMs, given }, { node, input, effects, clockMs }, { members }) {
      if (node.role !== 'master') return true
      if (input.type === 'request' && !effects.some(({ type }) => type === 'refuse')) given.clear()
      const tasks = sent(effects, 'getTileReply').flatMap(({ to, message: { response } }) =>
        response.task === null ? [] : { to, tile: response.task.tile },
      )
      const withdrawn = emitted(effects, 'givenToAnother').map(({ tile }) => ({ to: null, tile: tile - 1 }))
      for (const { to, tile } of [...withdrawn, ...tasks]) {
        const { worker = to, atMs = -Infinity } = given.get(tile) ?? {}
        if (worker !== null && worker !== to && members.includes(worker) && clockMs - atMs < tileTimeoutMs)
          return msg('task {tile} was taken from {worker} before its timeout', { worker, tile: tile + 1 })
        if (to === null) given.delete(tile)
        else given.set(tile, { worker: to, atMs: clockMs })
      }
      return true
    },
  }),

  safetyAfterStep({
    id: 'work-conservation',
    title: 'No wasted capacity',
    description:
      'No worker waits while a task is available to it, no finished task is redone, and static shares differ by at most one task.',
    source: 'work conservation',
    /** The worker that finished each tile. */
    before: node => (node.role === 'master' ? node.image?.tiles.map(tile => tile.pixels && tile.worker) : undefined),
    check({ distribution }, { node, input }, { members }, drawnBy = []) {
      if (node.role !== 'master' || node.image === null) return true
      const { tiles, requestId } = node.image
      const isNew = input.type === 'request' && input.requestId === requestId
      const redone = drawnBy.findIndex(
        (worker, tile) => worker && (!tiles[tile]!.pixels || tiles[tile]!.worker !== worker),
      )
      if (!isNew && redone >= 0) return msg('the finished task {tile} was redone', { tile: redone + 1 })
      const hasTile = (peer: PeerId) => tiles.some(({ worker, pixels }) => pixels === null && (worker ?? peer) === peer)
      const idle = [...node.waiting.keys()].find(hasTile)
      if (idle !== undefined) return msg('{idle} was idle while a task was available', { idle })
      if (!isNew || distribution !== 'equalShares') return true
      const shares = roles.in('worker', members).map(peer => tiles.filter(({ worker }) => worker === peer).length)
      return Math.max(...shares) - Math.min(...shares) <= 1 || msg('the tasks were partitioned unevenly')
    },
  }),

  reachabilityAfterStep({
    id: 'late-result-discarded',
    title: 'Duplicate result',
    description: 'A result arrives after another worker has finished the same task.',
    check: (_options, { effects }) => emitted(effects, 'tooLate').length > 0,
  }),
]
