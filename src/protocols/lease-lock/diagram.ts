// Draws a timeline of leases, client activity and writes to the storage server. Each client has its own color.

import {
  type ClusterMoment,
  type DiagramCell,
  type DiagramNode,
  type DisplayNames,
  type Hue,
  hues,
  type LanesPart,
  type MomentDiagram,
  type PeerId,
  type ProtocolDiagram,
} from '../../protocol.ts'
import { type LeaseLockNode, type LeaseLockOptions, lockServer, rolesOf, storage } from './node-state.ts'
import type { LeaseLock } from './schemas.ts'

export const names: DisplayNames = {
  slideCount: 'slides: {count}',
  asleep: 'paused',
  crashed: 'crashed',
  waits: 'waiting',
  saveWithNumber: 'WRITE #{token}',
  lockService: 'lock service',
  client: 'client',
  storage: 'storage',
  write: 'WRITE',
  rejectedWrite: '#{token} rejected',
}

interface Span {
  readonly type: 'lease' | 'wait' | 'work' | 'sleep' | 'crash' | 'slides'
  /** The node whose lane shows this span. */
  readonly node: PeerId
  /** The client that determines its color. */
  readonly peer: PeerId
  /** The fencing token, or the number of slides. */
  readonly number: number
  readonly startMs: number
  /** Null while the span is ongoing. */
  endMs: number | null
}

interface Save {
  readonly peer: PeerId
  readonly token: number
  readonly atMs: number
  readonly isRefused: boolean
}

interface Timeline {
  readonly spans: Span[]
  readonly saves: Save[]
}

/** Waits shorter than this fraction of a lease are not drawn. */
const waitShareMin = 0.3
/** Older spans and writes have scrolled out of view. */
const [spansMax, savesMax] = [60, 12]

export const diagram: ProtocolDiagram<LeaseLock, LeaseLockNode, Timeline> = {
  memory: () => ({ spans: [], saves: [] }),
  observe({ spans, saves }, event) {
    const { atMs } = event
    const begin = (type: Span['type'], node: PeerId, peer = node, number = 0) =>
      spans.push({ type, node, peer, number, startMs: atMs, endMs: null })
    const end = (node: PeerId, ...types: readonly Span['type'][]) => {
      for (const span of spans)
        if (types.includes(span.type) && span.endMs === null && span.node === node) span.endMs = atMs
    }
    if (event.type === 'fault') {
      const { fault } = event
      if (fault.type === 'pause') begin('sleep', fault.node)
      if (fault.type === 'resume') end(fault.node, 'sleep')
      if (fault.type === 'restart') end(fault.node, 'crash')
      if (fault.type === 'crash') {
        end(fault.node, 'sleep', 'wait', 'work', 'lease')
        begin('crash', fault.node)
      }
    }
    if (event.type !== 'step') return
    const { node, input, effects } = event
    const isBusy = spans.some(span => span.node === node && span.endMs === null)
    if (input.type === 'request' && input.request.type === 'append' && !isBusy) begin('wait', node)
    for (const effect of effects) {
      if (effect.type !== 'emit') continue
      const { event: emitted } = effect
      switch (emitted.type) {
        case 'granted':
          end(node, 'lease')
          begin('lease', node, emitted.peer, emitted.token)
          break
        case 'freed':
          end(node, 'lease')
          break
        case 'works':
          end(node, 'wait')
          begin('work', node, node, emitted.count)
          break
        case 'saves':
          end(node, 'work')
          break
        case 'saved':
          end(node, 'slides')
          begin('slides', node, emitted.peer, emitted.count)
      }
      if (emitted.type === 'saved' || emitted.type === 'refusedToken')
        saves.push({ peer: emitted.peer, token: emitted.token, atMs, isRefused: emitted.type === 'refusedToken' })
    }
    if (spans.length > spansMax) spans.splice(0, spans.length - spansMax)
    if (saves.length > savesMax) saves.splice(0, saves.length - savesMax)
  },
  draw,
}

type Lane = LanesPart['lanes'][number]

const slidesOf = (state: LeaseLockNode | undefined): number =>
  state?.role === 'server' ? state.saved.slides.length : 0

function draw({
  nodes,
  memory: { spans, saves },
  atMs,
  endMs,
  text,
  ...moment
}: ClusterMoment<LeaseLock, LeaseLockNode, Timeline>): MomentDiagram<LeaseLockNode> {
  const options = moment.options as LeaseLockOptions
  const { isFenced, lockIn, leaseMs } = options
  const roles = rolesOf(options)
  const clients = roles.in(
    'client',
    nodes.map(({ id }) => id),
  )
  const hueOf = (peer: PeerId): Hue => hues[clients.indexOf(peer) % hues.length]!
  const hasLock = (peer: PeerId) => roles.of(peer) === 'replica' || (lockIn === 'ownServer' && peer === lockServer)
  /** The window fits two leases, with some margin. */
  const shownMs = Math.min(endMs, 2.2 * leaseMs)
  const startMs = Math.max(0, atMs - shownMs)
  const shownSaves = saves.filter(({ atMs }) => atMs > startMs)

  return {
    node({ id, state, previousState }) {
      if (hasLock(id)) {
        const isLeader = state?.role === 'replica' && state.raft.role.type === 'leader'
        return { caption: text('lockService'), ...(isLeader && { role: 'leader' }) }
      }
      if (roles.of(id) === 'client') return { role: 'client', hue: hueOf(id), caption: text('client') }
      if (id !== storage) return {}
      const [count, countBefore] = [slidesOf(state), slidesOf(previousState)]
      const isChanged = previousState !== undefined && count !== countBefore
      return { caption: text('storage'), detail: text('slideCount', { count }), isChanged }
    },

    cluster(signs) {
      const storageSign = signs.find(({ id }) => id === storage)
      const [first, ...others] = signs.filter(({ id }) => clients.includes(id as PeerId))
      const locks = signs.filter(({ id }) => hasLock(id as PeerId)).map(sign => laneOf(sign, 'lease', 'crash'))
      return {
        type: 'lanes',
        end: shownMs,
        now: atMs - startMs,
        lanes: [
          ...(lockIn === 'database' ? [{ header: text('lockService'), spans: spansOf(storage, 'lease') }] : locks),
          ...(first ? [clientLane(first)] : []),
          ...(storageSign ? [{ ...laneOf(storageSign, 'slides'), events: eventsOf('storage') }] : []),
          ...others.map(clientLane),
        ],
        messages: shownSaves.map(({ peer, token, isRefused }, index) => ({
          from: `client ${index}`,
          to: `storage ${index}`,
          text: isFenced ? text(isRefused ? 'rejectedWrite' : 'saveWithNumber', { token }) : text('write'),
          hue: hueOf(peer),
          isLost: isRefused,
        })),
      }
    },
  }

  function clientLane(sign: DiagramNode): Lane {
    return { ...laneOf(sign, 'wait', 'work', 'sleep', 'crash'), events: eventsOf('client', sign.id as PeerId) }
  }

  function laneOf(sign: DiagramNode, ...types: readonly Span['type'][]): Lane {
    return { header: sign, spans: spansOf(sign.id as PeerId, ...types) }
  }

  function spansOf(node: PeerId, ...types: readonly Span['type'][]): NonNullable<Lane['spans']> {
    return spans
      .filter(span => span.node === node && types.includes(span.type) && (span.endMs ?? atMs) > startMs)
      .filter(span => span.type !== 'wait' || (span.endMs ?? atMs) - span.startMs > waitShareMin * leaseMs)
      .map(span => ({
        start: Math.max(0, span.startMs - startMs),
        end: (span.endMs ?? atMs) - startMs,
        ...cellOf(span),
      }))
  }

  function cellOf({ type, peer, number }: Span): DiagramCell {
    if (type === 'sleep') return { text: text('asleep'), status: 'closed' }
    if (type === 'crash') return { text: text('crashed'), status: 'closed' }
    if (type === 'wait') return { text: text('waits') }
    if (type === 'work') return { text: `+${number}`, hue: hueOf(peer), status: 'pending' }
    if (type === 'slides') return { text: `${number}`, hue: hueOf(peer) }
    const isNumberShown = isFenced || lockIn === 'replicas'
    return { text: isNumberShown ? `${peer} #${number}` : peer, hue: hueOf(peer) }
  }

  /** The endpoints of the arrow for each write. */
  function eventsOf(end: 'client' | 'storage', peer: PeerId | null = null): NonNullable<Lane['events']> {
    return shownSaves.flatMap((save, index) =>
      peer === null || save.peer === peer ? [{ id: `${end} ${index}`, time: save.atMs - startMs }] : [],
    )
  }
}
