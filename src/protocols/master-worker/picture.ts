// The picture of master and workers: the fractal, row by row, in the colours of those who draw it.

import type { PeerId } from '../../core/ids.ts'
import type { DisplayNames } from '../../lab/localized-formatter.ts'
import type { ProtocolPicture } from '../../lab/protocol-picture.ts'
import { type Hue, hues, type PictureCell } from '../../pictures/model/marks.ts'
import type { CellsPart } from '../../pictures/model/parts.ts'
import { columnCount } from './fractal.ts'
import { type MasterWorkerNode, master, type Row, roles } from './protocol.ts'
import type { MasterWorker } from './schemas.ts'

/** Phrases of the picture, and names that all views share with it. */
export const names: DisplayNames = {
  rows: ['rows drawn', 'filas dibujadas', 'linhas desenhadas'],
  oneRow: ['row drawn', 'fila dibujada', 'linha desenhada'],
  oneSecond: ['second', 'segundo', 'segundo'],
  seconds: ['seconds', 'segundos', 'segundos'],
  drawn: ['drew {count}', 'dibujó {count}', 'desenhou {count}'],
  master: ['master', 'maestro', 'mestre'],
}

/** Points that stay for so long are in the set or near its edge, and are drawn. */
const nearTheEdge = 6

export const picture: ProtocolPicture<MasterWorker, MasterWorkerNode, { startedMs: number; endedMs: number | null }> = {
  memory: () => ({ startedMs: 0, endedMs: null }),

  observe(memory, event) {
    if (event.type !== 'step') return
    if (event.input.type === 'request') Object.assign(memory, { startedMs: event.atMs, endedMs: null })
    const isComplete = event.effects.some(effect => effect.type === 'emit' && effect.event.type === 'completed')
    if (isComplete) memory.endedMs = event.atMs
  },

  draw({ nodes, memory, atMs, text }) {
    const state = nodes.find(({ id }) => id === master)?.state
    const rows = (state?.role === 'master' ? state.picture?.rows : null) ?? []
    const workers = roles.in(
      'worker',
      nodes.map(({ id }) => id),
    )
    const hueOf = (worker: PeerId): Hue => hues[workers.indexOf(worker) % hues.length]!
    const drawnBy = (worker: PeerId) => rows.filter(row => row.worker === worker && row.pixels !== null).length
    const seconds = rows.length === 0 ? 0 : Math.round(((memory.endedMs ?? atMs) - memory.startedMs) / 1_000)
    const drawnCount = rows.filter(({ pixels }) => pixels !== null).length

    return {
      node: ({ id }) =>
        id === master
          ? { role: 'leader', caption: text('master') }
          : { hue: hueOf(id), caption: text('drawn', { count: drawnBy(id) }) },

      cluster: signs => ({
        type: 'column',
        parts: [
          {
            type: 'row',
            parts: [
              { type: 'metric', value: drawnCount, text: text(drawnCount === 1 ? 'oneRow' : 'rows') },
              { type: 'metric', value: seconds, text: text(seconds === 1 ? 'oneSecond' : 'seconds') },
            ],
          },
          { type: 'row', parts: [fractal(), { type: 'nodes', nodes: signs }] },
        ],
      }),
    }

    /** Two rows of pixels share the height of one table row, so that numbers and caption fit on one screen. */
    function fractal(): CellsPart {
      const lines = rows.map(pixelsOf)
      if (lines.length % 2 === 1) lines.push([])
      return {
        type: 'cells',
        isCompact: true,
        rows: lines.map((cells, index) => (index % 2 === 0 ? { header: '', cells } : { header: null, cells })),
      }
    }

    function pixelsOf({ worker, pixels }: Row): readonly (PictureCell | null)[] {
      const hue = worker === null ? undefined : hueOf(worker)
      if (pixels === null) return Array.from({ length: columnCount }, () => ({ status: 'missing' }))
      return pixels.map(iterations => (iterations < nearTheEdge ? null : { hue }))
    }
  },
}
