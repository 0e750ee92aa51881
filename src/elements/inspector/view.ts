// What the inspector's parts draw from, and the words that they share.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { Inspection } from '../../services/inspector/inspection.ts'
import type { LoggedMessage } from '../../services/inspector/message-log.ts'
import type { NetworkLink, NetworkView } from '../../services/inspector/source.ts'
import type { FaultControls } from '../../services/page/injected-faults.ts'

export type Selection =
  | { readonly type: 'peer'; readonly id: PeerId }
  | { readonly type: 'link'; readonly a: PeerId; readonly b: PeerId; readonly showsTimeline?: boolean }
  | { readonly type: 'message'; readonly message: LoggedMessage; readonly field?: number }

/** What the visitor has chosen. */
export interface ViewState {
  readonly selection: Selection | null
  readonly filter: string
  readonly showsAddresses: boolean
  /** The peers that are ticked for a partition. */
  readonly side: readonly PeerId[]
  /** The next touch on the map draws a partition instead of scrolling the page. */
  readonly isDrawing: boolean
  /** A narrow inspector shows one of the two. */
  readonly pane: 'messages' | 'details'
  readonly problem: string
}

export interface View extends NetworkView, ViewState {
  readonly t: Translator
  readonly inspection: Inspection
  readonly faults: FaultControls | null
  /** The link that is selected, if it is still open. */
  readonly selectedLink: NetworkLink | undefined
  /** The peer whose links are emphasized. */
  readonly focus: PeerId | undefined
  nameOf(id: PeerId): string
  hueOf(id: PeerId): string
  change(changes: Partial<ViewState>): void
  /** `movesFocus` is for a control that the new selection replaces. */
  select(selection: Selection | null, movesFocus?: boolean): void
  /** Runs a change of the faults, and reports a refusal. */
  tryFault(inject: () => void): void
}

export function shortRoute(route: string, t: Translator): string {
  const names: Record<string, string> = {
    direct: t('direct'),
    turn: 'TURN',
    tabs: 'BroadcastChannel',
    relay: t('relayed'),
    member: t('through a member'),
  }
  return Object.hasOwn(names, route) ? (names[route] ?? route) : t('tunnel')
}

export function longRoute(route: string, t: Translator): string {
  if (route === 'direct') return t('WebRTC, direct')
  if (route === 'turn') return t('WebRTC, through a TURN server')
  return route === 'relay' ? t('Tunnel through the relay') : shortRoute(route, t)
}

export const formatMs = (ms: number): string => (ms < 0.5 ? '<1 ms' : `${Math.round(ms)} ms`)

export const shortId = (id: string): string => (id.length > 16 ? `${id.slice(0, 8)}…${id.slice(-4)}` : id)

export const isPartitioned = ({ faults }: Pick<View, 'faults'>, { a, b }: NetworkLink): boolean =>
  (faults?.active.sideOf(a) ?? 0) !== (faults?.active.sideOf(b) ?? 0)

/** The injected faults that affect a link, or nothing. */
export function faultText(view: View, link: NetworkLink): string {
  const { t, faults } = view
  if (faults === null) return ''
  if (faults.active.isCut(link.a, link.b)) return isPartitioned(view, link) ? t('partitioned') : t('cut', {}, 'link')
  const { delayMs, lossPerMille } = impairmentOf(faults, link)
  const loss = lossPerMille > 0 ? t('{percent}% loss', { percent: lossPerMille / 10 }) : ''
  return [delayMs > 0 ? `+${delayMs} ms` : '', loss].filter(Boolean).join(', ')
}

/** The worse of a link's two directions. */
export function impairmentOf({ active }: FaultControls, { a, b }: Pick<NetworkLink, 'a' | 'b'>) {
  const both = [active.impairmentOf(a, b), active.impairmentOf(b, a)]
  return {
    delayMs: Math.max(...both.map(({ highMs }) => highMs)),
    lossPerMille: Math.max(...both.map(({ lossPerMille }) => lossPerMille)),
  }
}

/** Such as "direct, 2 ms". */
export function routeText({ t, inspection }: View, { a, b, route }: NetworkLink): string {
  const { roundTripMs } = inspection.factsOf(a, b)
  return roundTripMs === undefined ? shortRoute(route, t) : `${shortRoute(route, t)}, ${formatMs(roundTripMs)}`
}

export const directionText = ({ t, nameOf }: View, { from, to }: LoggedMessage): string =>
  `${nameOf(from)} → ${to === null ? t('all') : nameOf(to)}`

export const dropText = ({ droppedBy }: LoggedMessage, t: Translator): string =>
  droppedBy === null ? '' : droppedBy === 'cut' ? t('dropped: the link is cut') : t('dropped: injected loss')

/** Moves the focus among `items` for an arrow key, Home or End, and returns the item that has received it. */
export function moveFocus<Item extends HTMLElement | SVGElement>(
  event: KeyboardEvent,
  items: readonly Item[],
): Item | undefined {
  const index = items.indexOf(event.target as Item)
  const steps: Record<string, number> = {
    ArrowLeft: -1,
    ArrowUp: -1,
    ArrowRight: 1,
    ArrowDown: 1,
    Home: -Infinity,
    End: Infinity,
  }
  const step = steps[event.key]
  if (step === undefined || index < 0) return undefined
  event.preventDefault()
  const next = items[Math.max(0, Math.min(items.length - 1, index + step))]
  next?.focus()
  return next
}
