// A master gives out the rows of a picture, and workers compute them.

import { type CallContext, type Caller, withCalls } from '../../core/calls.ts'
import { type PeerId, peerId, type Ticket } from '../../core/ids.ts'
import { compareMembers } from '../../core/member-order.ts'
import type { Protocol } from '../../core/protocol.ts'
import { protocolOptions } from '../../core/protocol-options.ts'
import { assignRoles, handlersByRole } from '../../core/roles.ts'
import { enumOf, intBetween } from '../../core/schema.ts'
import type { Random } from '../../core/seeded-random.ts'
import { columnCount, computeRow, effortOf, rowCount, type ViewName } from './fractal.ts'
import { type MasterWorker, vocabulary } from './schemas.ts'

export interface Row {
  readonly worker: PeerId | null
  readonly givenMs: number
  /** Null until it is drawn. */
  readonly pixels: readonly number[] | null
}

export interface Master {
  readonly role: 'master'
  picture: {
    readonly id: number
    readonly view: ViewName
    readonly rows: readonly Row[]
    readonly ticket: Ticket<'draw'> | null
  } | null
  /** Workers without a row. */
  readonly waiting: Map<PeerId, Caller<'getRow'>>
}

export interface Worker {
  readonly role: 'worker'
  current: { readonly picture: number; readonly row: number; readonly pixels: readonly number[] } | null
}

export type MasterWorkerNode = Master | Worker
type WorkContext = CallContext<MasterWorker>

export const master = peerId('n1')
export const slowWorker = peerId('n4')
export const roles = assignRoles({ master: 1, worker: 'rest' })

export const options = protocolOptions({
  distribution: [enumOf('whoIsFree', 'equalShares'), 'whoIsFree'],
  /** For each time that a point is moved. */
  stepMicroseconds: [intBetween(1, 1_000_000), 3_000],
  /** The slow worker needs so many times as long. */
  slowFactor: [intBetween(1, 100), 5],
  /** Then a row is given to another worker as well. */
  patienceMs: [intBetween(1, 600_000), 30_000],
  timeoutMs: [intBetween(1, 60_000), 1_000],
})
export type MasterWorkerOptions = typeof options.defaultOptions

export const masterWorkerDecisions = {
  isOverdue: (waitedMs: number, patienceMs: number): boolean => waitedMs >= patienceMs,

  /** Workers may still be at a picture from before a crash. */
  pictureId: (random: Random, _latest: number): number => random.between(1, 2 ** 40),

  /** A late row may belong to a picture of something else. */
  isOfPicture: (picture: number, latest: number): boolean => picture === latest,

  /** The rows need not be drawn in their order. */
  isComplete: (areDrawn: readonly boolean[]): boolean => areDrawn.every(Boolean),

  mustDeliverAgain: (isAnswered: boolean): boolean => !isAnswered,

  /** The rows need not be a multiple of the workers. */
  shareOf: (row: number, workerCount: number): number => row % workerCount,
}
export type MasterWorkerDecisions = typeof masterWorkerDecisions

export function masterWorker(
  given: Partial<MasterWorkerOptions> = {},
  decisions = masterWorkerDecisions,
): Protocol<MasterWorker, MasterWorkerNode> {
  const { distribution, stepMicroseconds, slowFactor, patienceMs, timeoutMs } = { ...options.defaultOptions, ...given }

  return withCalls<MasterWorker, MasterWorkerNode>({
    name: 'master-worker',
    vocabulary,
    timeoutMs,
    ...handlersByRole<MasterWorker, MasterWorkerNode>(vocabulary, roles, {
      master: {
        start(ctx) {
          ctx.setTimer({ type: 'checkRows' }, timeoutMs)
          return { role: 'master', picture: null, waiting: new Map() }
        },

        onRequest: {
          draw(node, { view }, ticket, ctx) {
            if (node.picture?.ticket) return ctx.refuse(ticket, 'another picture is being drawn')
            const workers = [...ctx.peers].sort(compareMembers)
            const rows = Array.from({ length: rowCount }, (_, row) => ({
              worker: distribution === 'equalShares' ? (workers[decisions.shareOf(row, workers.length)] ?? null) : null,
              givenMs: ctx.nowMs,
              pixels: null,
            }))
            node.picture = { id: decisions.pictureId(ctx.random, node.picture?.id ?? 0), view, rows, ticket }
            giveOutRows(node, ctx)
          },
        },

        onCall: {
          getRow(node, _ask, caller, ctx) {
            node.waiting.set(caller.peer, caller)
            giveOutRows(node, ctx)
          },

          deliver(node, { picture: id, row, pixels }, caller, ctx) {
            ctx.reply(caller, undefined)
            const { picture } = node
            const worker = caller.peer
            if (picture === null || !decisions.isOfPicture(id, picture.id) || pixels.length < columnCount) return
            const known = picture.rows[row]!
            if (known.pixels !== null) {
              if (known.worker !== worker) ctx.emit({ type: 'tooLate', worker, row: row + 1 })
              return
            }
            const rows = picture.rows.with(row, { ...known, worker, pixels })
            node.picture = { ...picture, rows }
            ctx.emit({ type: 'drew', worker, row: row + 1 })
            if (picture.ticket === null || !decisions.isComplete(rows.map(({ pixels }) => pixels !== null))) return
            ctx.answer(picture.ticket, undefined)
            ctx.emit({ type: 'completed' })
            node.picture = { ...node.picture, ticket: null }
          },
        },

        onTimer: {
          checkRows(node, _timer, ctx) {
            ctx.setTimer({ type: 'checkRows' }, timeoutMs)
            if (node.picture === null) return
            const rows = node.picture.rows.map((row, index): Row => {
              const { worker, givenMs, pixels } = row
              if (worker === null || pixels !== null) return row
              if (ctx.peers.includes(worker) && !decisions.isOverdue(ctx.nowMs - givenMs, patienceMs)) return row
              ctx.emit({ type: 'givenToAnother', worker, row: index + 1 })
              return { ...row, worker: null }
            })
            node.picture = { ...node.picture, rows }
            giveOutRows(node, ctx)
          },
        },
      },

      worker: {
        start(ctx) {
          ctx.call(master, { type: 'getRow' })
          return { role: 'worker', current: null }
        },

        onTimer: {
          rowDone: ({ current }, _timer, ctx) => ctx.call(master, { type: 'deliver', ...current! }),
        },

        onReply: {
          getRow(node, answer, _call, ctx) {
            if (node.current !== null) return
            if (answer === null || answer.task === null) return ctx.call(master, { type: 'getRow' })
            const { picture, row, view } = answer.task
            const pixels = computeRow(view, row)
            node.current = { picture, row, pixels }
            const factor = ctx.self === slowWorker ? slowFactor : 1
            ctx.setTimer({ type: 'rowDone' }, Math.ceil((factor * effortOf(pixels) * stepMicroseconds) / 1_000))
          },

          deliver(node, answer, { ask }, ctx) {
            if (decisions.mustDeliverAgain(answer !== null)) return ctx.call(master, { ...ask, type: 'deliver' })
            if (answer === null) return
            node.current = null
            ctx.call(master, { type: 'getRow' })
          },
        },
      },
    }),
  })

  function giveOutRows(node: Master, ctx: WorkContext): void {
    for (const [worker, caller] of [...node.waiting].sort(([left], [right]) => compareMembers(left, right))) {
      const { picture } = node
      if (picture?.ticket == null) return
      const isOwn = ({ worker: owner, pixels }: Row) => pixels === null && owner === worker
      const isFree = ({ worker: owner, pixels }: Row) => pixels === null && owner === null
      // Who asks has no row: what it was given before, it has forgotten.
      const own = picture.rows.findIndex(isOwn)
      const row = own >= 0 ? own : picture.rows.findIndex(isFree)
      if (row < 0) continue
      const givenMs = ctx.nowMs
      node.picture = { ...picture, rows: picture.rows.with(row, { worker, givenMs, pixels: null }) }
      node.waiting.delete(worker)
      ctx.reply(caller, { task: { picture: picture.id, row, view: picture.view } })
    }
  }
}
