// The master-worker pattern. The master splits an image into independent tasks, one per tile, and workers pull them.

import { compareMembers } from '../../algorithms.ts'
import {
  assignRoles,
  bytesOf,
  type CallContext,
  type Caller,
  defineProtocol,
  empty,
  enumOf,
  handlersByRole,
  intBetween,
  nullable,
  type PeerId,
  type ProtocolSchema,
  peer,
  peerId,
  protocolOptions,
  type Random,
  type RequestId,
  record,
  uint,
} from '../../protocol.ts'
import { computeTile, effortOf, pixelsPerTile, tileCount, type ViewName, viewNames } from './fractal.ts'

const view = enumOf(...viewNames)
const tile = intBetween(0, tileCount('small') - 1)
/** `image` is the job ID, which keeps a late result out of the next image. */
const place = { image: uint, tile }
const pixels = bytesOf(pixelsPerTile('large'))

const schema = {
  messages: {},
  calls: {
    /** A worker asks for a task. The master holds the call until a task is available. */
    getTile: { request: {}, response: record({ task: nullable(record({ ...place, view })) }) },
    deliver: { request: { ...place, pixels }, response: empty },
  },
  timers: {
    tileDone: {},
    checkTiles: {},
  },
  requests: {
    /** The master responds when the image is complete. */
    draw: { request: { view }, response: empty },
  },
  events: {
    drew: { worker: peer, tile: uint },
    tooLate: { worker: peer, tile: uint },
    givenToAnother: { worker: peer, tile: uint },
    completed: {},
  },
  durable: empty,
} as const satisfies ProtocolSchema

export type MasterWorker = typeof schema

export interface Tile {
  readonly worker: PeerId | null
  readonly givenMs: number
  /** Null until a worker delivers the result. */
  readonly pixels: Uint8Array | null
}

interface Master {
  readonly role: 'master'
  image: {
    readonly id: number
    readonly view: ViewName
    readonly tiles: readonly Tile[]
    readonly requestId: RequestId<'draw'> | null
  } | null
  /** Idle workers, with their pending calls. */
  readonly waiting: Map<PeerId, Caller<'getTile'>>
}

interface Worker {
  readonly role: 'worker'
  current: { readonly image: number; readonly tile: number; readonly pixels: Uint8Array } | null
}

export type MasterWorkerNode = Master | Worker
type WorkContext = CallContext<MasterWorker, MasterWorkerOptions, MasterWorkerDecisions>

export const master = peerId('n1')
const slowWorker = peerId('n4')
export const roles = assignRoles({ master: 1, worker: 'rest' })

const options = protocolOptions({
  distribution: [enumOf('whoIsFree', 'equalShares'), 'whoIsFree'],
  tileSize: [enumOf('large', 'small'), 'large'],
  /** The simulated time for one step of `effortOf`. */
  stepMicroseconds: [intBetween(1, 1_000_000), 3_000],
  /** How many times slower the straggler is. */
  slowFactor: [intBetween(1, 100), 5],
  /** After this long, an unfinished task goes back into the queue. */
  tileTimeoutMs: [intBetween(1, 600_000), 30_000],
  timeoutMs: [intBetween(1, 60_000), 1_000],
})
export type MasterWorkerOptions = typeof options.defaultOptions

const masterWorkerDecisions = {
  isOverdue: (waitedMs: number, tileTimeoutMs: number): boolean => waitedMs >= tileTimeoutMs,

  /** Job IDs are random, because workers may still hold tasks from before the master crashed. */
  imageId: (random: Random, _latest: number): number => random.between(1, 2 ** 40),

  /** A late result may belong to an earlier job. */
  isOfImage: (image: number, latest: number): boolean => image === latest,

  /** Tasks can finish in any order. */
  isComplete: (areDone: readonly boolean[]): boolean => areDone.every(Boolean),

  /** A null response means that the call timed out, so the result may have been lost. */
  mustDeliverAgain: (response: unknown): boolean => response === null,

  /** Static partitioning deals out the tasks round robin. */
  shareOf: (tile: number, workerCount: number): number => tile % workerCount,
}
export type MasterWorkerDecisions = typeof masterWorkerDecisions

export const masterWorker = defineProtocol({
  name: 'master-worker',
  schema,
  options,
  decisions: masterWorkerDecisions,
  callTimeoutMs: options => options.timeoutMs,
  ...handlersByRole<MasterWorker, MasterWorkerNode, WorkContext>(schema, roles, {
    master: {
      start(ctx) {
        ctx.setTimer({ type: 'checkTiles' }, ctx.options.timeoutMs)
        return { role: 'master', image: null, waiting: new Map() }
      },

      onRequest: {
        draw(node, { view }, requestId, ctx) {
          if (node.image?.requestId) return ctx.refuse(requestId, 'another picture is being drawn')
          const workers = [...ctx.peers].sort(compareMembers)
          const tiles = Array.from({ length: tileCount(ctx.options.tileSize) }, (_, tile) => ({
            worker:
              ctx.options.distribution === 'equalShares'
                ? (workers[ctx.decisions.shareOf(tile, workers.length)] ?? null)
                : null,
            givenMs: ctx.nowMs,
            pixels: null,
          }))
          node.image = { id: ctx.decisions.imageId(ctx.random, node.image?.id ?? 0), view, tiles, requestId }
          giveOutTiles(node, ctx)
        },
      },

      onCall: {
        getTile(node, _request, caller, ctx) {
          node.waiting.set(caller.peer, caller)
          giveOutTiles(node, ctx)
        },

        deliver(node, { image: id, tile, pixels }, caller, ctx) {
          ctx.reply(caller, undefined)
          const { image } = node
          const worker = caller.peer
          if (image === null || !ctx.decisions.isOfImage(id, image.id)) return
          const known = image.tiles[tile]
          if (known === undefined || pixels.length !== pixelsPerTile(ctx.options.tileSize)) return // The tile has the wrong size.
          if (known.pixels !== null) {
            if (known.worker !== worker) ctx.emit({ type: 'tooLate', worker, tile: tile + 1 })
            return
          }
          const tiles = image.tiles.with(tile, { ...known, worker, pixels })
          node.image = { ...image, tiles }
          ctx.emit({ type: 'drew', worker, tile: tile + 1 })
          if (image.requestId === null || !ctx.decisions.isComplete(tiles.map(({ pixels }) => pixels !== null))) return
          ctx.respond(image.requestId, undefined)
          ctx.emit({ type: 'completed' })
          node.image = { ...node.image, requestId: null }
        },
      },

      onTimer: {
        checkTiles(node, _timer, ctx) {
          ctx.setTimer({ type: 'checkTiles' }, ctx.options.timeoutMs)
          if (node.image === null) return
          const tiles = node.image.tiles.map((tile, index): Tile => {
            const { worker, givenMs, pixels } = tile
            if (worker === null || pixels !== null) return tile
            if (ctx.peers.includes(worker) && !ctx.decisions.isOverdue(ctx.nowMs - givenMs, ctx.options.tileTimeoutMs))
              return tile
            ctx.emit({ type: 'givenToAnother', worker, tile: index + 1 })
            return { ...tile, worker: null }
          })
          node.image = { ...node.image, tiles }
          giveOutTiles(node, ctx)
        },
      },
    },

    worker: {
      start(ctx) {
        ctx.call(master, { type: 'getTile' })
        return { role: 'worker', current: null }
      },

      onTimer: {
        tileDone: ({ current }, _timer, ctx) => ctx.call(master, { type: 'deliver', ...current! }),
      },

      onReply: {
        getTile(node, response, _call, ctx) {
          if (node.current !== null) return
          if (response === null || response.task === null) return ctx.call(master, { type: 'getTile' })
          const { image, tile, view } = response.task
          const pixels = computeTile(view, tile, ctx.options.tileSize)
          node.current = { image, tile, pixels }
          const factor = ctx.self === slowWorker ? ctx.options.slowFactor : 1
          ctx.setTimer(
            { type: 'tileDone' },
            Math.ceil((factor * effortOf(pixels, ctx.options.tileSize) * ctx.options.stepMicroseconds) / 1_000),
          )
        },

        deliver(node, response, { request }, ctx) {
          if (ctx.decisions.mustDeliverAgain(response)) return ctx.call(master, { ...request, type: 'deliver' })
          if (response === null) return
          node.current = null
          ctx.call(master, { type: 'getTile' })
        },
      },
    },
  }),
})

function giveOutTiles(node: Master, ctx: WorkContext): void {
  for (const [worker, caller] of [...node.waiting].sort(([left], [right]) => compareMembers(left, right))) {
    const { image } = node
    if (image?.requestId == null) return
    const isOwn = ({ worker: owner, pixels }: Tile) => pixels === null && owner === worker
    const isFree = ({ worker: owner, pixels }: Tile) => pixels === null && owner === null
    // A worker's own tasks come first: its static share, or a task that it lost in a crash or never received.
    const own = image.tiles.findIndex(isOwn)
    const tile = own >= 0 ? own : image.tiles.findIndex(isFree)
    if (tile < 0) continue
    const givenMs = ctx.nowMs
    node.image = { ...image, tiles: image.tiles.with(tile, { worker, givenMs, pixels: null }) }
    node.waiting.delete(worker)
    ctx.reply(caller, { task: { image: image.id, tile, view: image.view } })
  }
}
