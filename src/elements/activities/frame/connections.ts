// The status in an activity's top bar, and the graph of real connections that it opens.

import { html, nothing, svg, type TemplateResult } from 'lit'
import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { namedPeersMax, PeerDirectory } from '../../../services/activities/scene.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import type { SwarmLink, SwarmView } from '../../../services/page/swarm-members.ts'
import type { Size } from './content.ts'
import { renderDrawing, renderPeer, ringLayout } from './drawing.ts'

/** More labels than this would cover each other. */
const timedLinksMax = 5

/** Counts the peers that are connected to another one. */
export const connectedCountOf = ({ links }: SwarmView): number =>
  Math.max(1, new Set(links.flatMap(({ a, b }) => [a, b])).size)

export function statusText({ view, pageRoom }: PageSwarm, t: Translator): string {
  const count = connectedCountOf(view)
  if (pageRoom?.hasStorage === false) return t('{count, plural, one {# peer} other {# peers}}, no storage', { count })
  if (allUse(view, 'direct', 'turn')) return t('{count} peers over WebRTC', { count })
  if (allUse(view, 'tabs')) return t('{count} peers without WebRTC', { count })
  return t('{count, plural, one {# peer} other {# peers}}', { count })
}

const allUse = ({ links }: SwarmView, ...routes: readonly string[]): boolean =>
  links.length > 0 && links.every(({ route }) => routes.includes(route))

/** The ways in which this page falls short of a real swarm, if any. */
export function limitationsText({ view, pageRoom }: PageSwarm, t: Translator): string {
  const sentences = [
    allUse(view, 'tabs')
      ? t('WebRTC is not connecting, so the peers in this browser use a BroadcastChannel instead.')
      : '',
    pageRoom?.hasStorage === false
      ? t('Storage is blocked, so the peers keep everything in memory until you reload.')
      : '',
  ]
  return sentences.filter(Boolean).join(' ')
}

export interface NetworkViewOptions {
  readonly t: Translator
  readonly size: Size
  /** The peer whose connection timeline a caption's link has asked for. */
  readonly timelineOf: PeerId | null
}

export function renderNetworkView(
  swarm: PageSwarm,
  { t, size: { width, height } }: NetworkViewOptions,
): TemplateResult {
  const { members, links } = swarm.view
  const peers = new PeerDirectory(members, t, id => swarm.nameOf(id))
  const size = { width: width - 32, height: Math.max(240, height - 110) }
  const places = ringLayout(
    members.map(({ id }) => id),
    size,
    members.length <= Math.min(namedPeersMax, size.width / 48),
  )
  const timed = links.filter(({ roundTripMs }) => roundTripMs !== null)
  const renderLabel = ({ a, b, route, roundTripMs }: SwarmLink) => {
    const [from, to] = [places.get(a)!, places.get(b)!]
    const share = Math.abs(from.y - to.y) < 1 ? 0.35 : 0.55 // Diagonals cross in the middle.
    const text = width < 480 ? `${roundTripMs} ms` : `${routeName(route, t)}, ${roundTripMs} ms`
    return svg`<text class="halo quiet" x=${from.x + (to.x - from.x) * share} y=${from.y + (to.y - from.y) * share + 4}>${text}</text>`
  }
  const graph = svg`
    ${links.map(({ a, b, route }) => svg`<line class="link" data-route=${route} x1=${places.get(a)!.x} y1=${places.get(a)!.y} x2=${places.get(b)!.x} y2=${places.get(b)!.y}></line>`)}
    ${timed.length <= timedLinksMax ? timed.map(renderLabel) : nothing}
    ${[...places].map(([id, place]) => renderPeer(peers, id, place))}`
  const discovery = {
    none: t('These peers found each other without a server.'),
    relay: t('Devices find each other through this site’s relay.'),
    public: t('Devices find each other through public servers.'),
  }
  return html`<div class="graph">${renderDrawing(size, t('Peers and their connections'), graph)}</div>
    <p class="quiet">${swarm.pageRoom ? discovery[swarm.pageRoom.servers] : ''} ${limitationsText(swarm, t)}</p>`
}

function routeName(route: string, t: Translator): string {
  if (route === 'direct') return 'WebRTC'
  if (route === 'turn') return 'TURN'
  return route === 'tabs' ? 'BroadcastChannel' : t('relayed')
}
